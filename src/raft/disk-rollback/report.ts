// The history report that nodes exchange: the sender's progress and what it remembers of the receiver's. Nodes
// compare them to detect a disk that has lost data, such as one restored from an older backup.

import type { EntryId, Index, Term } from '../core/index.js'
import { packr } from '../frame-packr.js'
import { isCount } from '../ws-transport/identity.js'

export type HistoryReport = {
  /** The sender's persisted term. */
  readonly term: Term
  /** Last entry that the sender has applied. */
  readonly applied: EntryId
  /** Hash over everything applied up to there. */
  readonly history: Uint8Array
  /** The sender leads, has committed an entry of its term, and does not doubt its own state. */
  readonly leads: boolean
  /** End of the sender's log. */
  readonly lastIndex: Index
  /** The highest term and applied entry the receiver has reported since the sender started. */
  readonly remembered: { readonly term: Term; readonly applied: EntryId }
  /** From a leader: the last entry the receiver acknowledged in this term. Its term is 0 if it was compacted. */
  readonly acknowledged: EntryId
  /** The sender found that the receiver's history differs from its own. */
  readonly contradicts: boolean
  /** The sender has lost something it once reported, and has stopped participating. */
  readonly forgot: boolean
  /** Asks the receiver for its report now. */
  readonly asks: boolean
}

export const NO_ENTRY: EntryId = { index: 0, term: 0 }

/** Frame type. Lower numbers are used by other messages on the same link. */
const REPORT = 13
/** High nibble of a msgpack fixarray header (fewer than 16 elements). */
const FIXARRAY = 0x90
const HASH_BYTES = 32

/** Must be cheap, because it is called for every non-Raft frame. */
export function isReport(frame: Uint8Array): boolean {
  return ((frame[0] ?? 0) & 0xf0) === FIXARRAY && frame[1] === REPORT
}

export function encodeReport(report: HistoryReport): Uint8Array {
  const {
    term,
    applied,
    history,
    leads,
    lastIndex,
    remembered,
    acknowledged,
    contradicts,
    asks,
    forgot,
  } = report
  return packr.pack([
    REPORT,
    term,
    applied.index,
    applied.term,
    history,
    leads,
    lastIndex,
    remembered.term,
    remembered.applied.index,
    remembered.applied.term,
    acknowledged.index,
    acknowledged.term,
    contradicts,
    asks,
    forgot,
  ])
}

/** @returns null if the frame is malformed */
export function decodeReport(frame: Uint8Array): HistoryReport | null {
  let fields: readonly unknown[]
  try {
    fields = packr.unpack(frame) as readonly unknown[]
  } catch {
    return null
  }
  const history = fields[4]
  if (!(history instanceof Uint8Array) || history.length !== HASH_BYTES) return null
  // The positions of the integer fields in the array that `encodeReport` builds.
  const integers = [1, 2, 3, 6, 7, 8, 9, 10, 11].map(position => fields[position])
  if (!integers.every(isCount)) return null
  const [term, appliedIndex, appliedTerm, lastIndex, ...others] = integers
  const [
    rememberedTerm,
    rememberedAppliedIndex,
    rememberedAppliedTerm,
    acknowledgedIndex,
    acknowledgedTerm,
  ] = others
  return {
    term,
    applied: { index: appliedIndex, term: appliedTerm },
    history,
    leads: fields[5] === true,
    lastIndex,
    remembered: {
      term: rememberedTerm,
      applied: { index: rememberedAppliedIndex, term: rememberedAppliedTerm },
    },
    acknowledged: { index: acknowledgedIndex, term: acknowledgedTerm },
    contradicts: fields[12] === true,
    asks: fields[13] === true,
    forgot: fields[14] === true,
  } as HistoryReport
}
