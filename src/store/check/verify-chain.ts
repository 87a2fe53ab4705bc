// Verifies the links of the history's hash chain, for `ipam check` and for a running node. It does not parse the changes.
import type { Database } from '../open.js'
import { nameOfBlock, PackedLine, timesOf } from '../tables/change-block.js'
import { formatPosition, nextHash } from '../tables/change-encoding.js'
import { ChangeLines, type ChangeRaw } from '../tables/change-lines.js'

/** A sequential reader only ever returns to the block in which its previous page ended. */
const CACHED_BLOCKS = 1

/** A change, or the anchor. */
export type ChainPoint = { readonly position: number; readonly hash: Uint8Array }

type ChainSlice = {
  /** The point before the first change to verify. */
  readonly from: ChainPoint
  /** The number of changes to verify. It is exceeded to finish a block, whose only stored hash is at its end. */
  readonly limit?: number
  readonly onProblem: (message: string) => void
}

/**
 * Must run in a read transaction.
 * @returns the point to continue from. If `count` is below the limit, that point should be the head.
 */
export function verifyChain(
  db: Database,
  { from, limit = Infinity, onProblem }: ChainSlice,
): ChainPoint & { readonly count: number } {
  let previous = from
  let count = 0
  for (const row of sequentialReader(db, onProblem).allAfter(from.position)) {
    verifyLine(previous, row, onProblem)
    previous = row
    count++
    const isInsideBlock = row instanceof PackedLine && row.position !== row.block.row.last
    if (count >= limit && !isInsideBlock) break
  }
  return { position: previous.position, hash: previous.hash, count }
}

/** Skips unreadable blocks, and reports each once, although two pages may both reach it. */
export function sequentialReader(db: Database, onProblem: (message: string) => void): ChangeLines {
  const reported = new Set<string>()
  const onDamage = ({ message }: Error): void => {
    if (!reported.has(message)) onProblem(message)
    reported.add(message)
  }
  return new ChangeLines(db, onDamage, CACHED_BLOCKS)
}

/** Verifies the line's link to its predecessor and, at the start of a block, the times that the block lists. */
export function verifyLine(
  previous: ChainPoint,
  row: ChangeRaw,
  onProblem: (message: string) => void,
): void {
  const problem = problemOfLink(previous, row)
  if (problem !== null) onProblem(problem)
  if (!(row instanceof PackedLine) || row.position !== row.block.row.first) return
  const stored = row.block.row
  const { first_ms, times } = timesOf(row.block.lines)
  if (stored.first_ms !== first_ms || stored.times !== times)
    onProblem(`The ${nameOfBlock(stored)} lists other times than its lines have.`)
}

/** Starts from the stored hash of `previous`, so that one edited row breaks only one link. */
function problemOfLink(previous: ChainPoint, row: ChangeRaw): string | null {
  const isPacked = row instanceof PackedLine
  if (isPacked && row.derivesHashFrom(previous)) return null
  if (Buffer.compare(nextHash(previous.hash, row.line), row.hash) === 0) return null
  // A block has no hash for each line, so an edit anywhere in it shows at its last.
  if (isPacked && row.position !== row.block.row.first)
    return `The ${nameOfBlock(row.block.row)} does not match its hash: it was edited.`
  return `Change ${formatPosition(row.position)} does not follow from the one before it (${formatPosition(previous.position)}): one of them was edited, or one between them is missing.`
}
