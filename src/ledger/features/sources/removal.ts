// The step that releases, cancels or deletes an entry that its source no longer lists.

import { isFailure } from '../../../lib/index.js'
import { refuseUngranted } from '../../core/access/command-scopes.js'
import { placeOfNetwork } from '../../core/access/places.js'
import { sees } from '../../core/access/touch.js'
import { releaseClaim } from '../../core/claims/allocation-changes.js'
import { endingWithNetwork } from '../../core/claims/network-reservations.js'
import { rangeText } from '../../core/claims/range.js'
import type { Reservation } from '../../core/claims/reservation.js'
import { endReservationAsCancelled } from '../../core/claims/reservation-life.js'
import { reservationText } from '../../core/claims/reservation-text.js'
import { isOwnedByRun, sourceOf } from '../../core/claims/source-marks.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import { checkDhcpOff, promisesIn } from '../../core/dhcp/dhcp-guards.js'
import { isDhcpLease } from '../../core/dhcp/leases.js'
import { type Allocation, Network } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import { oncePerCommand, READS_MAX, readsSpent, spendReads } from '../../core/read-budget.js'
import { limitSize } from '../../core/size-limit.js'
import { FOLLOW_VERSION } from '../../declarations/command-versions.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import { imageOf } from '../../declarations/record.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { handOverWithoutGateway } from '../networks/network-deletion.js'
import { deleteNetwork } from '../networks/networks.js'
import { checkOwned, type Entry, entryText, liveEntry } from './entries.js'
import { EntrySet } from './entry-set.js'
import { refuseUngrantedRemoval } from './grants.js'
import type { RemovalUndo, RemoveStep } from './steps.js'

const NOT_LISTED = 'Its source no longer lists it.'
const BATCH_CONTENTS = 5_000

/** Whether the batch should end, because it has read many rows in and around the networks that it removes. */
export function hasReadEnoughContents(context: CommandContext): boolean {
  const inside = readsSpent(context, 'sources')
  return inside > 0 && inside + readsSpent(context, 'contents') >= BATCH_CONTENTS
}

/** @returns null if the entry has already ended */
export function removeEntry(
  context: CommandContext,
  step: RemoveStep,
): RemovalUndo | Refused | null {
  if (isFailure(liveEntry(context, step))) return null
  const entry = refuseUngrantedRemoval(context, step) ?? liveEntry(context, step, step.ifRevision)
  if (isFailure(entry)) return entry
  const refused = checkOwned(context, entry) ?? checkNotListedElsewhere(context, entry)
  if (refused !== null) return refused
  const { id } = step
  if (entry.kind === 'network') return removeNetwork(context, context.space.node(id) as NetworkNode)
  const removal = { removed: entry.kind, id, timeMs: context.timeMs }
  if (entry.kind === 'allocation') return release(context, entry.row) ?? removal
  endReservationAsCancelled(context, entry.row, 'pruned', NOT_LISTED)
  return removal
}

/** Another source may have begun to list the entry since the preview, which would otherwise have handed it over. */
function checkNotListedElsewhere(context: CommandContext, entry: Entry): Refused | null {
  if (context.version < FOLLOW_VERSION) return null
  const listings = oncePerCommand(context, `listed beside ${context.sourceId}`, () =>
    context.rows.sources
      .all()
      .filter(({ id, alsoListed }) => id !== context.sourceId && alsoListed !== null)
      .map(({ alsoListed }) => EntrySet.parse(alsoListed)),
  )
  if (!listings.some(listing => listing.has({ kind: entry.kind, id: entry.row.id }))) return null
  return refuse({ code: 'source-cannot-remove', what: entryText(entry), why: 'source' })
}

function release(context: CommandContext, claim: Allocation): Refused | null {
  const what = claimText(claim)
  // The address of a static host stays on hold until its client's lease ends, as after a release by hand.
  const waitsForClient = context.version < FOLLOW_VERSION && promisesIn(context, claim).length > 0
  if (isDhcpLease(claim) || waitsForClient)
    return refuse({ code: 'source-cannot-remove', what, why: 'dhcp' })
  if (claim.holders !== undefined)
    return refuse({ code: 'source-cannot-remove', what, why: 'holder' })
  const released = releaseClaim(context, claim, 'pruned')
  return released.ok ? null : released
}

function removeNetwork(context: CommandContext, node: NetworkNode): RemovalUndo | Refused {
  const { network, parent } = node
  const { id, creatorId } = network
  const obstacle = checkPlainNetwork(node) ?? checkAllOwned(context, node)
  if (obstacle !== null) return obstacle
  const ending = endingWithNetwork(context, node)
  const cloud = ending.filter(({ isCloud }) => isCloud)
  const hasListedContents = node.liveClaims > 0 || node.reservations > cloud.length
  const isHandedOver = hasListedContents && parent !== null
  const command = { type: 'network.delete', id, ifRevision: null } as const
  const refused = limitSize(context, command.type, () => {
    if (isHandedOver) return handOver(context, node, parent, cloud)
    const decision = deleteNetwork(context, command)
    return decision.ok ? null : decision
  })
  if (refused !== null) return refused
  // The value 0 says that the custom field `vlan` is not the id of a VLAN, and the image leaves it out.
  const vlanMark = network.subnet?.vlanClaimId === 0 && { vlan_claim_id: 0 }
  return {
    removed: 'network',
    id,
    timeMs: context.timeMs,
    image: { ...imageOf(Network, network), ...vlanMark },
    creatorId,
    reservationIds: (isHandedOver ? cloud : ending).map(one => one.id),
    ...(isHandedOver && { isHandedOver }),
  }
}

function handOver(
  context: CommandContext,
  node: NetworkNode,
  parent: NetworkNode,
  cloud: readonly Reservation[],
): Refused | null {
  const { id } = node.network
  const command = { type: 'network.delete', id, ifRevision: null, toParent: true } as const
  let refused = refuseUngranted(context, command)
  if (refused !== null) return refused
  // The undo must be able to adopt them all again.
  const { first, last } = node.range
  const rows =
    context.rows.claimsIn(id, first, last, COMMAND_ROWS_MAX + 1).length + node.reservations
  if (rows > COMMAND_ROWS_MAX)
    return refuse({ code: 'too-many-rows', rows, rowsMax: COMMAND_ROWS_MAX })
  context.tentatively(() => {
    for (const one of cloud) endReservationAsCancelled(context, one, 'with-network', NOT_LISTED)
    refused = handOverWithoutGateway(context, node, parent)
    return refused === null
  })
  return refused
}

/** A holder, a pool, a region or a DHCP scope that is switched on shows that something else relies on the network. */
function checkPlainNetwork(node: NetworkNode): Refused | null {
  const { holders, pool, region } = node.network
  const what = formatCidr(node.network)
  if (holders !== undefined) return refuse({ code: 'source-cannot-remove', what, why: 'holder' })
  if (pool !== null || region !== null)
    return refuse({ code: 'source-cannot-remove', what, why: 'facet' })
  return checkDhcpOff(node)
}

/** Looks at every depth, and reads at most `READS_MAX` rows. */
function checkAllOwned(context: CommandContext, root: NetworkNode): Refused | null {
  const { rows } = context
  const what = formatCidr(root.network)
  const nodes = [root]
  let readCount = 0
  for (const node of nodes) {
    const { network, range, children } = node
    const limit = READS_MAX + 1 - readCount
    const claims = rows.claimsIn(network.id, range.first, range.last, limit)
    const reservations = rows.reservationsIn(network.id, range.first, range.last, limit)
    const count = claims.length + reservations.length + children.length
    readCount += count
    spendReads(context, 'sources', count)
    const taken = firstNotOwned(context, node, claims, reservations)
    if (taken !== null) {
      const isSeen = sees(context, placeOfNetwork(network))
      return refuse({
        code: 'source-cannot-remove',
        what,
        why: 'contents',
        ...(isSeen && { taken }),
      })
    }
    if (readCount > READS_MAX)
      return refuse({ code: 'too-many-rows', rows: readCount, rowsMax: READS_MAX })
    nodes.push(...children)
  }
  return null
}

/** Holds and former gateways do not count, as in any deletion. A cloud's reservation counts only if another source owns it. */
function firstNotOwned(
  context: CommandContext,
  node: NetworkNode,
  claims: readonly Allocation[],
  reservations: readonly Reservation[],
): string | null {
  if (!isOwnedByRun(context, node.network)) return formatCidr(node.network)
  const claim = claims.find(one => one.status === 'allocated' && !isOwnedByRun(context, one))
  if (claim !== undefined) return claimText(claim)
  const mayEnd = (one: Reservation): boolean =>
    isOwnedByRun(context, one) ||
    (one.isCloud === true && sourceOf(context, one) === null) ||
    (one.isFormerGateway === true && context.version >= FOLLOW_VERSION)
  const reservation = reservations.find(one => !mayEnd(one))
  if (reservation !== undefined) return reservationText(reservation)
  const [range] = node.ranges?.overlapping(node.range, 1) ?? []
  return range === undefined ? null : rangeText(range)
}
