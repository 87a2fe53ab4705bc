// Conditions that spare reading the changes that cannot be in a caller's scope; `is_shown` decides about the rest. The
// scope must have been loaded (indexing/scope-table.ts).
import type { Visible } from '../../../ledger/index.js'
import type { Database } from '../../open.js'
import { CLASSES_PER_VRF, type VrfAndFamily } from '../row-keys.js'
import { type Condition, type PinnedConditions, placesCondition } from './change-conditions.js'
import { sql } from './conditions.js'
import type { CancellationCheck } from './found-ids.js'

/** If a scope has more places than this, scanning history fills a page sooner than sorting them. */
const COLLECTED_MAX = 200_000
/** A scan gives up after this many rows for each of the scope's places, or after `COLLECTED_MAX` rows. */
const SCANNED_PER_PLACE = 10
const ROWS_PER_TICK = 4096

const SITES = `scope_spans s CROSS JOIN sites ON sites.space = s.space AND sites.first BETWEEN s.first AND s.last`
/** A place's first address, as a key of `scope_spans`. */
const KEY = `CAST(iif(length(places.first) = 4, x'04', x'06') || places.first AS BLOB)`
const SCANNED_PLACES = `SELECT position FROM places INDEXED BY places_by_position
  WHERE count_scanned() AND ${KEY} <= (SELECT s.last FROM scope_spans s
    WHERE s.space = class / ${CLASSES_PER_VRF} AND s.first <= ${KEY} ORDER BY s.first DESC LIMIT 1)`
const OTHERS = [
  `SELECT position FROM ${SITES}`,
  earlierPlaces(`${SITES} CROSS JOIN audit ON audit.position = sites.position`, 'allocation.moved'),
  // A reservation's images name no VRF, so its moves have no site. Those of others count towards COLLECTED_MAX, which
  // bounds them.
  earlierPlaces('audit INDEXED BY audit_by_action', 'reservation.moved'),
].join(' UNION ALL ')

/** Thrown by a statement with the condition `scanned`, if collecting the scope's places has become cheaper. */
export class ScanTooLong extends Error {}

export class ScopeCandidates {
  readonly #db: Database
  readonly #pinned: PinnedConditions
  readonly #sizeClasses: (space: VrfAndFamily) => number[]
  #scan = { rows: 0, rowsMax: 0, tick: (): void => {} }

  constructor(
    db: Database,
    pinned: PinnedConditions,
    sizeClasses: (space: VrfAndFamily) => number[],
  ) {
    this.#db = db
    this.#pinned = pinned
    this.#sizeClasses = sizeClasses
    db.function('count_scanned', () => {
      const scan = this.#scan
      if (++scan.rows > scan.rowsMax) throw new ScanTooLong()
      if (scan.rows % ROWS_PER_TICK === 0) scan.tick()
      return 1
    })
  }

  /** Finds the scope's places by address, which costs in proportion to their number. @returns null if they are too many */
  collected(scope: Visible): Condition | null {
    const all = `${this.#placesIn(scope)} UNION ALL ${OTHERS}`
    if (this.#countUpTo(all, COLLECTED_MAX) === COLLECTED_MAX) return null
    const arm = sql(`SELECT position FROM audit WHERE position IN (${all})`)
    return { ...placesCondition([sql(all)]), arms: [arm] }
  }

  /**
   * Finds the scope's places by time, so that the cost of a page does not grow with the history. Its arms may yield a
   * position more than once.
   */
  scanned(scope: Visible, tick: CancellationCheck): Condition {
    const count = this.#countUpTo(this.#placesIn(scope), COLLECTED_MAX / SCANNED_PER_PLACE)
    this.#scan = { rows: 0, rowsMax: count * SCANNED_PER_PLACE, tick }
    const others = this.#pinned.pin(placesCondition([sql(OTHERS)]))
    return {
      check: sql(`${others.check.text} OR EXISTS (${SCANNED_PLACES} AND position = a.position)`),
      arms: [sql(SCANNED_PLACES), ...others.arms],
    }
  }

  /** @returns the condition with which to continue after `ScanTooLong` */
  afterLongScan(scope: Visible, scanned: Condition): Condition {
    this.#scan.rowsMax = Number.POSITIVE_INFINITY
    const collected = this.collected(scope)
    return collected === null ? scanned : this.#pinned.pin(collected)
  }

  #placesIn({ vrfIds, cidrs }: Visible): string {
    const classes = [...vrfIds, ...cidrs.keys()].flatMap(vrfId =>
      ([4, 6] as const).flatMap(family =>
        this.#sizeClasses({ vrfId, family }).map(size => [size, vrfId, family]),
      ),
    )
    return `SELECT position FROM json_each('${JSON.stringify(classes)}') size
      CROSS JOIN scope_spans s ON s.space = size.value ->> 1 AND s.family = size.value ->> 2
      CROSS JOIN places ON class = size.value ->> 0
        AND places.first BETWEEN substr(s.first, 2) AND substr(s.last, 2)`
  }

  #countUpTo(select: string, max: number): number {
    return this.#db.prepare(`SELECT count(*) FROM (${select} LIMIT ${max})`).pluck().get() as number
  }
}

/** What has left for another VRF took its places along. */
function earlierPlaces(moves: string, action: string): string {
  return `SELECT earlier.position FROM ${moves}
    CROSS JOIN places moved ON moved.position = audit.position
    CROSS JOIN places earlier ON earlier.class = moved.class AND earlier.first = moved.first
    WHERE action = (SELECT code FROM names WHERE name = '${action}')`
}
