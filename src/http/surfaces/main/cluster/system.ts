// /api/v1/health and /api/v1/audit.

import { Type } from '@sinclair/typebox'
import { titleText } from '../../../../lib/index.js'
import {
  ANY_CHANGE,
  type ChangePosition,
  type ChangeQuery,
  inRevision,
  readRevisions,
} from '../../../../service/index.js'
import { goDuration } from '../../../answer/timestamps.js'
import { view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { withSignal } from '../../../call-signal.js'
import {
  actionFilterOf,
  actionOfParameter,
  groupByParameter,
  revisionParameter,
  shownActions,
} from '../../../history/action-list.js'
import { AuditEntry, auditEntry } from '../../../history/events.js'
import { headlineOf } from '../../../history/titles/headline.js'
import { countOf } from '../../../history/titles/main-change.js'
import { Names } from '../../../history/titles/names.js'
import {
  ChangeCursors,
  findShownChanges,
  type RenderedChange,
} from '../../../lists/change-pages.js'
import { cursorParameter } from '../../../lists/key-cursors.js'
import { counted } from '../../../memory/budgeted-reads.js'
import { dateOrTimeSchema, parsePeriodStartMs } from '../../../request/dates.js'
import { defineRoute, type Route, type Starting } from '../../../route.js'
import { listChanges } from '../history/changes.js'

const tag = 'System'

type HealthState = Pick<Starting, 'mode' | 'version' | 'uptimeMs'> & {
  /** Why the node is not ready, or null if it is ready. */
  readonly reason: string | null
}

const Health = view<HealthState>('Health', {
  status: [
    Type.String({ enum: ['healthy', 'unhealthy'] }),
    ({ reason }) => (reason === null ? 'healthy' : 'unhealthy'),
  ],
  service: [Type.String(), () => 'ipam'],
  cluster_mode: [Type.Boolean(), ({ mode }) => mode === 'cluster'],
  version: [Type.String(), ({ version }) => version],
  uptime: [Type.String({ examples: ['2h30m15s'] }), ({ uptimeMs }) => goDuration(uptimeMs)],
  reason: [
    Type.Optional(Type.String({ description: 'Why it is unhealthy.' })),
    ({ reason }) => reason ?? undefined,
  ],
})

const health = defineRoute({
  method: 'GET',
  paths: ['/api/v1/health'],
  id: 'health',
  tag,
  summary: 'Whether this node should get requests',
  permission: 'open',
  answers: {
    200: { description: 'Ready.', schema: Health.schema },
    503: { description: 'Not ready; see /readyz.', schema: Health.schema },
  },
  whileStarting: starting => {
    return { status: 503, body: Health.toJson({ ...starting, reason: `node: ${starting.why}` }) }
  },
  handle: ({ app }) => {
    const reason = app.notReadyReason()
    const { mode } = app.cluster
    const uptimeMs = app.clock.monotonicMs() - app.startedMs
    return {
      status: reason === null ? 200 : 503,
      body: Health.toJson({ reason, mode, version: app.version, uptimeMs }),
      headers: reason === null ? [] : ['Retry-After', '1'],
    }
  },
})

const AUDIT_LIMIT = 100
const AUDIT_LIMIT_MAX = 10_000
/** Changes read per batch, yielding to the event loop between batches. */
const AUDIT_BATCH_SIZE = 250

const cursors = new ChangeCursors('audit')

const audit = defineRoute({
  method: 'GET',
  paths: ['/api/v1/audit'],
  id: 'audit',
  tag: 'History',
  summary: 'The latest changes, newest first',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    limit: Type.Optional(
      Type.Integer({ minimum: 1, maximum: AUDIT_LIMIT_MAX, default: AUDIT_LIMIT }),
    ),
    cursor: cursorParameter,
    since: Type.Optional(dateOrTimeSchema),
    revision: revisionParameter('Only the changes of this revision.'),
    action_of: actionOfParameter,
    group_by: groupByParameter('Lists one entry for each revision, which describes all of it.'),
  }),
  answers: { 200: { description: 'Newest first.', schema: Type.Array(AuditEntry.schema) } },
  handle: async (call, { query }) => {
    const { limit = AUDIT_LIMIT, since, revision } = query
    const filter: ChangeQuery = {
      ...ANY_CHANGE,
      actions: shownActions,
      // `since` may be a date or a time; a date means its first millisecond.
      fromMs: since === undefined ? null : parsePeriodStartMs('since', since),
      ...(revision !== undefined && inRevision(revision)),
      ...actionFilterOf(query),
      limit: limit + 1,
    }
    const search = cursors.narrow(filter, query)
    let entries: RenderedChange[]
    if (query.group_by) entries = await latestRevisions(call, search)
    else if ((revision ?? query.action_of) !== undefined)
      entries = await findShownChanges(call, search, auditEntry)
    else entries = await latestEntries(call, search)
    return { status: 200, ...cursors.page(call, entries, limit) }
  },
})

async function latestRevisions(call: Call, search: ChangeQuery): Promise<RenderedChange[]> {
  const entries: RenderedChange[] = []
  for (let query = search; ;) {
    const page = await withSignal(call, signal => readRevisions(call.access, query, signal))
    const names = new Names(call.view.reads, page.revisions.flat())
    const headlines = page.revisions.map(changes => {
      const { main, title } = headlineOf(changes, names)
      return { ...main, changeCount: countOf(changes), title: titleText(title) }
    })
    for (const headline of headlines) {
      const json = auditEntry(headline)
      const position = { revision: headline.revision, n: 0 }
      if (json !== null) entries.push({ position, json: counted(call, json) })
    }
    const last = headlines.at(-1)
    const limit = search.limit - entries.length
    if (last === undefined || !page.hasMore || limit === 0) return entries
    query = { ...query, limit, olderThan: { revision: last.revision, n: 0 } }
  }
}

async function latestEntries(call: Call, search: ChangeQuery): Promise<RenderedChange[]> {
  // Most of history may be hidden from this caller, and only the index can skip that.
  if (call.access.rights?.visible)
    return findShownChanges(call, { ...search, actions: null }, auditEntry)
  const entries: RenderedChange[] = []
  let before: ChangePosition | null = search.olderThan ?? null
  for (;;) {
    const rows = call.view.reads.changesBefore(before, AUDIT_BATCH_SIZE)
    for (const row of rows) {
      if (row.timeMs < (search.fromMs ?? 0)) return entries
      const json = auditEntry(row)
      const position = { revision: row.revision, n: row.n }
      if (json !== null) entries.push({ position, json: counted(call, json) })
      if (entries.length === search.limit) return entries
    }
    const last = rows.at(-1)
    if (last === undefined || rows.length < AUDIT_BATCH_SIZE || call.response.destroyed)
      return entries
    // `n` is the change's position within its log entry.
    before = { revision: last.revision, n: last.n }
    await call.app.service.heavyWork.turn('page')
  }
}

export const systemRoutes: readonly Route[] = [health, audit, listChanges]
