// Gives back what a step of an import took from others, once the step itself is undone.

import { checkRevision } from '../../core/checks.js'
import { addressTaken, isUnheld } from '../../core/claims/address-holders.js'
import { keep } from '../../core/claims/import-reservations.js'
import { endsWithNetwork } from '../../core/claims/network-reservations.js'
import type { Range } from '../../core/claims/range.js'
import type { Reservation } from '../../core/claims/reservation.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Decision, done } from '../../core/decision.js'
import { checkDhcpOff } from '../../core/dhcp/dhcp-guards.js'
import type { Network } from '../../core/entities.js'
import type { LastIds, Taken } from '../../core/taken.js'
import {
  GIVE_BACK_VERSION,
  IMPORT_EDIT_VERSION,
  KEPT_LABELS_VERSION,
} from '../../declarations/command-versions.js'
import { CHANGES_PER_REVISION } from '../../declarations/limits.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { restoreAllocation } from '../allocations/restoring.js'
import { handOverWithoutGateway } from '../networks/network-deletion.js'
import { deleteNetwork, heldReservationCount, networkInUse } from '../networks/networks.js'
import { updateSubnet } from '../networks/subnets.js'
import { deleteRange } from '../ranges/ranges.js'
import { returnGrants } from '../teams/grant-returns.js'
import { hasHeir, returnAdopted } from './adopted-contents.js'
import { isChangedBack } from './changed-back.js'
import { nodeOf } from './import-kept.js'
import type { ImportCommand, RowUndoRecord, UndoRecord } from './steps.js'

/** What cannot return, because somebody else has its place by now, stays away. */
export function giveBack(context: CommandContext, { took = [], revision }: UndoRecord): void {
  for (const taken of took.toReversed()) {
    if (taken.kind === 'reservation') reserveAgain(context, taken.id)
    else if (taken.kind === 'lease') restore(context, taken.id)
    else if (taken.kind === 'run') closeRange(context, taken.id, revision)
    else if (taken.kind === 'gateway') returnGateway(context, taken)
    else if (taken.kind === 'grant') returnGrants(context, [taken])
  }
}

function reserveAgain(context: CommandContext, id: number): void {
  const ended = context.rows.reservation(id)
  const node = ended && nodeOf(context, ended)
  if (ended === null || node === null) return
  const { vrfId, family, first, discovered } = ended
  const isForgotten =
    discovered && context.rows.sightings.at(vrfId, { family, value: first }) === null
  if (!isForgotten) keep(context, node, first, ended)
}

function restore(context: CommandContext, id: number): Decision {
  return restoreAllocation(context, { type: 'allocation.restore', id, ifRevision: null })
}

/** The range becomes the run that it was, unless it is served, edited or has addresses in use. */
function closeRange(context: CommandContext, id: number, ifRevision: number): void {
  context.atomically(
    () =>
      deleteRange(context, { type: 'range.delete', id, ifRevision }).ok && restore(context, id).ok,
  )
}

function returnGateway(
  context: CommandContext,
  { networkId: id, ip }: Extract<Taken, { kind: 'gateway' }>,
): void {
  const network = context.space.node(id)?.network
  if (network !== undefined && (network.subnet?.gateway ?? null) === null)
    updateSubnet(context, { type: 'subnet.update', id, ifRevision: null, set: { gateway: ip } })
}

/** Deletes a network that the import made. What it adopted returns to the network around it. */
export function undoNetwork(
  context: CommandContext,
  { id, revision, took }: UndoRecord & { readonly id: number },
  uid: string,
): Decision | null {
  const node = context.space.node(id)
  if (node === null) return null
  const ifRevision = revisionAsLeft(context, node.network, revision, uid)
  const lastIds = took?.find(taken => taken.kind === 'contents')
  if (lastIds !== undefined && hasOnlyOlder(context, node, lastIds, rangesOf(node))) {
    const refused = checkRevision(ifRevision, node.network.revision) ?? checkDhcpOff(node)
    if (refused !== null) return refused
    if (handBack(context, node, lastIds)) return done()
  }
  return (
    checkNoClaim(context, node, lastIds) ??
    deleteNetwork(context, { type: 'network.delete', id, ifRevision }, true)
  )
}

/** Refuses if the network would still be changed or in use after the undo of its `dependents`. Writes nothing. */
export function checkNetworkCanGo(
  context: CommandContext,
  node: NetworkNode,
  { revision, took, dependents = [] }: RowUndoRecord,
  uid: string,
): Decision | null {
  const { network, liveClaims } = node
  const changed = checkRevision(revisionAsLeft(context, network, revision, uid), network.revision)
  // The import's last change to a network with a DHCP scope was to add that scope.
  const isAsScopeLeft = (one: RowUndoRecord): boolean =>
    'made' in one &&
    one.made === 'scope' &&
    isNetworkChangedBack(context, network, one.revision, network.revision)
  if (changed !== null && !dependents.some(isAsScopeLeft)) return changed
  const importedRevisions = new Map<number, number>()
  for (const one of dependents)
    if ('made' in one && one.made === 'range') importedRevisions.set(one.id, one.revision)
  const isAsImported = ({ id: entityId, revision: actual }: Range): boolean => {
    const expected = importedRevisions.get(entityId)
    if (expected === undefined) return false
    return (
      expected === actual ||
      isChangedBack(context, { entity: 'range', entityId }, { expected, actual })
    )
  }
  const ranges = rangesOf(node).filter(range => !isAsImported(range))
  const lastIds = took?.find(taken => taken.kind === 'contents')
  const leaving = reservationsAsImported(context, node, dependents)
  const leavingIds = new Set(leaving.map(({ id }) => id))
  const canHandBack =
    lastIds && hasHeir(node, lastIds) && hasOnlyOlder(context, node, lastIds, ranges, leavingIds)
  if (canHandBack) return null
  const taken = checkNoClaim(context, node, lastIds)
  if (taken !== null) return taken
  const heldLeaving = leaving.filter(one => !endsWithNetwork(context, one))
  const reservations = heldReservationCount(context, node) - heldLeaving.length
  if (liveClaims + reservations + ranges.length === 0) return null
  return networkInUse(context, network.id, liveClaims, reservations, ranges.length)
}

/** The reservations that wait for the network, and will be cancelled if it can go. */
function reservationsAsImported(
  context: CommandContext,
  { network }: NetworkNode,
  dependents: readonly RowUndoRecord[],
): Reservation[] {
  return dependents.flatMap(one => {
    if (!('made' in one) || one.made !== 'reservation') return []
    const found = context.rows.reservation(one.id)
    if (found?.status !== 'active' || found.networkId !== network.id) return []
    const revisions = { expected: one.revision, actual: found.revision }
    const isAsImported =
      one.revision === found.revision ||
      isChangedBack(context, { entity: 'reservation', entityId: found.id }, revisions)
    return isAsImported ? [found] : []
  })
}

function rangesOf(node: NetworkNode): readonly Range[] {
  return node.ranges?.overlapping(node.range) ?? []
}

function claimsOf({ rows }: CommandContext, { network, range }: NetworkNode, limit: number) {
  return rows.claimsIn(network.id, range.first, range.last, limit)
}

function hasOnlyOlder(
  context: CommandContext,
  node: NetworkNode,
  lastIds: LastIds,
  ranges: readonly Range[],
  leavingIds: ReadonlySet<number> = new Set(),
): boolean {
  const { network, range } = node
  const limit = CHANGES_PER_REVISION / 2
  if (node.liveClaims + node.reservations > limit) return false
  const claims = claimsOf(context, node, limit)
  const reservations = context.rows.reservationsIn(network.id, range.first, range.last, limit)
  return (
    claims.length + ranges.length + reservations.length < limit &&
    [...claims, ...ranges].every(({ id }) => id <= lastIds.allocationId) &&
    reservations.every(
      one => one.id <= lastIds.reservationId || isUnheld(one) || leavingIds.has(one.id),
    )
  )
}

/** @returns whether everything has returned, and the network is deleted */
function handBack(context: CommandContext, node: NetworkNode, lastIds: LastIds): boolean {
  if (!hasHeir(node, lastIds)) return false
  const { parent, network } = node
  const deleteEmpty = () =>
    deleteNetwork(context, { type: 'network.delete', id: network.id, ifRevision: null }, true)
  let isDone = false
  context.isReverting = context.version >= KEPT_LABELS_VERSION
  context.atomically(() => {
    // The parent gets the gateway only if that was its own.
    isDone =
      parent === null
        ? returnAdopted(context, node, { former: null, lastIds }, deleteEmpty).ok
        : handOverWithoutGateway(context, node, parent) === null
    return isDone
  })
  context.isReverting = false
  return isDone
}

/** Deleting a network ends its holds, which may be older than the import. The refusal names an address in the way. */
function checkNoClaim(
  context: CommandContext,
  node: NetworkNode,
  lastIds: LastIds | undefined,
): Decision | null {
  if (context.version < IMPORT_EDIT_VERSION) return null
  if (context.version < GIVE_BACK_VERSION && node.liveClaims > 0) return null
  const claims = claimsOf(context, node, lastIds === undefined ? 1 : CHANGES_PER_REVISION)
  const claim = claims.find(({ id }) => id > (lastIds?.allocationId ?? 0)) ?? claims[0]
  // A block's first address may be that of a network inside it.
  if (claim === undefined || (claim.kind === 'block' && claim.status === 'allocated')) return null
  return addressTaken(context, node, claim.first)
}

/**
 * The import and its undo change a network also through those inside it, as when one takes its gateway.
 * @returns its revision if nothing else has left it changed since the step, and else the step's
 */
export function revisionAsLeft(
  context: CommandContext,
  network: Network,
  stepRevision: number,
  uid: string,
): number {
  if (context.version < GIVE_BACK_VERSION) return stepRevision
  let { revision } = network
  while (revision > stepRevision) {
    if (isNetworkChangedBack(context, network, stepRevision, revision)) break
    const change = context.networkChangesOf(revision).find(one => one.entityId === network.id)
    const agent = change?.origin.userAgent?.replace(/^undo of /, '')
    const before = change?.before?.revision
    if (!agent?.startsWith(`import ${uid}`) || typeof before !== 'number') return stepRevision
    revision = before
  }
  return network.revision
}

/** The network whose revision the step checks, with the revision that it expects. */
export function guardedNetworkOf(
  space: CommandContext['space'],
  step: ImportCommand,
): { readonly network: Network; readonly ifRevision: number } | null {
  if (!('ifRevision' in step) || step.ifRevision === null) return null
  const namesNetwork =
    step.type === 'subnet.update' ||
    step.type === 'region.update' ||
    (step.type === 'source.remove' && step.kind === 'network')
  const poolNode = step.type === 'pool.update' ? space.pool(step.name) : null
  const node = namesNetwork ? space.node(step.id) : poolNode
  return node ? { network: node.network, ifRevision: step.ifRevision } : null
}

function isNetworkChangedBack(
  context: CommandContext,
  { id: entityId }: Network,
  expected: number,
  actual: number,
): boolean {
  return (
    expected < actual &&
    isChangedBack(context, { entity: 'network', entityId }, { expected, actual })
  )
}
