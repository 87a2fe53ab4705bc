// Creates and updates regions. A region is a 10.X.Y.0/24 network with extra attributes (its "facet"); X determines its
// country.

import { isFailure } from '../../../lib/index.js'
import { changeTags, readTags, withFormerLabels } from '../../core/catalogue/tags.js'
import { checkLine, checkRevision } from '../../core/checks.js'
import { checkPlainName } from '../../core/claims/region-checks.js'
import type { Reservation } from '../../core/claims/reservation.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid, type Refused, refuse } from '../../core/decision.js'
import { Network } from '../../core/entities.js'
import { changesNothing } from '../../core/no-change.js'
import type { RegionFacet } from '../../core/region-facts.js'
import { imageOf } from '../../declarations/record.js'
import { formatCidr, parseCidr } from '../../space/address/cidr-text.js'
import type { Cidr } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { isRegionCidr, OCTET_VALUES, xOf } from '../../space/networks/region-cidr.js'
import { DEFAULT_VRF_ID, DEFAULT_VRF_NAME } from '../../space/networks/vrf-table.js'
import { makeNetwork, type NetworkPlan, planNetwork } from '../networks/networks.js'
import type { RegionFacts } from './commands.js'
import type { RegionStatus } from './entities.js'
import { nextRegion } from './region-queries.js'

const STATUSES: readonly RegionStatus[] = ['Active', 'Reserved']
/** In code points. */
const OWNER_CHARACTERS_MAX = 100

/** A validated region, on an existing or new network. */
export type RegionPlan = {
  readonly place: { readonly node: NetworkNode } | { readonly network: NetworkPlan }
  readonly region: RegionFacet
  /** A null description or empty tags leave the network's current value. */
  readonly description: string | null
  readonly tags: readonly string[]
}

export function createRegion(context: CommandContext, command: Command<'region.create'>): Decision {
  const { place, region } = command
  const cidr = 'cidr' in place ? readCidr(place.cidr) : findFreeCidr(context, place.country)
  if (isFailure(cidr)) return cidr
  const plan = planRegion(context, cidr, region)
  return isFailure(plan) ? plan : answer({ type: 'network', network: makeRegion(context, plan) })
}

/**
 * Checks that a region can be created at the CIDR in the default VRF. Writes nothing.
 * @param converting a reservation that is to become this region. It is no conflict here, but must be ended before
 * `makeRegion`.
 */
export function planRegion(
  context: CommandContext,
  cidr: Cidr,
  facts: RegionFacts,
  converting: Reservation | null = null,
): RegionPlan | Refused {
  const tagList = readTags(facts.tags)
  if (isFailure(tagList)) return tagList
  if (!isRegionCidr(cidr)) return notRegionCidr(formatCidr(cidr))
  const { exact } = context.space.locate(DEFAULT_VRF_ID, cidr)
  const refused =
    checkNoRegionAt(context, exact) ??
    checkOwner(facts.owner) ??
    checkName(context, facts.name, { x: xOf(cidr.first), id: null })
  if (refused !== null) return refused
  const { description } = facts
  const plan = { region: newFacet(context, facts), description, tags: tagList.tags }
  if (exact !== null) return { ...plan, place: { node: exact } }
  const network = planNetwork(context, { vrfId: DEFAULT_VRF_ID, cidr }, null, converting)
  return isFailure(network) ? network : { ...plan, place: { network } }
}

/** Creates the region. The plan must have been made while applying this same command. */
export function makeRegion(context: CommandContext, plan: RegionPlan): Network {
  const { place, region, description, tags } = plan
  if ('network' in place) {
    const facts = { description, tags, holdHours: 0, subnet: null, region }
    return makeNetwork(context, place.network, facts)
  }
  const { network } = place.node
  return replaceNetwork(context, network, {
    ...network,
    description: description ?? network.description,
    tags: tags.length > 0 ? withFormerLabels(context, network.tags, tags) : network.tags,
    region,
  })
}

export function updateRegion(context: CommandContext, command: Command<'region.update'>): Decision {
  const { set } = command
  const found = findRegion(context, command.id)
  if (isFailure(found)) return found
  const { network, region: old } = found
  const tagList = changeTags(context, network.tags, set.tags)
  if (isFailure(tagList)) return tagList
  const region: RegionFacet = {
    ...old,
    name: set.name ?? old.name,
    owner: set.owner === undefined ? old.owner : set.owner,
    status: set.status ?? old.status,
  }
  const refused =
    checkRevision(command.ifRevision, network.revision) ??
    checkStatus(region.status) ??
    (set.owner === undefined ? null : checkOwner(set.owner)) ??
    (set.name === undefined
      ? null
      : checkName(context, set.name, { x: xOf(network.first), id: network.id }))
  if (refused !== null) return refused
  const description = set.description === undefined ? network.description : set.description
  const changed = { ...network, description, tags: tagList.tags, region }
  const isSame = changesNothing(context, network, changed)
  const after = isSame ? network : replaceNetwork(context, network, changed)
  return answer({ type: 'network', network: after })
}

export function findRegion(
  context: CommandContext,
  id: number,
):
  | { readonly node: NetworkNode; readonly network: Network; readonly region: RegionFacet }
  | Refused {
  const node = context.space.node(id)
  const region = node?.network.region ?? null
  if (node === null || region === null) return refuse({ code: 'region-not-found', id })
  return { node, network: node.network, region }
}

function newFacet({ origin, timeMs }: CommandContext, { name, owner }: RegionFacts): RegionFacet {
  const { userId, actor } = origin
  const username = userId === undefined ? null : actor
  return {
    name,
    owner: owner ?? username,
    status: 'Active',
    createdBy: userId ?? null,
    createdByName: username,
    createdMs: timeMs,
  }
}

/** @returns the updated network */
function replaceNetwork(context: CommandContext, before: Network, changed: Network): Network {
  const after = { ...changed, updatedMs: context.timeMs, revision: context.revision }
  context.rows.networks.save(after)
  context.space.replaceNetwork(after)
  const images = [imageOf(Network, before), imageOf(Network, after)] as const
  context.record('network.updated', 'network', after.id, ...images)
  return after
}

/** A CIDR with host bits is refused here, not corrected. */
function readCidr(text: string): Cidr | Refused {
  const cidr = parseCidr(text)
  if (isFailure(cidr)) return invalid('cidr', text, cidr.reason)
  return formatCidr(cidr) === text ? cidr : notRegionCidr(text)
}

function findFreeCidr(context: CommandContext, codeOrName: string): Cidr | Refused {
  const { countries } = context.state
  const country = countries.find(codeOrName)
  if (country === null) return refuse({ code: 'country-not-found', country: codeOrName })
  return nextRegion(context, country)
}

function notRegionCidr(text: string): Refused {
  return invalid('cidr', text, 'must be 10.X.Y.0/24, with X and Y from 0 to 255')
}

/** @param exact the network with exactly the region's CIDR, if any */
function checkNoRegionAt(context: CommandContext, exact: NetworkNode | null): Refused | null {
  if (context.vrfs.get(DEFAULT_VRF_ID) === null) {
    return refuse({ code: 'vrf-not-found', vrf: DEFAULT_VRF_NAME })
  }
  if (exact === null || exact.network.region === null) return null
  const { id } = exact.network
  return refuse({ code: 'region-exists', id, cidr: formatCidr(exact.network) })
}

function checkOwner(owner: string | null): Refused | null {
  return owner === null ? null : checkLine('owner', owner, OWNER_CHARACTERS_MAX)
}

function checkStatus(status: RegionStatus): Refused | null {
  return STATUSES.includes(status)
    ? null
    : invalid('status', status, `must be ${STATUSES.join(' or ')}`)
}

/**
 * Names are unique per country; regions without a country share one namespace.
 * @param id the region's id; null for a new one
 */
function checkName(
  context: CommandContext,
  name: string,
  { x, id }: { readonly x: number; readonly id: number | null },
): Refused | null {
  const refused = checkPlainName('region_name', name, 1)
  if (refused !== null) return refused
  const { countries } = context.state
  const country = countries.ofX(x)
  const [from, to] = country === null ? [0, OCTET_VALUES - 1] : [country.xFirst, country.xLast]
  for (let otherX = from; otherX <= to; otherX += 1) {
    const other = context.space.regions.named(otherX, name)?.network ?? null
    if (other === null || other.id === id || countries.ofX(otherX) !== country) continue
    return refuse({
      code: 'region-name-taken',
      name,
      country: country?.code ?? null,
      id: other.id,
    })
  }
  return null
}
