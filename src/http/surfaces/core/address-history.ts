// GET /api/v1/addresses/{ip}/history: the change history of one address.

import { Type } from '@sinclair/typebox'
import { explainInvalidAddress, parseAddress } from '../../../ledger/index.js'
import { invalidValueError } from '../../answer/api-error.js'
import { listOf } from '../../answer/schema-parts.js'
import { withSignal } from '../../call-signal.js'
import { addressChangeFilter, vrfHistoryFilter } from '../../lists/address-changes.js'
import { defineRoute, type Route } from '../../route.js'
import { WatchEvent, watchEvent } from './history.js'
import { vrfName } from './schemas.js'

const LIMIT = 50
const LIMIT_MAX = 1000

const addressHistory = defineRoute({
  method: 'GET',
  paths: ['/api/v1/addresses/:ip/history'],
  id: 'addressHistory',
  tag: 'Allocations',
  summary: 'Read the history of an address, newest first',
  description:
    'The allocations, blocks, reservations and gateways that used it, each with its history.',
  permission: 'read',
  reads: true,
  query: Type.Object({
    limit: Type.Optional(Type.Integer({ minimum: 1, maximum: LIMIT_MAX, default: LIMIT })),
    vrf: Type.Optional(vrfName),
  }),
  answers: { 200: { description: 'Changes.', schema: listOf(WatchEvent.schema) } },
  handle: async (call, { query }) => {
    const text = call.param('ip')
    const address = parseAddress(text)
    if (address === null)
      throw invalidValueError('ip', text, explainInvalidAddress(text) ?? 'it is not an address')
    await call.awaitRead()
    const { finder } = call.view
    const page = { skip: 0, limit: query.limit ?? LIMIT }
    const changeQuery = {
      ...addressChangeFilter,
      ...vrfHistoryFilter(call, query.vrf),
      address,
      ...page,
    }
    const { rows } = await withSignal(call, signal => finder.changes(changeQuery, signal))
    const events = rows.flatMap(row => watchEvent(row)?.json ?? [])
    return { status: 200, body: `[${events.join(',')}]` }
  },
})

export const addressHistoryRoutes: readonly Route[] = [addressHistory]
