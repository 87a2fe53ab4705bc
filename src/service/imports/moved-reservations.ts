// A reservation moves into a network that is created around it. The ledger's undo treats that move as an edit and
// leaves the reservation in place, so the reservations of cloud networks are cancelled before the undo starts.
import { isCloudReservation } from '../../import/index.js'
import { type Import, parseUndoRecords, type Reservation } from '../../ledger/index.js'
import type { Access } from '../access.js'
import { visitInSlices } from '../time-slicer.js'
import type { ImportMetadata } from './store-plan.js'

const CLOUD_KINDS: ReadonlySet<string> = new Set(['aws', 'azure'])
const IN_FLIGHT_MAX = 100

/** Call `read` first. @returns the reservations that the caller may cancel, by the index of their row */
export async function movedCloudReservations(
  access: Access,
  stored: Import,
): Promise<ReadonlyMap<number, Reservation>> {
  const moved = new Map<number, Reservation>()
  const canBeUndone = stored.state === 'applied' || stored.state === 'stopped'
  const { kind } = JSON.parse(stored.about) as ImportMetadata
  if (!canBeUndone || !CLOUD_KINDS.has(kind)) return moved
  const parts = Array.from({ length: stored.partCount }).keys()
  await visitInSlices(access, parts, (part: number): void => {
    const { reads } = access.view
    for (const record of parseUndoRecords(reads.imports.part(stored.uid, part)?.done ?? '[]')) {
      if (!('made' in record) || record.made !== 'reservation') continue
      const found = reads.reservation(record.id)
      if (found === null || found.revision === record.revision) continue
      if (isAsImported(found) && mayCancel(access, found)) moved.set(record.row, found)
    }
  })
  return moved
}

/** If a cancellation is refused, the undo reports that the reservation stays. @throws GatewayError */
export async function cancelMovedCloudReservations(access: Access, stored: Import): Promise<void> {
  const moved = [...(await movedCloudReservations(access, stored)).values()]
  const cancel = ({ id, revision }: Reservation): Promise<unknown> =>
    access.submit({ type: 'reservation.cancel', id, ifRevision: revision, reason: null }, null)
  while (moved.length > 0) await Promise.all(moved.splice(0, IN_FLIGHT_MAX).map(cancel))
}

function isAsImported(reservation: Reservation): boolean {
  const { status, expiresMs, details } = reservation
  const isUnedited = expiresMs === null && details === null && isCloudReservation(reservation)
  return status === 'active' && isUnedited
}

function mayCancel({ caller, rights }: Access, { holderId }: Reservation): boolean {
  return rights === null || rights.permits('admin') || holderId === caller?.user.id
}
