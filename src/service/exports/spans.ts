// Set operations on the spans of an address list, done in time slices.
import type { Family, Span } from '../../ledger/index.js'
import type { Access } from '../access.js'
import { sortInSlices } from '../sort-in-slices.js'
import { visitInSlices } from '../time-slicer.js'
import { byAddress } from './selection.js'

/** The result is in address order, IPv4 first, and its spans neither overlap nor touch. */
export async function joinSpans(access: Access, spans: readonly Span[]): Promise<Span[]> {
  const result: { family: Family; first: bigint; last: bigint }[] = []
  await visitInSlices(access, await sortInSlices(access, spans, byAddress), span => {
    const before = result.at(-1)
    if (before?.family !== span.family || span.first > before.last + 1n) result.push({ ...span })
    else if (span.last > before.last) before.last = span.last
  })
  return result
}

/** The addresses that lie in one of `spans`, but in none of `holes`. */
export async function subtractSpans(
  access: Access,
  spans: readonly Span[],
  holes: readonly Span[],
): Promise<readonly Span[]> {
  if (holes.length === 0) return spans
  const sortedHoles = await joinSpans(access, holes)
  const result: Span[] = []
  let index = 0
  await visitInSlices(access, await joinSpans(access, spans), ({ family, first, last }) => {
    let from = first
    for (let hole = sortedHoles[index]; hole !== undefined; hole = sortedHoles[++index]) {
      if (byAddress(hole, { family, first: last }) > 0) break
      if (hole.family !== family || hole.last < from) continue
      if (hole.first > from) result.push({ family, first: from, last: hole.first - 1n })
      from = hole.last + 1n
      // The hole may reach into the next span too.
      if (hole.last > last) break
    }
    if (from <= last) result.push({ family, first: from, last })
  })
  return result
}
