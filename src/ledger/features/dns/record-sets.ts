// The records that one command works on. A name may have thousands, so it is read once however many steps touch it.
// All writes of records go through here, which keeps what was read true.

import { valueAt } from '../../../lib/index.js'
import type { CommandContext } from '../../core/command-context.js'
import { oncePerCommand, spendReads } from '../../core/read-budget.js'
import { recordText } from './data/record-data.js'
import type { DnsRecord, RecordBrief } from './entities.js'
import type { RecordTerms } from './record-terms.js'

/** The records of one name. */
export class NamedRecords {
  readonly #byText = new Map<string, RecordBrief>()
  /** By type, then by id. */
  readonly #sets = new Map<string, Map<number, RecordBrief>>()

  same(terms: RecordTerms): RecordBrief | null {
    return this.#byText.get(recordText(terms)) ?? null
  }

  /** In id order. */
  all(): RecordBrief[] {
    return [...this.#byText.values()].sort((a, b) => a.id - b.id)
  }

  /** Any record but that of the id; of the type, if one is given. */
  other(exceptId: number, type?: string): RecordBrief | null {
    const records = type === undefined ? this.#byText : this.#sets.get(type)
    for (const record of records?.values() ?? []) if (record.id !== exceptId) return record
    return null
  }

  /** In id order. */
  others(exceptId: number, type: string): RecordBrief[] {
    const records = [...(this.#sets.get(type)?.values() ?? [])]
    return records.filter(({ id }) => id !== exceptId).sort((a, b) => a.id - b.id)
  }

  otherCount(exceptId: number, type: string): number {
    const set = this.#sets.get(type)
    return set === undefined ? 0 : set.size - Number(set.has(exceptId))
  }

  add(record: RecordBrief): void {
    this.#byText.set(recordText(record), record)
    valueAt(this.#sets, record.type, new Map()).set(record.id, record)
  }

  remove(record: RecordBrief): void {
    this.#byText.delete(recordText(record))
    this.#sets.get(record.type)?.delete(record.id)
  }
}

export class RecordSets {
  readonly #byNameKey = new Map<string, NamedRecords>()
  readonly #countByZone = new Map<number, number>()
  readonly #growthByZone = new Map<number, number>()

  private constructor(private readonly context: CommandContext) {}

  static of(context: CommandContext): RecordSets {
    return oncePerCommand(context, 'record sets', () => new RecordSets(context))
  }

  named(nameKey: string): NamedRecords {
    const known = this.#byNameKey.get(nameKey)
    if (known !== undefined) return known
    const named = new NamedRecords()
    const records = this.context.rows.names.briefsNamed(nameKey)
    for (const record of records) named.add(record)
    spendReads(this.context, 'names', records.length)
    this.#byNameKey.set(nameKey, named)
    return named
  }

  /** Counting reads an index entry for each record, which a record that replaces another can do without. */
  hasRoomIn(zoneId: number, max: number): boolean {
    if ((this.#growthByZone.get(zoneId) ?? 0) < 0) return true
    const count = this.#countByZone.get(zoneId) ?? this.context.rows.names.recordCount(zoneId)
    this.#countByZone.set(zoneId, count)
    return count < max
  }

  save(old: DnsRecord | null, record: DnsRecord): void {
    this.context.rows.dnsRecords.save(record)
    if (old !== null) this.#note(old, -1)
    this.#note(record, 1)
  }

  delete(record: DnsRecord): void {
    this.context.rows.dnsRecords.delete(record.id)
    this.#note(record, -1)
  }

  #note(record: DnsRecord, difference: 1 | -1): void {
    this.context.nameCache?.recordChanged(record)
    const named = this.#byNameKey.get(record.nameKey)
    if (difference === 1) named?.add(record)
    else named?.remove(record)
    const count = this.#countByZone.get(record.zoneId)
    if (count !== undefined) this.#countByZone.set(record.zoneId, count + difference)
    this.#growthByZone.set(record.zoneId, (this.#growthByZone.get(record.zoneId) ?? 0) + difference)
    this.context.state.undo.push(() => {
      this.#growthByZone.clear()
      this.#byNameKey.clear()
      this.#countByZone.clear()
    })
  }
}
