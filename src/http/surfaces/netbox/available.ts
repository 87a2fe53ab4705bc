// Lists and allocates free addresses and blocks in a prefix. They are picked as the Raft log is applied, so concurrent
// requests cannot get the same one.

import { Type } from '@sinclair/typebox'
import { formatAddress, formatCidr, type Network } from '../../../ledger/index.js'
import { freeBlocks, type Reads } from '../../../service/index.js'
import type { Call } from '../../call.js'
import type { Answer, Route } from '../../route.js'
import type { Body } from './bodies.js'
import { commonFields } from './common-fields.js'
import { type Context, contextOf } from './context.js'
import { WrongFields } from './errors.js'
import { wholeNumber } from './fields.js'
import { addressFields, addressKind, createAddressCommand } from './ip-addresses.js'
import { pathId, type RouteHandler, schemasOf } from './object-routes.js'
import { createPrefixCommand, prefixFields, prefixKind } from './prefixes.js'
import { rawQueryReader, readListQuery, searchParamsOf } from './query.js'
import { presentVrf } from './vrf-references.js'
import { createWithCommand, requireObject } from './writes.js'

const PREFIX_LENGTH_MAX = 128

const lengthLimits = { minimum: 0, maximum: PREFIX_LENGTH_MAX }

/** The address and VRF come from the prefix, not from the body. */
const { address: _address, vrf: _vrf, ...otherAddressFields } = addressFields
const ipFields = {
  ...otherAddressFields,
  ...commonFields,
  prefix_length: wholeNumber(lengthLimits),
}
const { prefix: _prefix, vrf: _prefixVrf, ...otherPrefixFields } = prefixFields
const blockFields = {
  ...otherPrefixFields,
  ...commonFields,
  prefix_length: wholeNumber(lengthLimits, true),
}

/** These fields are checked against the store, so a request that sets one first waits for a linearizable read. */
const ipFieldsNeedingRead = ['tenant', 'tags', 'nat_inside', 'prefix_length']

const createAddresses: RouteHandler = (call, { query, body }) => {
  const networkId = pathId(prefixKind, call)
  const request = { kind: addressKind, call, query, body: body ?? {}, id: null }
  const commandOf = (input: Body, context: Context) => {
    const { prefix_length: length = null } = input as { readonly prefix_length?: number | null }
    const networkLength = context.reads.network(networkId)?.prefixLength ?? 0
    if (length !== null && length < networkLength)
      throw new WrongFields({
        prefix_length: [`The prefix has /${networkLength}; it cannot be shorter.`],
      })
    // null stands for the network's own prefix length.
    const mask = length === networkLength ? null : length
    return createAddressCommand(input, { networkId, place: { count: 1 }, mask }, context)
  }
  return createWithCommand(request, ipFields, commandOf, ipFieldsNeedingRead)
}

const createPrefixes: RouteHandler = (call, { query, body }) => {
  const parentId = pathId(prefixKind, call)
  const request = { kind: prefixKind, call, query, body, id: null }
  return createWithCommand(request, blockFields, (input, context) => {
    const { prefix_length: prefixLength } = input as { readonly prefix_length: number }
    return createPrefixCommand(input, { parentId, prefixLength }, context)
  })
}

function listAddresses(reads: Reads, network: Network, limit: number) {
  const { id, family, prefixLength } = network
  return reads.freeAddresses(id, 0n, limit).flatMap(({ first, last }) =>
    Array.from({ length: Number(last - first) + 1 }, (_, offset) => ({
      family,
      address: `${formatAddress(family, first + BigInt(offset))}/${prefixLength}`,
    })),
  )
}

function listPrefixes(reads: Reads, network: Network, limit: number) {
  const { family } = network
  return freeBlocks(reads, network, limit).map(cidr => ({ family, prefix: formatCidr(cidr) }))
}

/** Responds with a plain array, without pagination. */
function listHandler(
  list: (reads: Reads, network: Network, limit: number) => readonly object[],
): RouteHandler {
  return async (call: Call, { query }): Promise<Answer> => {
    const { limit } = readListQuery(searchParamsOf(query))
    await call.awaitRead()
    const context = contextOf(call)
    const network = requireObject(
      prefixKind,
      pathId(prefixKind, call),
      context,
    ) as unknown as Network
    const vrf = presentVrf(network.vrfId, context)
    const free = list(context.reads, network, limit).map(item => ({ ...item, vrf }))
    return { status: 200, body: JSON.stringify(free) }
  }
}

const freeListSchema = (name: string) =>
  Type.Array(
    Type.Object({
      family: Type.Integer(),
      [name]: Type.String(),
      vrf: Type.Object({}, { additionalProperties: true, nullable: true }),
    }),
  )

function routesOf(
  resource: 'ips' | 'prefixes',
  list: RouteHandler,
  create: RouteHandler,
): readonly Route[] {
  const isIps = resource === 'ips'
  const { shown: responseSchema } = schemasOf(isIps ? addressKind : prefixKind)
  const base = {
    paths: [`/api/ipam/prefixes/:id/available-${resource}/`],
    tag: prefixKind.nouns,
    // Parses the query in place of schema validation.
    reader: rawQueryReader,
    bodyOptional: isIps,
  } as const
  const id = `ipam_prefixes_available_${resource}`
  const limit = Type.Optional(Type.Integer({ minimum: 0 }))
  const requestSchema = Type.Object(isIps ? {} : { prefix_length: Type.Integer() })
  return [
    {
      ...base,
      method: 'GET',
      id: `${id}_list`,
      summary: isIps ? 'List free addresses' : 'List free blocks',
      permission: 'read',
      reads: true,
      query: Type.Object({ limit }),
      body: null,
      answers: {
        200: { description: 'A plain list.', schema: freeListSchema(isIps ? 'address' : 'prefix') },
      },
      handle: list,
    },
    {
      ...base,
      method: 'POST',
      id: `${id}_create`,
      summary: isIps
        ? 'Allocate the lowest free address'
        : 'Allocate the lowest free block of a given length',
      description:
        'Send an object for one, or a list for several (all or nothing). 409: no space left.',
      permission: isIps ? 'allocate' : 'update',
      query: null,
      body: Type.Union([requestSchema, Type.Array(requestSchema)]),
      example: isIps ? { dns_name: 'web-1.example.com' } : { prefix_length: 28 },
      answers: {
        201: {
          description: 'An object or a list, like the request.',
          schema: Type.Union([responseSchema, Type.Array(responseSchema)]),
        },
      },
      handle: create,
    },
  ]
}

export const availableRoutes: readonly Route[] = [
  ...routesOf('ips', listHandler(listAddresses), createAddresses),
  ...routesOf('prefixes', listHandler(listPrefixes), createPrefixes),
]
