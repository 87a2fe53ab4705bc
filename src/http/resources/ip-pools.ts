// Request and response schemas for IP pools and their blocks. A `view` defines a response object, each field as
// [schema, getter]. `enumSchemaOf` makes an enum schema, and `noExtraFields` rejects unknown fields.

import { type Static, Type } from '@sinclair/typebox'
import {
  type Allocation,
  allocationStatuses,
  type Cidr,
  formatAddress,
  formatCidr,
  lastAddress,
  type Network,
  networkSize,
  type PlacementStrategy,
  type PoolFacet,
  type PoolFigures,
  strategies,
} from '../../ledger/index.js'
import { assert } from '../../lib/index.js'
import { largeCount } from '../answer/large-counts.js'
import {
  allocatedToSchema,
  description,
  enumSchemaOf,
  noExtraFields,
  poolName,
  prefixLength,
  stringOrNull,
  timestampOptions,
  ttlHours,
} from '../answer/schema-parts.js'
import { timestamp as timeText } from '../answer/timestamps.js'
import { timestampField, view } from '../answer/view.js'
import { holderInput, holdersField } from '../commands/holder-fields.js'

/** Largest block whose addresses are listed individually. */
export const ADDRESSES_LISTED_MAX = 1024

export const strategy = enumSchemaOf(strategies, {
  description:
    'Which free block is allocated. first (default): the lowest; last: the highest; best: from the smallest gap that fits; least_recently_released: the one free for longest; sparse (IPv6): from the middle of the largest gap, so that each block has room to grow.',
})

const ipPoolType = Type.String({ enum: ['ipv4', 'ipv6'] })
const nullForIpv6 = Type.String({ nullable: true, description: 'Null for IPv6.' })
const cidrText = Type.String({ minLength: 1, maxLength: 64, examples: ['10.100.0.0/24'] })

/** The pool settings of a network, which must be a pool. */
export function facetOf(network: Network): PoolFacet {
  assert(network.pool !== null, `network ${network.id} has a pool`)
  return network.pool
}

/** A pool. The getters' second argument is its address counts. */
export const IpPool = view<Network, PoolFigures>(
  'IpPool',
  {
    id: [Type.Integer(), network => facetOf(network).id],
    name: [Type.String(), network => facetOf(network).name],
    description: [stringOrNull, network => facetOf(network).description],
    pool_type: [ipPoolType, ({ family }) => `ipv${family}`],
    cidr: [Type.String({ examples: ['10.100.0.0/24'] }), formatCidr],
    network_address: [Type.String(), ({ family, first }) => formatAddress(family, first)],
    broadcast_address: [nullForIpv6, broadcastAddress],
    total_addresses: [largeCount(), (_, { total }) => total],
    usable_addresses: [
      largeCount('All addresses, including the first and last.'),
      (_, { total }) => total,
    ],
    allocated_count: [largeCount('Addresses, not blocks.'), (_, { allocated }) => allocated],
    available_count: [largeCount(), (_, { available }) => available],
    created_at: timestampField(network => facetOf(network).createdMs),
    strategy: [Type.Optional(strategy), strategyIfNotFirst],
  },
  { description: '`strategy` is omitted when it is `first`.' },
)

function strategyIfNotFirst(network: Network): PlacementStrategy | undefined {
  const { strategy } = facetOf(network)
  return strategy === 'first' ? undefined : strategy
}

/** A block allocated from a pool. The second argument is the pool's network. */
export const Block = view<Allocation, Network>(
  'Block',
  {
    id: [Type.Integer(), ({ blockId }) => blockId],
    allocated_cidr: [
      Type.String({ examples: ['10.100.0.0/30'] }),
      block => formatCidr(blockCidr(block)),
    ],
    network_address: [Type.String(), ({ family, first }) => formatAddress(family, first)],
    broadcast_address: [nullForIpv6, block => broadcastAddress(blockCidr(block))],
    ip_addresses: [
      Type.Array(Type.String(), {
        description: `Every address, if the block has at most ${ADDRESSES_LISTED_MAX}.`,
      }),
      block => (isSmallEnoughToList(block) ? addresses(block) : []),
    ],
    ip_addresses_truncated: [
      Type.Optional(
        Type.Boolean({
          description: 'True when there are too many to list; ip_addresses is empty then.',
        }),
      ),
      block => (isSmallEnoughToList(block) ? undefined : true),
    ],
    block_size: [largeCount(), sizeOf],
    pool_name: [Type.String(), (_, network) => facetOf(network).name],
    pool_type: [ipPoolType, ({ family }) => `ipv${family}`],
    pool_cidr: [Type.String(), (_, network) => formatCidr(network)],
    prefix_length: [Type.Integer(), ({ prefixLength }) => prefixLength],
    subnet_mask: [nullForIpv6, subnetMask],
    description: [stringOrNull, ({ description }) => description],
    allocated_to: [stringOrNull, ({ owner }) => owner],
    status: [enumSchemaOf(allocationStatuses), ({ status }) => status],
    allocated_at: timestampField(({ allocatedMs }) => allocatedMs),
    expires_at: [
      Type.Optional(Type.String(timestampOptions)),
      ({ expiresMs }) => (expiresMs === null ? undefined : timeText(expiresMs)),
    ],
    holders: holdersField,
  },
  { description: '`expires_at` is omitted if it never expires.' },
)

export function blockCidr({ id, family, first, prefixLength, blockId }: Allocation): Cidr {
  assert(prefixLength !== null && blockId !== null, `allocation ${id} is a pool's block`)
  return { family, first, prefixLength }
}

function broadcastAddress(cidr: Cidr): string | null {
  return cidr.family === 4 ? formatAddress(4, lastAddress(cidr)) : null
}

function sizeOf(block: Allocation): bigint {
  return networkSize(blockCidr(block))
}

function isSmallEnoughToList(block: Allocation): boolean {
  return sizeOf(block) <= BigInt(ADDRESSES_LISTED_MAX)
}

function addresses({ family, first, last }: Allocation): string[] {
  const texts: string[] = []
  for (let address = first; address <= last; address++) texts.push(formatAddress(family, address))
  return texts
}

const IPV4_LAST = 2n ** 32n - 1n

function subnetMask(block: Allocation): string | null {
  if (block.family === 6) return null
  const hostMask = IPV4_LAST >> BigInt(blockCidr(block).prefixLength)
  return formatAddress(4, IPV4_LAST - hostMask)
}

export const IpPoolDetail = Type.Object(
  { ...IpPool.schema.properties, allocations: Type.Array(Block.schema) },
  {
    title: 'IpPoolDetail',
    description:
      'All current allocations. During concurrent writes, the counts may lag slightly behind a long list.',
    ...noExtraFields,
  },
)

export const NewIpPool = Type.Object(
  {
    name: poolName,
    description: Type.Optional(description),
    pool_type: ipPoolType,
    cidr: cidrText,
    strategy: Type.Optional(strategy),
  },
  {
    title: 'NewIpPool',
    description:
      'Host bits of the CIDR are cleared. An existing network of that CIDR becomes the pool.',
    ...noExtraFields,
  },
)

export const IpPoolPatch = Type.Object(
  {
    description: Type.Optional(description),
    strategy: Type.Optional(strategy),
    cidr: Type.Optional({
      ...cidrText,
      description:
        'A larger CIDR that contains the current one. The new space must be free. Grants on the old CIDR follow the pool, which needs an admin.',
    }),
  },
  { title: 'IpPoolPatch', minProperties: 1, ...noExtraFields },
)

export const NewBlock = Type.Object(
  {
    prefix_length: prefixLength,
    description: Type.Optional(description),
    allocated_to: Type.Optional(allocatedToSchema),
    ttl_hours: Type.Optional(ttlHours),
    ...holderInput,
  },
  { title: 'NewBlock', ...noExtraFields },
)

export const NextBlock = Type.Object(
  { cidr: Type.String({ nullable: true, description: 'null: no such block is free.' }) },
  { title: 'NextBlock', ...noExtraFields },
)

export const BlockRelease = Type.Object(
  { allocated_cidr: cidrText },
  { title: 'BlockRelease', ...noExtraFields },
)

export type NewIpPool = Static<typeof NewIpPool>
export type NewBlock = Static<typeof NewBlock>
