// Searches the history by action. The state's table `action_revisions` joins revisions into actions; any other revision
// is an action of its own. The search steps from revision to revision, so a large action costs little to pass.
import { valueAt } from '../../../lib/index.js'
import type { Database, Statement } from '../../open.js'
import { packChangePosition, revisionOf } from '../../tables/change-encoding.js'
import type {
  ActionQuery,
  ActionSample,
  ActionSamples,
  ChangeQuery,
} from '../search-index-queries.js'
import type { ChangeSearch, Range, RangeSearch, SearchedHistory } from './change-search.js'
import { CHECK_DEADLINE, type FoundIds, findIds } from './found-ids.js'
import { type Match, sampleLimitsOf, sampleOf } from './revision-samples.js'

/** Counting an action stops after the revision that reaches this number. In a scope, each change must be read. */
const COUNTED_MAX = 10_000
const COUNTED_IN_SCOPE_MAX = 2000

export type SampledPosition = { readonly position: number; readonly omitted: number | undefined }

type Sample = ActionSample<SampledPosition>
type Member = readonly [revision: number, undoneAction: number | null]
type Counting = { readonly search: RangeSearch; readonly max: number; readonly tick: () => void }

export class ActionSearch {
  readonly #changes: ChangeSearch
  readonly #positionBefore: Statement<[number], number | null>
  readonly #firstRevision: Statement<[number], number>
  readonly #oldestFirst: Statement<[number], Member>
  readonly #newestFirst: Statement<[number], number>

  constructor(db: Database, state: Database, changes: ChangeSearch) {
    const ofAction = 'FROM action_revisions WHERE first_revision = ? ORDER BY id'
    this.#changes = changes
    this.#positionBefore = db
      .prepare('SELECT max(position) FROM audit WHERE position < ?')
      .pluck() as Statement<[number], number | null>
    this.#firstRevision = state
      .prepare('SELECT first_revision FROM action_revisions WHERE id = ?')
      .pluck() as Statement<[number], number>
    this.#oldestFirst = state.prepare(`SELECT id, undone_action ${ofAction}`).raw() as Statement<
      [number],
      Member
    >
    this.#newestFirst = state.prepare(`SELECT id ${ofAction} DESC`).pluck() as Statement<
      [number],
      number
    >
  }

  find(query: ActionQuery, history: SearchedHistory): ActionSamples<SampledPosition> {
    const { tick } = history
    const { matching, whole } = this.#changes.prepare(query, query.shown, history)
    const counting = { search: whole, max: query.scope ? COUNTED_IN_SCOPE_MAX : COUNTED_MAX, tick }
    const limits = sampleLimitsOf(query)
    const actions: Sample[] = []
    let [matches, kept] = [0, 0]
    let lastListed: number | null = null
    for (const { action, revision } of this.#matchingActions(matching, tick)) {
      const isFull =
        actions.length === query.limit || matches >= limits.matches || kept >= limits.kept
      if (isFull) return { actions, nextBefore: lastListed }
      const sample = this.#withUndone(action, counting)
      for (const { omitted = 0 } of [...sample.changes, ...(sample.undone?.changes ?? [])]) {
        matches += 1 + omitted
        kept += 1
      }
      actions.push(sample)
      lastListed = revision
    }
    return { actions, nextBefore: null }
  }

  /** Pages through the changes of the revision's action. A revision that the scope hides leads to none. */
  findChanges(revision: number, query: ChangeQuery, history: SearchedHistory): FoundIds {
    const { matching, whole } = this.#changes.prepare(query, null, history)
    const isVisible = newestIn(whole, rangeOf(revision)) !== null
    const ids = isVisible ? [this.#positionsOf(revision, matching)] : []
    const { skip, limit, countMs } = query
    const page = { skip, limit, countMs, total: null, rowsMax: null }
    return findIds(ids, page, history.tick) as FoundIds
  }

  *#positionsOf(revision: number, search: RangeSearch): Generator<number> {
    const action = this.#firstRevision.get(revision)
    for (const each of action === undefined ? [revision] : this.#newestFirst.iterate(action)) {
      for (const [position] of search(rangeOf(each))) yield position
      yield CHECK_DEADLINE
    }
  }

  /** Yields each action once, with its oldest matching revision, in descending order of those revisions. */
  *#matchingActions(
    search: RangeSearch,
    tick: () => void,
  ): Generator<{ readonly action: number; readonly revision: number }> {
    const oldestMatches = new Map<number, number>()
    for (let before = Number.MAX_SAFE_INTEGER; ;) {
      tick()
      const newest = newestIn(search, { from: 0, before })
      if (newest === null) return
      const action = this.#actionOf(newest)
      const oldest = oldestMatches.get(action) ?? this.#oldestMatch(action, newest, search)
      if (oldest === newest) yield { action, revision: newest }
      else oldestMatches.set(action, oldest)
      before = rangeOf(oldest === newest ? newest : this.#startOfRun(action, newest, oldest)).from
    }
  }

  /** @param known a matching revision of the action */
  #oldestMatch(action: number, known: number, search: RangeSearch): number {
    for (const [revision] of this.#membersOf(action))
      if (revision === known || newestIn(search, rangeOf(revision)) !== null) return revision
    return known
  }

  /** Goes back from a revision while the history has only revisions of its action, and stays above `floor`. */
  #startOfRun(action: number, revision: number, floor: number): number {
    for (let start = revision; ;) {
      const previous = revisionOf(this.#positionBefore.get(rangeOf(start).from) ?? 0)
      if (previous <= floor || this.#actionOf(previous) !== action) return start
      start = previous
    }
  }

  #withUndone(action: number, counting: Counting): Sample {
    const { undoneAction, ...sample } = this.#sample(action, counting)
    if (undoneAction === null || sample.isCut) return sample
    const { changes, isCut } = this.#sample(undoneAction, counting)
    return changes.length === 0 ? sample : { ...sample, undone: { changes, isCut } }
  }

  #sample(
    action: number,
    { search, max, tick }: Counting,
  ): Sample & { readonly undoneAction: number | null } {
    const revisions: Match[][] = []
    const undoneActions = new Set<number | null>()
    let count = 0
    let isCut = false
    for (const [revision, undoneAction] of this.#membersOf(action)) {
      tick()
      isCut = count >= max && newestIn(search, rangeOf(revision)) !== null
      if (isCut) break
      const matches = count >= max ? [] : [...search(rangeOf(revision))]
      if (matches.length === 0) continue
      revisions.push(matches)
      undoneActions.add(undoneAction)
      count += matches.length
    }
    const byKind = new Map<number, number[]>()
    for (const matches of revisions.reverse())
      for (const [position, kind] of matches) valueAt(byKind, kind, []).push(position)
    const omitted = new Map<number, number>()
    const changes = sampleOf(byKind, omitted).map(position => ({
      position,
      omitted: omitted.get(position),
    }))
    const [undoneAction = null] = undoneActions.size === 1 ? undoneActions : []
    return { changes, isCut, undoneAction }
  }

  /** An action is identified by its first revision. */
  #actionOf(revision: number): number {
    return this.#firstRevision.get(revision) ?? revision
  }

  /** The revisions of an action, oldest first. */
  *#membersOf(action: number): Generator<Member> {
    let isJoined = false
    for (const member of this.#oldestFirst.iterate(action)) {
      isJoined = true
      yield member
    }
    if (!isJoined) yield [action, null]
  }
}

function rangeOf(revision: number): Range {
  return {
    from: packChangePosition({ revision, n: 0 }),
    before: packChangePosition({ revision: revision + 1, n: 0 }),
  }
}

/** @returns the revision of the newest match; null if there is none */
function newestIn(search: RangeSearch, range: Range): number | null {
  for (const [position] of search(range)) return revisionOf(position)
  return null
}
