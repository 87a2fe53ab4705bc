// Rows of saved filters.
import type { SavedFilter } from '../../ledger/index.js'
import type { Database } from '../open.js'
import { type PreparedSelect, RecordTable } from '../records/record-table.js'
import { storedTables } from '../records/stored-tables.js'

export class FilterRows extends RecordTable<SavedFilter> {
  readonly #oldest: PreparedSelect<[number, number], SavedFilter>
  readonly #newest: PreparedSelect<[number], SavedFilter>

  constructor(db: Database) {
    super(db, storedTables.savedFilters)
    const ofUser = 'INDEXED BY saved_filters_by_user WHERE user_id = ?'
    this.#oldest = this.select(`${ofUser} ORDER BY id LIMIT ?`)
    this.#newest = this.select(`${ofUser} ORDER BY id DESC`)
  }

  oldest(userId: number, limit: number): SavedFilter[] {
    return this.#oldest.all(userId, limit)
  }

  newest(userId: number): SavedFilter[] {
    return this.#newest.all(userId)
  }
}
