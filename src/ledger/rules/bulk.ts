// Several allocations and releases applied atomically in one log entry.

import { isFailure } from '../../lib/index.js'
import type { BulkCommand } from '../allocations/commands.js'
import { decideStep, decideSteps } from './atomic-steps.js'
import type { CommandContext } from './command-context.js'
import { answer, type Decision } from './decision.js'

export function decideBulk(context: CommandContext, command: BulkCommand): Decision {
  const decided = decideSteps(context, command.steps, step => decideStep(context, step))
  if (isFailure(decided)) return decided
  const allocations = decided.results.flatMap(result =>
    result.type === 'allocation' ? [result.allocation] : [],
  )
  return answer({ type: 'bulk', allocations })
}
