// GET /api/v1/actions: the history with one row for each action, as the console and `ipam history` show it.
import { type Static, Type } from '@sinclair/typebox'
import type { Change } from '../../../../ledger/index.js'
import {
  type Action,
  changeSeenBy,
  readActionOffers,
  readActions,
  ServiceRefused,
} from '../../../../service/index.js'
import { noExtraFields } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { withSignal } from '../../../call-signal.js'
import { REVISION_MAX, revisionParameter, shownActions } from '../../../history/action-list.js'
import { ActionView } from '../../../history/action-view.js'
import { auditLogFilters, bigintsAsNumbers, changeQueryOf } from '../../../history/audit-logs.js'
import { withoutHiddenNetwork } from '../../../history/audit-logs-entry.js'
import { actionHeadlineOf } from '../../../history/titles/action-title.js'
import { Names } from '../../../history/titles/names.js'
import { vrfHistoryFilter } from '../../../lists/address-changes.js'
import { ChangeCursors } from '../../../lists/change-pages.js'
import { cursorParameter } from '../../../lists/key-cursors.js'
import { counted } from '../../../memory/budgeted-reads.js'
import { defineRoute, type Route } from '../../../route.js'
import { ErrorBody } from '../schemas.js'
import { revisionOf } from './revision-parameter.js'

const LIMIT = 50
const LIMIT_MAX = 200

const { user_id, action, entity_type, network, vrf, start_date, end_date } =
  auditLogFilters.properties

const cursors = new ChangeCursors('actions')

const ActionFilters = Type.Object({
  ...{ user_id, action, entity_type, network, vrf, start_date, end_date },
  before_revision: revisionParameter("The previous page's `next_before_revision`."),
  after_revision: revisionParameter(
    'Only the actions with a change after this revision. An action that has grown is listed again, with the same `revision`.',
  ),
  limit: Type.Optional(Type.Integer({ minimum: 1, maximum: LIMIT_MAX, default: LIMIT })),
  cursor: cursorParameter,
})

const ActionPage = Type.Object(
  {
    actions: Type.Array(ActionView.schema),
    next_before_revision: Type.Integer({ nullable: true, description: 'null on the last page.' }),
  },
  { title: 'ActionPage', ...noExtraFields },
)

const listActions = defineRoute({
  method: 'GET',
  paths: ['/api/v1/actions'],
  id: 'listActions',
  tag: 'History',
  summary: 'List actions, newest first',
  description:
    'An action is one request, an import, or the requests that share an `IPAM-Action-Id`. The filters select actions, but each row describes all that you may see of its action. A page of very large actions has fewer rows than `limit`. Managers and admins also get sign-ins, and changes to users and settings.',
  permission: 'read',
  scoped: true,
  reads: 'in-handler',
  query: ActionFilters,
  answers: { 200: { description: 'A page of actions.', schema: ActionPage } },
  handle: async (call, { query }) => {
    const { rows, nextBefore } = await readRows(call, query)
    const body = `{"actions":[${rows.join(',')}],"next_before_revision":${nextBefore}}`
    const last = nextBefore === null ? null : { revision: nextBefore, n: 0 }
    return { status: 200, body, headers: cursors.headers(call, last, query.limit ?? LIMIT) }
  },
})

const getAction = defineRoute({
  method: 'GET',
  paths: ['/api/v1/actions/:revision'],
  id: 'getAction',
  tag: 'History',
  summary: 'Get the action to which a revision belongs',
  description: 'To list its changes, use /api/v1/changes with `action_of`.',
  permission: 'read',
  scoped: true,
  reads: 'in-handler',
  answers: {
    200: { description: 'The action.', schema: ActionView.schema },
    404: { description: 'The revision has no change that you may see.', schema: ErrorBody },
  },
  handle: async call => {
    const revision = revisionOf(call)
    const bounds = { after_revision: revision - 1, before_revision: revision + 1, limit: 1 }
    const [row] = revision > REVISION_MAX ? [] : (await readRows(call, bounds)).rows
    if (row === undefined) throw new ServiceRefused({ code: 'change-not-found', revision })
    return { status: 200, body: row }
  },
})

/** @returns each action as JSON @throws ApiError 400, 404 */
async function readRows(
  call: Call,
  { after_revision: after = 0, limit = LIMIT, ...filters }: Static<typeof ActionFilters>,
): Promise<{ readonly rows: readonly string[]; readonly nextBefore: number | null }> {
  const asked = cursors.narrow(changeQueryOf(filters), filters)
  await call.awaitRead()
  // Those who may read /api/audit-logs get all of it here too.
  const readsAll = call.access.rights?.permits('update') ?? false
  // A scope contains only changes that /api/v1 shows.
  const shown = readsAll || call.access.visibility !== null ? null : shownActions
  const actions = shown?.filter(each => asked.actions?.includes(each) ?? true) ?? asked.actions
  const vrfFilter = vrfHistoryFilter(call, filters.vrf)
  const query = { ...asked, ...vrfFilter, actions, shown, fromRevision: after + 1, limit }
  const page = await withSignal(call, signal => readActions(call.access, query, signal))
  const seen = page.actions.map(actionSeenBy(call, readsAll))
  const names = new Names(
    call.view.reads,
    seen.flatMap(({ changes }) => changes),
  )
  const samples = page.actions.map(({ first, changes }) => ({ revision: first.revision, changes }))
  const offers = await readActionOffers(call.access, samples)
  const rows = seen.map((action, index) => {
    const canUndo = offers[index] === true
    const row = ActionView.toObject(action, { ...actionHeadlineOf(action, names), canUndo })
    return counted(call, JSON.stringify(row, bigintsAsNumbers))
  })
  return { rows, nextBefore: page.nextBefore }
}

/** Removes the values that the caller may not read, before a title can quote them. */
function actionSeenBy({ caller, view }: Call, readsAll: boolean): (action: Action) => Action {
  const reader = caller && view.reads.identities().user(caller.user.id)
  const seenChange = <C extends Change>(change: C): C => {
    const origin = { ...change.origin, ...(!readsAll && { clientAddress: null, userAgent: null }) }
    return { ...withoutHiddenNetwork(view.reads, changeSeenBy(reader, change)), origin }
  }
  const seen = (action: Action): Action => ({
    ...action,
    changes: action.changes.map(seenChange),
    undone: action.undone && seen(action.undone),
  })
  return seen
}

export const actionListRoutes: readonly Route[] = [listActions, getAction]
