// GET /api/v1/host-history: the addresses that a MAC or a host name has and had, and when.
import { Type } from '@sinclair/typebox'
import {
  onlyWord,
  type HostPeriod as Period,
  periodEnds,
  type Reads,
  searchTerms,
} from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { idSchema, listOf, stringOrNull } from '../../../answer/schema-parts.js'
import { nullableTimestampField, view } from '../../../answer/view.js'
import { withSignal } from '../../../call-signal.js'
import { vrfHistoryFilter } from '../../../lists/address-changes.js'
import { cursorParameter, KeyCursors } from '../../../lists/key-cursors.js'
import { formatId } from '../../../request/ids.js'
import { defineRoute, type Route } from '../../../route.js'
import { vrfName } from '../schemas.js'

const LIMIT = 50
const LIMIT_MAX = 1000
const MEANT_AS_MAC = /^\w{1,2}(:\w{1,2}){2,}$/

export const HostPeriod = view<Period, Reads>(
  'HostPeriod',
  {
    ip: [Type.String({ examples: ['10.0.0.10'] }), ({ image }) => image.ip],
    end_ip: [stringOrNull, ({ image }) => image.end_ip ?? null],
    vrf: [stringOrNull, ({ image }, reads) => reads.vrf(Number(image.vrf_id))?.name ?? null],
    allocation_id: [idSchema('alloc-789'), ({ image }) => formatId.allocation(Number(image.id))],
    hostname: [stringOrNull, ({ image }) => image.hostname],
    mac_address: [stringOrNull, ({ image }) => image.mac_address ?? null],
    dhcp: [Type.Boolean(), ({ image }) => image.dhcp === true],
    since: nullableTimestampField(({ sinceMs }) => sinceMs),
    until: nullableTimestampField(({ end }) => end?.timeMs ?? null),
    state: [
      Type.String({ enum: ['current', ...periodEnds] }),
      ({ end }) => end?.reason ?? 'current',
    ],
  },
  {
    description:
      'A time in which a MAC or name had an address, with the values at its end. `since` is null if history does not show the beginning, `until` while it lasts, and `vrf` if that was deleted.',
  },
)

/** Twelve hexadecimal digits are both a MAC and a name. */
export function hostOf(text: string): { readonly name: string; readonly mac: string | null } {
  const word = onlyWord(searchTerms(text))
  return { name: text.trim(), mac: word?.type === 'mac' ? word.mac : null }
}

const cursors = new KeyCursors<Period['key']>('host-history', [0, 0])

const hostHistory = defineRoute({
  method: 'GET',
  paths: ['/api/v1/host-history'],
  id: 'hostHistory',
  tag: 'History',
  summary: 'List the addresses that a MAC or a name has and had',
  description: 'Of all VRFs, unless one is given, and as far back as history is kept.',
  permission: 'read',
  scoped: true,
  reads: 'in-handler',
  query: Type.Object({
    q: Type.String({
      minLength: 1,
      maxLength: 255,
      description: 'A MAC in any notation, a host name or a full DNS name.',
      examples: ['web-1'],
    }),
    vrf: Type.Optional(vrfName),
    limit: Type.Optional(Type.Integer({ minimum: 1, maximum: LIMIT_MAX, default: LIMIT })),
    cursor: cursorParameter,
  }),
  answers: {
    200: {
      description: 'The current ones, then the latest to end.',
      schema: listOf(HostPeriod.schema),
    },
  },
  handle: async (call, { query }) => {
    const { q, vrf, limit = LIMIT } = query
    const after = cursors.read(query) ?? undefined
    const host = hostOf(q)
    if (host.mac === null && MEANT_AS_MAC.test(host.name))
      throw invalidValueError('q', q, 'a MAC address has six pairs of hexadecimal digits')
    await call.awaitRead()
    const vrfId = vrf === undefined ? null : (vrfHistoryFilter(call, vrf).vrfId ?? null)
    const search = { ...host, vrfId, after, limit: limit + 1, isForSearch: false }
    const periods = await withSignal(call, signal => call.view.searchIndex.periods(search, signal))
    const rows = periods.slice(0, limit).map(period => HostPeriod.toJson(period, call.view.reads))
    const last = periods.length > limit ? periods[limit - 1] : undefined
    const headers = cursors.headers(call, last?.key ?? null, limit)
    return { status: 200, body: `[${rows.join(',')}]`, headers }
  },
})

export const hostHistoryRoutes: readonly Route[] = [hostHistory]
