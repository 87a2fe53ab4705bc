// Commands with the optional facts of allocations, for the script of the golden log.
import type {
  AllocationFacts,
  Command,
  CreateAllocationCommand,
} from '../../../src/ledger/index.js'
import { allocate } from '../../ledger/world.js'

type UpdateSet = Extract<Command, { type: 'allocation.update' }>['set']

export function allocateWithFacts(
  networkId: number,
  facts: AllocationFacts,
  place: CreateAllocationCommand['place'] = { count: 1 },
  ttlMs: number | null = null,
): CreateAllocationCommand {
  return { ...allocate(networkId, place, { ttlMs }), facts }
}

export function update(id: number, set: UpdateSet, ifRevision: number | null = null): Command {
  return { type: 'allocation.update', id, ifRevision, set }
}
