// An entry says under which time an idempotency key is stored: 4 bytes of the key's fingerprint, and 8 of the time.
// Entries are on disk, so neither their form nor the fingerprint may change.

export const ENTRY_BYTES = 12
const TIME_OFFSET = 4
/** With the rest of its row, a block fills one page. */
export const BLOCK_ENTRIES = 336

/** FNV-1a. Never 0, which marks an empty slot. */
export function fingerprintOf(key: string): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < key.length; at++) hash = Math.imul(hash ^ key.charCodeAt(at), 0x01000193)
  return hash | 0 || 1
}

export function entriesOf(block: Uint8Array): DataView {
  return new DataView(block.buffer, block.byteOffset, block.byteLength)
}

export const fingerprintAt = (entries: DataView, at: number): number => entries.getInt32(at, true)
export const timeAt = (entries: DataView, at: number): number =>
  entries.getFloat64(at + TIME_OFFSET, true)

/** A block that is being filled. */
export class KeyBlock {
  lastMs = Number.MIN_SAFE_INTEGER
  readonly #room = Buffer.alloc(BLOCK_ENTRIES * ENTRY_BYTES)
  #usedBytes = 0

  get isFull(): boolean {
    return this.#usedBytes === this.#room.length
  }

  get bytes(): Buffer {
    return this.#room.subarray(0, this.#usedBytes)
  }

  add(fingerprint: number, timeMs: number): void {
    this.#room.writeInt32LE(fingerprint, this.#usedBytes)
    this.#usedBytes = this.#room.writeDoubleLE(timeMs, this.#usedBytes + TIME_OFFSET)
    this.lastMs = Math.max(this.lastMs, timeMs)
  }
}
