// What the names of one zone had at two revisions, from their present and the changes since the first.
import {
  type Change,
  type Image,
  isReverseName,
  keyOfName,
  nameKeyOf,
  overrulesPtr,
  recordsOf,
  recordText,
  transferFaultOf,
  ttlOfSet,
  type Zone,
  type ZoneView,
} from '../../ledger/index.js'
import { valueAt } from '../../lib/index.js'
import { publisherOf, type Reads, recordOf } from '../../service/index.js'
import type { ResourceRecord } from '../wire.js'
import type { Difference } from './difference.js'

type Source = 'entered' | 'hosts'
/** A record that began or ended. A host's is as it would be without any record that hides it. */
type Event = {
  readonly revision: number
  readonly source: Source
  readonly record: ResourceRecord
  readonly begins: boolean
}
/** By `recordText`. */
type Contents = { readonly [Of in Source]: Map<string, ResourceRecord> }

export class NameHistories {
  /** Oldest first. */
  readonly #events = new Map<string, Event[]>()
  /** Those that changed between the two revisions, and are not taken yet. */
  readonly #due = new Set<string>()
  /** The keys of the host names in the changes so far. */
  readonly #hostKeys = new Set<string | null>()
  #isReliable = true

  constructor(
    private readonly zone: Zone,
    private readonly since: number,
  ) {}

  /**
   * False if a zone was added or deleted whose first label a host had as its name. That decides whether the host had a
   * PTR record, but the ledger raises the floor only for hosts that still have the name.
   */
  get isReliable(): boolean {
    return this.#isReliable
  }

  /** Call it for each change after `since`, in order. */
  add({ entity, revision, before, after }: Change, zones: ZoneView): void {
    const addsOrDeletesZone = entity === 'zone' && (before === null || after === null)
    if (addsOrDeletesZone && isReverseName(this.zone.name)) {
      const [label = ''] = String((before ?? after)?.name).split('.', 1)
      if (this.#hostKeys.has(label)) this.#isReliable = false
    }
    if (entity !== 'record' && entity !== 'allocation') return
    const source = entity === 'record' ? 'entered' : 'hosts'
    for (const [image, begins] of [
      [before, false],
      [after, true],
    ] as const) {
      if (typeof image?.hostname === 'string') this.#hostKeys.add(nameKeyOf(image.hostname))
      const record = image && this.#recordIn(image, source, zones)
      if (!record) continue
      valueAt(this.#events, record.name, []).push({ revision, source, record, begins })
      if (revision <= this.zone.changed) this.#due.add(record.name)
    }
  }

  takeNames(limit: number): string[] {
    const names: string[] = []
    for (const name of this.#due) {
      this.#due.delete(name)
      if (names.push(name) === limit) break
    }
    return names
  }

  /** @param reads the state after the last change that was added @returns null if too many hosts have the name to tell */
  differenceAt(name: string, reads: Reads): Difference | null {
    const events = this.#events.get(name) ?? []
    const hosts = reads.plan.hostsAt(this.zone, name)
    const byText = (records: Iterable<ResourceRecord>) =>
      new Map(Array.from(records, record => [recordText(record), record]))
    const contents = {
      entered: byText(reads.names.recordsNamed(keyOfName(name))),
      hosts: byText(hosts.records),
    }
    // The hosts that are left unread stay as they were, unless a record or a TTL bears on them.
    const bearsOnOthers = ({ source, record }: Event) =>
      source === 'entered' || record.ttl !== undefined
    const hasTtls = hosts.records.some(({ ttl }) => ttl !== undefined)
    if (!hosts.isComplete && (hasTtls || events.some(bearsOnOthers))) return null
    // What the events leave is there now, even if it was left unread.
    for (const { source, record, begins } of events)
      if (begins) contents[source].set(recordText(record), record)
      else contents[source].delete(recordText(record))
    takeBack(contents, events, this.zone.changed, Infinity)
    const after = this.#transferred(contents)
    takeBack(contents, events, this.since, this.zone.changed)
    const before = this.#transferred(contents)
    return { deleted: missingFrom(after, before), added: missingFrom(before, after) }
  }

  #recordIn(image: Image, source: Source, zones: ZoneView): ResourceRecord | null {
    if (source === 'entered') return image.zone_id === this.zone.id ? recordOf(image) : null
    const publisher = publisherOf(image)
    const all = publisher === null ? [] : recordsOf(publisher, zones, () => false)
    return all.find(({ zone }) => zone.id === this.zone.id) ?? null
  }

  /** As a whole transfer has them, by their text and TTL. */
  #transferred({ entered, hosts }: Contents): Map<string, ResourceRecord> {
    const records = [...entered.values()]
    const isHidden = (host: ResourceRecord) =>
      entered.has(recordText(host)) ||
      records.some(host.type === 'PTR' ? overrulesPtr : ({ type }) => type === 'CNAME')
    const shown = records.filter(record => transferFaultOf(record) === null)
    for (const type of new Set(Array.from(hosts.values(), host => host.type))) {
      const isOfType = (record: ResourceRecord) => record.type === type
      const set = [...hosts.values()].filter(isOfType)
      const ttl = ttlOfSet(this.zone, records.filter(isOfType), set)
      for (const { name, data } of set.filter(host => !isHidden(host)))
        shown.push({ name, type, data, ...(ttl !== undefined && { ttl }) })
    }
    const keyOf = (record: ResourceRecord) => `${record.ttl ?? this.zone.ttl} ${recordText(record)}`
    return new Map(shown.map(record => [keyOf(record), record]))
  }
}

/** Undoes the events after `revision`, up to `last`. */
function takeBack(
  contents: Contents,
  events: readonly Event[],
  revision: number,
  last: number,
): void {
  for (const event of events.toReversed()) {
    if (event.revision <= revision || event.revision > last) continue
    const { source, record, begins } = event
    if (begins) contents[source].delete(recordText(record))
    else contents[source].set(recordText(record), record)
  }
}

function missingFrom(
  others: ReadonlyMap<string, ResourceRecord>,
  records: ReadonlyMap<string, ResourceRecord>,
): ResourceRecord[] {
  return [...records].flatMap(([key, record]) => (others.has(key) ? [] : record))
}
