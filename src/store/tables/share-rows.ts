// Rows of share links. Tokens are unique; saving a duplicate throws.
import type { Share } from '../../ledger/index.js'
import type { Database } from '../open.js'
import { type PreparedSelect, RecordTable } from '../records/record-table.js'
import { storedTables } from '../records/stored-tables.js'

export class ShareRows extends RecordTable<Share> {
  readonly #byToken: PreparedSelect<[string], Share>
  readonly #ofUser: PreparedSelect<[number], Share>
  readonly count: (userId: number) => number

  constructor(db: Database) {
    super(db, storedTables.shares)
    const ofUser = 'INDEXED BY shares_by_user WHERE user_id = ?'
    this.#byToken = this.select('WHERE token = ?')
    this.#ofUser = this.select(`${ofUser} ORDER BY id DESC`)
    this.count = this.prepareCount(ofUser)
  }

  byToken(token: string): Share | null {
    return this.#byToken.get(token)
  }

  /** Newest first. */
  ofUser(userId: number): Share[] {
    return this.#ofUser.all(userId)
  }
}
