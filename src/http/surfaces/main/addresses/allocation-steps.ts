// Converts the steps of POST /api/v1/allocations/bulk to a single state machine command.

import type { BulkCommand, Command, Result, TransactionStep } from '../../../../ledger/index.js'
import { expectResult, type Reads } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import type { Bulk } from '../schemas.js'
import { Allocation } from '../views.js'
import {
  allocationCommand,
  moveCommand,
  releaseCommand,
  renewCommand,
  restoreCommand,
  updateCommand,
} from './allocation-command.js'
import { Reservation, reserveCommand, unreserveCommand } from './reservation-view.js'

type BulkStep = BulkCommand['steps'][number]

/** Uses the older `bulk` command if possible, so that older nodes understand it. @throws ApiError 400, 404 */
export function bulkCommand({ steps }: Bulk, nowMs: number): Command<'bulk' | 'transaction'> {
  const commands = steps.map((step, index) =>
    commandOf(step, { nowMs, fieldPath: `steps[${index}]` }),
  )
  return commands.every(isBulkStep)
    ? { type: 'bulk', steps: commands }
    : { type: 'transaction', steps: commands }
}

function commandOf(
  { allocate, release, restore, renew, update, move, reserve, unreserve }: Bulk['steps'][number],
  { nowMs, fieldPath }: { readonly nowMs: number; readonly fieldPath: string },
): TransactionStep {
  // `<never>`: unlike a transaction's steps, these cannot refer to an earlier step.
  if (allocate !== undefined) return allocationCommand<never>(allocate, `${fieldPath}.allocate.`)
  if (reserve !== undefined)
    return reserveCommand<never>(reserve, { nowMs, prefix: `${fieldPath}.reserve.` })
  if (unreserve !== undefined) return unreserveCommand(unreserve)
  if (update !== undefined) return updateCommand(update.id, update.revision ?? null, update)
  if (move !== undefined) return moveCommand(move, move.revision ?? null, `${fieldPath}.move.`)
  if (restore !== undefined) return restoreCommand(restore, restore.revision ?? null)
  if (renew !== undefined) return renewCommand(renew, renew.revision ?? null)
  if (release === undefined) throw invalidValueError(fieldPath, {}, 'it names no operation')
  return releaseCommand<never>(release)
}

/** Only the result of a transaction says which steps were repeats. */
function isBulkStep(step: TransactionStep): step is BulkStep {
  if (step.type === 'allocation.create') return step.holder === undefined
  return step.type === 'allocation.release'
}

/** Renders the result of a `bulkCommand` as JSON. */
export function presentBulk(result: Result, reads: Reads): string {
  if (result.type === 'bulk')
    return `{"allocations":[${result.allocations.map(row => Allocation.toJson(row, reads)).join(',')}]}`
  const { results } = expectResult(result, 'transaction')
  const allocations = results.flatMap(stepResult =>
    stepResult.type === 'allocation' ? [Allocation.toJson(stepResult.allocation, reads)] : [],
  )
  const reservations = results.flatMap(stepResult =>
    stepResult.type === 'reservation' ? [Reservation.toJson(stepResult.reservation, reads)] : [],
  )
  const reservationsField =
    reservations.length === 0 ? '' : `,"reservations":[${reservations.join(',')}]`
  return `{"allocations":[${allocations.join(',')}]${reservationsField}}`
}
