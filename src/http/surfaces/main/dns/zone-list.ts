// GET /api/v1/zones: the whole list of zones, or a filtered page of it.
import { type Static, Type } from '@sinclair/typebox'
import type { Cidr, Zone as ZoneRow } from '../../../../ledger/index.js'
import {
  cidrOfWord,
  indexAfterZone,
  listZones,
  Refused,
  searchTerms,
} from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'
import { KeyCursors, keyPageParameters } from '../../../lists/key-cursors.js'
import {
  answerPage,
  commaSeparatedJson,
  inMemoryList,
  type ListSource,
  streamResponse,
} from '../../../lists/lists.js'
import { ERROR_CLAUSE } from '../../../request/validation.js'
import { type Answer, defineRoute } from '../../../route.js'
import { searchText } from '../search/search-text.js'
import { word, Zone, ZoneList } from './zone-views.js'

const UNSTREAMED_ZONES_MAX = 500

const nameCursors = new KeyCursors<[name: string]>('zones', [''])

const ZoneListQuery = Type.Object({
  ...keyPageParameters,
  ids: Type.Optional(
    Type.String({
      pattern: '^zone-\\d{1,15}(,zone-\\d{1,15}){0,199}$',
      [ERROR_CLAUSE]: 'it must be up to 200 ids such as zone-1, separated by commas',
      description: 'Only these zones: up to 200 ids, separated by commas. Unknown ids are ignored.',
    }),
  ),
  q: Type.Optional(searchText),
  vrf: Type.Optional(word('Only the zones of this VRF.')),
  reverse: Type.Optional(
    Type.Boolean({ description: 'Only reverse zones, or only forward zones.' }),
  ),
  overlaps: Type.Optional(
    word('Only the forward and reverse zones that overlap this address or CIDR.'),
  ),
  sort: Type.Optional(Type.String({ enum: ['name'] })),
})

export const listZonesRoute = defineRoute({
  method: 'GET',
  paths: ['/api/v1/zones'],
  id: 'listZones',
  tag: 'DNS',
  summary: 'List zones, and where this node answers DNS',
  description:
    "The oldest zone comes first. With `sort=name`, forward zones come first, and reverse zones follow in address order. Each word of `q` must be part of the zone's name, VRF or CIDRs, or be an address or CIDR that overlaps the zone.",
  permission: 'read',
  scoped: true,
  reads: true,
  query: ZoneListQuery,
  answers: { 200: { description: 'The matching zones, or one page of them.', schema: ZoneList } },
  handle: async (call, { query }) => {
    const zones = await listZones(call.access, {
      ids: query.ids === undefined ? null : new Set(query.ids.match(/\d+/g)?.map(Number)),
      text: query.q ?? '',
      vrfId: query.vrf === undefined ? null : vrfIdOf(call, query.vrf),
      isReverse: query.reverse ?? null,
      overlaps: query.overlaps === undefined ? null : readOverlaps(query.overlaps),
      order: query.sort === undefined ? 'id' : 'name',
    })
    const listening = JSON.stringify(call.app.options.dnsListen)
    if (query.limit !== undefined || query.cursor !== undefined) {
      const page = pageOf(call, query, zones)
      return {
        ...page,
        body: `{"zones":${page.body},"listening":${listening},"total":${zones.length}}`,
      }
    }
    const list = inMemoryList(zones, zone => Zone.toJson(zone, call))
    const end = `],"listening":${listening}}`
    if (zones.length <= UNSTREAMED_ZONES_MAX)
      return { status: 200, body: `{"zones":[${commaSeparatedJson(zones, list)}${end}` }
    await streamResponse(call, signal => chunksOf(list, end, signal), [])
    return null
  },
})

async function* chunksOf(
  list: ListSource<ZoneRow>,
  end: string,
  signal: AbortSignal,
): AsyncGenerator<string> {
  let before = '{"zones":['
  for await (const zones of list.scan(signal)) {
    yield before + commaSeparatedJson(zones, list)
    before = ','
  }
  yield end
}

function pageOf(
  call: Call,
  query: Static<typeof ZoneListQuery>,
  zones: readonly ZoneRow[],
): Answer {
  const render = (zone: ZoneRow): string => Zone.toJson(zone, call)
  if (query.sort === undefined) return answerPage(call, query, inMemoryList(zones, render))
  const { limit = call.app.options.pageLimit } = query
  const [after] = nameCursors.read(query) ?? []
  const start = after === undefined ? 0 : indexAfterZone(zones, after)
  const rows = zones.slice(start, start + limit)
  const last = zones.length > start + limit ? rows.at(-1) : undefined
  const headers = nameCursors.headers(call, last ? [last.name] : null, limit)
  return { status: 200, body: `[${rows.map(render).join(',')}]`, headers }
}

function vrfIdOf(call: Call, vrf: string): number {
  const found = call.view.reads.vrfNamed(vrf)
  if (found === null) throw new Refused({ code: 'vrf-not-found', vrf })
  return found.id
}

function readOverlaps(text: string): Cidr {
  const { words } = searchTerms(text)
  const cidr = words.length === 1 ? cidrOfWord(words[0]) : null
  if (cidr === null) throw invalidValueError('overlaps', text, 'it must be an address or a CIDR')
  return cidr
}
