// The scope of the query that is running, as the in-memory table `scope_spans`. In a statement's text it would cost
// SQLite the square of the number of grants to prepare.
import { type Cidr, lastAddress, type Visible } from '../../../ledger/index.js'
import type { Database } from '../../open.js'
import { ipv4Id, lastRowIdOfAddress } from '../row-keys.js'
import { listingKey } from './listing-row.js'
import { RowInserter } from './row-inserter.js'

/** A space is a VRF's id, or one of these. */
export const poolSpace = (id: number): number => -2 * id
export const zoneSpace = (id: number): number => -2 * id - 1

const EVERYTHING: readonly Cidr[] = [
  { family: 4, first: 0n, prefixLength: 0 },
  { family: 6, first: 0n, prefixLength: 0 },
]

export class ScopeTable {
  readonly #db: Database
  readonly #rows: RowInserter
  #loaded: Visible['cidrs'] | null = null

  constructor(db: Database) {
    // Not a TEMP table, which would keep `IndexTransaction` from changing `temp_store`.
    db.exec("ATTACH ':memory:' AS scope")
    // Spans do not overlap. `first` and `last` are keys of `listing`; the ids are those of `occupants`, for IPv4.
    db.exec(`CREATE TABLE scope.scope_spans (
      space INTEGER NOT NULL, first BLOB NOT NULL, last BLOB NOT NULL,
      family INTEGER NOT NULL, first_id INTEGER, last_id INTEGER,
      PRIMARY KEY (space, first)
    ) STRICT, WITHOUT ROWID`)
    this.#db = db
    this.#rows = new RowInserter(db, 'scope_spans')
  }

  load({ vrfIds, cidrs, poolIds, zoneIds }: Visible): void {
    if (this.#loaded === cidrs) return
    const whole = [...vrfIds, ...[...poolIds].map(poolSpace), ...[...zoneIds].map(zoneSpace)]
    const parts = [...cidrs].filter(([vrfId]) => !vrfIds.has(vrfId))
    const rows = [...whole.map(space => [space, EVERYTHING] as const), ...parts].flatMap(
      ([space, list]) => list.map(cidr => rowOf(space, cidr)),
    )
    this.#db.transaction(() => {
      this.#db.exec('DELETE FROM scope_spans')
      this.#rows.insert(rows)
    })()
    this.#loaded = cidrs
  }
}

function rowOf(space: number, cidr: Cidr) {
  const { family, first } = cidr
  const last = lastAddress(cidr)
  const ids = family === 4 ? [ipv4Id(first, 0), lastRowIdOfAddress(last)] : [null, null]
  return [space, listingKey(family, first), listingKey(family, last), family, ...ids]
}
