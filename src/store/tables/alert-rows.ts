// Open and resolved alerts share one table. Saving throws if an alert of the same kind is already open for the same
// subject.
import type { Alert, AlertRows } from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import { type PreparedSelect, RecordReader } from '../records/record-table.js'
import { storedTables } from '../records/stored-tables.js'

export const OPEN_ABOUT_NETWORK = `INDEXED BY alerts_by_network
  WHERE network_id = ? AND resolved_ms IS NULL AND allocation_id IS NULL ORDER BY id`

export class SqliteAlertRows implements AlertRows {
  readonly #aboutNetwork: PreparedSelect<[number], Alert>
  readonly #aboutAllocation: PreparedSelect<[number], Alert>
  readonly #deleteResolved: Statement<[number, number]>

  constructor(db: Database) {
    const alerts = new RecordReader(db, storedTables.alerts)
    this.#aboutNetwork = alerts.select(OPEN_ABOUT_NETWORK)
    this.#aboutAllocation = alerts.select(
      `INDEXED BY alerts_by_allocation
       WHERE allocation_id = ? AND resolved_ms IS NULL ORDER BY id`,
    )
    this.#deleteResolved = db.prepare(
      `DELETE FROM alerts WHERE id IN (SELECT id FROM alerts INDEXED BY alerts_by_end
         WHERE resolved_ms < ? ORDER BY resolved_ms, id LIMIT ?)`,
    )
  }

  openAlertsAbout(
    subject: { readonly networkId: number } | { readonly allocationId: number },
  ): Alert[] {
    return 'networkId' in subject
      ? this.#aboutNetwork.all(subject.networkId)
      : this.#aboutAllocation.all(subject.allocationId)
  }

  forgetAlerts(beforeMs: number, limit: number): number {
    return this.#deleteResolved.run(beforeMs, limit).changes
  }
}
