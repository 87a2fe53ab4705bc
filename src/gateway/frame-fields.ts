// Helpers for the messages (frames) that forward requests between nodes. Each is a MessagePack array of four fields.
import { Packr } from 'msgpackr'

/**
 * Records are off, so each frame can be decoded on its own. References (`structuredClone`) are refused, because with
 * them a few hundred bytes can describe a value of any size.
 */
export const packr = new Packr({ useRecords: false, structuredClone: false })

/** Maximum length of a list in a frame. */
export const FRAME_LIST_MAX = 1024

/** Returns the frame's fields, or null if the bytes are not a valid frame. */
export function unpackFrame(bytes: Uint8Array): readonly unknown[] | null {
  try {
    const value: unknown = packr.unpack(bytes)
    return Array.isArray(value) && value.length === 4 ? value : null
  } catch {
    return null
  }
}

export function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}

export function isCounts(value: unknown): value is number[] {
  return Array.isArray(value) && value.length <= FRAME_LIST_MAX && value.every(isCount)
}
