// GET /api/v1/networks/{id}/addresses: taken addresses in part of a network; the others are free.

import { Type } from '@sinclair/typebox'
import { formatAddress, lastAddress, type Network, parseAddress } from '../../../../ledger/index.js'
import {
  freeRangesOf,
  type Reads,
  rangeOfOccupant,
  visitInSlices,
} from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import { noExtraFields } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { notFound, requireId } from '../../../request/ids.js'
import { defineRoute } from '../../../route.js'
import { presentTakenWithSource, TakenAddress } from '../addresses/taken-address.js'
import { presentRangeSpan, RangeSpan } from './network-strip.js'

/** The size of an IPv4 /20. */
const COUNT_MAX = 4096
/**
 * A "page" is a block of this many addresses. The response counts the free addresses in each page, unless the network
 * has more than `PAGED_ADDRESSES_MAX` addresses.
 */
const PAGE_ADDRESSES = 256n
const PAGED_ADDRESSES_MAX = 65_536n

const NetworkAddresses = Type.Object(
  {
    from: Type.String(),
    count: Type.Integer(),
    taken: Type.Array(TakenAddress),
    ranges: Type.Array(RangeSpan, {
      description: 'The ranges that these addresses lie in, each with its whole extent.',
    }),
    next: Type.String({
      nullable: true,
      description: 'The next used address after this range; null if there is none.',
    }),
    pages: Type.Array(Type.Integer(), {
      nullable: true,
      description:
        'Free addresses in each block of 256, from the start of the network; null for networks of over 65,536 addresses.',
    }),
  },
  { title: 'NetworkAddresses', ...noExtraFields },
)
const write = jsonWriter(NetworkAddresses)

export const networkAddresses = defineRoute({
  method: 'GET',
  paths: ['/api/v1/networks/:id/addresses'],
  id: 'networkAddresses',
  tag: 'Networks',
  summary: 'List the used addresses in part of a network',
  description: 'Excludes free addresses and those in child networks.',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    from: Type.Optional(
      Type.String({ maxLength: 64, description: "First address; default: the network's first." }),
    ),
    count: Type.Optional(
      Type.Integer({
        minimum: 1,
        maximum: COUNT_MAX,
        description: 'How many addresses; default 256.',
      }),
    ),
  }),
  answers: { 200: { description: 'Used addresses, in order.', schema: NetworkAddresses } },
  handle: async (call, { query }) => {
    const idText = call.param('id')
    const { reads } = call.view
    const network = reads.network(requireId('Network', idText)) ?? notFound('Network', idText)
    const first = query.from === undefined ? network.first : requireAddressIn(network, query.from)
    const requestedLast = first + BigInt(query.count ?? 256) - 1n
    const last = requestedLast < lastAddress(network) ? requestedLast : lastAddress(network)
    const count = Number(last - first + 1n)
    const taken = reads
      .occupants(network.id, first, last, count)
      .map(occupant => presentTakenWithSource(occupant, reads))
    const ranges = reads.plan.rangesOf(network.id, { first, last }).map(presentRangeSpan)
    const from = formatAddress(network.family, first)
    const next = nextTaken(reads, network, last + 1n)
    const pages = hasPageCounts(network) ? await freeCountsByPage(call, network) : null
    return { status: 200, body: write({ from, count, taken, ranges, next, pages }) }
  },
})

/** The first occupied address at or after `from`, or null if there is none. */
function nextTaken(reads: Reads, network: Network, from: bigint): string | null {
  if (from > lastAddress(network)) return null
  const [free] = reads.freeRanges(network.id, from, 1)
  const next = free !== undefined && free.first === from ? free.last + 1n : from
  const [occupant] = reads.occupants(network.id, next, lastAddress(network), 1)
  if (occupant === undefined) return null
  const { first } = rangeOfOccupant(occupant)
  return formatAddress(network.family, first > from ? first : from)
}

function hasPageCounts(network: Network): boolean {
  return lastAddress(network) - network.first < PAGED_ADDRESSES_MAX
}

async function freeCountsByPage(call: Call, network: Network): Promise<number[]> {
  const size = lastAddress(network) - network.first + 1n
  const pages = Array.from(
    { length: Number((size + PAGE_ADDRESSES - 1n) / PAGE_ADDRESSES) },
    () => 0,
  )
  await visitInSlices(call.access, freeRangesOf(call.view.reads, network), ({ first, last }) => {
    for (let address = first; address <= last;) {
      const page = (address - network.first) / PAGE_ADDRESSES
      const pageEnd = network.first + (page + 1n) * PAGE_ADDRESSES - 1n
      const overlapEnd = pageEnd < last ? pageEnd : last
      pages[Number(page)] = (pages[Number(page)] ?? 0) + Number(overlapEnd - address + 1n)
      address = overlapEnd + 1n
    }
  })
  return pages
}

/** @throws ApiError 400 */
export function requireAddressIn(network: Network, text: string): bigint {
  const parsed = parseAddress(text)
  if (parsed === null) throw invalidValueError('from', text, 'it must be an IP address')
  const isInside =
    parsed.family === network.family &&
    parsed.value >= network.first &&
    parsed.value <= lastAddress(network)
  if (!isInside) throw invalidValueError('from', text, 'it must be an address of this network')
  return parsed.value
}
