// Reads what one log entry deleted, from the history and from the rows of the ended objects.

import {
  CLAIMS_RELEASED_PER_DELETE_MAX,
  isFailure,
  isRestorableKind,
  valueAt,
} from '../../../lib/index.js'
import { placeOfNetwork } from '../../core/access/places.js'
import { sees } from '../../core/access/touch.js'
import { DELETED_WITH_NETWORK } from '../../core/claims/network-reservations.js'
import { type Range, rangeText } from '../../core/claims/range.js'
import type { Reservation } from '../../core/claims/reservation.js'
import type { CommandContext } from '../../core/command-context.js'
import { invalid, type Refused, refuse } from '../../core/decision.js'
import type { Allocation, Network, NumberPool } from '../../core/entities.js'
import type { Change } from '../../core/history/change.js'
import { READS_MAX, readsSpent, spendReads } from '../../core/read-budget.js'
import { COMMAND_VERSION, ENDING_VERSION } from '../../declarations/command-versions.js'
import type { Image } from '../../declarations/image.js'
import { isoTimeOrNull } from '../../declarations/iso-time.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { networkRange } from '../../space/address/range.js'
import type { Vlan } from '../networks/vlan-links.js'
import { isGrantCut } from '../teams/grant-returns.js'
import type { Contents } from './contents.js'
import { networkFromImage, numberPoolFromImage, rangeFromImage } from './from-images.js'
import { passedLabelsOf } from './passed-labels.js'
import { inTreeOrder } from './selection.js'

/** Allocations, reservations and VLANs are given as their rows are now, that is, ended. */
export type Deleted = Pick<Change, 'revision' | 'timeMs'> & {
  /** The user who deleted them, if there was one. */
  readonly userId: number | undefined
  /** In tree order. */
  readonly networks: readonly Contents[]
  /** These two also contain VNIs, AS numbers and their pools. */
  readonly vlans: readonly Vlan[]
  readonly vlanPools: readonly NumberPool[]
  /** The allocations that had no details before they got a release reason. */
  readonly idsWithoutDetails: ReadonlySet<number>
}

/** What else the deletion did. Noting it here spares the undo from parsing thousands of changes again. */
type SideEffects = { readonly passedLabels: ReadonlySet<Change>; readonly hasGrantCuts: boolean }

type Removal = Change & { readonly before: Image }

/** Whether these are all the changes of a log entry that did nothing but delete networks or pools, and their contents. */
export function isRestorableDeletion(
  changes: readonly Change[],
  version = COMMAND_VERSION,
): boolean {
  if (version >= ENDING_VERSION && isNumberPoolDeletion(changes)) return true
  const deletions = changes.filter(({ action }) => action === 'network.deleted')
  const ids = new Set(deletions.map(({ entityId }) => entityId))
  // Deleting a pool leaves the blocks beyond this limit to later log entries.
  const blocks = changes.filter(
    ({ after }) => after?.allocated_cidr && after.release_reason !== DELETED_WITH_NETWORK,
  )
  const passed = passedLabelsOf(ids.size > 0 ? changes : [], version)
  const isComplete = changes[0]?.n === 0 && blocks.length < CLAIMS_RELEASED_PER_DELETE_MAX
  return (
    isComplete &&
    ids.size > 0 &&
    changes.every(change => isGrantCut(change) || passed.has(change) || isRemoval(change, ids))
  )
}

/** Whether the entry deleted only pools of VLAN ids, VNIs or AS numbers, and left none of their numbers to later entries. */
function isNumberPoolDeletion(changes: readonly Change[]): boolean {
  const isComplete = changes[0]?.n === 0 && changes.length <= CLAIMS_RELEASED_PER_DELETE_MAX
  if (!isComplete || changes.at(-1)?.action !== 'number-pool.deleted') return false
  return changes.every(({ action, before }) =>
    action === 'number-pool.deleted'
      ? isRestorableKind(before?.kind)
      : action === 'number.released',
  )
}

export function readDeleted(
  context: CommandContext,
  revision: number,
): (Deleted & SideEffects) | Refused {
  const isPast = Number.isInteger(revision) && revision > 0 && revision < context.revision
  const changes = (isPast ? context.rows.changesOf(revision) : []) as readonly Removal[]
  const unknown = invalid('revision', revision, 'is not a deletion of networks that can be undone')
  if (!isRestorableDeletion(changes, context.version)) return unknown
  const withAction = (wanted: Change['action']): Removal[] =>
    changes.filter(({ action }) => action === wanted)
  const passed = passedLabelsOf(changes, context.version)
  const byNetwork = new Map<unknown, Removal[]>()
  for (const change of changes.filter(
    one => !isGrantCut(one) && !passed.has(one) && one.action !== 'allocation.moved',
  )) {
    const id = change.entity === 'network' ? change.entityId : change.before.network_id
    if (id !== undefined) valueAt(byNetwork, id, []).push(change)
  }
  const found = [...byNetwork.values()].map(own => ({ own, network: networkOf(context, own) }))
  const numbers = withAction('number.released')
  const pools = withAction('number-pool.deleted')
  const isSeen =
    found.every(({ network }) => sees(context, placeOfNetwork(network))) &&
    numbers.every(({ before }) => sees(context, { poolId: Number(before.pool_id) })) &&
    (found.length > 0 || pools.every(({ entityId }) => sees(context, { poolId: entityId })))
  if (!isSeen) return unknown
  const networks: Contents[] = []
  for (const { network, own } of found.sort(inTreeOrder)) {
    const contents = readContents(context, network, own)
    if (isFailure(contents)) return contents
    networks.push(contents)
  }
  const vlanPools = pools.map(({ before }) => numberPoolFromImage(before, context.revision))
  const vlans = readVlans(context, numbers, vlanPools)
  if (isFailure(vlans)) return vlans
  const plain = withAction('allocation.released').filter(({ before }) => !('mac_address' in before))
  const idsWithoutDetails = new Set(plain.map(({ entityId }) => entityId))
  const timeMs = changes[0]?.timeMs ?? 0
  const userId = changes[0]?.origin.userId
  const sideEffects = { passedLabels: passed, hasGrantCuts: changes.some(isGrantCut) }
  return { revision, timeMs, userId, networks, vlans, vlanPools, idsWithoutDetails, ...sideEffects }
}

export function changedSince(what: string): Refused {
  return refuse({ code: 'changed-since-deletion', what })
}

function isRemoval(
  { action, entityId, before, after }: Change,
  networkIds: ReadonlySet<number>,
): boolean {
  switch (action) {
    case 'network.updated':
    case 'pool.deleted':
    case 'network.deleted':
      return networkIds.has(entityId) && before?.region_name === undefined
    case 'allocation.released':
    case 'reservation.cancelled':
    case 'range.deleted': {
      const canReturn = before?.dhcp === undefined || after?.release_reason === DELETED_WITH_NETWORK
      return networkIds.has(Number(before?.network_id)) && canReturn
    }
    // A hold that passed to the network around is adopted again.
    case 'allocation.moved':
      return networkIds.has(Number(before?.network_id)) && before?.status !== 'allocated'
    case 'number-pool.deleted':
      return before?.kind === 'vlan'
    default:
      return action === 'number.released'
  }
}

/** Unless the history names its creator, the network belongs to the user who deleted it. */
export function networkOf({ revision }: CommandContext, changes: readonly Change[]): Network {
  const own = changes.filter(({ entity }) => entity === 'network')
  const { before, origin } = own[0] as Removal
  const last = (own.at(-1) as Removal).before
  const creatorId = (last.creator_id as number | undefined) ?? origin.userId ?? null
  const image = last.vlan_claim_id === 0 ? { vlan_claim_id: 0, ...before } : before
  return networkFromImage(image, revision, creatorId)
}

function readContents(
  context: CommandContext,
  network: Network,
  changes: readonly Removal[],
): Contents | Refused {
  const { rows, space, state } = context
  if (space.node(network.id) !== null || state.deletions.ofNetwork(network.id) !== null)
    return changedSince(formatCidr(network))
  if (context.vrfs.get(network.vrfId) === null)
    return refuse({ code: 'vrf-not-found', vrf: `vrf-${network.vrfId}` })
  const allocations: Allocation[] = []
  const reservations: Reservation[] = []
  const ranges: Range[] = []
  for (const { entity, entityId: id, before, after } of changes) {
    if (entity === 'allocation') {
      const row = rows.allocation(id)
      const isSameRelease =
        row?.networkId === network.id && isoTimeOrNull(row.releasedMs) === after?.released_at
      if (!isSameRelease || space.ranges.get(id) !== null) return changedSince(String(before.ip))
      allocations.push(row)
    } else if (entity === 'reservation') {
      const row = rows.reservation(id)
      const isSameEnd =
        row?.networkId === network.id && isoTimeOrNull(row.endedMs) === after?.ended_at
      if (!isSameEnd) return changedSince(String(before.ip))
      reservations.push(row)
    } else if (entity === 'range') {
      const range = rangeFromImage(before, context.revision)
      // A range that was opened from a run shares its id with that run, which may have been restored.
      const run = rows.allocation(id)
      const isRunBack = run !== null && (run.status === 'allocated' || run.heldUntilMs !== null)
      if (isRunBack || space.ranges.get(id) !== null) return changedSince(rangeText(range))
      ranges.push(range)
    }
  }
  const holds = readHolds(context, network, allocations)
  return isFailure(holds) ? holds : { network, allocations, holds, reservations, ranges }
}

/** The rows of holds outlive their network, and count again as soon as a network has that id. */
export function readHolds(
  context: CommandContext,
  network: Network,
  restored: readonly Allocation[],
): readonly Allocation[] | Refused {
  const { first, last } = networkRange({ ...network, first: 0n, prefixLength: 0 })
  const claims = context.rows.claimsIn(network.id, first, last, READS_MAX + 1)
  spendReads(context, 'contents', claims.length)
  const rows = readsSpent(context, 'contents')
  if (rows > READS_MAX) return refuse({ code: 'too-many-rows', rows, rowsMax: READS_MAX })
  const restoredIds = new Set(restored.map(({ id }) => id))
  return claims.filter(({ id }) => !restoredIds.has(id))
}

function readVlans(
  { rows, numbers }: CommandContext,
  changes: readonly Removal[],
  deletedPools: readonly NumberPool[],
): readonly Vlan[] | Refused {
  const vlans: Vlan[] = []
  for (const { entityId, revision, before } of changes) {
    const poolId = Number(before.pool_id)
    const pool = numbers.pool(poolId) ?? deletedPools.find(({ id }) => id === poolId)
    const claim = rows.releasedNumberClaim(entityId)
    if (pool === undefined || claim?.revision !== revision)
      return changedSince(`${before.pool_name}/${before.value}`)
    vlans.push({ claim, pool })
  }
  return vlans
}
