// Measures the audit log entries of a command. Every node applies a command in one piece, and the time for that grows
// with the bytes of the changed objects as well as with their number.
import type { Image } from '../declarations/image.js'
import { utf8Bytes } from '../declarations/utf8-bytes.js'

/** Ends a rule that has exceeded its limit. Only `limitSize` sets a limit, and it turns this error into a refusal. */
export class TooManyBytesError extends Error {
  override readonly name = 'TooManyBytesError'
}

export class ChangeSize {
  /** Of the images that have been recorded, as JSON in UTF-8. */
  bytes = 0
  bytesMax = Number.POSITIVE_INFINITY

  /** @throws TooManyBytesError */
  add(before: Image | null, after: Image | null): void {
    this.bytes += jsonBytes(before) + jsonBytes(after)
    this.requireRoomFor(0)
  }

  /** @throws TooManyBytesError */
  requireRoomFor(bytes: number): void {
    if (this.bytes + bytes > this.bytesMax) throw new TooManyBytesError()
  }
}

export function jsonBytes(value: object | null): number {
  return value === null ? 0 : utf8Bytes(JSON.stringify(value))
}
