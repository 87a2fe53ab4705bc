// Rows of notifications.
import type { Notification } from '../../ledger/index.js'
import type { Database } from '../open.js'
import { type PreparedSelect, RecordTable } from '../records/record-table.js'
import { storedTables } from '../records/stored-tables.js'

export class NotificationRows extends RecordTable<Notification> {
  readonly #oldest: PreparedSelect<[number], Notification>
  readonly count: (userId: number) => number

  constructor(db: Database) {
    super(db, storedTables.notifications)
    const ofUser = 'INDEXED BY notifications_by_user WHERE user_id = ?'
    this.#oldest = this.select(`${ofUser} ORDER BY id LIMIT 1`)
    this.count = this.prepareCount(ofUser)
  }

  oldest(userId: number): Notification | null {
    return this.#oldest.get(userId)
  }
}
