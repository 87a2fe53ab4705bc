// The page queries, and those that have no index and so must stay off the main thread.
import type { Allocation } from '../../ledger/index.js'
import type { Database } from '../open.js'
import { PageQueries } from '../reads/page-queries.js'
import type { PageRequest } from '../reads/reads.js'
import { readMisplacedClaims } from '../tables/misplaced-claims.js'
import { type ZonePart, zoneParts } from './zone-parts.js'

export class ScanQueries extends PageQueries {
  readonly #db: Database

  constructor(db: Database) {
    super(db)
    this.#db = db
  }

  misplacedClaims(page: PageRequest): Allocation[] {
    return readMisplacedClaims(this.#db, page)
  }

  zoneParts(zoneId: number, limit: number): Generator<ZonePart, void> {
    return zoneParts(this.#db, zoneId, limit)
  }
}
