// Damages an update as a fuzzer does, but leaves it an update.

/** Lengths, pointers, types and classes that mean something. */
const TELLING_BYTES = [0, 1, 2, 5, 6, 12, 15, 16, 33, 41, 63, 64, 65, 250, 254, 255, 0xc0]
const ID_AND_FLAGS_BYTES = 4
const BYTES_MAX = 65_000

export function damaged(message: Buffer, random: () => number): Buffer {
  const below = (limit: number) => Math.floor(random() * limit)
  let bytes: Buffer = Buffer.from(message)
  for (let left = 1 + below(3); left > 0; left--) {
    // Mostly after the zone section, so that the records are read.
    const first = below(10) === 0 ? ID_AND_FLAGS_BYTES : Math.min(30, bytes.length - 1)
    const at = first + below(bytes.length - first)
    const kind = below(20)
    if (kind === 0) bytes = bytes.subarray(0, Math.max(12, at))
    else if (kind === 1) bytes = Buffer.concat([bytes.subarray(0, at), bytes.subarray(below(at))])
    else if (kind === 2) bytes = repeated(bytes, below(600))
    else bytes[at] = TELLING_BYTES[below(2 * TELLING_BYTES.length)] ?? below(256)
  }
  return bytes.subarray(0, BYTES_MAX)
}

/** All its records many times over, as changes. */
function repeated(bytes: Buffer, times: number): Buffer {
  const count = (bytes.readUInt16BE(6) + bytes.readUInt16BE(8)) * (times + 1)
  const longer = Buffer.concat([bytes, ...Array<Buffer>(times).fill(bytes.subarray(30, 400))])
  longer.writeUInt32BE(count & 0xffff, 6)
  return longer
}
