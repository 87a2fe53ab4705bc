// What is free in a network or range, in address order and a page at a time.
import { Type } from '@sinclair/typebox'
import {
  type AddressRange,
  type Cidr,
  type Family,
  formatAddress,
  formatCidr,
  networkRange,
  rangeSize,
} from '../../../../ledger/index.js'
import { largeCount } from '../../../answer/large-counts.js'
import { listOf } from '../../../answer/schema-parts.js'
import { view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { nextPageHeaders } from '../../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../../options.js'
import { notFound, requireId } from '../../../request/ids.js'
import { type Answer, defineRoute } from '../../../route.js'
import { networkCidr } from '../views.js'
import { findRealNetwork } from './lookups.js'

const query = Type.Object({
  limit: Type.Optional(Type.Integer({ minimum: 1, maximum: PAGE_LIMIT_MAX })),
  cursor: Type.Optional(
    Type.String({
      pattern: '^[0-9a-f]{1,32}$',
      description: 'Where the page starts, from the Link header of the page before.',
    }),
  ),
})

const FreeBlock = view<Cidr>('FreeBlock', {
  cidr: [networkCidr, formatCidr],
  size: [largeCount(), cidr => rangeSize(networkRange(cidr))],
})

const FreeAddresses = view<AddressRange, Family>('FreeAddresses', {
  first: [Type.String(), ({ first }, family) => formatAddress(family, first)],
  last: [Type.String(), ({ last }, family) => formatAddress(family, last)],
  size: [largeCount(), rangeSize],
})

export const listFreeBlocks = defineRoute({
  method: 'GET',
  paths: ['/api/v1/networks/:id/free-blocks'],
  id: 'listFreeBlocks',
  tag: 'Networks',
  summary: "List a network's free blocks",
  description:
    "The largest CIDRs without an inner network, allocation, hold, reservation, range or gateway. An empty network's is its own.",
  permission: 'read',
  scoped: true,
  reads: true,
  query,
  answers: { 200: { description: 'A page of blocks.', schema: listOf(FreeBlock.schema) } },
  handle: (call, { query }) => {
    const { plan } = call.view.reads
    const { id } = findRealNetwork(call)
    const read = (from: bigint, limit: number) => plan.freeBlocks(id, limit, from)
    return answerFrom(call, query, read, FreeBlock.toJson)
  },
})

export const listFreeAddresses = defineRoute({
  method: 'GET',
  paths: ['/api/v1/ranges/:id/free-addresses'],
  id: 'listFreeAddresses',
  tag: 'Ranges',
  summary: "List a range's free addresses",
  permission: 'read',
  scoped: true,
  reads: true,
  query,
  answers: { 200: { description: 'A page of stretches.', schema: listOf(FreeAddresses.schema) } },
  handle: (call, { query }) => {
    const { plan } = call.view.reads
    const text = call.param('id')
    const { id, family } = plan.range(requireId('Range', text)) ?? notFound('Range', text)
    const read = (from: bigint) => plan.freeInRange(id, from)
    return answerFrom(call, query, read, stretch => FreeAddresses.toJson(stretch, family))
  },
})

/** The cursor is the next page's first address, in hexadecimal. */
function answerFrom<Item extends { readonly first: bigint }>(
  call: Call,
  { limit = call.app.options.pageLimit, cursor = '0' }: { limit?: number; cursor?: string },
  read: (from: bigint, limit: number) => Iterable<Item>,
  render: (item: Item) => string,
): Answer {
  const rendered: string[] = []
  const headers: string[] = []
  for (const item of read(BigInt(`0x${cursor}`), limit + 1)) {
    if (rendered.length === limit) {
      headers.push(...nextPageHeaders(call, item.first.toString(16), limit))
      break
    }
    rendered.push(render(item))
  }
  return { status: 200, body: `[${rendered.join(',')}]`, headers }
}
