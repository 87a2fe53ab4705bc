// /api/ipam/ip-ranges/: allocations of consecutive addresses. Unlike in NetBox, a range occupies all its addresses, so
// single ones must be allocated from the prefix. An `AddressWithMask` is an address with a mask, such as 10.20.0.7/24.
import { Type } from '@sinclair/typebox'
import {
  type Allocation,
  DEFAULT_VRF_ID,
  formatAddress,
  lastAddress,
  type Refusal,
} from '../../../ledger/index.js'
import { searchableValues } from '../../../lib/index.js'
import { ApiError } from '../../answer/api-error.js'
import { expectAllocation } from '../../commands/submit.js'
import type { Route } from '../../route.js'
import { claimsIn } from './address-walk.js'
import { statusOf, tagsAfter } from './built-in-fields.js'
import {
  type AddressWithMask,
  addressWithMaskField,
  cidrOf,
  cidrSortKey,
  familyField,
  parseAddressWithMask,
  presentFamily,
  singleAddressOf,
} from './cidr-fields.js'
import {
  claimCommonValues,
  claimSortKey,
  createClaimCommand,
  maskOf,
  maskToKeep,
  networkOf,
  updateClaimCommands,
} from './claims.js'
import { type Context, contextOf } from './context.js'
import { type FieldErrors, WrongFields } from './errors.js'
import { choice, flag, presentChoice, readOnlyField } from './fields.js'
import { byFlag, byNumber, byPredicate, byText, type Filter, type FilterTable } from './filters.js'
import { defineKind, type InputOf } from './object-kind.js'
import { objectRoutes, pathId } from './object-routes.js'
import { byQ } from './q-filter.js'
import { type ListQuery, rawQueryReader } from './query.js'
import { presentReference, referenceField, referenceFilters } from './tag-references.js'
import { presentVrf, requestedVrfIds, vrfField, vrfFilters, vrfText } from './vrf-references.js'
import { requireObject } from './writes.js'

const fields = {
  family: familyField,
  start_address: addressWithMaskField,
  end_address: addressWithMaskField,
  size: readOnlyField(Type.Integer()),
  vrf: vrfField,
  tenant: referenceField('tenant'),
  status: choice(['active', 'reserved', 'deprecated']),
  role: referenceField('role'),
  mark_populated: flag(),
  mark_utilized: flag(),
}
type Input = Partial<InputOf<typeof fields>>

/** The filter value may include a mask, which is ignored. */
const byAddress = (addressOf: (range: Allocation) => bigint): Filter<Allocation> =>
  byPredicate(
    wanted => {
      const { family, value } = parseAddressWithMask(wanted)
      return range => range.family === family && addressOf(range) === value
    },
    range =>
      cidrSortKey(range.vrfId, { family: range.family, first: addressOf(range), prefixLength: 0 }),
  )

const filters: FilterTable<Allocation> = {
  ...vrfFilters,
  ...referenceFilters(['tenant', 'role']),
  q: byQ((range, context) => {
    const { family, first, last, description, details } = range
    const texts = [description, ...searchableValues(details?.customFields)]
    return { family, first, last, label: displayName(range, context), texts }
  }),
  start_address: byAddress(({ first }) => first),
  end_address: byAddress(({ last }) => last),
  contains: byPredicate(wanted => {
    const { family, value } = parseAddressWithMask(wanted)
    return range => range.family === family && range.first <= value && value <= range.last
  }),
  parent: byPredicate(wanted => {
    const outer = cidrOf(wanted)
    return ({ family, first, last }) =>
      family === outer.family && outer.first <= first && last <= lastAddress(outer)
  }),
  mark_populated: byFlag(({ details }) => details?.customFields.mark_populated === true),
  mark_utilized: byFlag(({ details }) => details?.customFields.mark_utilized === true),
  size: byNumber(({ first, last }) => Number(last - first) + 1),
  family: byNumber(({ family }) => family),
  status: byText(({ tags }) => statusOf(tags)),
}

/** Defines IP ranges as a NetBox object type. Status, tenant and role are stored as tags. */
export const rangeKind = defineKind({
  path: 'ipam/ip-ranges',
  noun: 'IP range',
  nouns: 'IP ranges',
  customFieldsOf: 'ip',
  fields,
  brief: ['family', 'start_address', 'end_address'],
  filters,
  permissions: { create: 'allocate', remove: 'release' },
  find: (id, { reads }) => {
    const found = reads.allocation(id)
    // A `run` is an allocation of consecutive addresses.
    return found?.status === 'allocated' && found.kind === 'run' ? found : null
  },
  defaultSortKey: claimSortKey,
  all: (context, listFilters) =>
    claimsIn(context, requestedVrfIds(context, listFilters), requestedCidrs(listFilters), 'run'),
  common: (range, context) => claimCommonValues(range, displayName(range, context), context),
  show: (range, context) => {
    const { family, first, last, vrfId, tags, details } = range
    const mask = maskOf(range, context)
    return {
      family: presentFamily(family),
      start_address: `${formatAddress(family, first)}/${mask}`,
      end_address: `${formatAddress(family, last)}/${mask}`,
      size: Number(last - first) + 1,
      vrf: presentVrf(vrfId, context),
      tenant: presentReference('tenant', tags, context),
      status: presentChoice(statusOf(tags)),
      role: presentReference('role', tags, context),
      mark_populated: details?.customFields.mark_populated === true,
      mark_utilized: details?.customFields.mark_utilized === true,
    }
  },
  create: (input, context) => {
    const [start, end] = [
      input.start_address as AddressWithMask,
      input.end_address as AddressWithMask,
    ]
    if (end.family !== start.family || end.value <= start.value)
      throw new WrongFields({ end_address: ['It must come after start_address.'] })
    const network = networkOf(
      'start_address',
      start,
      vrfIdForNewRange(input, start, context),
      context,
    )
    const [first, last] = [start, end].map(({ family, value }) => formatAddress(family, value))
    const place = { first: first ?? '', last: last ?? '' }
    const mask = maskToKeep(start.prefixLength, network)
    const tags = tagsAfter([], input, { role: input.role })
    return createClaimCommand(
      input,
      { networkId: network.id, place, mask },
      tags,
      storedFieldsOf(input),
      context,
    )
  },
  update: (range, input, context) => {
    const mask = changedMask(range, input, context)
    if (input.vrf !== undefined && input.vrf.id !== range.vrfId)
      throw new WrongFields({ vrf: [`Its prefix is in ${vrfText(range.vrfId, context)}.`] })
    const tags = tagsAfter(range.tags, input, { role: input.role })
    return updateClaimCommands(
      range,
      input,
      tags,
      { ...storedFieldsOf(input), mask_length: mask },
      context,
    )
  },
  remove: (id, ifRevision) => ({ type: 'allocation.release', id, ifRevision }),
  fromResult: expectAllocation,
  refusalErrors: rangeRefusalErrors,
})

/**
 * Terraform sets the VRF only in a second request, but a range cannot be moved. So if no prefix in the default VRF
 * contains the range, use the only VRF that has such a prefix.
 */
function vrfIdForNewRange({ vrf }: Input, start: AddressWithMask, { reads }: Context): number {
  const requestedId = vrf?.id ?? DEFAULT_VRF_ID
  if (requestedId !== DEFAULT_VRF_ID || reads.networkAt(requestedId, start) !== null)
    return requestedId
  const [only, other] = reads.vrfs().filter(({ id }) => reads.networkAt(id, start) !== null)
  if (other === undefined) return only?.id ?? requestedId
  throw new WrongFields({ vrf: ['Several VRFs have a prefix for this range: name one.'] })
}

/** The NetBox fields that are stored as custom fields. */
function storedFieldsOf({ comments, mark_populated, mark_utilized }: Input) {
  return { comments, mark_populated, mark_utilized }
}

/**
 * @returns the mask to store, null if it equals the network's, or undefined to leave it unchanged
 * @throws WrongFields
 */
function changedMask(
  { networkId, family, first, last }: Allocation,
  { start_address: start, end_address: end }: Input,
  { reads }: Context,
): number | null | undefined {
  const isSame = (address: AddressWithMask | undefined, value: bigint) =>
    address === undefined || (address.family === family && address.value === value)
  if (!isSame(start, first) || !isSame(end, last))
    throw new WrongFields({
      __all__: ['Only the mask of a range can change: delete it and create another.'],
    })
  return start === undefined ? undefined : maskToKeep(start.prefixLength, reads.network(networkId))
}

/** The CIDRs to which the filters limit the search; null if they set no limit. */
function requestedCidrs(filters: ListQuery['filters']) {
  const addresses = filters.get('start_address') ?? filters.get('end_address')
  const addressValues = addresses ?? filters.get('contains')
  return addressValues?.map(singleAddressOf) ?? filters.get('parent')?.map(cidrOf) ?? null
}

/** Writes the shared leading part only once: 10.20.0.100-199/24. */
function displayName(range: Allocation, context: Context): string {
  const { family, first, last } = range
  const separator = family === 4 ? '.' : ':'
  const [start, end] = [first, last].map(value => formatAddress(family, value).split(separator))
  const firstDifference = (start ?? []).findIndex((part, index) => part !== end?.[index])
  const endSuffix = end?.slice(firstDifference).join(separator)
  return `${start?.join(separator)}-${endSuffix}/${maskOf(range, context)}`
}

function rangeRefusalErrors(refusal: Refusal, context: Context): FieldErrors | null {
  if (refusal.code !== 'address-taken') return null
  const { ip, holder } = refusal
  const claim = holder.kind === 'allocation' ? context.reads.allocation(holder.id) : null
  if (claim?.kind !== 'run')
    return { __all__: [`Defined addresses overlap with ${ip}, which is taken.`] }
  const where = claim.vrfId === DEFAULT_VRF_ID ? 'VRF None' : vrfText(claim.vrfId, context)
  const range = displayName(claim, context)
  return { __all__: [`Defined addresses overlap with range ${range} in ${where}`] }
}

/** A range occupies all its addresses, so none is ever available. */
const availableIpsRouteBase = {
  paths: [`/api/${rangeKind.path}/:id/available-ips/`],
  tag: rangeKind.nouns,
  reader: rawQueryReader,
  query: null,
  bodyOptional: true,
} as const

const availableRoutes: readonly Route[] = [
  {
    ...availableIpsRouteBase,
    method: 'GET',
    id: 'ipam_ip_ranges_available_ips_list',
    summary: 'Always empty: a range occupies all its addresses',
    permission: 'read',
    reads: true,
    body: null,
    answers: { 200: { description: 'An empty list.', schema: Type.Array(Type.Object({})) } },
    handle: async call => {
      await call.awaitRead()
      requireObject(rangeKind, pathId(rangeKind, call), contextOf(call))
      return { status: 200, body: '[]' }
    },
  },
  {
    ...availableIpsRouteBase,
    method: 'POST',
    id: 'ipam_ip_ranges_available_ips_create',
    summary: 'Always refused: allocate from the prefix',
    permission: 'allocate',
    body: Type.Unsafe<object>({}),
    answers: {},
    handle: async call => {
      // A linearizable read, whatever level was requested.
      await call.awaitLinearizableRead()
      const context = contextOf(call)
      const range = requireObject(
        rangeKind,
        pathId(rangeKind, call),
        context,
      ) as unknown as Allocation
      const prefix = context.reads.network(range.networkId)
      const message = `Insufficient resources are available to satisfy the request. The range has all of its addresses; take single ones from prefix ${prefix?.id}.`
      throw new ApiError(409, 'no-space', message)
    },
  },
]

export const rangeRoutes: readonly Route[] = [
  ...availableRoutes,
  ...objectRoutes(rangeKind, {
    start_address: '10.20.0.100/24',
    end_address: '10.20.0.199/24',
  }),
]
