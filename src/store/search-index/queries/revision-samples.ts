// Fills a page of history with whole revisions. Each is abridged, so that a large one takes little room.
import { valueAt } from '../../../lib/index.js'
import { revisionOf } from '../../tables/change-encoding.js'
import type { ChangeQuery } from '../search-index-queries.js'
import type { CancellationCheck, CandidateQuery, FoundIds } from './found-ids.js'

/** Of each action in a revision, this many of the oldest changes are kept, and the newest. */
const OLDEST_KEPT = 4
const ROWS_PER_TICK = 256
/** These bound a page. A match costs about ten times as much in a scope, because its change must be read. */
const MATCHES_MAX = 200_000
const MATCHES_IN_SCOPE_MAX = 60_000
const KEPT_MAX = 5000

export type RevisionSamples = FoundIds & {
  /** By position: how many changes of the same revision and action were left out after that one. */
  readonly omitted: ReadonlyMap<number, number>
}

/** The page ends after the first revision with which it reaches one of these. */
export type SampleLimits = {
  readonly revisions: number
  readonly matches: number
  readonly kept: number
}

export function sampleLimitsOf({
  limit,
  scope,
}: Pick<ChangeQuery, 'limit' | 'scope'>): SampleLimits {
  return { revisions: limit, matches: scope ? MATCHES_IN_SCOPE_MAX : MATCHES_MAX, kept: KEPT_MAX }
}

/**
 * `total` counts revisions. If it is not exact, it is one more than the page has.
 * @param streams yield a position, or 0 for a row that does not match, and the code of its action; newest first
 */
export function sampleRevisions(
  streams: readonly CandidateQuery[],
  limits: SampleLimits,
  tick: CancellationCheck,
): RevisionSamples {
  const ids: number[] = []
  const omitted = new Map<number, number>()
  const byAction = new Map<number, number[]>()
  let revision = -1
  let total = 0
  let matches = 0
  const keepSample = (): void => {
    ids.push(...sampleOf(byAction, omitted))
    byAction.clear()
  }
  for (const [position, action] of matchesOf(streams, tick)) {
    if (revisionOf(position) !== revision) {
      keepSample()
      const isFull =
        total === limits.revisions || matches >= limits.matches || ids.length >= limits.kept
      total += 1
      if (isFull) return { ids, omitted, total, totalIsExact: false }
      revision = revisionOf(position)
    }
    valueAt(byAction, action, []).push(position)
    matches += 1
  }
  keepSample()
  return { ids, omitted, total, totalIsExact: true }
}

/**
 * @param byAction the positions of each action's changes, newest first; the lists are shortened
 * @param omitted receives the counts of what is left out
 * @returns the positions to keep, newest first
 */
export function sampleOf(
  byAction: ReadonlyMap<number, number[]>,
  omitted: Map<number, number>,
): number[] {
  const kept: number[] = []
  for (const positions of byAction.values()) {
    const { length } = positions.splice(1, positions.length - 1 - OLDEST_KEPT)
    if (length > 0) omitted.set(positions[1] as number, length)
    kept.push(...positions)
  }
  return kept.sort((a, b) => b - a)
}

export type Match = readonly [position: number, action: number]

export function* matchesOf(
  streams: readonly CandidateQuery[],
  tick: CancellationCheck,
): Generator<Match> {
  let scanned = 0
  for (const { statement, values } of streams)
    for (const row of statement.iterate(...values) as Iterable<Match>) {
      if (++scanned % ROWS_PER_TICK === 0) tick()
      if (row[0] > 0) yield row
    }
}
