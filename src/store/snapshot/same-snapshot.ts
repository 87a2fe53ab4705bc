// Checks that a snapshot's bytes and state match its announced header.
import { assert } from '../../lib/index.js'
import type { SnapshotHeader, SnapshotMark } from '../../raft/index.js'
import { SCHEMA_VERSION, schemaOf } from '../migrations/index.js'
import type { Database } from '../open.js'
import { readState } from '../tables/state-row.js'

/** Reads the mark from the snapshot itself, as the source database may have moved on. @throws a readable error */
export function readMark(db: Database): SnapshotMark {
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

type Bytes = Pick<SnapshotHeader, 'bytes' | 'sha256'>

/** @throws a readable error */
export function assertSameBytes(found: Bytes, said: Bytes): void {
  if (found.sha256 === said.sha256 && found.bytes === said.bytes) return
  throw new Error('The snapshot is damaged: its SHA-256 is not the one that was announced.')
}

/** Whether both headers describe the same snapshot, so a partial transfer can be resumed. */
export function isSameHeader(one: SnapshotHeader, other: SnapshotHeader): boolean {
  return (
    one.sha256 === other.sha256 && one.bytes === other.bytes && isSameMark(one.mark, other.mark)
  )
}

/** @throws a readable error */
export function assertSameMark(found: SnapshotMark, said: SnapshotMark): void {
  if (isSameMark(found, said)) return
  throw new Error('The snapshot holds a different state from the one that was announced.')
}

function isSameMark(one: SnapshotMark, other: SnapshotMark): boolean {
  return JSON.stringify(sorted(one)) === JSON.stringify(sorted(other))
}

function sorted({ index, term, timeMs, membership }: SnapshotMark): readonly unknown[] {
  const { voters, votersOutgoing, learners, learnersNext, autoLeave } = membership
  return [index, term, timeMs, voters, votersOutgoing, learners, learnersNext, autoLeave]
}
