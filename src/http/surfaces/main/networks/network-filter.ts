// The filters of the list of networks, which a request may also give in place of one network.
import { type Static, Type } from '@sinclair/typebox'
import {
  type Family,
  NETWORKS_EXAMINED_MAX,
  type NetworkChoice,
  type NetworkFilter,
  parseCidr,
} from '../../../../ledger/index.js'
import { isFailure } from '../../../../lib/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { idSchema, NAME_CHARS_MAX, noExtraFields } from '../../../answer/schema-parts.js'
import { requestedTags, tagsParameter } from '../../../lists/tag-filter.js'
import { parseId, requireId } from '../../../request/ids.js'
import { checkedStatus } from './network-labels.js'

const text = (description: string) =>
  Type.Optional(Type.String({ minLength: 1, maxLength: NAME_CHARS_MAX, description }))

/** Without `vrf` and `cidr`, which the list describes in its own way. */
export const networkConditions = {
  tenant: text('Its slug or name.'),
  site: text('Its slug or name.'),
  role: text('Its slug or name.'),
  status: text('container, active, reserved or deprecated.'),
  tags: Type.Optional(tagsParameter),
  vlan_id: Type.Optional(
    Type.Integer({ minimum: 1, maximum: 4094, description: 'The VLAN number.' }),
  ),
  parent: text("Only networks inside this one, at any depth: a network's id, or any CIDR."),
  family: Type.Optional(Type.Integer({ enum: [4, 6] })),
}

export const NetworkFilterBody = Type.Object(
  {
    vrf: text('Default: that of parent, or else the default VRF.'),
    cidr: text('Only this network.'),
    ...networkConditions,
  },
  {
    title: 'NetworkFilter',
    description:
      'The first network by address that meets all these and has room. IPv4 comes before IPv6. If none has room for an address, those that only inherit the tenant or site are tried.',
    minProperties: 1,
    ...noExtraFields,
  },
)
export type NetworkFilterBody = Static<typeof NetworkFilterBody>

export const networkIds = Type.Array(idSchema('net-123'), {
  minItems: 1,
  maxItems: NETWORKS_EXAMINED_MAX,
  description: 'In place of one network: the first of these that has room.',
})

/** @param prefix prepended to field names in errors @throws ApiError 400 */
export function networkFilterOf(body: NetworkFilterBody, prefix = ''): NetworkFilter {
  const { vrf = null, tenant = null, site = null, role = null, status, parent } = body
  const parentId = parent === undefined ? null : parseId('Network', parent)
  return {
    ...{ vrf, tenant, site, role, parentId },
    cidr: checkedCidr(`${prefix}cidr`, body.cidr),
    parentCidr: parentId === null ? checkedCidr(`${prefix}parent`, parent) : null,
    family: (body.family as Family | undefined) ?? null,
    vlanId: body.vlan_id ?? null,
    tags: requestedTags(body.tags),
    status: status === undefined ? null : checkedStatus(status, prefix),
  }
}

/** @param listName what the request calls `ids` @returns null if it gives neither @throws ApiError 400, 404 */
export function choiceOf(
  ids: readonly string[] | undefined,
  body: NetworkFilterBody | undefined,
  prefix: string,
  listName: string,
): NetworkChoice | null {
  if (body === undefined)
    return ids ? { ids: ids.map(id => requireId('Network', id)), filter: null } : null
  if (ids !== undefined)
    throw invalidValueError(
      `${prefix}${listName}`,
      ids,
      'it cannot be combined with network_filter',
    )
  const filter = networkFilterOf(body, `${prefix}network_filter.`)
  // A script's unset variable must not mean any network.
  if (body.tags !== undefined && filter.tags.length === 0)
    throw invalidValueError(`${prefix}network_filter.tags`, body.tags, 'it names no tag')
  return { ids: [], filter }
}

function checkedCidr(field: string, given: string | undefined): string | null {
  const cidr = given === undefined ? null : parseCidr(given)
  if (isFailure(cidr)) throw invalidValueError(field, given, cidr.reason)
  return given ?? null
}
