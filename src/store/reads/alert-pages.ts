// The part of `Reads` that pages through alerts and counts them, by indexed queries.
import { type Alert, alertKinds } from '../../ledger/index.js'
import type { Database } from '../open.js'
import { type PreparedSelect, RecordTable } from '../records/record-table.js'
import { storedTables } from '../records/stored-tables.js'
import { OPEN_ABOUT_NETWORK } from '../tables/alert-rows.js'
import type { AlertCountFilter, PageRequest } from './reads.js'

const PAGE_ROWS = 128

export class AlertPages {
  readonly #newest: PreparedSelect<[number, number], Alert>
  readonly #newestOpen: PreparedSelect<[number, number], Alert>
  readonly #open: PreparedSelect<[number, number], Alert>
  readonly #openOfNetwork: PreparedSelect<[number], Alert>
  readonly #toMail: PreparedSelect<[number], Alert>
  readonly #openCount: () => number
  readonly #resolvedCount: () => number
  readonly #countOfVrf: (vrfId: number, exceptKind: number) => number
  readonly #openCountOfVrf: (vrfId: number, exceptKind: number) => number

  constructor(db: Database) {
    const alerts = new RecordTable(db, storedTables.alerts)
    const open = 'INDEXED BY alerts_open_by_id WHERE resolved_ms IS NULL'
    this.#newest = alerts.select('WHERE id < ? ORDER BY id DESC LIMIT ?')
    this.#newestOpen = alerts.select(`${open} AND id < ? ORDER BY id DESC LIMIT ?`)
    this.#open = alerts.select(`${open} AND id > ? ORDER BY id LIMIT ?`)
    this.#openOfNetwork = alerts.select(OPEN_ABOUT_NETWORK)
    // `mails` counts the mails due and `mailed` those sent.
    // Here and below, always-true bounds like `id > 0` make SQLite use an index search instead of a scan.
    this.#toMail = alerts.select(
      'INDEXED BY alerts_to_mail WHERE mailed < mails AND id > 0 ORDER BY id LIMIT ?',
    )
    this.#openCount = alerts.prepareCount(`${open} AND id > 0`)
    this.#resolvedCount = alerts.prepareCount('INDEXED BY alerts_by_end WHERE resolved_ms > -1')
    const ofVrf = 'INDEXED BY alerts_by_vrf WHERE vrf_id = ? AND kind != ?'
    this.#countOfVrf = alerts.prepareCount(ofVrf)
    this.#openCountOfVrf = alerts.prepareCount(`${ofVrf} AND resolved_ms IS NULL`)
  }

  /** Returns ids below `afterId`; 0 starts from the newest. */
  alertPage({ open }: { readonly open: boolean }, { afterId, limit }: PageRequest): Alert[] {
    const select = open ? this.#newestOpen : this.#newest
    return select.all(afterId === 0 ? Number.MAX_SAFE_INTEGER : afterId, limit)
  }

  /** Newest first. Each page shows the state when it is read. */
  *alerts(filter: { readonly open: boolean }): Generator<Alert> {
    for (let afterId: number | undefined = 0; afterId !== undefined;) {
      const page = this.alertPage(filter, { afterId, limit: PAGE_ROWS })
      yield* page
      afterId = page[PAGE_ROWS - 1]?.id
    }
  }

  openAlertPage({ afterId, limit }: PageRequest): Alert[] {
    return this.#open.all(afterId, limit)
  }

  openAlertsOf(networkId: number): Alert[] {
    return this.#openOfNetwork.all(networkId)
  }

  alertsToMail(limit: number): Alert[] {
    return this.#toMail.all(limit)
  }

  /** Scans an index, at about 50 ns per alert. For a VRF it reads the rows too. */
  alertCount({ open, vrf }: AlertCountFilter): number {
    if (vrf !== undefined) {
      const count = open ? this.#openCountOfVrf : this.#countOfVrf
      return count(vrf.id, alertKinds.codeOf(vrf.exceptKind))
    }
    const openCount = this.#openCount()
    return open ? openCount : openCount + this.#resolvedCount()
  }
}
