// The meetings of kept addresses with other commands that the comparison with the model must reach, and how they are
// counted.
import type { Change, Command, Outcome } from '../../src/ledger/index.js'
import { note } from './model-cases.js'
import { keptIn } from './model-kept.js'
import type { ModelSpace } from './model-space.js'

export function noteKept({ type }: Command, { action, after }: Change): void {
  if (after?.kept !== true) return
  const verb = action.replace('reservation.', '')
  note(`${type} ${verb} a kept address`)
  if (after.cancel_reason === 'It is the gateway.') note(`${type} made a kept address the gateway`)
}

/** Counts the automatic choices that lie above a kept address of their network. */
export function notePassedOver(space: ModelSpace, command: Command, outcome: Outcome): void {
  const choice = choiceOf(command)
  if (choice === null || !outcome.ok) return
  const { result } = outcome
  const made = 'allocation' in result ? result.allocation : null
  const child = result.type === 'network' ? result.network : null
  const network = child === null ? space.network(made?.networkId ?? 0) : space.parent(child)
  const first = (made ?? child)?.first ?? 0n
  if (network !== undefined && keptIn(space, network).some(one => one.first < first))
    note(`${choice} passed over a kept address`)
}

function choiceOf(command: Command): string | null {
  if (command.type === 'block.allocate') return 'a block of a pool'
  if (command.type === 'network.create') return 'cidr' in command.place ? null : 'a child network'
  if (command.type !== 'allocation.create') return null
  const { place } = command
  if ('count' in place) return place.count === 1 ? 'the next address' : 'a run'
  if ('rangeId' in place) return 'an address from a range'
  return 'prefixLength' in place ? 'a block' : null
}
