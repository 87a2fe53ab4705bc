// The stored records that are about an IPv4 address: its A records, and what its reverse name has. The files of a site
// may come in any order, so a later one must find what an earlier one could only store as a record.
import {
  type AddressRange,
  type DnsRecord,
  isReverseName,
  parseAddress,
  type Zone,
} from '../../../ledger/index.js'
import { firstAtOrAfter, valueAt } from '../../../lib/index.js'
import type { Clause } from '../../clauses/clause.js'
import { addressOfReverseName } from '../../formats/dns/reverse-names.js'
import type { ItemRow } from '../../rows.js'
import { ascending } from '../addresses/address-index.js'
import type { PlannedRow } from '../types.js'
import { changeVerdict } from '../verdict.js'
import type { PlannedZones } from './planned-zones.js'
import { recordRow } from './zone-records.js'

export class AddressRecords {
  /** By VRF id, and then by address. */
  readonly #records = new Map<number, Map<bigint, DnsRecord[]>>()
  /** By VRF id, in ascending order. */
  readonly #addresses = new Map<number, readonly bigint[]>()
  /** The ids of the records that this import deletes. */
  readonly deleted = new Set<number>()

  constructor(readonly zones: PlannedZones) {}

  /** Until this has run, no address has records. */
  *load(): Generator<null> {
    if (this.#addresses.size > 0) return
    for (const zone of this.zones.stored.all()) {
      yield null
      const ofVrf = valueAt(this.#records, zone.vrfId, new Map<bigint, DnsRecord[]>())
      for (const record of this.zones.state.recordsOf(zone)) {
        const address = parseAddress(addressTextOf(zone, record) ?? '')
        if (address?.family === 4) valueAt(ofVrf, address.value, []).push(record)
        yield null
      }
    }
    for (const [vrfId, ofVrf] of this.#records)
      this.#addresses.set(vrfId, [...ofVrf.keys()].sort(ascending))
  }

  /** Without those that this import deletes. */
  at(vrf: string, address: bigint, type?: string): DnsRecord[] {
    const all = this.#records.get(this.zones.vrfIdOf(vrf))?.get(address) ?? []
    return all.filter(
      record => (type ?? record.type) === record.type && !this.deleted.has(record.id),
    )
  }

  /** Those that have records. */
  addressesIn(vrf: string, { first, last }: AddressRange): readonly bigint[] {
    const all = this.#addresses.get(this.zones.vrfIdOf(vrf)) ?? []
    const indexOf = (value: bigint) => firstAtOrAfter(all, value, address => address)
    return all.slice(indexOf(first), indexOf(last + 1n))
  }

  /** Yields no row for a record that is deleted already. */
  *delete(parsed: ItemRow, records: readonly DnsRecord[], why: Clause): Generator<PlannedRow> {
    for (const record of records) {
      if (this.deleted.has(record.id)) continue
      this.deleted.add(record.id)
      const zone = this.zones.stored.byId(record.zoneId)?.name ?? ''
      const command = { type: 'record.delete', zone, id: record.id } as const
      yield recordRow(parsed, record, changeVerdict({ phase: 'address', command }, [], [why]))
    }
  }
}

function addressTextOf(zone: Zone, { name, type, data }: DnsRecord): string | null {
  if (isReverseName(zone.name)) return addressOfReverseName(name)
  return type === 'A' ? data : null
}
