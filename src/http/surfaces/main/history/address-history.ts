// GET /api/v1/addresses/{ip}/history: the change history of one address, and who had it at a given time.

import { Type } from '@sinclair/typebox'
import {
  DEFAULT_VRF_ID,
  DEFAULT_VRF_NAME,
  explainInvalidAddress,
  formatAddress,
  parseAddress,
} from '../../../../ledger/index.js'
import { type ChangeQuery, historyStartMs, whoHad } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { listOf } from '../../../answer/schema-parts.js'
import { timestamp, timestampOrNull } from '../../../answer/timestamps.js'
import { withSignal } from '../../../call-signal.js'
import { WatchEvent, watchEvent } from '../../../history/events.js'
import { addressChangeFilter, vrfHistoryFilter } from '../../../lists/address-changes.js'
import { ChangeCursors, findShownChanges } from '../../../lists/change-pages.js'
import { cursorParameter } from '../../../lists/key-cursors.js'
import { dateOrTimeSchema, parsePeriodEndMs, parsePeriodStartMs } from '../../../request/dates.js'
import { defineRoute, type Route } from '../../../route.js'
import { vrfName } from '../schemas.js'
import { AddressTenure, presentHolder } from './address-tenure.js'

const LIMIT = 50
const LIMIT_MAX = 1000
/** How far a client's clock may be ahead when it asks about the present. */
const CLOCK_SKEW_MS = 60_000

const atSchema = Type.String({
  ...dateOrTimeSchema,
  pattern: `^now$|${dateOrTimeSchema.pattern}`,
  description: 'A time, a date (its start, in UTC) or `now`. The answer is then an AddressTenure.',
})

const cursors = new ChangeCursors('address-history')

const addressHistory = defineRoute({
  method: 'GET',
  paths: ['/api/v1/addresses/:ip/history'],
  id: 'addressHistory',
  tag: 'History',
  summary: 'Read the history of an address, newest first',
  description:
    'The allocations, blocks, reservations and gateways that used it, each with its history. With `at`: who had it then, and the changes up to then.',
  permission: 'read',
  scoped: true,
  reads: 'in-handler',
  query: Type.Object({
    limit: Type.Optional(Type.Integer({ minimum: 1, maximum: LIMIT_MAX, default: LIMIT })),
    cursor: cursorParameter,
    vrf: Type.Optional(vrfName),
    at: Type.Optional(atSchema),
  }),
  answers: {
    200: {
      description: 'Changes.',
      schema: Type.Union([listOf(WatchEvent.schema), AddressTenure]),
    },
  },
  handle: async (call, { query }) => {
    const text = call.param('ip')
    const address = parseAddress(text)
    if (address === null)
      throw invalidValueError('ip', text, explainInvalidAddress(text) ?? 'it is not an address')
    await call.awaitRead()
    const nowMs = call.app.nowMs()
    const atMs = query.at === undefined ? null : parsePastMs(query.at, nowMs)
    const { vrfId = DEFAULT_VRF_ID } = vrfHistoryFilter(call, query.vrf)
    const { limit = LIMIT } = query
    const changeQuery: ChangeQuery = {
      ...addressChangeFilter,
      vrfId,
      address,
      beforeMs: atMs === null ? null : atMs + 1,
      skip: 0,
      limit: limit + 1,
    }
    const changes = await findShownChanges(
      call,
      cursors.narrow(changeQuery, query),
      change => watchEvent(change)?.json ?? null,
    )
    const { body: events, headers } = cursors.page(call, changes, limit)
    if (query.at === undefined) return { status: 200, body: events, headers }
    const question = { vrfId, address, atMs }
    const tenure = await withSignal(call, signal => whoHad(call.access, question, signal))
    const { reads } = call.view
    const occupant = tenure?.occupant ?? null
    const answer = {
      ip: formatAddress(address.family, address.value),
      vrf: query.vrf ?? DEFAULT_VRF_NAME,
      at: timestamp(atMs ?? nowMs),
      state: tenure === null ? 'unknown' : (occupant?.kind ?? 'nobody'),
      holder: occupant && presentHolder(reads, occupant),
      since: timestampOrNull(tenure?.sinceMs ?? null),
      until: timestampOrNull(tenure?.untilMs ?? null),
      history_starts_at: timestampOrNull(historyStartMs(call.access)),
      changes: JSON.parse(events),
    }
    return { status: 200, body: JSON.stringify(answer), headers }
  },
})

/**
 * A time without a fraction covers its whole second, so that the time shown for a change finds what it left.
 * @returns null for the present
 * @throws ApiError 400
 */
function parsePastMs(text: string, nowMs: number): number | null {
  if (text === 'now') return null
  const startMs = parsePeriodStartMs('at', text)
  if (startMs > nowMs + CLOCK_SKEW_MS) throw invalidValueError('at', text, 'it is in the future')
  return text.includes('T') ? parsePeriodEndMs('at', text) - 1 : startMs
}

export const addressHistoryRoutes: readonly Route[] = [addressHistory]
