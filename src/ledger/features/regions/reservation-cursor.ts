// A forward cursor over reservations outside all networks, which reads them a page at a time.

import type { LedgerRows } from '../../core/ports.js'
import type { Family } from '../../space/address/family.js'
import { type AddressRange, networkRange } from '../../space/address/range.js'

const PAGE_ROWS_MAX = 256

type SearchRange = { readonly vrfId: number; readonly family: Family } & AddressRange

export class ReservationCursor {
  private page: readonly AddressRange[] = []
  private index = 0
  /** How many ranges were returned from this page. */
  private returnedCount = 0
  private limit = 1
  private isLastPage = false

  constructor(
    private readonly rows: Pick<LedgerRows, 'reservationsOutside'>,
    private readonly searchRange: SearchRange,
  ) {}

  /** The first range that ends at or after the address. Addresses must not decrease between calls. */
  seek(address: bigint): AddressRange | null {
    for (;;) {
      for (; this.index < this.page.length; this.index += 1) {
        const range = this.page[this.index] as AddressRange
        if (range.last < address) continue
        this.returnedCount += 1
        return range
      }
      if (this.isLastPage) return null
      this.readNextPage(address)
    }
  }

  /**
   * The page size doubles if the last page was fully used, and drops to 1 otherwise. The caller looks for a free /24,
   * so it skips the rest of a /24 once it has seen one reservation there.
   */
  private readNextPage(address: bigint): void {
    this.limit = this.returnedCount < this.page.length ? 1 : Math.min(2 * this.limit, PAGE_ROWS_MAX)
    const found = this.rows.reservationsOutside({ ...this.searchRange, first: address }, this.limit)
    this.page = found.map(networkRange)
    this.isLastPage = found.length < this.limit
    this.index = 0
    this.returnedCount = 0
  }
}
