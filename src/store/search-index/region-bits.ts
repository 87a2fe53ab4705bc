// A bitmap of which 10.X.Y.0/24 networks are regions. A region's allocations are called hosts. They are determined at
// query time, because creating a region turns its allocations into hosts without changing them.
import type { Image } from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import { DEFAULT_VRF } from './occupant.js'

/** The number of possible keys; a key is X · 256 + Y. */
export const REGION_KEYS = 65_536
const BITS_PER_BYTE = 8
const REGION_CIDR = /^10\.(\d{1,3})\.(\d{1,3})\.0\/24$/
const ROW_ID = 1

export class RegionBits {
  readonly #select: Statement<[], Uint8Array>
  readonly #replace: Statement<[number, Uint8Array]>

  constructor(db: Database) {
    this.#select = db.prepare('SELECT bits FROM regions').pluck() as Statement<[], Uint8Array>
    this.#replace = db.prepare('REPLACE INTO regions VALUES (?, ?)')
  }

  /** One bit per key, 8 KiB in total. */
  read(): Uint8Array {
    return this.#select.get() ?? new Uint8Array(REGION_KEYS / BITS_PER_BYTE)
  }

  /** @param regions for each key, whether it is now a region */
  write(regions: ReadonlyMap<number, boolean>): void {
    if (regions.size === 0) return
    const bits = Uint8Array.from(this.read())
    for (const [key, isRegion] of regions) {
      const [byte, bit] = [key >> 3, 1 << (key & 7)]
      bits[byte] = isRegion ? (bits[byte] ?? 0) | bit : (bits[byte] ?? 0) & ~bit
    }
    this.#replace.run(ROW_ID, bits)
  }
}

export function hasBit(bits: Uint8Array, key: number): boolean {
  return ((bits[key >> 3] ?? 0) & (1 << (key & 7))) !== 0
}

/** The key (X · 256 + Y) for a network as recorded in history; null if the network cannot be a region. */
export function regionKeyOf(image: Image | null): number | null {
  if (image === null || image.vrf_id !== DEFAULT_VRF) return null
  const [, x, y] = REGION_CIDR.exec(String(image.cidr)) ?? []
  return x === undefined || y === undefined ? null : Number(x) * 256 + Number(y)
}
