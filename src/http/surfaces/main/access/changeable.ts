// GET /api/v1/access/changeable: advice for a client that offers only what would work. The ledger still decides each change.
import { Type } from '@sinclair/typebox'
import {
  type Level,
  networkRange,
  type Place,
  placeOfContent,
  placeOfNetwork,
} from '../../../../ledger/index.js'
import type { View } from '../../../../service/index.js'
import { listOf } from '../../../answer/schema-parts.js'
import { parseId } from '../../../request/ids.js'
import { defineRoute, type Route } from '../../../route.js'

type Need = {
  readonly level: Level
  readonly place: Place
  readonly creatorId: number | null | undefined
  /** A reservation is its holder's, whatever the grant. */
  readonly isPersonal?: boolean
}

const UUID = /^[0-9a-f-]{36}$/

const listChangeable = defineRoute({
  method: 'GET',
  paths: ['/api/v1/access/changeable'],
  id: 'listChangeable',
  tag: 'Teams and grants',
  summary: 'Say which of these rows the caller may change',
  description:
    'By role or by a grant, `own_only` considered. What is unknown or hidden is left out.',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    ids: Type.String({
      maxLength: 8000,
      examples: ['net-1,alloc-1'],
      description: 'Of networks, ranges, allocations, reservations and numbers, comma-separated.',
    }),
  }),
  answers: { 200: { description: 'Their ids.', schema: listOf(Type.String()) } },
  handle: (call, { query }) => {
    const { rights } = call.access
    const ids = query.ids.split(',').filter(id => {
      const need = needOf(call.view, id)
      if (need === null || rights === null) return need !== null
      const isOwn = need.creatorId === rights.userId
      if (need.isPersonal && !isOwn) return rights.permits('admin')
      return rights.allowances(need.level, need.place).some(({ grant }) => isOwn || !grant?.ownOnly)
    })
    return { status: 200, body: JSON.stringify(ids) }
  },
})

function needOf({ reads }: View, text: string): Need | null {
  const find = <Row>(kind: Parameters<typeof parseId>[0], read: (id: number) => Row | null) => {
    const id = parseId(kind, text)
    return id === null ? null : read(id)
  }
  const network = find('Network', id => reads.network(id))
  if (network)
    return { level: 'manage', place: placeOfNetwork(network), creatorId: network.creatorId }
  const claim = find('Number', id => reads.number(id))
  if (claim)
    return { level: 'allocate', place: { poolId: claim.poolId }, creatorId: claim.creatorId }
  const range = find('Range', id => reads.plan.range(id))
  const allocation = find('Allocation', id => reads.allocation(id))
  // History names a reservation by its UUID.
  const reservation = UUID.test(text)
    ? reads.regions.reservationByUid(text)
    : find('Reservation', id => reads.reservation(id))
  const content = range ?? allocation ?? reservation
  if (!content) return null
  const parent = reads.network(content.networkId ?? 0)
  const span = 'last' in content ? content : { ...content, ...networkRange(content) }
  const place = placeOfContent(parent, content.vrfId, span)
  // A range has no creator of its own.
  if (range) return { level: 'manage', place, creatorId: parent?.creatorId }
  if (allocation) return { level: 'allocate', place, creatorId: allocation.creatorId }
  return { level: 'allocate', place, creatorId: reservation?.holderId, isPersonal: true }
}

export const changeableRoutes: readonly Route[] = [listChangeable]
