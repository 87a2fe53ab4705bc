// Several allocations and releases applied atomically in one log entry.

import { isFailure, unreachable } from '../../lib/index.js'
import { refuseUngranted } from '../access/command-scopes.js'
import type { BulkCommand } from '../commands.js'
import { createAllocation } from './allocation-creation.js'
import { releaseAllocation } from './allocations.js'
import { decideSteps } from './atomic-steps.js'
import type { CommandContext } from './command-context.js'
import { answer, type Decision } from './decision.js'

export function decideBulk(context: CommandContext, command: BulkCommand): Decision {
  const decided = decideSteps(
    context,
    command.steps,
    step => refuseUngranted(context, step) ?? decideStep(context, step),
  )
  if (isFailure(decided)) return decided
  const allocations = decided.results.flatMap(result =>
    result.type === 'allocation' ? [result.allocation] : [],
  )
  return answer({ type: 'bulk', allocations })
}

function decideStep(context: CommandContext, step: BulkCommand['steps'][number]): Decision {
  switch (step.type) {
    case 'allocation.create':
      return createAllocation(context, step)
    case 'allocation.release':
      return releaseAllocation(context, step)
    default:
      return unreachable(step, 'step of a bulk')
  }
}
