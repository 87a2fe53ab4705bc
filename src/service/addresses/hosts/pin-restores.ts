// Closes the gap between the check of a member's restore and the moment at which the ledger applies it.
import type { Command } from '../../../ledger/index.js'
import type { Reads } from '../../../store/index.js'
import { addressIdOf } from './address-forecast.js'
import type { Step } from './command-steps.js'

/**
 * Restoring a live address changes nothing, so it passes every check. A member could repeat that request until an admin
 * moves the host away, and the request that is then under way would restore the old address unchecked. Such a restore
 * is therefore made conditional on the address's current revision.
 */
export function pinRestores(command: Command, reads: Reads): Command {
  const changedIds = new Set<unknown>()
  const pin = <Each extends Step>(step: Each): Each => {
    // An earlier step on the same address changes its revision, and is itself refused once the address has ended.
    const isUnguarded =
      step.type === 'allocation.restore' && step.ifRevision === null && !changedIds.has(step.id)
    const stored = isUnguarded ? reads.allocation(step.id) : null
    changedIds.add(step.type === 'allocation.release' ? step.id : addressIdOf(step))
    return stored?.status === 'allocated' ? { ...step, ifRevision: stored.revision } : step
  }
  if (command.type === 'bulk') return { ...command, steps: command.steps.map(pin) }
  if (command.type === 'transaction') return { ...command, steps: command.steps.map(pin) }
  return pin(command)
}
