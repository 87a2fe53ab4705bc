// Looks at what the ledger has beside a zone file, as an imported zone is to answer as its file does and no more.
import {
  type Allocation,
  cidrOfReverseName,
  claimText,
  type DnsRecord,
  isReverseName,
  isUnpublished,
  type Zone,
} from '../../../ledger/index.js'
import { addressFrom } from '../../address-from.js'
import { type Clause, uncoded } from '../../clauses/clause.js'
import type { PackedRows } from '../../packed-rows.js'
import { type AddressItem, emptyAddress, type ItemRow, type ZoneItem } from '../../rows.js'
import { isLease } from '../addresses/dynamic-addresses.js'
import type { PlannedRow } from '../types.js'
import { plannedRow, withNote } from '../verdict.js'
import { markOf, ptrNameOf } from './planned-zones.js'
import { fieldsVerdict, type ZoneHostPlanner } from './zone-hosts.js'

const NAMED_IN_NOTE_MAX = 10

/** Counts names, and keeps the first. */
class Tally {
  readonly #names: string[] = []
  #count = 0

  constructor(readonly title: string) {}

  add(name: string): void {
    if (++this.#count <= NAMED_IN_NOTE_MAX) this.#names.push(name)
  }

  get notes(): Clause[] {
    const names = this.#names.join(', ') + (this.#count > NAMED_IN_NOTE_MAX ? ' …' : '')
    return this.#count === 0 ? [] : [uncoded(`${this.title}: ${this.#count} (${names}).`)]
  }
}

export class ZoneSurplus {
  /** Of the zone file's zone. */
  #row: ItemRow | null = null

  constructor(readonly hosts: ZoneHostPlanner) {}

  /** Before any address is planned: finds out which of their reverse zones came from a file. */
  *begin(zoneRow: ItemRow, rows: PackedRows): Generator<null> {
    this.#row = zoneRow
    const { stored } = this.hosts.zones
    const hasReverse = stored.all().some(({ name }) => isReverseName(name))
    if (!hasReverse || isReverseName((zoneRow.item as ZoneItem).zone)) return
    const seen = new Set<Zone>()
    for (const [, { item }] of rows.ofType('address')) {
      yield null
      const { family, value: first } = addressFrom((item as AddressItem).ip)
      const zone = stored.longestFor(ptrNameOf({ family, first }))
      if (zone === null || seen.has(zone)) continue
      seen.add(zone)
      if (yield* this.#isFromFile(zone)) this.hosts.closedZones.add(zone.name)
    }
  }

  /** After the last row: marks the hosts whose PTR the file lacks. @returns notes on what else answers */
  *finish(): Generator<PlannedRow | null, Clause[]> {
    const { zones, records, addedPtrs } = this.hosts
    const { deleted } = this.hosts.dynamic.clients.records
    const item = this.#row?.item as ZoneItem | undefined
    const zone = item && zones.planned.byName(item.zone)
    // A part of a zone says nothing about the rest.
    if (!zone || item.serial === undefined) return []
    const ofHosts = new Tally(`Hosts here that make ${zone.name} answer more than the file`)
    const ofRecords = new Tally(`Records of ${zone.name} that the file lacks, and that stay`)
    const ofPtrs = new Tally('Reverse zones that get PTR records from the hosts of this file')
    for (const host of zones.state.hostsAround(zone)) yield this.#visit(zone, host, ofHosts)
    for (const { id, name, type } of this.#recordsOf(zone)) {
      if (!records.inFile.has(id) && !deleted.has(id)) ofRecords.add(`${name} ${type}`)
      yield null
    }
    for (const name of addedPtrs.keys()) ofPtrs.add(name)
    return [...ofHosts.notes, ...ofRecords.notes, ...ofPtrs.notes]
  }

  #visit(zone: Zone, host: Allocation, surplus: Tally): PlannedRow | null {
    const { zones, records, inFile, merger } = this.hosts
    if (inFile.has(host.id) || host.kind !== 'address' || !host.hostname) return null
    const published = zones.publishedBy(host).find(record => record.zone === zone)
    if (isReverseName(zone.name)) {
      const name = ptrNameOf(host)
      if (zones.planned.longestFor(name) !== zone || isUnpublished(host)) return null
      if (records.has(name, 'PTR') || records.has(name, 'CNAME')) return null
      // A short name gives no PTR yet, but would once its forward zone is there.
      // The hosts of a DHCP configuration or a hosts file have a PTR, as they would if their file came later.
      const isOfOtherFile = (host.details?.nameFrom ?? 'zone') !== 'zone'
      const mayMark = merger.mode !== 'keep' && !isLease(host) && !isOfOtherFile
      if (markOf(host) === undefined && mayMark) {
        const item = { ...emptyAddress, ip: claimText(host) }
        const verdict = fieldsVerdict(host, { dns_only: 'address' })
        const why = uncoded(`the file has no PTR record for ${host.hostname}`)
        return plannedRow({ ...(this.#row as ItemRow), item, notes: [] }, withNote(verdict, why))
      }
    }
    if (published !== undefined && !records.has(published.name, 'CNAME'))
      surplus.add(published.name)
    return null
  }

  *#isFromFile(zone: Zone): Generator<null, boolean> {
    const { state, stored } = this.hosts.zones
    for (const { type } of this.#recordsOf(zone)) {
      if (type === 'PTR') return true
      yield null
    }
    for (const host of cidrOfReverseName(zone.name) === null ? [] : state.hostsAround(zone)) {
      if (markOf(host) !== undefined && stored.longestFor(ptrNameOf(host)) === zone) return true
      yield null
    }
    return false
  }

  #recordsOf(zone: Zone): Iterable<DnsRecord> {
    return zone.id < 0 ? [] : this.hosts.zones.state.recordsOf(zone)
  }
}
