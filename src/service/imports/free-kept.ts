// Frees the addresses that one import keeps. They carry its id, so this works after its record has been dropped too.
import { isKept, keeperOf, type Refusal, type Reservation } from '../../ledger/index.js'
import type { Access } from '../access.js'
import { allPages } from '../all-pages.js'
import { Refused } from '../refusals.js'
import { visitInSlices } from '../time-slicer.js'

const IN_FLIGHT_MAX = 100

/** `refused` counts those that the caller sees, but may not free. */
export type Freed = { readonly freed: number; readonly refused: number }

/**
 * Call `read` first.
 * @throws Refused if the caller may free none of them
 * @throws GatewayError; what is freed by then stays free
 */
export async function freeKept(access: Access, uid: string): Promise<Freed> {
  const kept: Reservation[] = []
  const active = allPages(page => access.view.reads.activeReservations(page))
  await visitInSlices(access, active, reservation => {
    if (isKept(reservation) && reservation.holder === keeperOf(uid)) kept.push(reservation)
  })
  let freed = 0
  const refusals: Refusal[] = []
  const free = async ({ id }: Reservation): Promise<void> => {
    const command = { type: 'reservation.cancel', id, ifRevision: null, reason: null } as const
    const outcome = await access.submit(command, null)
    if (outcome.ok) freed += 1
    else if (outcome.refusal.code !== 'reservation-ended') refusals.push(outcome.refusal)
  }
  while (kept.length > 0) await Promise.all(kept.splice(0, IN_FLIGHT_MAX).map(free))
  const [firstRefusal] = refusals
  if (freed === 0 && firstRefusal !== undefined) throw new Refused(firstRefusal)
  return { freed, refused: refusals.length }
}
