// Reads for the `/ipam` endpoints: countries and regions (10.X.Y.0/24 networks, where X identifies the country) from
// memory, and pages of comments and reservations from SQLite.
import {
  type Address,
  type Cidr,
  type Comment,
  type Country,
  type Ledger,
  type Network,
  type RegionFigures,
  type RegionTotals,
  type RegionView,
  type Reservation,
  resourceTypes,
} from '../../ledger/index.js'
import type { Database } from '../open.js'
import { type PreparedSelect, RecordReader } from '../records/record-table.js'
import { storedTables } from '../records/stored-tables.js'
import type { OffsetPage, PageWithTotal, RegionReads, ReservationFilter } from './reads.js'
import { ReservationPages } from './reservation-pages.js'

type Resource = Pick<Comment, 'resourceType' | 'resourceId'>

export class SqliteRegionReads implements RegionReads {
  readonly #ledger: Ledger
  readonly #reservations: ReservationPages
  readonly #comments: PreparedSelect<number[], Comment>

  constructor(db: Database, ledger: Ledger) {
    this.#ledger = ledger
    this.#reservations = new ReservationPages(db)
    this.#comments = new RecordReader(db, storedTables.comments).select(
      `INDEXED BY comments_by_resource
       WHERE resource_type = ? AND resource_id = ? ORDER BY id DESC LIMIT ? OFFSET ?`,
    )
  }

  countries(): readonly Country[] {
    return this.#view.countries()
  }

  countryOfX(x: number): Country | null {
    return this.#view.countryOfX(x)
  }

  regions(): Iterable<Network> {
    return this.#view.regions()
  }

  regionCount(): number {
    return this.#view.regionCount()
  }

  regionAt(address: Address): Network | null {
    return this.#view.regionAt(address)
  }

  regionFigures(networkId: number): RegionFigures | null {
    return this.#view.regionFigures(networkId)
  }

  regionTotals(): RegionTotals {
    return this.#view.regionTotals()
  }

  nextRegion(country: string): Cidr | null {
    return this.#view.nextRegion(country)
  }

  nextHost(regionId: number): Address | null {
    return this.#view.nextHost(regionId)
  }

  commentPage(
    { resourceType, resourceId }: Resource,
    { skip, limit }: OffsetPage,
  ): PageWithTotal<Comment> {
    const type = resourceTypes.codeOf(resourceType)
    const rows = this.#comments.all(type, resourceId, limit, skip)
    return { rows, total: this.#ledger.rows.regions.commentCount(resourceType, resourceId) }
  }

  reservationByUid(uid: string): Reservation | null {
    return this.#reservations.byUid(uid)
  }

  reservationPage(filter: ReservationFilter, window: OffsetPage): PageWithTotal<Reservation> {
    return this.#reservations.page(filter, window)
  }

  get #view(): RegionView {
    return this.#ledger.regions()
  }
}
