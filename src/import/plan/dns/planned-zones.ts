// The zones as they will be after the rows of an import so far, and what hosts publish in them.
import {
  type Allocation,
  addressBits,
  type DnsRecord,
  dnsOnlyOf,
  keyOfName,
  type PublishedRecord,
  type Publisher,
  type RecordData,
  type Refusal,
  recordsOf,
  recordText,
  reverseNameOf,
  ZONES_MAX,
  type Zone,
  ZoneTable,
  type ZoneView,
} from '../../../ledger/index.js'
import { excerptOf } from '../../cells/field-limits.js'
import { clause, uncoded } from '../../clauses/clause.js'
import type { PlanningState } from '../types.js'
import { refused, type Verdict } from '../verdict.js'

/** A name with so many records is read once, and not for each row that has it. */
const CROWDED_RECORDS = 16

/** The records of one name. */
class StoredRecords {
  readonly #byText = new Map<string, DnsRecord>()
  readonly #firstByType = new Map<string, DnsRecord>()

  constructor(readonly all: readonly DnsRecord[]) {
    for (const record of all) {
      this.#byText.set(recordText(record), record)
      if (!this.#firstByType.has(record.type)) this.#firstByType.set(record.type, record)
    }
  }

  same(record: RecordData): DnsRecord | undefined {
    return this.#byText.get(recordText(record))
  }

  firstOf(type: string): DnsRecord | undefined {
    return this.#firstByType.get(type)
  }
}

export class PlannedZones {
  /** As they are before the import. */
  readonly stored: ZoneView
  readonly #planned: ZoneTable
  #visible: ZoneTable | null = null
  /** Stand-ins for the ids of the VRFs that the import creates. */
  readonly #newVrfIds = new Map<string, number>()
  /** By zone id and name. */
  readonly #crowded = new Map<string, StoredRecords>()

  constructor(readonly state: PlanningState) {
    this.stored = ZoneTable.of(state.zones())
    this.#planned = ZoneTable.of(this.stored.all())
  }

  get planned(): ZoneView {
    return this.#planned
  }

  /** The planned zones, with only the networks that the caller may see. */
  get visible(): ZoneView {
    this.#visible ??= ZoneTable.of(this.#planned.all().map(zone => this.#visiblePart(zone)))
    return this.#visible
  }

  put(zone: Zone): void {
    this.#planned.put(zone)
    this.#visible?.put(this.#visiblePart(zone))
  }

  #visiblePart(zone: Zone): Zone {
    return { ...zone, networks: this.state.zoneNetworks(zone) }
  }

  vrfIdOf(name: string): number {
    if (!this.#newVrfIds.has(name)) this.#newVrfIds.set(name, -1 - this.#newVrfIds.size)
    return this.state.vrfIdOf(name) ?? (this.#newVrfIds.get(name) as number)
  }

  /** Those that are stored. */
  recordsAt({ id }: Zone, name: string): StoredRecords {
    const key = `${id} ${name}`
    const known = this.#crowded.get(key)
    if (known !== undefined) return known
    const named = id < 0 ? [] : [...this.state.names().recordsNamed(keyOfName(name))]
    const records = new StoredRecords(named.filter(one => one.zoneId === id))
    if (named.length >= CROWDED_RECORDS) this.#crowded.set(key, records)
    return records
  }

  publishedBy(host: Publisher, zones: ZoneView = this.planned): PublishedRecord[] {
    return recordsOf(host, zones, name => {
      const zone = zones.longestFor(name)
      return zone !== null && this.recordsAt(zone, name).firstOf('CNAME') !== undefined
    })
  }
}

/** An import gives a zone the serial of its file. So does a restore, after which every zone counts as imported. */
export function isFromFile(zone: Zone): boolean {
  return zone.serialOffset !== undefined
}

export function ptrNameOf({ family, first }: Pick<Allocation, 'family' | 'first'>): string {
  return reverseNameOf({ family, first, prefixLength: addressBits(family) })
}

export function markOf(host: Allocation | null): ReturnType<typeof dnsOnlyOf> {
  return host === null ? undefined : dnsOnlyOf(host)
}

export function refusedFor(refusal: Refusal): Verdict {
  if (refusal.code === 'invalid')
    return refused(
      uncoded(`its ${refusal.field} '${excerptOf(`${refusal.value}`)}' ${refusal.reason}`),
    )
  if (refusal.code === 'zone-network-taken')
    return refused(clause('row-zone-network-taken', { name: refusal.name, cidr: refusal.cidr }))
  return refused(clause('row-too-many-zones', { n: ZONES_MAX }))
}
