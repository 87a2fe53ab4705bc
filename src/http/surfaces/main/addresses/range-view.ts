// How /api/v1 renders a range, and turns requests about ranges into commands.
import { type Static, Type } from '@sinclair/typebox'
import {
  type Command,
  DEFAULT_VRF_NAME,
  formatAddress,
  intersectRanges,
  type Range as Row,
  type StepReference,
  usableRange,
} from '../../../../ledger/index.js'
import type { Reads } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { largeCount } from '../../../answer/large-counts.js'
import {
  description,
  idSchema,
  noExtraFields,
  singleLineOptions,
  stringOrNull,
  tags,
} from '../../../answer/schema-parts.js'
import { timestampField, view } from '../../../answer/view.js'
import { customFields, customFieldsResponse } from '../../../commands/address-facts.js'
import { formatId, requireId, requireIdOrStepRef } from '../../../request/ids.js'
import { addressText, vrfName } from '../schemas.js'
import { networkId, networkVrf, outsideField, vrfNameOf } from '../views.js'

const NAME_CHARS_MAX = 253

const figure = (meaning: string) => largeCount(meaning, { readOnly: true })

export const Range = view<Row, Reads>('Range', {
  id: [idSchema('range-7'), ({ id }) => formatId.other('range', id)],
  network_id: [networkId, ({ networkId }) => formatId.network(networkId)],
  vrf: [networkVrf, vrfNameOf],
  first: [Type.String(), ({ family, first }) => formatAddress(family, first)],
  last: [Type.String(), ({ family, last }) => formatAddress(family, last)],
  name: [stringOrNull, ({ name }) => name],
  description: [stringOrNull, ({ description }) => description],
  tags: [Type.Array(Type.String()), ({ tags }) => tags],
  custom_fields: [customFieldsResponse, ({ customFields }) => customFields],
  size: [figure('Its addresses, without the network and broadcast address.'), sizeOf],
  used: [
    figure('Those it cannot hand out.'),
    (row, reads) => sizeOf(row, reads) - freeOf(row, reads),
  ],
  free: [figure('Those it can hand out.'), freeOf],
  next_ip: [
    Type.String({ nullable: true, readOnly: true, description: 'The address it hands out next.' }),
    ({ id, family }, { plan }) => {
      const [free] = plan.nextFreeInRange(id)
      return free === undefined ? null : formatAddress(family, free.first)
    },
  ],
  created_at: timestampField(({ createdMs }) => createdMs),
  updated_at: timestampField(({ updatedMs }) => updatedMs),
  revision: [Type.Integer({ description: 'Its ETag.' }), ({ revision }) => revision],
  outside: outsideField,
})

function sizeOf(range: Row, reads: Reads): bigint {
  const network = reads.network(range.networkId)
  const hasEdges = network !== null && !network.isOutside
  const usable = hasEdges ? intersectRanges(range, usableRange(network)) : range
  return usable === null ? 0n : usable.last - usable.first + 1n
}

function freeOf({ id }: Row, { plan }: Reads): bigint {
  return plan.rangeFullness(id)?.free ?? 0n
}

const details = {
  name: Type.Optional(Type.String({ ...singleLineOptions(0, NAME_CHARS_MAX), nullable: true })),
  description: Type.Optional(description),
  tags: Type.Optional(tags),
  custom_fields: Type.Optional(customFields),
}

export const NewRange = Type.Object(
  {
    network_id: Type.Optional(idSchema('net-123')),
    vrf: Type.Optional(vrfName),
    first: addressText,
    last: addressText,
    ...details,
  },
  {
    title: 'NewRange',
    description: 'Without network_id, it goes to the network of the VRF that has `first`.',
    ...noExtraFields,
  },
)

export const RangePatch = Type.Object(
  { first: Type.Optional(addressText), last: Type.Optional(addressText), ...details },
  { title: 'RangePatch', minProperties: 1, ...noExtraFields },
)
type RangePatch = Static<typeof RangePatch>

/** @param prefix prepended to field names in errors, e.g. 'steps[3].create_range.' @throws ApiError 400, 404 */
export function rangeCommand<Ref extends StepReference>(
  body: Omit<Static<typeof NewRange>, 'network_id'> & { readonly network_id?: string | Ref },
  prefix: string,
): Omit<Command<'range.create'>, 'networkId'> & { readonly networkId: number | Ref | null } {
  const { network_id: id, vrf, first, last } = body
  if (id !== undefined && vrf !== undefined)
    throw invalidValueError(`${prefix}vrf`, vrf, 'it cannot be combined with network_id')
  return {
    type: 'range.create',
    networkId: id === undefined ? null : requireIdOrStepRef<Ref>('Network', id),
    vrf: vrf ?? DEFAULT_VRF_NAME,
    outside: false,
    first,
    last,
    details: detailsOf(body),
  }
}

/** @throws ApiError 404 */
export function rangeUpdateCommand(
  id: string,
  ifRevision: number | null,
  body: RangePatch,
): Command<'range.update'> {
  const { first, last } = body
  const set = { ...(first && { first }), ...(last && { last }), ...detailsOf(body) }
  return { type: 'range.update', id: requireId('Range', id), ifRevision, set }
}

function detailsOf(body: RangePatch): Command<'range.create'>['details'] {
  const { name, description, tags, custom_fields: customFields } = body
  return {
    ...(name === undefined ? {} : { name: name || null }),
    ...(description === undefined ? {} : { description }),
    ...(tags === undefined ? {} : { tags: tags ?? [] }),
    ...(customFields === undefined ? {} : { customFields }),
  }
}
