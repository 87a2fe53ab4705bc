// The messages of a state comparison.
import { Packr } from 'msgpackr'
import type { SliceCursor, StateSlice } from '../../lib/index.js'

/** References (`structuredClone`) are refused, because with them a few hundred bytes can describe a value of any size. */
const packr = new Packr({ useRecords: false, structuredClone: false })
/** Frame types. Lower numbers belong to the gateway module, which shares the peer links. */
export const HASH_REQUEST = 10
export const HASH_RESPONSE = 11
export const VERDICT = 12
/** A node asks for a round with a response for this index. */
export const ROUND_WANTED = 0
const SLICED_HASH_VERSION = 1

/** The body of a request. The response to it is `[hash, step, the first slice that the node has missed]`. */
export type RequestedSlice = SliceCursor & StateSlice

/**
 * The text before the colon of a hash. Every release compares only hashes that agree in it. It names the slice, because
 * the rounds of an idle cluster have the same index, and a late answer must not be taken for a different state.
 */
export function hashTag(schema: number, slice: RequestedSlice): string {
  const keys = Object.entries(slice.before).map(([table, key]) => `${table}<${key}`)
  return [schema, `sliced-${SLICED_HASH_VERSION}`, slice.rows, ...keys].join('/')
}

export function encode(type: number, index: number, body: unknown): Uint8Array {
  return packr.pack([type, index, body])
}

export function decode(
  bytes: Uint8Array,
): readonly [type: number, index: number, body: unknown] | null {
  let value: unknown
  try {
    value = packr.unpack(bytes)
  } catch {
    return null
  }
  if (!Array.isArray(value) || value.length !== 3) return null
  const [type, index, body] = value as unknown[]
  if (type !== HASH_REQUEST && type !== HASH_RESPONSE && type !== VERDICT) return null
  if (typeof index !== 'number' || !Number.isSafeInteger(index) || index < 0) return null
  return [type, index, body]
}

export function isSliceCursor(value: unknown): value is SliceCursor {
  const { step, before } = (value ?? {}) as Record<string, unknown>
  if (typeof before !== 'object' || before === null) return false
  return [step, ...Object.values(before)].every(Number.isSafeInteger)
}

export function isRequestedSlice(value: unknown): value is RequestedSlice {
  return isSliceCursor(value) && 'rows' in value && Number.isSafeInteger(value.rows)
}
