// Which state the first answers tell of: the feed of changes begins right behind it, so that nothing between the two is missed.

/** Later everything in view is asked for again instead. */
const FRESH_MS = 60_000

let first: { readonly revision: number; readonly atMs: number } | null = null

/** @param revision as an answer says it; null: it tells nothing of the state */
export function learnRevision(revision: string | null): void {
  if (first === null && revision !== null)
    first = { revision: Number(revision), atMs: performance.now() }
}

/** The first change that nobody has told yet; undefined: that was long ago. */
export function firstUntold(): number | undefined {
  const isFresh = first !== null && performance.now() - first.atMs < FRESH_MS
  return isFresh ? (first?.revision ?? 0) + 1 : undefined
}
