// Several allocations and releases applied atomically in one log entry.

import { isFailure, unreachable } from '../../../lib/index.js'
import { decideStep, decideSteps } from '../../core/atomic-steps.js'
import type { CommandContext } from '../../core/command-context.js'
import { answer, type Decision } from '../../core/decision.js'
import type { BulkCommand } from './commands.js'
import { withDualStackPairs } from './dual-stack.js'

export function decideBulk(context: CommandContext, command: BulkCommand): Decision {
  const decideOne = withDualStackPairs(context, command.steps, step =>
    step.type === 'allocation.create' || step.type === 'allocation.release'
      ? decideStep(context, step)
      : unreachable(step, 'step of a bulk'),
  )
  const decided = decideSteps(context, command.steps, decideOne)
  if (isFailure(decided)) return decided
  const allocations = decided.results.flatMap(result =>
    result.type === 'allocation' ? [result.allocation] : [],
  )
  return answer({ type: 'bulk', allocations })
}
