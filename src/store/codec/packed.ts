// The MessagePack settings for everything stored: bigints stay exact, and msgpackr's record extension is off, as it
// keeps state between calls. References (`structuredClone`) are refused, because with them a few hundred bytes can
// describe a value of any size.
import { Packr } from 'msgpackr'

const packr = new Packr({ useRecords: false, useBigIntExtension: true, structuredClone: false })

/** Deterministic for a given key order. Safe integers unpack as numbers, and bigints as bigints. */
export function pack(value: unknown): Uint8Array {
  return packr.pack(value)
}

/** @throws on bytes that `pack` did not write, and on bytes left over. */
export function unpack(bytes: Uint8Array): unknown {
  return packr.unpack(bytes)
}

/** Packs the value, prefixed with a format byte. */
export function packWithFormat(format: number, value: unknown): Uint8Array {
  const packed = pack(value)
  const bytes = Buffer.allocUnsafe(packed.length + 1)
  bytes[0] = format
  bytes.set(packed, 1)
  return bytes
}

/** The inverse of `packWithFormat`. @param label names the value in the errors. */
export function unpackWithFormat(format: number, bytes: Uint8Array, label: string): unknown {
  if (bytes[0] !== format) {
    throw new Error(
      `${label} has format ${bytes[0] ?? 'none'}, and this program reads format ${format}.`,
    )
  }
  try {
    return unpack(bytes.subarray(1))
  } catch (cause) {
    throw new Error(`${label} is damaged: ${bytes.length} bytes that cannot be unpacked.`, {
      cause,
    })
  }
}
