// Applies several commands atomically in one log entry.

import { BULK_STEPS_MAX, COMMAND_ROWS_MAX } from '../declarations/limits.js'
import { refuseUngranted } from './access/command-scopes.js'
import type { CommandContext } from './command-context.js'
import type { StepCommand } from './commands.js'
import { type Decision, invalid, type Refused, refuse } from './decision.js'
import type { Result } from './outcomes.js'

export const bulkLimits = { stepsMax: BULK_STEPS_MAX, rowsMax: COMMAND_ROWS_MAX }

/**
 * Each step sees the effects and results of earlier ones. A refusal names the first refused step, counted from 0.
 * @returns the results in order, or why nothing was done.
 */
export function decideSteps<Step>(
  context: CommandContext,
  steps: readonly Step[],
  decideOne: (step: Step, results: readonly Result[]) => Decision,
  { stepsMax, rowsMax } = bulkLimits,
): { readonly results: readonly Result[] } | Refused {
  if (steps.length === 0) return invalid('steps', '', 'must hold at least one step')
  if (steps.length > stepsMax) return tooMany(steps.length, stepsMax)
  const results: Result[] = []
  let refused: Refused | null = null
  context.atomically(() => {
    for (const [step, command] of steps.entries()) {
      if (context.hostChanges !== null) context.hostChanges.step = step
      const decision = decideOne(command, results)
      if (!decision.ok) refused = refuse({ code: 'step-refused', step, refusal: decision.refusal })
      else if (context.changesMade > rowsMax) {
        refused = tooMany(context.changesMade, rowsMax)
      }
      if (!decision.ok || refused !== null) return false
      results.push(decision.result)
    }
    return true
  })
  return refused === null ? { results } : refused
}

export function decideStep(context: CommandContext, step: StepCommand): Decision {
  const refused = refuseUngranted(context, step)
  if (refused !== null) return refused
  context.trial?.admit(context, step)
  return context.commands[step.type].rule(context, step)
}

function tooMany(rows: number, rowsMax: number): Refused {
  return refuse({ code: 'too-many-rows', rows, rowsMax })
}
