// A source's step needs the same grants as the command with which a person would edit or remove the entry.

import { refuseUngranted } from '../../core/access/command-scopes.js'
import { type GrantCheckContext, refuseTouches } from '../../core/access/touch.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Refused } from '../../core/decision.js'
import type { ReserveStep } from '../imports/steps.js'
import { ofNewReservation } from '../reservations/grants.js'
import type { EntryReference } from './steps.js'

export function refuseUngrantedEdit(
  context: CommandContext,
  { kind, id }: EntryReference,
): Refused | null {
  return refuseUngranted(context, { type: `${kind}.update`, id, ifRevision: null, set: {} })
}

export function refuseUngrantedRemoval(
  context: CommandContext,
  { kind, id }: EntryReference,
): Refused | null {
  const target = { id, ifRevision: null }
  if (kind === 'reservation')
    return refuseUngranted(context, { type: 'reservation.cancel', reason: null, ...target })
  const type = kind === 'network' ? 'network.delete' : 'allocation.release'
  return refuseUngranted(context, { type, ...target })
}

export function refuseUngrantedReservation(
  context: CommandContext,
  step: ReserveStep,
): Refused | null {
  if (context.rights === null) return null
  const guarded = context as GrantCheckContext
  return refuseTouches(guarded, 'allocate', ofNewReservation(guarded, step))
}
