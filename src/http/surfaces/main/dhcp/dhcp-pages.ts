// Pages of some of a network's IPv4 allocations, whose cursor is the address.
import { Type } from '@sinclair/typebox'
import { type Allocation, lastAddress, type Network } from '../../../../ledger/index.js'
import { occupantPages, visitInSlices } from '../../../../service/index.js'
import type { Call } from '../../../call.js'
import { answerPage, pageParameters, pageRequestOf } from '../../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../../options.js'
import type { Answer } from '../../../route.js'

const { limit, cursor } = pageParameters(PAGE_LIMIT_MAX)
export const AddressPageQuery = Type.Object({
  limit: { ...limit, description: 'Page size.' },
  cursor,
})

type Selection = {
  /** null if it is known to have none. */
  readonly network: Network | null
  readonly isWanted: (allocation: Allocation) => boolean
  readonly render: (allocation: Allocation) => string
}

export async function answerAddressPage(
  call: Call,
  query: Parameters<typeof pageRequestOf>[1],
  { network, isWanted, render }: Selection,
): Promise<Answer> {
  const { afterId, limit } = pageRequestOf(call, query)
  const found: Allocation[] = []
  function* occupants() {
    if (network?.family !== 4) return
    const first = BigInt(Math.max(afterId + 1, Number(network.first)))
    for (const page of occupantPages(call.view.reads, network.id, {
      first,
      last: lastAddress(network),
    })) {
      yield* page
      if (found.length >= limit) return
    }
  }
  await visitInSlices(call.access, occupants(), occupant => {
    if (occupant.kind === 'allocation' && isWanted(occupant.allocation))
      found.push(occupant.allocation)
  })
  return answerPage(call, query, { page: () => found, idOf: ({ first }) => Number(first), render })
}
