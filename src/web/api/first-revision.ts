// Remembers the revision (log position) of the first API response. The live change feed starts right after it, so no
// change is missed.

/** After this long, refetch the visible data instead of replaying changes. */
const FRESH_MS = 60_000

let firstResponse: { readonly revision: number; readonly atMs: number } | null = null

/** @param revision from a response; null if it had none */
export function recordFirstRevision(revision: string | null): void {
  if (firstResponse === null && revision !== null)
    firstResponse = { revision: Number(revision), atMs: performance.now() }
}

/** The revision to start the feed at; undefined if the first response is missing or too old. */
export function feedStartRevision(): number | undefined {
  const isFresh = firstResponse !== null && performance.now() - firstResponse.atMs < FRESH_MS
  return isFresh ? (firstResponse?.revision ?? 0) + 1 : undefined
}
