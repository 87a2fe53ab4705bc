// Creates and updates hosts: address allocations in a region (a 10.X.Y.0/24 network), with a name that is unique there.

import { isFailure } from '../../../lib/index.js'
import { readTags } from '../../core/catalogue/tags.js'
import { checkRevision } from '../../core/checks.js'
import { chooseSeveral } from '../../core/choice/next-free.js'
import { changeAllocation } from '../../core/claims/allocation-changes.js'
import { claimChosenAddresses } from '../../core/claims/allocation-creation.js'
import { newDetails, readFacts } from '../../core/claims/allocation-details.js'
import { checkMayAllocate } from '../../core/claims/region-checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid, type Refused, refuse } from '../../core/decision.js'
import { checkArrivingHost } from '../../core/dhcp/host-guards.js'
import type { Allocation } from '../../core/entities.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { nodeAndDescendants } from '../../space/networks/region-figures.js'
import { regionOf } from '../../space/networks/region-table.js'
import { HOSTS_OF_BATCH_MAX } from './commands.js'
import { findRegion } from './regions.js'

const HOSTNAME_CHARACTERS_MAX = 253
/** Labels between dots (RFC 1123, 2.1): letters, digits and hyphens, no hyphen first or last. */
const HOSTNAME = /^[a-z0-9]([a-z0-9-]*[a-z0-9])?(\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*$/

/** A host and the region it is in. */
export type HostPlace = { readonly allocation: Allocation; readonly region: NetworkNode }

/** Lowercases the names and assigns them the next free addresses, in order. */
export function createHosts(context: CommandContext, command: Command<'hosts.create'>): Decision {
  const { description } = command
  const found = findRegion(context, command.regionId)
  if (isFailure(found)) return found
  const { node } = found
  const tagList = readTags(command.tags)
  if (isFailure(tagList)) return tagList
  const parsed = readFacts(context, command.facts)
  if (isFailure(parsed)) return parsed
  const names = readNames(command.hostnames)
  if (isFailure(names)) return names
  const refused = checkMayAllocate(node) ?? checkNamesFree(context, node, names, null)
  if (refused !== null) return refused
  const places = chooseSeveral(context, node, names.length)
  if (isFailure(places)) return places
  const { owner = null } = parsed.facts
  const lowest = places[0]?.first as bigint
  const details = newDetails(context, parsed.facts)
  const unfit = checkArrivingHost(context, node, {
    kind: 'address',
    first: lowest,
    last: lowest,
    details,
  })
  if (unfit !== null) return unfit
  const facts = { description, owner, tags: tagList.tags, ttlMs: null }
  const allocations = places.map((place, index) => {
    return claimChosenAddresses(context, node, place, {
      ...facts,
      hostname: names[index] ?? null,
      details,
    })
  })
  return answer({ type: 'bulk', allocations })
}

export function updateHost(context: CommandContext, command: Command<'host.update'>): Decision {
  const found = findHost(context, command.id)
  if (isFailure(found)) return found
  const { allocation, region } = found
  const refused = checkRevision(command.ifRevision, allocation.revision)
  if (refused !== null) return refused
  const { hostname, ...others } = command.set
  if (hostname === undefined) return changeAllocation(context, allocation, others)
  const name = readHostname(hostname)
  if (typeof name !== 'string') return name
  return (
    checkNamesFree(context, region, [name], allocation.id) ??
    changeAllocation(context, allocation, { ...others, hostname: name })
  )
}

/** Finds an allocated address or address range in a region, whichever API created it. */
export function findHost({ rows, space }: CommandContext, id: number): HostPlace | Refused {
  const allocation = rows.allocation(id)
  const isLive = allocation?.status === 'allocated' && allocation.kind !== 'block'
  const node = isLive ? space.node(allocation.networkId) : null
  const region = node === null ? null : regionOf(node)
  if (allocation === null || region === null) return refuse({ code: 'host-not-found', id })
  return { allocation, region }
}

/** The name in lower case, or why it is refused. */
export function readHostname(text: string): string | Refused {
  const name = text.toLowerCase()
  if (name.length >= 1 && name.length <= HOSTNAME_CHARACTERS_MAX && HOSTNAME.test(name)) return name
  const rule =
    'of letters, digits and hyphens between dots, none of which begins or ends with a hyphen'
  return invalid('hostname', text, `must be 1 to ${HOSTNAME_CHARACTERS_MAX} characters ${rule}`)
}

/**
 * Refuses names that are repeated or used by another live host in the region, ignoring case.
 * @param ownId the allocation being renamed; null for a new one
 */
export function checkNamesFree(
  context: CommandContext,
  region: NetworkNode,
  names: readonly string[],
  ownId: number | null,
): Refused | null {
  const regionId = region.network.id
  const taken = namesIn(context, region, ownId)
  for (const hostname of names) {
    const allocationId = taken.get(hostname)
    if (allocationId !== undefined) {
      return refuse({ code: 'hostname-taken', hostname, regionId, allocationId })
    }
    // Hosts in this command have no id yet.
    taken.set(hostname, 0)
  }
  return null
}

/** Maps lowercase hostnames to allocation ids, skipping `exceptId`. O(hosts in the region). */
function namesIn(
  { rows }: CommandContext,
  region: NetworkNode,
  exceptId: number | null,
): Map<string, number> {
  const names = new Map<string, number>()
  for (const { network } of nodeAndDescendants(region)) {
    for (const { id, hostname } of rows.regions.hostNames(network.id)) {
      if (id !== exceptId) names.set(hostname.toLowerCase(), id)
    }
  }
  return names
}

function readNames(hostnames: readonly string[]): readonly string[] | Refused {
  if (hostnames.length < 1 || hostnames.length > HOSTS_OF_BATCH_MAX) {
    const reason = `must be 1 to ${HOSTS_OF_BATCH_MAX} names`
    return invalid('hostnames', hostnames.length, reason)
  }
  const names: string[] = []
  for (const text of hostnames) {
    const name = readHostname(text)
    if (typeof name !== 'string') return name
    names.push(name)
  }
  return names
}
