// Request and response schemas for hosts: addresses in use in a region, which is a network 10.X.Y.0/24.

import { Type } from '@sinclair/typebox'
import { becauseIt } from '../../../../lib/index.js'
import { noExtraFields, singleLineOptions } from '../../../answer/schema-parts.js'
import { ERROR_CLAUSE } from '../../../request/validation.js'
import { pageOf } from '../answers.js'
import { pageQuery } from '../pages.js'
import {
  BULK_MAX,
  between,
  id,
  ids,
  lineOrNone,
  octet,
  reason,
  success,
  textOrNone,
} from '../shared-schemas.js'
import { tagMap } from '../tag-map.js'
import { hostSchema, hostStatuses } from './host-view.js'

export const hostname = Type.String({
  ...singleLineOptions(1, 253),
  description: 'Dot-separated labels of letters, digits and hyphens; stored in lowercase.',
  examples: ['db-server-01'],
})

const inexactTotalField = {
  total_is_minimum: Type.Optional(
    Type.Boolean({
      description: '`total_count` is a minimum: not all hosts were counted.',
    }),
  ),
}
const page = pageOf(hostSchema, 'IpamHostPage')
export const HostPage = Type.Object(
  { ...page.properties, ...inexactTotalField },
  { title: 'IpamHostPage', ...noExtraFields },
)

/** Query parameters of the host list. */
export const ListQuery = Type.Object({
  region_id: Type.Optional(id),
  status: Type.Optional(
    Type.String({ enum: hostStatuses, description: 'Hosts are always Active.' }),
  ),
  hostname: Type.Optional(
    Type.String({ maxLength: 253, description: 'Part of the name; case is ignored.' }),
  ),
  device_type: Type.Optional(
    Type.String({ minLength: 1, maxLength: 50, description: 'Exact match, ignoring case.' }),
  ),
  owner: Type.Optional(
    Type.String({ minLength: 1, maxLength: 100, description: 'Exact match, ignoring case.' }),
  ),
  ...pageQuery,
})

export const deviceTypes = ['VM', 'Container', 'Physical', 'Network', 'Storage', 'Other']

/** Builds a case-insensitive pattern, as JSON Schema has no `i` flag. */
function inAnyCase(word: string): string {
  return word.replace(/[a-z]/gi, letter => `[${letter.toLowerCase()}${letter.toUpperCase()}]`)
}

/** A host's writable fields other than its name. */
export const hostInputFields = {
  device_type: Type.Optional(
    Type.String({
      pattern: `^(?:${deviceTypes.map(inAnyCase).join('|')})?$`,
      [ERROR_CLAUSE]: becauseIt('one-of', { choices: deviceTypes.join(', ') }),
      nullable: true,
      description: 'VM, Container, Physical, Network, Storage or Other; case is ignored.',
      examples: ['VM'],
    }),
  ),
  os_type: lineOrNone(100),
  application: lineOrNone(200),
  cost_center: lineOrNone(100),
  owner: lineOrNone(100),
  purpose: textOrNone(500),
  description: textOrNone(2000),
  notes: textOrNone(2000),
  tags: Type.Optional(tagMap),
}

export const NewHost = Type.Object({ region_id: id, hostname, ...hostInputFields }, noExtraFields)

export const NewHosts = Type.Object(
  {
    region_id: id,
    count: Type.Integer({ ...between(1, BULK_MAX) }),
    hostname_prefix: Type.String({
      ...singleLineOptions(1, 249),
      description: 'The hosts are called prefix-001, prefix-002 …',
      examples: ['web'],
    }),
    ...hostInputFields,
  },
  noExtraFields,
)
/** The response to `NewHosts`. */
export const CreatedHosts = Type.Object(
  { hosts: Type.Array(hostSchema), count: Type.Integer() },
  { title: 'IpamHostBatch', ...noExtraFields },
)

export const HostChange = Type.Object(
  {
    hostname: Type.Optional(hostname),
    status: Type.Optional(
      Type.String({ enum: hostStatuses, description: '`Released` releases it.' }),
    ),
    ...hostInputFields,
  },
  { minProperties: 1, ...noExtraFields },
)

export const Lookup = Type.Object(
  {
    host_ids: Type.Optional(ids),
    ip_addresses: Type.Optional(
      Type.Array(Type.String({ maxLength: 50 }), { minItems: 1, maxItems: BULK_MAX }),
    ),
  },
  noExtraFields,
)
export const LookupResult = Type.Object(
  {
    results: Type.Array(hostSchema),
    not_found: Type.Array(Type.String(), { description: 'As given in the request.' }),
  },
  { title: 'IpamHostLookup', ...noExtraFields },
)

export const Release = Type.Object({ reason })
export const Released = Type.Object(
  { status: success, message: Type.String(), host_id: id, ip_address: Type.String() },
  { title: 'IpamHostReleased', ...noExtraFields },
)

export const BulkRelease = Type.Object({ host_ids: ids, reason }, noExtraFields)
export const BulkReleased = Type.Object(
  { status: success, message: Type.String(), host_ids: ids, hosts_released: Type.Integer() },
  { title: 'IpamHostsReleased', ...noExtraFields },
)

/** Query parameters for previewing a region's next host address. */
export const NextHostQuery = Type.Object({ region_id: id })
export const NextHost = Type.Object(
  { region_id: id, ip_address: Type.String(), x_octet: octet, y_octet: octet, z_octet: octet },
  { title: 'IpamNextHost', ...noExtraFields },
)
