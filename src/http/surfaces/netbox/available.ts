// Lists and allocates free addresses and blocks in a prefix or IP range. They are picked as the Raft log is applied, so
// concurrent requests cannot get the same one.

import { Type } from '@sinclair/typebox'
import {
  type AddressRange,
  DEFAULT_VRF_ID,
  type Family,
  formatAddress,
  formatCidr,
  type Network,
} from '../../../ledger/index.js'
import { ApiError } from '../../answer/api-error.js'
import type { Call } from '../../call.js'
import type { Answer, Route } from '../../route.js'
import { maskOf, maskToKeep } from './addresses/claims.js'
import { addressFields, addressKind, createAddressCommand } from './addresses/ip-addresses.js'
import { rangeKind } from './addresses/ip-ranges.js'
import {
  displayName,
  type IpRange,
  isPopulated,
  isRun,
  openingOf,
  whyClosed,
} from './addresses/range-items.js'
import type { Body } from './bodies.js'
import { commonFields } from './common-fields.js'
import { type Context, contextOf } from './context.js'
import { WrongFields } from './errors.js'
import { wholeNumber } from './fields.js'
import { rawQueryReader, readListQuery, searchParamsOf } from './lists/query.js'
import { createPrefixCommand, prefixFields, prefixKind } from './networks/prefixes.js'
import { presentVrf } from './networks/vrf-references.js'
import type { AnyKind } from './object-kind.js'
import { pathId, type RouteHandler, schemasOf } from './object-routes.js'
import { NO_SPACE_MESSAGE } from './refusal-errors.js'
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
    const networkLength = context.reads.network(networkId)?.prefixLength ?? 0
    const length = requestedLength(input, networkLength)
    // null stands for the network's own prefix length.
    const mask = length === networkLength ? null : length
    return createAddressCommand(input, { networkId, place: { count: 1 }, mask }, context)
  }
  return createWithCommand(request, ipFields, commandOf, ipFieldsNeedingRead)
}

const createAddressesInRange: RouteHandler = (call, { query, body }) => {
  const rangeId = pathId(rangeKind, call)
  const request = { kind: addressKind, call, query, body: body ?? {}, id: null }
  return createWithCommand(request, ipFields, (input, context) => {
    const range = requireObject(rangeKind, rangeId, context) as IpRange
    const reason = whyNoneIn(range, context)
    if (reason !== null) throw new ApiError(409, 'no-space', `${NO_SPACE_MESSAGE} ${reason}`)
    const length = requestedLength(input, maskOf(range, context))
    const mask = maskToKeep(length, context.reads.network(range.networkId))
    const target = { networkId: 0, place: { rangeId }, mask }
    return [...openingOf(range), createAddressCommand(input, target, context)]
  })
}

/** The mask of a new address: that of its prefix or range, unless the body has a longer one. @throws WrongFields */
function requestedLength(input: Body, parentLength: number): number {
  const length = (input.prefix_length as number | null | undefined) ?? parentLength
  if (length >= parentLength) return length
  throw new WrongFields({
    prefix_length: [`The prefix has /${parentLength}; it cannot be shorter.`],
  })
}

/** Why the range hands out no address, whatever is free; null if it does. */
function whyNoneIn(range: IpRange, context: Context): string | null {
  if (!isPopulated(range)) return whyClosed(range, context)
  return `Range ${displayName(range, context)} has mark_populated.`
}

const createPrefixes: RouteHandler = (call, { query, body }) => {
  const parentId = pathId(prefixKind, call)
  const request = { kind: prefixKind, call, query, body, id: null }
  return createWithCommand(request, blockFields, input => {
    const { prefix_length: prefixLength } = input as { readonly prefix_length: number }
    return createPrefixCommand(input, { parentId, prefixLength })
  })
}

function listAddresses(network: Network, limit: number, context: Context) {
  const { id, family, prefixLength } = network
  if (isInReservedRegion(network, context)) return []
  return addressesIn(context.reads.plan.nextFree(id), { family, prefixLength }, limit)
}

function listAddressesInRange(range: IpRange, limit: number, context: Context) {
  const { reads } = context
  const network = reads.network(range.networkId) as Network
  if (whyNoneIn(range, context) !== null || isInReservedRegion(network, context)) return []
  const free = isRun(range)
    ? reads.plan.unusedInRun(network.id, range)
    : reads.plan.nextFreeInRange(range.id)
  return addressesIn(free, { family: range.family, prefixLength: maskOf(range, context) }, limit)
}

/** Nothing can be allocated in such a region, or in the networks inside it. */
function isInReservedRegion(network: Network, { reads }: Context): boolean {
  const { vrfId, family, first, prefixLength } = network
  const around = vrfId === DEFAULT_VRF_ID ? reads.regions.regionAt({ family, value: first }) : null
  return around?.region?.status === 'Reserved' && around.prefixLength <= prefixLength
}

function addressesIn(
  free: Iterable<AddressRange>,
  { family, prefixLength }: { readonly family: Family; readonly prefixLength: number },
  limit: number,
): readonly object[] {
  const listed: object[] = []
  for (const { first, last } of free)
    for (let value = first; value <= last; value += 1n) {
      if (listed.length === limit) return listed
      listed.push({ family, address: `${formatAddress(family, value)}/${prefixLength}` })
    }
  return listed
}

function listPrefixes({ id, family }: Network, limit: number, { reads }: Context) {
  return reads.plan.nextFreeBlocks(id, limit).map(cidr => ({ family, prefix: formatCidr(cidr) }))
}

/** Responds with a plain array, without pagination. */
function listHandler<Parent extends Network | IpRange>(
  kind: AnyKind,
  list: (parent: Parent, limit: number, context: Context) => readonly object[],
): RouteHandler {
  return async (call: Call, { query }): Promise<Answer> => {
    const { limit } = readListQuery(searchParamsOf(query))
    await call.awaitRead()
    const context = contextOf(call)
    const parent = requireObject(kind, pathId(kind, call), context) as Parent
    const vrf = presentVrf(parent.vrfId, context)
    const free = list(parent, limit, context).map(item => ({ ...item, vrf }))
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
  parent: AnyKind,
  resource: 'ips' | 'prefixes',
  list: RouteHandler,
  create: RouteHandler,
): readonly Route[] {
  const isIps = resource === 'ips'
  const { shown: responseSchema } = schemasOf(isIps ? addressKind : prefixKind)
  const base = {
    paths: [`/api/${parent.path}/:id/available-${resource}/`],
    tag: parent.nouns,
    // Parses the query in place of schema validation.
    reader: rawQueryReader,
    bodyOptional: isIps,
  } as const
  const id = `${parent.path.replaceAll(/\W/g, '_')}_available_${resource}`
  const limit = Type.Optional(Type.Integer({ minimum: 0 }))
  const requestSchema = Type.Object(isIps ? {} : { prefix_length: Type.Integer() })
  return [
    {
      ...base,
      method: 'GET',
      id: `${id}_list`,
      summary: isIps ? 'List free addresses' : 'List free blocks',
      permission: 'read',
      reads: 'in-handler',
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
  ...routesOf(prefixKind, 'ips', listHandler(prefixKind, listAddresses), createAddresses),
  ...routesOf(prefixKind, 'prefixes', listHandler(prefixKind, listPrefixes), createPrefixes),
  ...routesOf(
    rangeKind,
    'ips',
    listHandler(rangeKind, listAddressesInRange),
    createAddressesInRange,
  ),
]
