// A zone's serial is the revision of its last change plus an offset, in 32 bits that wrap around (RFC 1982). The
// offset is 0 until a restore, a recovery or an admin sets the serial.
import type { Zone } from './entities.js'

export const SERIAL_MAX = 2 ** 32 - 1

export function serialOf({ changed, serialOffset = 0 }: Pick<Zone, 'changed' | 'serialOffset'>) {
  return (changed + serialOffset) >>> 0
}

/** The offset under which `revision` has this serial. */
export function serialOffsetOf(serial: number, revision: number): number {
  return (serial - revision) >>> 0
}

/** The clock's serials repeat at this distance, so that one of them is ahead of any serial, and by less than 2^31. */
const PERIOD = 2 ** 30
/** Serials rise with the log, so the clock counts faster than most clusters write: ten times a second. */
const TICK_MS = 100
/** 2026-12-01. */
const CLOCK_START_MS = 1_796_083_200_000
/** Until 1.1 a restore added this to the serials, which secondaries may have from an earlier restore of the backup. */
const EARLIER_JUMP = 1_000_000_000
/** Room for the writes that a backup lacks, where the clock says nothing about them. */
const LOST_WRITES = 50_000_000

/**
 * The serial that a restore at `nowMs` gives. It depends on the backup only in steps of 2^30, so the later of two
 * restores gives the higher one whichever backup is the newer.
 * @param last the backup's last revision, and the offset that it had
 */
export function serialFromClock(
  last: Pick<Zone, 'changed' | 'serialOffset'>,
  nowMs: number,
): number {
  const lowest =
    last.serialOffset === undefined
      ? Math.max(last.changed, EARLIER_JUMP) + LOST_WRITES
      : serialOf(last) + 1
  const clock = EARLIER_JUMP + LOST_WRITES + Math.floor((nowMs - CLOCK_START_MS) / TICK_MS)
  return (lowest + (((clock - lowest) >>> 0) % PERIOD)) >>> 0
}
