// Filters and reads a page of the audit log, for /api and /api/v1.
import { type Static, Type } from '@sinclair/typebox'
import {
  CHANGES_PER_REVISION,
  type ChangeAction,
  type Cidr,
  parseCidr,
} from '../../ledger/index.js'
import { becauseIt, isFailure } from '../../lib/index.js'
import {
  type ChangePosition,
  type ChangeQuery,
  changeSeenBy,
  inRevision,
  readRevisions,
  readUndoOffers,
} from '../../service/index.js'
import { invalidValueError } from '../answer/api-error.js'
import { noExtraFields } from '../answer/schema-parts.js'
import type { Call } from '../call.js'
import { withSignal } from '../call-signal.js'
import { vrfHistoryFilter } from '../lists/address-changes.js'
import { pageFields, pageQueryParams, readPage, SIZE_DEFAULT } from '../lists/numbered-pages.js'
import { dateOrTimeSchema, parsePeriodEndMs, parsePeriodStartMs } from '../request/dates.js'
import {
  actionFilterOf,
  actionOfParameter,
  groupByParameter,
  revisionParameter,
} from './action-list.js'
import { AuditEntry, withoutHiddenNetwork } from './audit-logs-entry.js'
import {
  actionsForAuditName,
  auditActionNames,
  auditEntityNames,
  entitiesForAuditName,
} from './audit-logs-names.js'
import { changeId } from './change-id.js'

const NAME_CHARS_MAX = 64

export const auditLogFilters = Type.Object({
  user_id: Type.Optional(Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER })),
  action: Type.Optional(
    Type.String({
      maxLength: NAME_CHARS_MAX,
      description: `One of ${auditActionNames.join(', ')}; case is ignored.`,
    }),
  ),
  entity_type: Type.Optional(
    Type.String({
      maxLength: NAME_CHARS_MAX,
      description: `One of ${auditEntityNames.join(', ')}; ip includes reservations.`,
    }),
  ),
  network: Type.Optional(
    Type.String({
      maxLength: 64,
      description: 'Only changes to addresses in this CIDR. The network need not exist.',
      examples: ['10.0.0.0/24'],
    }),
  ),
  vrf: Type.Optional(
    Type.String({
      maxLength: NAME_CHARS_MAX,
      description: 'The VRF of `network`; default: `default`.',
    }),
  ),
  start_date: Type.Optional(dateOrTimeSchema),
  end_date: Type.Optional(dateOrTimeSchema),
  ...pageQueryParams,
  after_id: Type.Optional(
    Type.Integer({
      minimum: 0,
      maximum: Number.MAX_SAFE_INTEGER,
      description: 'Leaves the entries up to this id out of the page. The totals still count them.',
    }),
  ),
  revision: revisionParameter('Only the changes of this revision.'),
  action_of: actionOfParameter,
  before_revision: revisionParameter('Only the changes of earlier revisions.'),
  group_by: groupByParameter(
    'Lists whole revisions, each with at most five changes of a kind. `size` and the totals count revisions, and only up to the first of the next page. Get that page with `before_revision` instead of `page`. With `after_id`, they count back only to its revision.',
  ),
})

export const AuditLog = Type.Object(
  { data: Type.Array(AuditEntry.schema), ...pageFields },
  { title: 'OfficeAuditLog', ...noExtraFields },
)

type ChangeFilter = Omit<ChangeQuery, 'skip' | 'limit'>

/** A part of the log: only these actions, and these fields in place of each entry's own. */
type Excerpt = {
  readonly actions: readonly ChangeAction[]
  readonly fields: object
  /** Leaves out the changes that earlier pages had. */
  readonly narrow: (filter: ChangeFilter) => ChangeFilter
}

/** @returns `last` is the position after which the next page starts; null on the last page @throws ApiError 400, 404 */
export async function readAuditLog(
  call: Call,
  query: Static<typeof auditLogFilters>,
  excerpt?: Excerpt,
): Promise<{ readonly json: string; readonly last: ChangePosition | null }> {
  const filter = changeQueryOf(query)
  const asked = excerpt?.narrow(filter) ?? filter
  const actions =
    excerpt?.actions.filter(action => asked.actions?.includes(action) ?? true) ?? asked.actions
  await call.awaitRead()
  const changeQuery = { ...asked, actions, ...vrfHistoryFilter(call, query.vrf) }
  const { rows, ...paging } = query.group_by
    ? await readRevisionPage(call, query, changeQuery)
    : await readPage(call, query, {
        read: window =>
          withSignal(call, signal =>
            call.view.searchIndex.changes({ ...changeQuery, ...window }, signal),
          ),
        keyOf: changeId,
      })
  const newer = rows.filter(change => changeId(change) > (query.after_id ?? -1))
  const canUndo = await readUndoOffers(call.access, newer)
  // The role as it is now: the one in `caller` may be from before the node caught up.
  const reader = call.caller && call.view.reads.identities().user(call.caller.user.id)
  const data = newer.map(change => ({
    ...AuditEntry.toObject(
      withoutHiddenNetwork(call.view.reads, changeSeenBy(reader, change)),
      canUndo,
    ),
    ...excerpt?.fields,
  }))
  const { page, pages, size } = paging.pagination
  const mayHaveUncounted =
    paging.total_is_minimum === true && !query.group_by && rows.length === size
  const hasMore = (pages > page || mayHaveUncounted) && newer.length === rows.length
  const last = hasMore ? rows.at(-1) : undefined
  return {
    json: JSON.stringify({ data, ...paging }, bigintsAsNumbers),
    last: last ? { revision: last.revision, n: query.group_by ? 0 : last.n } : null,
  }
}

/** Pages have no numbers here, because skipping revisions would mean reading all their changes. @throws ApiError 400 */
async function readRevisionPage(
  call: Call,
  { page = 1, size = SIZE_DEFAULT, after_id: afterId = 0 }: Static<typeof auditLogFilters>,
  filter: ChangeFilter,
) {
  if (page > 1)
    throw invalidValueError('page', page, 'cannot be used with group_by; use before_revision')
  const fromRevision = Math.max(
    filter.fromRevision ?? 0,
    Math.floor(afterId / CHANGES_PER_REVISION),
  )
  const { revisions, hasMore } = await withSignal(call, signal =>
    readRevisions(call.access, { ...filter, fromRevision, limit: size }, signal),
  )
  const more = Number(hasMore)
  const total = revisions.length + more
  return {
    rows: revisions.flat(),
    pagination: { page, size, total, pages: Math.min(total, 1 + more) },
    ...((hasMore || afterId > 0) && { total_is_minimum: true }),
  }
}

/** @throws ApiError 400 */
export function changeQueryOf(query: Static<typeof auditLogFilters>): ChangeFilter {
  const { revision, before_revision: before } = query
  const isBeforeStricter = before !== undefined && before <= (revision ?? before)
  const { user_id = null, action, entity_type, network, start_date, end_date } = query
  return {
    userId: user_id,
    actions:
      action === undefined
        ? null
        : resolveNames('action', action, actionsForAuditName, auditActionNames),
    entities:
      entity_type === undefined
        ? null
        : resolveNames('entity_type', entity_type, entitiesForAuditName, auditEntityNames),
    address: null,
    ...actionFilterOf(query),
    ...(revision !== undefined && inRevision(revision)),
    ...(isBeforeStricter && { olderThan: { revision: before, n: 0 } }),
    ...(network === undefined ? {} : { within: requireCidr(network) }),
    fromMs: start_date === undefined ? null : parsePeriodStartMs('start_date', start_date),
    beforeMs: end_date === undefined ? null : parsePeriodEndMs('end_date', end_date),
  }
}

/** @throws ApiError 400 */
function requireCidr(text: string): Cidr {
  const cidr = parseCidr(text)
  if (isFailure(cidr)) throw invalidValueError('network', text, cidr.reason)
  return cidr
}

/** Maps an action or entity name of this API to the internal names that it covers. @throws ApiError 400 */
function resolveNames<Name>(
  field: string,
  name: string,
  lookUp: (name: string) => readonly Name[],
  validNames: readonly string[],
): readonly Name[] {
  const found = lookUp(name)
  if (found.length === 0)
    throw invalidValueError(field, name, becauseIt('one-of', { choices: validNames.join(', ') }))
  return found
}

export function bigintsAsNumbers(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? Number(value) : value
}
