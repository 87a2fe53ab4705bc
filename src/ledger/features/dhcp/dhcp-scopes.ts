// Switches DHCP on and off in a network, and takes over the scopes and leases that an import left there.

import { assert, bootAfter, IMPORTED_TAG, isFailure } from '../../../lib/index.js'
import { checkRevision } from '../../core/checks.js'
import { endClaim, replaceAllocation } from '../../core/claims/allocation-changes.js'
import { checkMayEnd } from '../../core/claims/ending.js'
import { holdersOf } from '../../core/claims/holder.js'
import { RANGES_MAX, rangeText } from '../../core/claims/range.js'
import { checkRangeCount } from '../../core/claims/range-places.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid, type Refused, refuse } from '../../core/decision.js'
import { promisesIn, withOthersPromises } from '../../core/dhcp/dhcp-guards.js'
import {
  servedIn,
  warnOfNewOptions,
  warnOfReservations,
  warnOfScopeChange,
} from '../../core/dhcp/dhcp-scope-warnings.js'
import { checkRouters, readDhcpTerms, scopeAfter } from '../../core/dhcp/dhcp-terms.js'
import { DHCP_HOLDER_PREFIX, holderOfMac, isDhcpLease } from '../../core/dhcp/leases.js'
import { type DhcpScope, dhcpOf } from '../../core/dhcp/scope.js'
import type { Allocation } from '../../core/entities.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import { saveNetwork } from '../networks/networks.js'
import { checkRangePlace, openClaim } from '../ranges/ranges.js'
import { forgetLostLeases } from './dhcp-resume.js'
import { checkRuleRanges, checkWire } from './scope-links.js'

/** With two changes for each at most, and those of the ranges, they fit into one transaction. */
const LEASES_TAKEN_OVER_MAX = 500

export function setDhcp(context: CommandContext, command: Command<'dhcp.set'>): Decision {
  const node = findNetwork(context, command)
  if (isFailure(node)) return node
  const prepared = prepareScope(context, node, command)
  if (isFailure(prepared)) return prepared
  const [{ rows }, { network }, { scope, runs }] = [context, node, prepared]
  const leases = command.takeOver
    ? rows.dhcp.imported(network.id, 'leases', LEASES_TAKEN_OVER_MAX + 1)
    : []
  const more = leases.splice(LEASES_TAKEN_OVER_MAX).length > 0
  // The client becomes the only holder of its lease.
  for (const lease of leases) {
    const refused = checkMayEnd(context, { shares: holdersOf(lease), of: lease }, 'displaced')
    if (refused !== null) return refused
  }

  forgetLostLeases(context)
  const served = servedIn(context, node)
  for (const run of runs) openClaim(context, node, run)
  const saved = saveNetwork(context, network, { dhcp: JSON.stringify(scope) })
  warnOfScopeChange(context, node, served)
  warnOfNewOptions(context, network, scope)
  if (network.dhcp === undefined) warnOfReservations(context, node)
  for (const lease of leases) takeOverLease(context, lease)
  return more ? answer({ type: 'slice', rows: leases.length, more }) : saved
}

/** The scope to store, and the runs that become its ranges. Changes nothing. */
export function prepareScope(
  context: CommandContext,
  node: NetworkNode,
  command: Pick<Command<'dhcp.set'>, 'scope' | 'takeOver'>,
): { readonly scope: DhcpScope; readonly runs: readonly Allocation[] } | Refused {
  const boot = bootAfter(dhcpOf(node.network)?.boot ?? null, command.scope.boot)
  const terms = readDhcpTerms({ ...command.scope, boot }, context.version)
  if (isFailure(terms)) return terms
  const { rows } = context
  const { network } = node
  const tagged = command.takeOver ? rows.dhcp.imported(network.id, 'scopes', RANGES_MAX + 1) : []
  // An address that lost its MAC may still be promised. It could only be held, and no range has the id of a hold.
  const runs = tagged.filter(run => promisesIn(context, run).length === 0)
  // A range that was here before the import has no tag.
  const named = (command.takeOver && terms.rules?.flatMap(({ ranges }) => ranges)) || []
  const refused =
    checkServable(node) ??
    checkRouters({ rules: dhcpOf(network)?.rules ?? [], ...terms }, network) ??
    checkRanges(context, node, [...terms.rangeIds, ...named], runs)
  if (refused !== null) return refused
  const ranges = command.takeOver ? (node.ranges?.overlapping(node.range) ?? []) : []
  const imported = [...ranges, ...runs]
    .filter(({ tags }) => tags.includes(IMPORTED_TAG))
    .sort((a, b) => Number(a.first - b.first))
    .map(({ id }) => id)
  const rangeIds = [...new Set([...terms.rangeIds, ...imported, ...named])]
  const scope = scopeAfter(dhcpOf(network), { ...terms, rangeIds }, context.version)
  return checkRuleRanges(scope) ?? checkWire(context, node, scope) ?? { scope, runs }
}

export function switchDhcpOff(context: CommandContext, command: Command<'dhcp.off'>): Decision {
  const node = findNetwork(context, command)
  return isFailure(node) ? node : saveNetwork(context, node.network, { dhcp: null })
}

function findNetwork(
  { space }: CommandContext,
  { networkId: id, ifRevision = null }: Omit<Command<'dhcp.off'>, 'type'>,
): NetworkNode | Refused {
  const node = space.node(id)
  if (node === null) return refuse({ code: 'network-not-found', id })
  return checkRevision(ifRevision, node.network.revision) ?? node
}

function checkServable({ network }: NetworkNode): Refused | null {
  const unfit = (reason: string) => invalid('network', formatCidr(network), reason)
  if (network.family !== 4) return unfit('is IPv6, and DHCP serves IPv4 only')
  if (network.vrfId !== DEFAULT_VRF_ID) return unfit('is not in the VRF default, which DHCP serves')
  return network.pool === null ? null : unfit('is a pool, which hands out blocks')
}

/** @param runs will be opened as ranges */
function checkRanges(
  context: CommandContext,
  node: NetworkNode,
  ids: readonly number[],
  runs: readonly Allocation[],
): Refused | null {
  for (const id of ids) {
    const place = context.space.ranges.get(id)
    if (place?.node === node || runs.some(run => run.id === id)) continue
    // Another network's range may be hidden from the caller.
    if (place === null || context.rights !== null) return refuse({ code: 'range-not-found', id })
    return invalid('ranges', rangeText(place.range), `is no range of ${formatCidr(node.network)}`)
  }
  for (const run of runs) {
    const refused = checkRangePlace(context, node, run, null)
    if (refused !== null) return refused
  }
  return checkRangeCount(node.network, (node.ranges?.count ?? 0) + runs.length)
}

/** What a take-over makes of an imported lease. Changes nothing. */
export function asLease(context: CommandContext, before: Allocation): Allocation {
  assert(before.details?.mac != null, 'an imported lease has a MAC')
  const known = holdersOf(before).find(name => name.startsWith(DHCP_HOLDER_PREFIX))
  const holder = known ?? holderOfMac(before.details.mac)
  const { creatorId: _, ...unowned } = before
  const { promises: __, promisesAtMs: ___, ...details } = before.details
  return {
    ...unowned,
    expiresMs: Math.max(Number(before.expiresMs), promisesIn(context, before)[0]?.untilMs ?? 0),
    tags: known ? before.tags.filter(tag => tag !== IMPORTED_TAG) : before.tags,
    details: { ...details, formerMacs: [], dhcp: true },
    holders: [holder],
    revision: context.revision,
  }
}

/** A client has one lease in a network. Of two, the one that ends first is only held until then. */
function takeOverLease(context: CommandContext, before: Allocation): void {
  const { rows } = context
  const lease = asLease(context, before)
  const [holder = ''] = holdersOf(lease)
  const known = holdersOf(before).includes(holder)
  const [row] = known ? [] : rows.holders.named(holder, 'allocation', before.networkId)
  const other = row === undefined ? null : rows.allocation(row.id)
  const after = withOthersPromises(context, lease, before)
  if (other !== null) {
    const yields = !isDhcpLease(other) || Number(other.expiresMs) >= Number(lease.expiresMs)
    const [old, ended] = yields ? [before, after] : [other, other]
    endClaim(context, old, { ...ended, status: 'released', heldUntilMs: ended.expiresMs }, 'client')
    if (yields) return
  }
  replaceAllocation(context, 'allocation.updated', before, after)
}
