// Verifies the history's hash chain: no change was edited or removed. The anchor is the last pruned change, where
// verification starts, and the head is the newest change.
import type { Database } from '../open.js'
import {
  changeNumberOf,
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
  for (const row of new ChangeLines(db).allAfter(-1)) {
    if (row.position <= state.anchorPosition) {
      findings.add('chain', `Change ${formatPosition(row.position)} is older than the anchor.`)
    }
    if (!sameBytes(nextHash(hash, row.line), row.hash)) {
      findings.add(
        'chain',
        `Change ${formatPosition(row.position)} does not follow from the one before it (${formatPosition(position)}): one of them was edited, or one between them is missing.`,
      )
    }
    checkLine(row, findings)
    // Continue from the stored hash, so that one edited row produces only one finding.
    hash = row.hash
    position = row.position
    count++
  }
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

/** Formats a position as `revision.n`: the log index, and the change's number within that entry. */
export function formatPosition(position: number): string {
  return `${revisionOf(position)}.${changeNumberOf(position)}`
}

/** Checks that the change's text (`line`) can be parsed, and names the position that it is stored at. */
function checkLine(row: ChangeRaw, findings: Findings): void {
  try {
    if (packChangePosition(parseChangeLine(row.line)) === row.position) return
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
}

function sameBytes(left: Uint8Array, right: Uint8Array): boolean {
  return Buffer.compare(left, right) === 0
}
