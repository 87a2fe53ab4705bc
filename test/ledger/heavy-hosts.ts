// Builds hosts with the longest custom fields. A change to one of them records about 100 kB.
import type { CreateAllocationCommand } from '../../src/ledger/index.js'
import { allocate } from './world.js'

export const LONGEST_FIELDS: Readonly<Record<string, string>> = Object.fromEntries(
  Array.from({ length: 50 }, (_, index) => [`f${index}`, 'x'.repeat(1000)]),
)

export function heavyHost(
  networkId: number,
  more: Partial<CreateAllocationCommand> = {},
): CreateAllocationCommand {
  return { ...allocate(networkId), facts: { customFields: LONGEST_FIELDS }, ...more }
}
