// The names that the old DHCP server wrote into a zone for its clients. As records they would stay for ever, and point
// to strangers, so in a range they are left out or deleted: here a lease publishes its client's name itself.
//
// The server puts a marker beside such a name: a DHCID record, or dhcpd's older TXT. dhcpd puts none beside the PTR. So
// the marker is kept until the reverse zone has come, which could not tell its clients' PTRs otherwise.
import { type DnsRecord, isReverseName } from '../../../ledger/index.js'
import { addressFrom } from '../../address-from.js'
import { clause } from '../../clauses/clause.js'
import type { PackedRows } from '../../packed-rows.js'
import type { AddressItem, ItemRow, RecordItem } from '../../rows.js'
import type { PlannedRow } from '../types.js'
import type { AddressRecords } from './address-records.js'
import { isFromFile, type PlannedZones, ptrNameOf } from './planned-zones.js'

/** An address in a VRF. */
export type Spot = { readonly vrf: string; readonly address: bigint }

export const CLIENT_NAME = clause('row-client-name')
const DELETED = clause('row-client-name-deleted')
/** The kind of the client's identity, and its MD5 hash. */
const TXT_MARKER = /^"?[0-3][\da-f]{33}"?$/

const isMarker = (type: string, text: string): boolean =>
  type === 'DHCID' || (type === 'TXT' && TXT_MARKER.test(text))
/** Whether a DHCP server wrote the record to mark the name beside it as a client's. */
export const isDhcpMarker = ({ type, data }: Pick<DnsRecord, 'type' | 'data'>): boolean =>
  isMarker(type, data)
const isMarkerRow = ({ recordType, data, strings }: RecordItem): boolean =>
  isMarker(recordType, strings ?? data)

export class ClientNames {
  /** The names that have a marker in the file. */
  readonly #markedInFile = new Set<string>()
  /** Those of them whose marker is not needed. */
  readonly #settled = new Set<string>()
  readonly zones: PlannedZones

  constructor(readonly records: AddressRecords) {
    this.zones = records.zones
  }

  /** Before the rows of a zone file, in which a marker may stand before its address. */
  *begin(rows: PackedRows, vrf: string, isDynamic: (spot: Spot) => boolean): Generator<null> {
    for (const [, { item }] of rows.ofType('record')) {
      const record = item as RecordItem
      if (isMarkerRow(record)) this.#markedInFile.add(record.fullName.toLowerCase())
      yield null
    }
    for (const [, { item }] of rows.ofType('address')) {
      yield null
      const { ip, dns } = item as AddressItem
      const { family, value: address } = addressFrom(ip)
      const spot = { vrf, address }
      if (dns === undefined || family !== 4 || !isDynamic(spot)) continue
      yield* this.records.load()
      if (dns.reverseName !== undefined) this.#settled.add(dns.reverseName)
      else
        for (const name of dns.names.map(one => one.name.toLowerCase()))
          if (this.#hasSeenPtr(spot, name)) this.#settled.add(name)
    }
  }

  isNeedlessMarker(item: RecordItem): boolean {
    return isMarkerRow(item) && this.#settled.has(item.fullName.toLowerCase())
  }

  isMarked(name: string): boolean {
    return this.#markedInFile.has(name) || this.#recordsNamed(name).some(isDhcpMarker)
  }

  /** Whether the old server wrote the address's PTR to this name. */
  isClientPtr({ vrf, address }: Spot, name: string): boolean {
    const ptrName = ptrNameOf({ family: 4, first: address })
    const hasOwnMarker = this.records.at(vrf, address).some(isDhcpMarker)
    return hasOwnMarker || this.#markedInFile.has(ptrName) || this.isMarked(name)
  }

  /**
   * Once both zones have come, no marker is left. A PTR that a later file adds in a range is then a client's, unless
   * the forward zone has its name for good.
   */
  isLaterClientPtr(spot: Spot, name: string): boolean {
    const forward = this.zones.stored.longestFor(name)
    const isStored = this.records
      .at(spot.vrf, spot.address)
      .some(one => one.name === name || one.data === name)
    return forward !== null && isFromFile(forward) && this.#hasReverseZone(spot) && !isStored
  }

  /** Deletes the stored records that the old server wrote for the clients of a dynamic address. */
  *forgetAll(parsed: ItemRow, spot: Spot): Generator<PlannedRow> {
    const ofType = (type: string) => this.records.at(spot.vrf, spot.address, type)
    const names = [
      ...ofType('A').flatMap(({ name }) => (this.isMarked(name) ? name : [])),
      ...ofType('PTR').flatMap(({ data }) => (this.isClientPtr(spot, data) ? data : [])),
    ]
    for (const name of new Set(names)) yield* this.forget(parsed, spot, name)
  }

  /** Likewise for one name. @param hasPtr the file has its PTR */
  *forget(parsed: ItemRow, spot: Spot, name: string, hasPtr = false): Generator<PlannedRow> {
    const isSettled = hasPtr || this.#hasSeenPtr(spot, name)
    const markers = isSettled ? this.#recordsNamed(name).filter(isDhcpMarker) : []
    const ofAddress = this.records
      .at(spot.vrf, spot.address)
      .filter(one => one.name === name || one.data === name || isDhcpMarker(one))
    yield* this.records.delete(parsed, [...ofAddress, ...markers], DELETED)
  }

  #hasSeenPtr(spot: Spot, name: string): boolean {
    const ptrs = this.records.at(spot.vrf, spot.address, 'PTR')
    return this.#hasReverseZone(spot) || ptrs.some(({ data }) => data === name)
  }

  #hasReverseZone({ address }: Spot): boolean {
    const zone = this.zones.stored.longestFor(ptrNameOf({ family: 4, first: address }))
    return zone !== null && isReverseName(zone.name) && isFromFile(zone)
  }

  #recordsNamed(name: string): readonly DnsRecord[] {
    const zone = this.zones.stored.longestFor(name)
    return zone === null ? [] : this.zones.recordsAt(zone, name).all
  }
}
