// Commands that allocate a dual-stack host by filter.
import { ANY_NETWORK, type Command, type NetworkFilter } from '../../src/ledger/index.js'
import { allocate } from './world.js'

type Step = Command<'allocation.create'>

export function dualStack(
  filter: Partial<NetworkFilter> = {},
  fields: Partial<Step> = {},
): { readonly type: 'transaction'; readonly steps: readonly Step[] } {
  const steps = ([4, 6] as const).map(family => ({
    ...allocate(0),
    ...fields,
    among: { ids: [], filter: { ...ANY_NETWORK, ...filter, family } },
  }))
  return { type: 'transaction', steps }
}
