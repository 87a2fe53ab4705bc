// The records that one zone has under a name. The DNS server and the record sets of the API both read them here, so
// they cannot disagree. An instance serves one question, whose work it limits.
import {
  type Allocation,
  cidrOfReverseName,
  isReverseName,
  isSingleAddress,
  keyOfName,
  overrulesPtr,
  PUBLISHERS_MAX,
  type Publisher,
  recordsOf,
  recordText,
  ttlOfSet,
  type Zone,
  type ZoneEntry,
} from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import { allocationAt } from '../addresses/addresses.js'

export class NameRecords {
  /** The names at or below which allocations or records were looked for. */
  readonly lookedAt: string[] = []
  #candidateCount = 0

  constructor(
    protected readonly reads: Reads,
    protected readonly zone: Zone,
  ) {}

  /** If not, allocations were left unread, and nothing may be denied. */
  get isComplete(): boolean {
    return this.#candidateCount <= PUBLISHERS_MAX
  }

  /** Of all types, each once, but without the SOA and NS records that come from the zone's settings. */
  recordsAt(name: string): ZoneEntry[] {
    this.note(name)
    const entered = [...this.reads.names.recordsNamed(keyOfName(name))]
    if (entered[0]?.type === 'CNAME') return entered
    const records: ZoneEntry[] = [...entered]
    const hosts = [...this.published(this.candidates(name))].filter(
      record => record.name === name && !(record.type === 'PTR' && entered.some(overrulesPtr)),
    )
    if (records.length + hosts.length < 2) return [...records, ...hosts]
    for (const type of new Set(hosts.map(record => record.type))) {
      const isOfType = (record: ZoneEntry) => record.type === type
      const set = hosts.filter(isOfType)
      const ttl = ttlOfSet(this.zone, entered.filter(isOfType), set)
      records.push(...set.map(record => ({ ...record, ttl })))
    }
    return [...new Map(records.map(record => [recordText(record), record])).values()]
  }

  /** The highest NS records between the zone's top and the name, both left out. */
  delegationAbove(name: string): ZoneEntry[] {
    const hasNoneBetween = name.indexOf('.') + 1 + this.zone.name.length >= name.length
    if (hasNoneBetween) return []
    const { names } = this.reads
    let key = keyOfName(this.zone.name)
    for (const label of name.slice(0, -key.length).split('.').slice(1, -1).reverse()) {
      key = `${key}.${label}`
      const ns = [...names.recordsNamed(key)].filter(({ type }) => type === 'NS')
      if (ns.length > 0) return ns
      const [below] = names.recordsBelow(key)
      if (below === undefined) break
    }
    return []
  }

  protected note(name: string): void {
    if (!this.lookedAt.includes(name)) this.lookedAt.push(name)
  }

  protected candidates(name: string): readonly Publisher[] {
    if (isReverseName(this.zone.name)) return this.hostsAtAddress(name)
    return this.reads.publishersNamed(keyOfName(name), this.shortNameOf(name))
  }

  protected hostsAtAddress(name: string): Allocation[] {
    const cidr = cidrOfReverseName(name)
    if (cidr === null || !isSingleAddress(cidr)) return []
    const address = { family: cidr.family, value: cidr.first }
    const allocation = allocationAt(this.reads, this.zone.vrfId, address)
    return allocation === null ? [] : [allocation]
  }

  /** Directly below the zone, the host name may be the bare label. */
  protected shortNameOf(name: string): string | null {
    const label = name.slice(0, -this.zone.name.length - 1)
    return label === '' || label.includes('.') ? null : label
  }

  protected *published(candidates: Iterable<Publisher>): Iterable<ZoneEntry> {
    for (const allocation of candidates) {
      this.#candidateCount += 1
      if (!this.isComplete) return
      // Callers have looked for a CNAME before.
      yield* recordsOf(allocation, this.reads.zones(), () => false)
    }
  }
}
