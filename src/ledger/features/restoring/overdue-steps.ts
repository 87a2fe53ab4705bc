// An undo must not bring back an expiry that has passed, because that would end what is in use.
import { isFailure } from '../../../lib/index.js'
import { refuseUngranted } from '../../core/access/command-scopes.js'
import { liveAllocation } from '../../core/claims/allocation-changes.js'
import { checkMayEnd } from '../../core/claims/ending.js'
import { reservationText } from '../../core/claims/reservation-text.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Refused } from '../../core/decision.js'
import { claimText } from '../../core/history/images.js'
import type { Stored } from './stored.js'

/** The lifetime with which an undo renews an allocation whose former expiry has passed. */
export const OVERDUE_TTL_MS = 1

/** A step that the caller may not take is left to its grant check, so that no refusal names a hidden address. */
export function checkNotOverdue(context: CommandContext, step: Stored['step']): Refused | null {
  if (step.type !== 'allocation.renew' && step.type !== 'reservation.update') return null
  let expiring: string | null = null
  if (step.type === 'allocation.renew' && step.ttlMs === OVERDUE_TTL_MS) {
    const claim = liveAllocation(context, step)
    expiring = isFailure(claim) ? null : claimText(claim)
  } else if (
    step.type === 'reservation.update' &&
    (step.set.expiresMs ?? Infinity) <= context.timeMs
  ) {
    const reservation = context.rows.reservation(step.id)
    expiring = reservation?.status === 'active' ? reservationText(reservation) : null
  }
  const refused = expiring === null ? null : checkMayEnd(context, { expiring }, 'displaced')
  return refused && (refuseUngranted(context, step) ?? refused)
}
