// Verifies the hash chain in one slice of the history. Slices are counted in lines, so they are the same on all nodes,
// although each node packs its own blocks.
import { sequentialReader, verifyChain } from '../check/verify-chain.js'
import type { Database } from '../open.js'
import { positionOfLine } from '../tables/change-encoding.js'
import type { State } from '../tables/state-row.js'

const PAGE_LINES = 2000

export type HistorySlice = {
  readonly lineCount: number
  /** The position below which the next slice starts; null if this slice reached the oldest line. */
  readonly next: number | null
  readonly damagedPosition: number | null
}

/**
 * Runs in the caller's read transaction and yields after every page. Each page is verified up to the line that follows
 * it, so a whole pass links the anchor to the head, which the nodes compare.
 */
export function* verifyHistorySlice(
  db: Database,
  state: State,
  { before, limit }: { readonly before: number; readonly limit: number },
): Generator<void, HistorySlice, void> {
  // Unreadable blocks are skipped here, and reported by `verifyChain`.
  const lines = sequentialReader(db, () => {})
  const anchor = { position: state.anchorPosition, hash: state.anchorHash }
  let damagedPosition: number | null = null
  let lineCount = 0
  let next: number | null = before
  while (next !== null && lineCount < limit) {
    const wanted = Math.min(PAGE_LINES, limit - lineCount)
    const page = lines.before(next, wanted)
    const newestPosition = Math.min(next - 1, state.headPosition)
    const onProblem = () => {
      damagedPosition ??= newestPosition
    }
    const oldest = page[wanted - 1]
    const linkCount = oldest === undefined ? page.length + 1 : page.length
    const end = verifyChain(db, { from: oldest ?? anchor, limit: linkCount, onProblem })
    const isAtHead =
      end.position === state.headPosition && Buffer.compare(end.hash, state.headHash) === 0
    if (end.count < linkCount && !isAtHead) onProblem()
    // The chain does not cover the position at which a loose line is stored.
    if (page.some(({ line, position }) => positionOfLine(line) !== position)) onProblem()
    lineCount += page.length
    next = oldest?.position ?? null
    yield
  }
  return { lineCount, next, damagedPosition }
}
