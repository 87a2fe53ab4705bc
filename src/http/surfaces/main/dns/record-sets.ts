// The record sets of zones, and their changes, for a client that keeps a copy on another DNS server.

import { Type } from '@sinclair/typebox'
import { PUBLISHERS_MAX } from '../../../../ledger/index.js'
import {
  NAMESAKES_READ_MAX,
  type NameSets as NameRow,
  PAGE_START_PATTERN,
  POSITION_PATTERN,
  RECORD_SET_TYPES,
  readRecordSetChanges,
  readRecordSetPage,
} from '../../../../service/index.js'
import { hostNameRuleOf } from '../../../access/host-name-rule.js'
import { listOf, noExtraFields } from '../../../answer/schema-parts.js'
import { view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { defineRoute, type Route } from '../../../route.js'

const PAGE_ROWS_MAX = 1000

const common = { tag: 'DNS', method: 'GET', permission: 'read', scoped: true } as const
const REQUIREMENTS =
  'It needs a quorum, and permission to view the zone and every address that the zone covers.'

const leases = Type.Optional(
  Type.Boolean({ description: 'Include the names that DHCP clients chose.' }),
)

const RecordSet = Type.Object(
  {
    type: Type.String({ enum: [...RECORD_SET_TYPES] }),
    ttl: Type.Integer(),
    values: listOf(Type.String()),
    by_manager: Type.Boolean({
      description:
        "True if a manager of the zone entered one of the records, or chose one of the hosts' names.",
    }),
    other_addresses: Type.Array(Type.String(), {
      description:
        'Unless `by_manager` is true: the addresses of the other family that the same owner has under this name, published or not.',
    }),
  },
  { title: 'RecordSet', ...noExtraFields },
)

const NameSets = view<NameRow>('NameSets', {
  zone: [Type.String(), ({ zone }) => zone],
  name: [Type.String(), ({ name }) => name],
  sets: [
    listOf(RecordSet),
    ({ sets }) =>
      sets.map(({ type, ttl, values, isByManager, otherAddresses }) => ({
        type,
        ttl,
        values: [...values],
        by_manager: isByManager,
        other_addresses: [...otherAddresses],
      })),
  ],
  complete: [
    Type.Boolean({
      description: `False if the zone has over ${PUBLISHERS_MAX} addresses under the name, or over ${NAMESAKES_READ_MAX} allocations anywhere have the host name, so that values may be missing.`,
    }),
    ({ isComplete }) => isComplete,
  ],
})

const shared = { cluster_uuid: Type.String(), names: listOf(NameSets.schema) }

const RecordSetPage = Type.Object(
  {
    ...shared,
    next: Type.String({ nullable: true, description: 'The next `start`; null on the last page.' }),
  },
  { title: 'RecordSetPage', ...noExtraFields },
)

const RecordSetChanges = Type.Object(
  {
    ...shared,
    zones: listOf(Type.String()),
    revision: Type.Integer(),
    position: Type.String({ description: 'The next `since`.' }),
    state: Type.String({
      enum: ['current', 'more', 'reset'],
      description:
        '`current`: the copy now equals the zones at `revision`. `more`: ask again. `reset`: read the zones again.',
    }),
  },
  { title: 'RecordSetChanges', ...noExtraFields },
)

const listRecordSets = defineRoute({
  ...common,
  paths: ['/api/v1/zones/:name/record-sets'],
  id: 'listRecordSets',
  summary: "List a zone's A, AAAA, CNAME and PTR record sets",
  description: `The sets are those that DNS answers with. A page may be empty, and a name may recur on a later page. For a consistent copy, get a position from \`/api/v1/record-set-changes\`, read all pages, and then apply the changes since that position. ${REQUIREMENTS}`,
  query: Type.Object({
    start: Type.Optional(
      Type.String({ pattern: PAGE_START_PATTERN, description: 'The `next` of the previous page.' }),
    ),
    leases,
  }),
  answers: { 200: { description: 'One page.', schema: RecordSetPage } },
  handle: async (call, { query: { start, leases = false } }) => {
    await call.awaitLinearizableRead()
    const rule = hostNameRuleOf(call)
    const request = { zone: call.param('name'), start, limit: PAGE_ROWS_MAX, leases, rule }
    return answerWith(call, await readRecordSetPage(call.access, request))
  },
})

const listRecordSetChanges = defineRoute({
  ...common,
  paths: ['/api/v1/record-set-changes'],
  id: 'listRecordSetChanges',
  summary: 'List the names whose record sets may have changed',
  description: `Each name comes with all its present sets, which replace the earlier ones. ${REQUIREMENTS}`,
  query: Type.Object({
    zones: Type.String({
      minLength: 1,
      description:
        'Zone names, separated by commas. A CIDR stands for the reverse zones that cover it.',
      examples: ['lab.example'],
    }),
    since: Type.Optional(
      Type.String({
        pattern: POSITION_PATTERN,
        description: 'The `position` of an earlier answer; default: now.',
      }),
    ),
    leases,
  }),
  answers: { 200: { description: 'The changed names.', schema: RecordSetChanges } },
  handle: async (call, { query: { zones, since, leases = false } }) => {
    await call.awaitLinearizableRead()
    const request = { zones: zones.split(','), since, leases, rule: hostNameRuleOf(call) }
    return answerWith(call, readRecordSetChanges(call.access, request))
  },
})

function answerWith(call: Call, { names, ...others }: { readonly names: readonly NameRow[] }) {
  const body = {
    cluster_uuid: call.view.reads.cluster()?.clusterUuid ?? '',
    ...others,
    names: names.map(name => NameSets.toObject(name)),
  }
  return { status: 200, body: JSON.stringify(body) }
}

export const recordSetRoutes: readonly Route[] = [listRecordSets, listRecordSetChanges]
