// Checks that a snapshot's bytes and state match the header that its sender announced. A mark is the index, term, time
// and membership at which the snapshot was taken.
import { assert } from '../../lib/index.js'
import type { SnapshotHeader, SnapshotMark } from '../../raft/index.js'
import { SCHEMA_VERSION, schemaOf } from '../migrations/index.js'
import type { Database } from '../open.js'
import { readState } from '../tables/state-row.js'

/** Reads the mark from the snapshot itself, as the source database may have moved on. @throws a readable error */
export function readSnapshotMark(db: Database): SnapshotMark {
  const schema = schemaOf(db)
  if (schema === 0) throw new Error(`${db.name} is not an ipam state database.`)
  assert(schema <= SCHEMA_VERSION, 'a newer schema was refused')
  const {
    appliedIndex: index,
    appliedTerm: term,
    appliedTimeMs: timeMs,
    membership,
  } = readState(db)
  if (membership === null || index === 0)
    throw new Error(`${db.name} holds a state that was never initialized.`)
  return { index, term, timeMs, membership }
}

type SizeAndHash = Pick<SnapshotHeader, 'bytes' | 'sha256'>

/** @throws a readable error */
export function assertSameBytes(found: SizeAndHash, announced: SizeAndHash): void {
  if (found.sha256 === announced.sha256 && found.bytes === announced.bytes) return
  throw new Error('The snapshot is damaged: its SHA-256 is not the one that was announced.')
}

/** Whether both headers describe the same snapshot, so a partial transfer can be resumed. */
export function isSameHeader(left: SnapshotHeader, right: SnapshotHeader): boolean {
  return (
    left.sha256 === right.sha256 && left.bytes === right.bytes && isSameMark(left.mark, right.mark)
  )
}

/** @throws a readable error */
export function assertSameMark(found: SnapshotMark, announced: SnapshotMark): void {
  if (isSameMark(found, announced)) return
  throw new Error('The snapshot holds a different state from the one that was announced.')
}

function isSameMark(left: SnapshotMark, right: SnapshotMark): boolean {
  return JSON.stringify(markFields(left)) === JSON.stringify(markFields(right))
}

function markFields({ index, term, timeMs, membership }: SnapshotMark): readonly unknown[] {
  const { voters, votersOutgoing, learners, learnersNext, autoLeave } = membership
  return [index, term, timeMs, voters, votersOutgoing, learners, learnersNext, autoLeave]
}
