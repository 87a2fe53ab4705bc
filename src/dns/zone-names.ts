// What one zone has under a name, read from the state. Lives for one question, whose work it limits.
import {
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
} from '../ledger/index.js'
import { allocationAt, type Reads } from '../service/index.js'
import { nsOf, type ResourceRecord, soaOf } from './wire.js'

export class ZoneNames {
  /** The names at or below which allocations or records were looked for. */
  readonly lookedAt: string[] = []
  #candidateCount = 0

  constructor(
    private readonly reads: Reads,
    private readonly zone: Zone,
  ) {}

  /** If not, allocations were left unread, and nothing may be denied. */
  get isComplete(): boolean {
    return this.#candidateCount <= PUBLISHERS_MAX
  }

  /** Of all types, each once. */
  recordsAt(name: string): ResourceRecord[] {
    this.#note(name)
    const entered = [...this.reads.names.recordsNamed(keyOfName(name))]
    if (entered[0]?.type === 'CNAME') return entered
    const records: ResourceRecord[] = [...entered]
    if (name === this.zone.name) records.unshift(...nsOf(this.zone), soaOf(this.zone))
    const hosts = [...this.#published(this.#candidates(name))].filter(
      record => record.name === name && !(record.type === 'PTR' && entered.some(overrulesPtr)),
    )
    if (records.length + hosts.length < 2) return [...records, ...hosts]
    for (const type of new Set(hosts.map(record => record.type))) {
      const isOfType = (record: ResourceRecord) => record.type === type
      const set = hosts.filter(isOfType)
      const ttl = ttlOfSet(this.zone, entered.filter(isOfType), set)
      records.push(...set.map(record => ({ ...record, ttl })))
    }
    return [...new Map(records.map(record => [recordText(record), record])).values()]
  }

  /** The highest NS records between the zone's top and the name, both left out. */
  delegationAbove(name: string): ResourceRecord[] {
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

  /** Only for servers that are themselves delegated: any other a resolver can ask us for. */
  glueOf(ns: readonly ResourceRecord[]): ResourceRecord[] {
    return ns
      .filter(({ data }) => this.reads.zones().longestFor(data)?.id === this.zone.id)
      .flatMap(({ data }) => {
        const records = data === this.zone.name ? [] : this.recordsAt(data)
        const isCut = records.some(({ type }) => type === 'NS')
        return isCut || this.delegationAbove(data).length > 0 ? records : []
      })
      .filter(({ type }) => type === 'A' || type === 'AAAA')
  }

  /** Such a name exists even without records: denying it would deny all below it (RFC 8020). */
  hasBelow(name: string): boolean {
    const cidr = isReverseName(name) ? cidrOfReverseName(name) : null
    if (cidr !== null && !isSingleAddress(cidr)) return true
    const [key, suffix] = [keyOfName(name), `.${name}`]
    this.#note(name)
    const [entered] = this.reads.names.recordsBelow(key)
    if (entered !== undefined) return true
    for (const record of this.#published(this.reads.names.claimsBelow(key)))
      if (record.name.endsWith(suffix)) return true
    return this.reads.zones().hasZoneBelow(name)
  }

  /** The `*` child of the closest ancestor that exists (RFC 4592). @param name does not exist */
  wildcardFor(name: string): string {
    let ancestor = this.zone.name
    // From the top, so that a long name that does not exist costs no more than a short one.
    for (const label of name.slice(0, -ancestor.length).split('.').slice(1, -1).reverse()) {
      const child = `${label}.${ancestor}`
      if (!this.hasBelow(child) && this.recordsAt(child).length === 0) break
      ancestor = child
    }
    return `*.${ancestor}`
  }

  #note(name: string): void {
    if (!this.lookedAt.includes(name)) this.lookedAt.push(name)
  }

  #candidates(name: string): readonly Publisher[] {
    const { reads, zone } = this
    if (isReverseName(zone.name)) {
      const cidr = cidrOfReverseName(name)
      if (cidr === null || !isSingleAddress(cidr)) return []
      const allocation = allocationAt(reads, zone.vrfId, { family: cidr.family, value: cidr.first })
      return allocation === null ? [] : [allocation]
    }
    // Directly below the zone, the host name may be the bare label.
    const label = name.slice(0, -zone.name.length - 1)
    return reads.publishersNamed(
      keyOfName(name),
      label === '' || label.includes('.') ? null : label,
    )
  }

  *#published(candidates: Iterable<Publisher>): Iterable<ResourceRecord> {
    for (const allocation of candidates) {
      this.#candidateCount += 1
      if (!this.isComplete) return
      // Callers have looked for a CNAME before.
      yield* recordsOf(allocation, this.reads.zones(), () => false)
    }
  }
}
