// Finds everything that a log entry ended.

import { allocationImage } from '../../../src/ledger/core/history/images.js'
import {
  type Change,
  type Image,
  type Ledger,
  type LedgerRows,
  promisesOf,
} from '../../../src/ledger/index.js'
import type { Asked } from './requests.js'

export type Ending = {
  /**
   * `gateway`: a host was moved onto a router's address. `promise`: a static address was given to another device while
   * its DHCP client may use it. `expiry`: an undo set an expiry that has passed, so the next `expire` command ends it.
   */
  readonly kind:
    | 'allocation'
    | 'reservation'
    | 'share'
    | 'hold'
    | 'number'
    | 'gateway'
    | 'promise'
    | 'expiry'
  readonly id: number
  readonly before: Image
  readonly after: Image | null
  /** The holder whose share ended. */
  readonly holder?: string
  /** When it would have ended by itself; null for never. */
  readonly dueMs: number | null
}

const ALL_ADDRESSES = [0n, (1n << 128n) - 1n] as const
const HOLDS_MAX = 10_000

export function endingsOf(ledger: Ledger, changes: readonly Change[], asked: Asked): Ending[] {
  const { rows } = ledger
  return changes.flatMap(change => [
    ...recordedBy(rows, change),
    ...holdsLostBy(rows, change),
    ...gatewayTakenBy(rows, change),
    ...promiseBrokenBy(ledger, change),
    ...(asked.undone.length > 0 || asked.running?.state === 'undoing' ? overdueBy(change) : []),
  ])
}

function recordedBy(rows: LedgerRows, { entity, entityId: id, before, after }: Change): Ending[] {
  if (
    before === null ||
    (entity !== 'allocation' && entity !== 'reservation' && entity !== 'number')
  )
    return []
  const ending = { id, before, after, dueMs: timeOf(before.expires_at) }
  if (isInUse(before) && !isInUse(after)) {
    // The history does not have the expiry of a DHCP lease.
    const hasExpired = before.dhcp === true && after?.status === 'expired'
    const dueMs = hasExpired ? (rows.allocation(id)?.expiresMs ?? null) : ending.dueMs
    return [{ ...ending, kind: entity, dueMs }]
  }
  if (isInUse(before)) {
    const staying = (after?.holders ?? []) as string[]
    const leaving = ((before.holders ?? []) as string[]).filter(name => !staying.includes(name))
    return leaving.map(holder => ({ ...ending, kind: 'share', holder }))
  }
  const hasHoldEnded = !!before.held_until && !after?.held_until && !isInUse(after)
  // A hold whose network was deleted has ended then, and only its row changes now.
  return hasHoldEnded ? [{ ...ending, kind: 'hold', dueMs: timeOf(before.held_until) }] : []
}

/** The deletion of a network records nothing about the holds that stay in it, although they protect nothing any more. */
function holdsLostBy(rows: LedgerRows, { action, entityId, before }: Change): Ending[] {
  if (action !== 'network.deleted' || rows.networks.byKey(entityId) !== null) return []
  const last = String(before?.cidr).includes(':') ? ALL_ADDRESSES[1] : 0xffffffffn
  return rows
    .claimsIn(entityId, ALL_ADDRESSES[0], last, HOLDS_MAX)
    .filter(({ status }) => status !== 'allocated')
    .map(hold => ({
      kind: 'hold',
      id: hold.id,
      before: allocationImage(hold),
      after: null,
      dueMs: hold.heldUntilMs,
    }))
}

function gatewayTakenBy(rows: LedgerRows, { action, entityId: id, after }: Change): Ending[] {
  if (action !== 'allocation.created' || !after?.moved_from) return []
  const gateway = rows.networks.byKey(Number(after.network_id))?.subnet?.gateway
  const isOnGateway = gateway === rows.allocation(id)?.first
  return isOnGateway ? [{ kind: 'gateway', id, before: after, after: null, dueMs: null }] : []
}

function promiseBrokenBy(
  ledger: Ledger,
  { action, entityId: id, before, after, timeMs }: Change,
): Ending[] {
  if (action !== 'allocation.updated' || before === null) return []
  const [old, now] = [macsOf(before), macsOf(after)]
  // All MACs of an address belong to one device, which therefore stays as long as one of them does.
  const isReplaced = now.length > 0 && !now.some(mac => old.includes(mac))
  const row = isReplaced ? ledger.rows.allocation(id) : null
  const promises = row === null ? [] : promisesOf(row, { cluster: ledger.cluster(), nowMs: timeMs })
  const isBroken = promises.some(({ mac }) => !now.includes(mac))
  return isBroken ? [{ kind: 'promise', id, before, after, dueMs: null }] : []
}

export function macsOf(image: Image | null): unknown[] {
  return [image?.mac_address ?? [], image?.other_macs ?? []].flat()
}

function overdueBy({ entityId: id, before, after, timeMs }: Change): Ending[] {
  const isOverdue = (image: Image | null) => (timeOf(image?.expires_at) ?? Infinity) <= timeMs + 1
  if (before === null || !isInUse(before) || !isInUse(after)) return []
  return isOverdue(after) && !isOverdue(before)
    ? [{ kind: 'expiry', id, before, after, dueMs: null }]
    : []
}

function isInUse(image: Image | null): boolean {
  return image?.status === 'allocated' || image?.status === 'active'
}

function timeOf(value: unknown): number | null {
  return typeof value === 'string' ? Date.parse(value) : null
}
