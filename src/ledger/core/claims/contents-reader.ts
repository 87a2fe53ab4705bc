// Reads the allocations and reservations that a command is about to change. It reads page by page, and ends the command
// as soon as their custom fields alone exceed its limit in bytes, so that the refusal need not read all of them.
import { jsonBytes } from '../change-size.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation } from '../entities.js'
import type { Reservation } from './reservation.js'

const PAGE_ROWS = 128

/** The methods return what `claimsIn` and `reservationsIn` of the rows return, or throw `TooManyBytesError`. */
export class ContentsReader {
  /** The least that the changes of the rows read so far will record. */
  #bytes = 0

  constructor(private readonly context: CommandContext) {}

  /** @param changes false for a claim that the command leaves as it is */
  claimsIn(
    networkId: number,
    first: bigint,
    last: bigint,
    limit: number,
    changes: (claim: Allocation) => boolean = () => true,
  ): Allocation[] {
    const read = (from: bigint, count: number): Allocation[] =>
      this.context.rows.claimsIn(networkId, from, last, count)
    return this.#readPages(read, first, limit, changes)
  }

  reservationsIn(networkId: number, first: bigint, last: bigint, limit: number): Reservation[] {
    const read = (from: bigint, count: number): Reservation[] =>
      this.context.rows.reservationsIn(networkId, from, last, count)
    return this.#readPages(read, first, limit, () => true)
  }

  /** A page begins at the last address of the page before, because a CIDR and an address in it can begin together. */
  #readPages<Row extends Allocation | Reservation>(
    read: (first: bigint, count: number) => Row[],
    first: bigint,
    limit: number,
    changes: (row: Row) => boolean,
  ): Row[] {
    const { size } = this.context
    if (size === null) return read(first, limit)
    const found = new Map<number, Row>()
    for (let from: bigint | undefined = first; from !== undefined && found.size < limit;) {
      const page = read(from, PAGE_ROWS)
      for (const row of page) {
        if (found.has(row.id) || found.size === limit) continue
        found.set(row.id, row)
        // The fields are in the images before and after the change.
        if (changes(row)) this.#bytes += 2 * jsonBytes(row.details?.customFields ?? null)
      }
      size.requireRoomFor(this.#bytes)
      from = page[PAGE_ROWS - 1]?.first
    }
    return [...found.values()]
  }
}
