// A transaction runs several commands (steps) of different types in one log entry, all or nothing.
// Each step may refer to an earlier step's result.

import { isFailure } from '../../../lib/index.js'
import { bulkLimits, decideStep, decideSteps } from '../../core/atomic-steps.js'
import type { CommandContext } from '../../core/command-context.js'
import { answer, type Decision } from '../../core/decision.js'
import { WHOLE_LISTS_VERSION } from '../../declarations/command-versions.js'
import { TRANSACTION_ROWS_MAX, TRANSACTION_STEPS_MAX } from '../../declarations/limits.js'
import { withDualStackPairs } from '../allocations/dual-stack.js'
import { bringBack } from '../restoring/bring-back.js'
import { returnMarks } from '../sources/undone-revision.js'
import { grantCutsOf, returnGrants } from '../teams/grant-returns.js'
import type { TransactionCommand } from './commands.js'
import { resolveStep } from './step-references.js'

const limits = { stepsMax: TRANSACTION_STEPS_MAX, rowsMax: TRANSACTION_ROWS_MAX }

export function decideTransaction(context: CommandContext, command: TransactionCommand): Decision {
  const { undoes } = command
  context.undoes = undoes ?? null
  const cuts = undoes === undefined ? [] : grantCutsOf(context, undoes)
  if (undoes !== undefined) {
    const partIds = new Set(cuts.flatMap(cut => cut.partIds))
    context.isSparedByUndo = ({ id, revision }) => revision < undoes || partIds.has(id)
  }
  const decided = decideSteps(
    context,
    command.steps,
    withDualStackPairs(context, command.steps, (step, results) => {
      const current =
        undoes === undefined ? step : bringBack(context, 'step', step, { revision: undoes })
      const resolved = isFailure(current) ? current : resolveStep(current, results)
      return isFailure(resolved) ? resolved : decideStep(context, resolved.command)
    }),
    context.version >= WHOLE_LISTS_VERSION ? limits : bulkLimits,
  )
  if (isFailure(decided)) return decided
  returnGrants(context, cuts)
  if (undoes !== undefined) returnMarks(context, undoes)
  return answer({ type: 'transaction', results: decided.results })
}
