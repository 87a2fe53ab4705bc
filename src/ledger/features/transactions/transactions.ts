// A transaction runs several commands (steps) of different types in one log entry, all or nothing.
// Each step may refer to an earlier step's result.

import { isFailure } from '../../../lib/index.js'
import { bulkLimits, decideSteps } from '../../core/atomic-steps.js'
import type { CommandContext } from '../../core/command-context.js'
import { answer, type Decision } from '../../core/decision.js'
import { WHOLE_LISTS_VERSION } from '../../declarations/command-versions.js'
import { withDualStackPairs } from '../allocations/dual-stack.js'
import { type TransactionCommand, transactionLimits } from './commands.js'
import { beginUndo, decideTransactionStep, decideUndoSteps } from './undo-steps.js'

export function decideTransaction(context: CommandContext, command: TransactionCommand): Decision {
  const { steps, undoes, stepRevisions } = command
  if (stepRevisions !== undefined) return decideUndoSteps(context, steps, stepRevisions)
  const endUndo = undoes === undefined ? null : beginUndo(context, undoes)
  const decided = decideSteps(
    context,
    steps,
    withDualStackPairs(context, steps, (step, results) =>
      decideTransactionStep(context, step, results),
    ),
    context.version >= WHOLE_LISTS_VERSION ? transactionLimits : bulkLimits,
  )
  if (isFailure(decided)) return decided
  endUndo?.()
  return answer({ type: 'transaction', results: decided.results })
}
