// The zones. Each named allocation advances one or two serials, so those wait in memory and are written once a commit.
import { type Zone, ZoneTable, type ZoneView } from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import { RecordReader, RecordTable } from '../records/record-table.js'
import { storedTables } from '../records/stored-tables.js'

/**
 * Reads the zones that decide what is published at or below a name, for threads that have no ledger. Most zones of a
 * large plan are reverse zones, and those matter only if they lie above or below the name.
 */
export function readZonesRelevantTo(db: Database, name: string): ZoneView {
  const relevant = new RecordReader(db, storedTables.zones).select<[string, string]>(
    `WHERE (substr(name, -13) != '.in-addr.arpa' AND substr(name, -9) != '.ip6.arpa')
        OR instr(?, name) > 0 OR instr(name, ?) > 0`,
  )
  return ZoneTable.of(relevant.all(name, `.${name}`))
}

export class ZoneRows extends RecordTable<Zone> {
  readonly #setChanged: Statement<[changed: number, id: number]>
  /** Zone id → the `changed` that its row lacks. */
  readonly #waiting = new Map<number, number>()
  /** The zone of each edit of `#waiting` since the last flush. */
  readonly #editedIds: number[] = []
  /** What those edits replaced. An array of pairs would give the garbage collector two objects for each allocation. */
  readonly #replaced: (number | undefined)[] = []

  constructor(db: Database) {
    super(db, storedTables.zones)
    this.#setChanged = db.prepare('UPDATE zones SET changed = ? WHERE id = ?')
  }

  override byKey(id: number): Zone | null {
    const zone = super.byKey(id)
    return zone && this.#withSerial(zone)
  }

  override all(): Zone[] {
    return super.all().map(zone => this.#withSerial(zone))
  }

  override save(zone: Zone): void {
    this.setWaiting(zone.id, undefined)
    super.save(zone)
  }

  override delete(id: number): void {
    this.setWaiting(id, undefined)
    super.delete(id)
  }

  /** @param changed undefined if the row is up to date */
  setWaiting(id: number, changed: number | undefined): void {
    this.#editedIds.push(id)
    this.#replaced.push(this.#waiting.get(id))
    this.#put(id, changed)
  }

  /** A place to which `rollBackTo` can return, until the next flush. */
  get mark(): number {
    return this.#replaced.length
  }

  rollBackTo(mark: number): void {
    for (const id of this.#editedIds.splice(mark).reverse()) this.#put(id, this.#replaced.pop())
  }

  /** Call before each commit. */
  flush(): void {
    for (const [id, changed] of this.#waiting) this.#setChanged.run(changed, id)
    this.#waiting.clear()
    this.#editedIds.length = 0
    this.#replaced.length = 0
  }

  #put(id: number, changed: number | undefined): void {
    if (changed === undefined) this.#waiting.delete(id)
    else this.#waiting.set(id, changed)
  }

  #withSerial(zone: Zone): Zone {
    return { ...zone, changed: this.#waiting.get(zone.id) ?? zone.changed }
  }
}
