// Finds the periods in which a host name or MAC had an address. The current rows give those that last, `losses` those
// that have ended, and the allocation's own changes when each began.
import {
  type Allocation,
  allocationImage,
  type Change,
  fqdnOf,
  type Image,
  parseAddress,
  type ZoneView,
} from '../../../ledger/index.js'
import { lazy } from '../../../lib/index.js'
import type { Database, Statement } from '../../open.js'
import { ChangeScope, type ChangeSubject } from '../../reads/change-scope.js'
import { revisionOf } from '../../tables/change-encoding.js'
import { readZonesRelevantTo } from '../../tables/zone-rows.js'
import { HistoryReader } from '../indexing/history-reader.js'
import { KINDS } from '../indexing/listing-row.js'
import { type HostField, hostFields, hostKeyOf, liveKeysOf } from '../indexing/loss-table.js'
import type { OccupantRows } from '../indexing/occupant-rows.js'
import { KIND_ALLOCATION } from '../occupant.js'
import { addressKey, spanClass } from '../row-keys.js'
import type { HostPeriod, PeriodEnd, PeriodQuery } from '../search-index-queries.js'
import type { CancellationCheck } from './found-ids.js'

/** The beginning of a period is looked for among this many edits of its allocation. */
const EDITS_MAX = 1000

type Keys = { readonly name: string; readonly label: string; readonly mac: string | null }
/** A key of `places`. */
type Place = [spanClass: number, first: Uint8Array]
/** What lasts is a change yet to come, with only `before`, so that the same rule says who sees it. */
type Candidate = {
  readonly change: ChangeSubject & Partial<Pick<Change, 'timeMs'>>
  readonly position: number
  readonly place: Place | undefined
}

/** The slash is the character after the dot. */
const nameCheck = (column: string): string =>
  `(${column} IN (@name, @label, @label || '.', @mac) OR (${column} >= @name || '.' AND ${column} < @name || '/'))`

export class PeriodSearch {
  readonly #rows: OccupantRows
  readonly #chain: HistoryReader
  readonly #scope: ChangeScope
  readonly #readZones: (name: string) => ZoneView
  readonly #named: Statement<[Keys], number>
  readonly #withMac: Statement<[Keys], number>
  readonly #losses: Statement<[Keys], number>
  readonly #placeAt: Statement<[number], Place>
  readonly #edits: Statement<[...Place, position: number, id: number], number>

  constructor(db: Database, { state, rows }: { state: Database; rows: OccupantRows }) {
    const column = <P extends unknown[]>(from: Database, text: string) =>
      from.prepare(text).pluck() as Statement<P, number>
    this.#rows = rows
    this.#chain = new HistoryReader(state)
    this.#scope = new ChangeScope(state)
    this.#readZones = name => readZonesRelevantTo(state, name)
    this.#named = column(
      db,
      `SELECT id / ${KINDS} FROM listing WHERE ${nameCheck('hostname')} AND id % ${KINDS} = ${KIND_ALLOCATION}`,
    )
    this.#withMac = column(
      state,
      `SELECT id FROM claims INDEXED BY claims_by_mac WHERE status = 0 AND mac = @mac
       UNION ALL SELECT id FROM other_macs WHERE other_mac = @mac`,
    )
    this.#losses = column(db, `SELECT position FROM losses WHERE ${nameCheck('host')}`)
    this.#placeAt = db
      .prepare('SELECT class, first FROM places WHERE position = ?')
      .raw() as Statement<[number], Place>
    this.#edits = column(
      db,
      `SELECT position FROM places CROSS JOIN audit USING (position)
       WHERE class = ? AND first = ? AND position < ? AND kind = ${KIND_ALLOCATION} AND ref = ?
         AND action IS NOT (SELECT code FROM names WHERE name = 'allocation.renewed')
       ORDER BY position DESC LIMIT ${EDITS_MAX}`,
    )
  }

  find(query: PeriodQuery, tick: CancellationCheck): HostPeriod[] {
    const name = hostKeyOf(query.name)
    const keys = { name, label: name.split('.')[0] ?? name, mac: query.mac }
    const zones = lazy(() => this.#readZones(name))
    const found: HostPeriod[] = []
    for (const candidate of this.#candidates(query, keys)) {
      tick()
      const { change, key } = candidate
      const seen = this.#seen(query, change)
      const image = seen?.before
      if (!image || (query.vrfId !== null && image.vrf_id !== query.vrfId)) continue
      const field = hostFields.find(
        field => differsIn(change, field, query.mac) && matches(image, field, keys, zones),
      )
      if (field === undefined) continue
      const sinceMs = this.#sinceMs(query, candidate, field)
      const end =
        change.timeMs === undefined
          ? null
          : { timeMs: change.timeMs, reason: reasonOf(seen.after, field) }
      if (found.push({ key, image, sinceMs, end }) === query.limit) break
    }
    return found
  }

  *#candidates(
    { isForSearch, after }: PeriodQuery,
    keys: Keys,
  ): Generator<Candidate & Pick<HostPeriod, 'key'>> {
    const [hasEnded, last] = after ?? [0, Number.POSITIVE_INFINITY]
    const { anchorPosition, headPosition } = this.#chain.ends()
    const ids =
      isForSearch || hasEnded ? [] : [...this.#named.all(keys), ...this.#withMac.all(keys)]
    for (const id of newestFirst(ids)) {
      const allocation = id < last ? this.#rows.allocation(id) : null
      if (allocation !== null) yield { ...lasting(allocation, headPosition), key: [0, id] }
    }
    for (const position of newestFirst(this.#losses.all(keys))) {
      if (hasEnded && position >= last) continue
      const change = position > anchorPosition ? this.#chain.at(position) : null
      if (change !== null)
        yield { change, position, place: this.#placeAt.get(position), key: [1, position] }
    }
  }

  #sinceMs(
    query: PeriodQuery,
    { change, position, place }: Candidate,
    field: HostField,
  ): number | null {
    if (place === undefined) return null
    for (const earlier of this.#edits.all(...place, position, change.entityId)) {
      const edit = this.#chain.at(earlier)
      if (edit === null) return null
      if (differsIn(edit, field, query.mac))
        return this.#seen(query, edit)?.after ? edit.timeMs : null
    }
    return null
  }

  #seen({ scope }: PeriodQuery, change: ChangeSubject): ChangeSubject | null {
    return scope === undefined ? change : this.#scope.seenIn(scope, change)
  }
}

function lasting(allocation: Allocation, headPosition: number): Candidate {
  const { id, family, first, last } = allocation
  const [before, revision] = [allocationImage(allocation), revisionOf(headPosition) + 1]
  return {
    change: { entity: 'allocation', entityId: id, revision, before, after: null },
    position: headPosition + 1,
    place: [spanClass(allocation, first, last), addressKey(family, first)],
  }
}

function newestFirst(numbers: readonly number[]): number[] {
  return [...new Set(numbers)].sort((a, b) => b - a)
}

/** Of a device's MACs, only the one that is asked for counts. */
function liveKeyOf(image: Image | null, field: HostField, mac: string | null): string | null {
  return liveKeysOf(image, field).find(key => field === 'hostname' || key === mac) ?? null
}

function differsIn(
  { before, after }: ChangeSubject,
  field: HostField,
  mac: string | null,
): boolean {
  return liveKeyOf(before, field, mac) !== liveKeyOf(after, field, mac)
}

/** `web` matches `web.corp.example`. The reverse holds where the zones, as they are now, give `web` that name. */
function matches(
  image: Image,
  field: HostField,
  { name, mac }: Keys,
  zones: () => ZoneView,
): boolean {
  const key = liveKeyOf(image, field, mac)
  if (key === null) return false
  if (field === 'mac_address') return true
  if (key === name || key.startsWith(`${name}.`)) return true
  const address = parseAddress(String(image.ip))
  if (address === null || image.end_ip || image.unpublished) return false
  const place = { vrfId: Number(image.vrf_id), family: address.family, first: address.value }
  return fqdnOf({ ...place, kind: 'address', status: 'allocated', hostname: key }, zones()) === name
}

function reasonOf(after: Image | null, field: HostField): PeriodEnd {
  if (after?.status === 'allocated') return field === 'hostname' ? 'renamed' : 'mac-changed'
  if (after?.moved_to) return 'moved'
  return after?.status === 'expired' ? 'expired' : 'released'
}
