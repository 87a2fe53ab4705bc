// Starts the rehearsal of an import, or of its undo, within the node's budget for previews.
import type { RehearsalTerms } from '../../ledger/index.js'
import type { Rehearsal, StoreView } from '../../store/index.js'
import type { Access } from '../access.js'

/**
 * The turn ends once the state is copied, because an import's steps can take minutes and need no scan slot.
 * @throws as `StoreView.rehearse`, and ServiceRefused too-many-previews
 */
export function startRehearsal(
  { service, callerKey }: Access,
  terms: RehearsalTerms,
  room: Parameters<StoreView['rehearse']>[1],
  signal: AbortSignal,
): Promise<Rehearsal> {
  const { previews } = service
  const { store } = service.internal
  return previews.copies.run(callerKey, signal, async () => {
    const reservation = previews.openReservation()
    // This does not wait for room, because the upload itself may hold it. A node plans only two imports at a time.
    reservation.resize(previews.bytesOfCopy(store.reads))
    try {
      const rehearsal = await store.rehearse(terms, room, signal)
      return { ...rehearsal, close: () => rehearsal.close().finally(reservation.release) }
    } catch (error) {
      reservation.release()
      throw error
    }
  })
}
