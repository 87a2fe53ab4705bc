// Measures the audit log entries of a command. Every node applies a command in one piece, and the time for that grows
// with the bytes of the changed objects as well as with their number.
import type { Image } from '../declarations/image.js'
import { utf8Bytes } from '../declarations/utf8-bytes.js'

/** Ends a rule on purpose. Unlike after the error of a bug, what the rule has written is rolled back in memory too. */
export class RuleInterruptedError extends Error {}

/** Ends a rule that has exceeded its limit. Only `limitSize` sets a limit, and it turns this error into a refusal. */
export class TooManyBytesError extends RuleInterruptedError {
  override readonly name = 'TooManyBytesError'
}

export class ChangeSize {
  /** The size of the images that have been recorded. */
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

/**
 * Estimates the size of the JSON in UTF-8, which is several times faster than serializing it. The result decides whether
 * a command is refused, so changing it needs a new command version.
 */
export function jsonBytes(value: Image | Image[string]): number {
  if (typeof value === 'string') return utf8Bytes(value) + '""'.length
  if (typeof value !== 'object' || value === null) return 'null'.length
  let bytes = '{}'.length
  if (Array.isArray(value)) for (const item of value) bytes += jsonBytes(item) + ','.length
  else
    for (const name in value)
      bytes += name.length + '"":,'.length + jsonBytes((value as Image)[name] ?? null)
  return bytes
}
