// Rows of share links. Tokens are unique; saving a duplicate throws.
import type { Share } from '../../ledger/index.js'
import type { Database } from '../open.js'
import { RecordTable, type Selection } from '../records/record-table.js'
import { stored } from '../records/stored.js'

export class ShareRows extends RecordTable<Share> {
  readonly #byToken: Selection<[string], Share>
  readonly #ofUser: Selection<[number], Share>
  readonly count: (userId: number) => number

  constructor(db: Database) {
    super(db, stored.shares)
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
