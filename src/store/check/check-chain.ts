// Verifies the history's hash chain: no change was edited or removed. The anchor is the last pruned change, where
// verification starts, and the head is the newest change.
import type { Change } from '../../ledger/index.js'
import type { Database } from '../open.js'
import { type ChangeBlock, nameOfBlock, PackedLine, timesOf } from '../tables/change-block.js'
import {
  formatPosition,
  nextHash,
  packChangePosition,
  parseChangeLine,
  revisionOf,
} from '../tables/change-encoding.js'
import { ChangeLines, type ChangeRaw } from '../tables/change-lines.js'
import type { State } from '../tables/state-row.js'
import type { Findings } from './findings.js'

/** @returns how many changes were verified. */
export function checkChain(db: Database, state: State, findings: Findings): number {
  let hash = state.anchorHash
  let position = state.anchorPosition
  let count = 0
  // Two pages may both meet a damaged block.
  const damages = new Set<string>()
  const lines = new ChangeLines(db, ({ message }) => {
    if (!damages.has(message)) findings.add('chain', message)
    damages.add(message)
  })
  const select = db.prepare('SELECT position, network_id FROM network_changes').raw()
  // Rows that agree with their line are taken out; missing ones are put in.
  const networkIds = new Map(select.all() as [number, number][])
  for (const row of lines.allAfter(-1)) {
    if (row.position <= state.anchorPosition) {
      findings.add('chain', `Change ${formatPosition(row.position)} is older than the anchor.`)
    }
    if (!sameBytes(nextHash(hash, row.line), row.hash))
      findings.add('chain', describeBreak(row, position))
    const change = checkLine(row, findings)
    const networkId = change?.entity === 'network' ? change.entityId : undefined
    if (change === null || networkIds.get(row.position) === networkId)
      networkIds.delete(row.position)
    else networkIds.set(row.position, 0)
    if (row instanceof PackedLine && row.position === row.block.row.first)
      checkTimes(row.block, findings)
    // Continue from the stored hash, so that one edited row produces only one finding.
    hash = row.hash
    position = row.position
    count++
  }
  for (const wrong of networkIds.keys())
    findings.add('chain', `Table network_changes is wrong about Change ${formatPosition(wrong)}.`)
  if (position !== state.headPosition || !sameBytes(hash, state.headHash)) {
    findings.add(
      'chain',
      `The history ends with Change ${formatPosition(position)}, and the state says ${formatPosition(state.headPosition)}: Changes at the end are missing or were edited.`,
    )
  }
  if (revisionOf(state.headPosition) > state.appliedIndex) {
    findings.add(
      'counters',
      `The newest Change is ${formatPosition(state.headPosition)}, beyond the applied index ${state.appliedIndex}.`,
    )
  }
  return count
}

function checkTimes({ row, lines }: ChangeBlock, findings: Findings): void {
  const { first_ms, times } = timesOf(lines)
  if (row.first_ms !== first_ms || row.times !== times)
    findings.add('chain', `The ${nameOfBlock(row)} lists other times than its lines have.`)
}

/** A block has no hash for each line, so an edit anywhere in it shows at its last. */
function describeBreak(row: ChangeRaw, previous: number): string {
  if (row instanceof PackedLine && row.position !== row.block.row.first)
    return `The ${nameOfBlock(row.block.row)} does not match its hash: it was edited.`
  return `Change ${formatPosition(row.position)} does not follow from the one before it (${formatPosition(previous)}): one of them was edited, or one between them is missing.`
}

/** Checks that the change's text (`line`) can be parsed, and names the position that it is stored at. */
function checkLine(row: ChangeRaw, findings: Findings): Change | null {
  try {
    const change = parseChangeLine(row.line)
    if (packChangePosition(change) === row.position) return change
    findings.add(
      'chain',
      `Change ${formatPosition(row.position)} identifies itself as a different change.`,
    )
  } catch (error) {
    findings.add(
      'chain',
      `Change ${formatPosition(row.position)} cannot be read: ${(error as Error).message}.`,
    )
  }
  return null
}

function sameBytes(left: Uint8Array, right: Uint8Array): boolean {
  return Buffer.compare(left, right) === 0
}
