// Searches history, newest first. The most selective condition (the "driver") supplies candidate rows, and the others
// filter them. A position identifies a change in the history. The `audit` table has one row per change, `places` has
// the address ranges that it affected, and `names` maps the names of actions and entities to numeric codes.
import { type Address, type Cidr, networkRange, type Visible } from '../../../ledger/index.js'
import type { Database, Statement } from '../../open.js'
import { packChangePosition } from '../../tables/change-encoding.js'
import { DEFAULT_VRF } from '../occupant.js'
import { addressKey, lowestCoveringStart, type VrfAndFamily, vrfOfClass } from '../row-keys.js'
import type { ChangeQuery, ChangeSubjectName, VrfsQuery } from '../search-index-queries.js'
import {
  type Condition,
  columnCondition,
  PinnedConditions,
  placesCondition,
} from './change-conditions.js'
import { type Sql, sql } from './conditions.js'
import { prepareSizeClassLookup } from './enclosing-ranges.js'
import { type CancellationCheck, type CandidateQuery, type FoundIds, findIds } from './found-ids.js'
import {
  type Match,
  matchesOf,
  type RevisionSamples,
  sampleLimitsOf,
  sampleRevisions,
} from './revision-samples.js'
import { ScanTooLong, ScopeCandidates } from './scope-candidates.js'

/** Maximum rows counted to estimate selectivity. */
const ESTIMATE_MAX = 5000
const NO_RESULTS: FoundIds = { ids: [], total: 0, totalIsExact: true }

/** A half-open range of history positions. */
export type Range = { readonly from: number; readonly before: number }
/** Yields the matches in a range, newest first. Finish or close one iteration before the next begins. */
export type RangeSearch = (range: Range) => Iterable<Match>
type ChangeFilter = Omit<ChangeQuery, 'skip' | 'limit'>

/** The retained history, which is `count` changes after the position `after`, as one query may read it. */
export type SearchedHistory = {
  readonly after: number
  readonly count: number
  readonly tick: CancellationCheck
  /** Whether the query's scope shows the change at a position. */
  readonly isShown: (position: number) => boolean
}

export class ChangeSearch {
  readonly #db: Database
  readonly #code: Statement<[string], number>
  readonly #subject: Statement<[number], ChangeSubjectName>
  readonly #clockSetPositions: Statement<[number], number>
  readonly #nextChangeTime: Statement<[number], [position: number, timeMs: number]>
  readonly #sizeClasses: (space: VrfAndFamily) => number[]
  readonly #pinned: PinnedConditions
  readonly #scopeCandidates: ScopeCandidates
  #isShown: (position: number) => boolean = () => false

  constructor(db: Database) {
    this.#db = db
    this.#pinned = new PinnedConditions(db)
    db.function('is_shown', position => Number(this.#isShown(Number(position))))
    this.#sizeClasses = prepareSizeClassLookup(db, 'places')
    this.#scopeCandidates = new ScopeCandidates(db, this.#pinned, this.#sizeClasses)
    this.#code = db.prepare('SELECT code FROM names WHERE name = ?').pluck() as Statement<
      [string],
      number
    >
    this.#subject = db
      .prepare('SELECT name FROM audit JOIN names ON code = subject WHERE position = ?')
      .pluck() as Statement<[number], ChangeSubjectName>
    this.#clockSetPositions = db
      .prepare(
        `SELECT position FROM audit INDEXED BY audit_by_action
         WHERE action = (SELECT code FROM names WHERE name = 'clock.set') AND position > ?
         ORDER BY position`,
      )
      .pluck() as Statement<[number], number>
    this.#nextChangeTime = db
      .prepare('SELECT position, time_ms FROM audit WHERE position >= ? ORDER BY position LIMIT 1')
      .raw() as Statement<[number], [position: number, timeMs: number]>
  }

  /** @returns positions */
  find(query: ChangeQuery, history: SearchedHistory): FoundIds & Partial<RevisionSamples> {
    const { tick } = history
    this.#isShown = history.isShown
    const ranges = this.#ranges(query, history.after)
    const [newest, oldest] = [ranges[0], ranges.at(-1)]
    const conditions = this.#conditions(query)
    if (newest === undefined || oldest === undefined) return NO_RESULTS
    if (conditions.some(({ arms }) => arms.length === 0)) return NO_RESULTS
    const all = { from: oldest.from, before: newest.before }
    const driver = this.#mostSelective(conditions, all)
    const { skip, limit, fromMs, beforeMs, scope, countMs } = query
    const isWholeRange =
      fromMs === null && beforeMs === null && !query.olderThan && !query.fromRevision
    const isUnfiltered = conditions.length === 0 && isWholeRange && !scope
    const total = isUnfiltered ? history.count : null
    const page = { skip, limit, total, rowsMax: null, countMs }
    const streams = ranges.map(this.#streamsOf(driver, conditions, scope))
    if (!query.byRevision) return findIds(streams, page, tick) ?? NO_RESULTS
    return sampleRevisions(streams, sampleLimitsOf(query), tick)
  }

  /**
   * Prepares a search that is run on many short ranges. Its results are valid until the next call.
   * @param shown the kinds of change that `whole` finds; null for all
   * @returns `matching` applies all conditions of the query, and `whole` only its scope
   */
  prepare(
    query: ChangeFilter,
    shown: readonly string[] | null,
    history: SearchedHistory,
  ): { readonly matching: RangeSearch; readonly whole: RangeSearch } {
    this.#isShown = history.isShown
    const { scope, ...filter } = query
    this.#pinned.clear()
    const asked = this.#conditions(filter).map(each => this.#pinned.pin(each))
    const ofKind = shown === null ? [] : [this.#actionCondition(shown)]
    const retained = { from: history.after + 1, before: Number.MAX_SAFE_INTEGER }
    let inScope = scope ? this.#scopeCandidates.scanned(scope, history.tick) : null
    const searchOf = (ranges: Range[], own: Condition[], mayDrive: boolean): RangeSearch => {
      if (own.some(({ arms }) => arms.length === 0)) return () => []
      const streamsByScope = new Map<Condition | null, (range: Range) => CandidateQuery>()
      const streamsIn = (range: Range): CandidateQuery[] => {
        let streamOf = streamsByScope.get(inScope)
        if (streamOf === undefined) {
          const all = inScope === null ? own : [...own, inScope]
          const driver = mayDrive ? this.#mostSelective(all, retained) : inScope
          streamOf = this.#streamsOf(driver, all, scope)
          streamsByScope.set(inScope, streamOf)
        }
        return overlapsOf(ranges, range).map(streamOf)
      }
      const stopScanning = (): void => {
        if (scope && inScope) inScope = this.#scopeCandidates.afterLongScan(scope, inScope)
      }
      return range => resumingMatches(range, streamsIn, stopScanning, history.tick)
    }
    return {
      matching: searchOf(this.#ranges(query, history.after), asked, true),
      whole: searchOf([retained], ofKind, false),
    }
  }

  /** @param position of a change that a query with `subjects` found */
  subjectAt(position: number): ChangeSubjectName {
    return this.#subject.get(position) as ChangeSubjectName
  }

  /** The VRFs that have changes of the address. @param tick throws if the query was cancelled */
  vrfsAt({ family, value, among }: VrfsQuery, tick: CancellationCheck): number[] {
    const covering = this.#db.prepare(
      'SELECT 1 FROM places WHERE class = ? AND first BETWEEN ? AND ? AND last >= ? AND length(first) = ? LIMIT 1',
    )
    const key = addressKey(family, value)
    const found = new Set<number>()
    const sizes =
      among?.flatMap(vrfId => this.#sizeClasses({ vrfId, family })) ?? this.#allClasses()
    for (const size of sizes) {
      tick()
      const lowest = addressKey(family, lowestCoveringStart(size, value))
      if (covering.get(size, lowest, key, key, key.length)) found.add(vrfOfClass(size))
    }
    return [...found]
  }

  *#allClasses(): Generator<number> {
    const next = this.#db.prepare('SELECT min(class) FROM places WHERE class > ?').pluck()
    for (let size = next.get(0); typeof size === 'number'; size = next.get(size)) yield size
  }

  /** Position ranges for the time window, newest first. Time is monotonic only between two `clock.set` changes. */
  #ranges(query: ChangeFilter, prunedUpTo: number): Range[] {
    const { fromMs, beforeMs, olderThan, fromRevision = 0 } = query
    const after = Math.max(prunedUpTo, packChangePosition({ revision: fromRevision, n: -1 }))
    const end = olderThan === undefined ? Number.MAX_SAFE_INTEGER : packChangePosition(olderThan)
    const whole = { from: after + 1, before: end }
    if (fromMs === null && beforeMs === null) return [whole]
    const ends = [
      ...this.#clockSetPositions.all(after).map(position => Math.min(position + 1, end)),
      whole.before,
    ]
    const ranges = ends.map((before, index) => {
      const part = { from: ends[index - 1] ?? whole.from, before }
      return {
        from: fromMs === null ? part.from : this.#firstPositionAt(fromMs, part),
        before: beforeMs === null ? before : this.#firstPositionAt(beforeMs, part),
      }
    })
    return ranges.filter(({ from, before }) => from < before).reverse()
  }

  /** The first position at or after `timeMs`, or the end of the range if there is none. */
  #firstPositionAt(timeMs: number, { from, before }: Range): number {
    let [low, high] = [from, before]
    while (low < high) {
      const middle = low + Math.floor((high - low) / 2)
      const [position = before, foundMs = timeMs] = this.#nextChangeTime.get(middle) ?? []
      if (position >= before || foundMs >= timeMs) high = middle
      else low = position + 1
    }
    return low
  }

  #conditions(query: ChangeFilter): Condition[] {
    const { userId, actions, entities, address, within, vrfId = DEFAULT_VRF } = query
    const conditions: Condition[] = []
    if (userId !== null) conditions.push(columnCondition('user_id', 'audit_by_user', [userId]))
    if (actions !== null) conditions.push(this.#actionCondition(actions))
    if (entities !== null) {
      conditions.push(columnCondition('entity', 'audit_by_entity', this.#codes(entities)))
    }
    if (query.subjects !== undefined)
      conditions.push(columnCondition('subject', 'audit_by_subject', this.#codes(query.subjects)))
    if (query.subjectIds !== undefined)
      conditions.push(columnCondition('subject_id', 'audit_by_subject_id', query.subjectIds))
    if (address !== null) conditions.push(this.#addressCondition(address, vrfId))
    if (within !== undefined) conditions.push(this.#networkCondition(within, vrfId))
    if (query.lost !== undefined)
      conditions.push(
        placesCondition([sql('SELECT position FROM losses WHERE host = ?', query.lost)]),
      )
    const isInScope = query.scope !== undefined && address === null && query.lost === undefined
    const candidates = isInScope ? this.#scopeCandidates.collected(query.scope) : null
    return candidates === null ? conditions : [...conditions, candidates]
  }

  #actionCondition(actions: readonly string[]): Condition {
    return columnCondition('action', 'audit_by_action', this.#codes(actions))
  }

  #codes(names: readonly string[]): number[] {
    const codes = [...new Set(names)].map(name => this.#code.get(name))
    return codes.filter(code => code !== undefined)
  }

  /** Ranges are grouped by size class, which bounds how far before the address a covering range can start. */
  #addressCondition({ family, value }: Address, vrfId: number): Condition {
    const key = addressKey(family, value)
    const arms = this.#sizeClasses({ vrfId, family }).map(spanClass => {
      const lowestStart = lowestCoveringStart(spanClass, value)
      if (lowestStart === value) {
        return sql('SELECT position FROM places WHERE class = ? AND first = ?', spanClass, key)
      }
      const text = `SELECT position FROM places
        WHERE class = ? AND first BETWEEN ? AND ? AND last >= ?`
      return sql(text, spanClass, addressKey(family, lowestStart), key, key)
    })
    return placesCondition(arms)
  }

  #networkCondition(cidr: Cidr, vrfId: number): Condition {
    const { family } = cidr
    const { first, last } = networkRange(cidr)
    const arms = this.#sizeClasses({ vrfId, family }).map(spanClass =>
      sql(
        // A change of gateway has two places.
        'SELECT DISTINCT position FROM places WHERE class = ? AND first BETWEEN ? AND ?',
        spanClass,
        addressKey(family, first),
        addressKey(family, last),
      ),
    )
    return placesCondition(arms)
  }

  /**
   * Counts the conditions from last to first, because those on addresses and scopes come last and usually match the
   * fewest rows. Each further count stops once it exceeds the lowest so far.
   */
  #mostSelective(conditions: readonly Condition[], range: Range): Condition | null {
    if (conditions.length <= 1) return conditions[0] ?? null
    let best: Condition | null = null
    let fewest = Number.POSITIVE_INFINITY
    for (const condition of conditions.toReversed()) {
      const rows = this.#countUpTo(condition, range, Math.min(fewest, ESTIMATE_MAX))
      if (rows > fewest) continue
      best = condition
      fewest = rows
    }
    return best
  }

  #countUpTo({ arms }: Condition, { from, before }: Range, max: number): number {
    const text = arms
      .map(arm => `SELECT * FROM (${inPositionRange(arm)} LIMIT ${max + 1})`)
      .join(' UNION ALL ')
    const values = arms.flatMap(arm => [...arm.values, from, before])
    const statement = this.#db.prepare(`SELECT count(*) FROM (${text})`).pluck()
    return statement.get(...values) as number
  }

  /** @param driver one of the conditions; null scans all history */
  #streamsOf(
    driver: Condition | null,
    conditions: readonly Condition[],
    scope: Visible | undefined,
  ): (range: Range) => CandidateQuery {
    const checks = conditions.filter(other => other !== driver).map(({ check }) => check)
    if (scope !== undefined) checks.push(sql('is_shown(a.position)'))
    const arms = driver?.arms ?? [sql('SELECT position FROM audit WHERE 1')]
    const merged = `${arms.map(inPositionRange).join(' UNION ALL ')} ORDER BY 1 DESC LIMIT -1`
    const check = ['1', ...checks.map(({ text }) => `(${text})`)].join(' AND ')
    // No DISTINCT is needed: `places` lists a change once per address and at most once per nested range. Rows that fail
    // a check yield 0.
    const text = `SELECT CASE WHEN ${check} THEN a.position ELSE 0 END, a.action
      FROM (${merged}) c CROSS JOIN audit a ON a.position = c.position`
    const statement = this.#db.prepare(text).raw()
    const checked = checks.flatMap(each => each.values)
    return ({ from, before }) => ({
      statement,
      values: [...checked, ...arms.flatMap(arm => [...arm.values, from, before])],
    })
  }
}

/** Yields each match once, and continues where it was if a scan of the scope has to be replaced. */
function* resumingMatches(
  range: Range,
  streamsIn: (range: Range) => CandidateQuery[],
  stopScanning: () => void,
  tick: CancellationCheck,
): Generator<Match> {
  for (let { before } = range; ; stopScanning()) {
    try {
      for (const match of matchesOf(streamsIn({ from: range.from, before }), tick)) {
        if (match[0] === before) continue
        before = match[0]
        yield match
      }
      return
    } catch (error) {
      if (!(error instanceof ScanTooLong)) throw error
    }
  }
}

function overlapsOf(ranges: readonly Range[], { from, before }: Range): Range[] {
  return ranges
    .map(range => ({ from: Math.max(range.from, from), before: Math.min(range.before, before) }))
    .filter(range => range.from < range.before)
}

function inPositionRange({ text }: Sql): string {
  return `${text} AND position >= ? AND position < ?`
}
