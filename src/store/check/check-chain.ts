// Verifies the history's hash chain: no change was edited or removed. The anchor is the last pruned change, where
// verification starts, and the head is the newest change.
import type { Change } from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import {
  formatPosition,
  packChangePosition,
  parseChangeLine,
  revisionOf,
} from '../tables/change-encoding.js'
import type { ChangeRaw } from '../tables/change-lines.js'
import type { State } from '../tables/state-row.js'
import { type Findings, ReversedFindings } from './findings.js'
import { type ChainPoint, sequentialReader, verifyLine } from './verify-chain.js'

/**
 * Reads the history once, newest change first.
 * @param visit receives each change that can be parsed
 * @returns how many changes were verified
 */
export function checkChain(
  db: Database,
  state: State,
  findings: Findings,
  visit?: (position: number, change: Change) => void,
): number {
  const found = new ReversedFindings()
  const onProblem = (message: string): void => found.add('chain', message)
  // Unreadable blocks are listed first, because they cause the broken links next to them.
  const unreadable = new ReversedFindings()
  const lines = sequentialReader(db, message => unreadable.add('chain', message))
  const networkChanges = new NetworkChangesCheck(db)
  const anchor: ChainPoint = { position: state.anchorPosition, hash: state.anchorHash }
  let head = anchor
  let next: ChangeRaw | null = null
  let count = 0
  for (const row of lines.allNewestFirst()) {
    if (next === null) head = row
    else verifyLine(row, next, onProblem)
    const change = checkLine(row, found)
    if (row.position <= anchor.position)
      found.add('chain', `Change ${formatPosition(row.position)} is older than the anchor.`)
    networkChanges.visit(row.position, change)
    if (change !== null) visit?.(row.position, change)
    next = row
    count++
  }
  if (next !== null) verifyLine(anchor, next, onProblem)
  unreadable.copyTo(findings)
  found.copyTo(findings)
  checkHead(head, state, findings)
  networkChanges.finish(findings)
  return count
}

function checkHead({ position, hash }: ChainPoint, state: State, findings: Findings): void {
  if (position !== state.headPosition || Buffer.compare(hash, state.headHash) !== 0) {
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
}

/** Checks that the change's text (`line`) can be parsed, and names the position that it is stored at. */
function checkLine(row: ChangeRaw, findings: ReversedFindings): Change | null {
  try {
    const change = parseChangeLine(row.line)
    if (packChangePosition(change) === row.position) return change
    findings.add(
      'chain',
      `Change ${formatPosition(row.position)} identifies itself as a different change.`,
    )
    return change
  } catch (error) {
    findings.add(
      'chain',
      `Change ${formatPosition(row.position)} cannot be read: ${(error as Error).message}.`,
    )
    return null
  }
}

type NetworkChange = { readonly position: number; readonly networkId: number }

/** Reads the table `network_changes` in step with the history. It must list exactly the changes of networks. */
class NetworkChangesCheck {
  readonly #before: Statement<[number], NetworkChange>
  readonly #found = new ReversedFindings()
  /** The newest row that has not been compared yet. */
  #row: NetworkChange | undefined

  constructor(db: Database) {
    this.#before = db.prepare(
      'SELECT position, network_id AS networkId FROM network_changes WHERE position < ? ORDER BY position DESC LIMIT 1',
    )
    this.#row = this.#before.get(Infinity)
  }

  /** @param change null if it cannot be read, which has been reported already */
  visit(position: number, change: Change | null): void {
    this.#rejectRowsAfter(position)
    const listedId = this.#row?.position === position ? this.#row.networkId : undefined
    if (listedId !== undefined) this.#row = this.#before.get(position)
    if (change === null) return
    const networkId = change.entity === 'network' ? change.entityId : undefined
    if (listedId !== networkId) this.#report(position)
  }

  finish(findings: Findings): void {
    this.#rejectRowsAfter(-Infinity)
    this.#found.copyTo(findings)
  }

  #rejectRowsAfter(position: number): void {
    while (this.#row !== undefined && this.#row.position > position) {
      const stray = this.#row.position
      this.#report(stray)
      // A position beyond the safe integers is rounded, and continuing from it could find the same row forever.
      this.#row =
        stray < Number.MIN_SAFE_INTEGER
          ? undefined
          : this.#before.get(Math.min(stray, Number.MAX_SAFE_INTEGER))
    }
  }

  #report(position: number): void {
    this.#found.add(
      'chain',
      `Table network_changes is wrong about Change ${formatPosition(position)}.`,
    )
  }
}
