// What scanners and DHCP servers saw on the wire. These rows have no history.

import type { Span } from '../../core/access/places.js'
import { address, count, maybe, oneOf, text, time } from '../../declarations/field.js'
import type { NameOf } from '../../declarations/name-codes.js'
import { families, sightingSources } from '../../declarations/names.js'
import { type RecordOf, record } from '../../declarations/record.js'
import type { Address } from '../../space/address/address-text.js'

export type SightingSource = NameOf<typeof sightingSources>

/** The latest of one address. It belongs to no network, so it stays when networks are split or merged. */
export const Sighting = record({
  vrfId: count,
  family: oneOf(families),
  address,
  mac: maybe(text),
  source: oneOf(sightingSources),
  firstSeenMs: time,
  /** Exact to an hour. */
  seenMs: time,
})
export type Sighting = RecordOf<typeof Sighting>

/** When scans covered the whole network, as it is now. */
export const Scan = record({ networkId: count, firstScanMs: time, lastScanMs: time })
export type Scan = RecordOf<typeof Scan>

export interface SightingReads {
  at(vrfId: number, address: Address): Sighting | null
  /** In address order. */
  page(vrfId: number, span: Span, limit: number): Sighting[]
  scan(networkId: number): Scan | null
  /** In the order of their networks' ids. */
  scans(): Scan[]
  /** Those last seen before the time, oldest first, then in the order of their keys. */
  seenBefore(timeMs: number, limit: number): Sighting[]
  /** Ids of the network's active discovered reservations, in address order. */
  discovered(networkId: number, limit: number): number[]
  /** Ids of the active discovered reservations that are silent, by network id and address. */
  silent(limit: number): number[]
  /** The addresses of the network's active discovered reservations that were last seen with the MAC, ascending. */
  discoveredWithMac(networkId: number, mac: string, limit: number): bigint[]
}

export type ScannedFilter = { readonly sinceMs: number; readonly trustsSnmp: boolean }

export interface SightingRows extends SightingReads {
  /** False only if `scanned` would find nothing, so that a plan without scans needs no query. */
  readonly mayHaveScanned: boolean
  /** The addresses that a scanner has seen at or after `sinceMs`, ascending. A DHCP server is no scanner. */
  scanned(vrfId: number, span: Span, filter: ScannedFilter, limit: number): bigint[]
  /** Up to `limit`. */
  count(vrfId: number, span: Span, limit: number): number
  /** Adds the row, or replaces that of the same address. */
  save(sighting: Sighting): void
  delete(sighting: Sighting): void
  deleteVrf(vrfId: number): void
  /** They replace those of the same addresses in the other VRF. */
  move(span: Span, vrfIds: { readonly from: number; readonly to: number }): void
  capTimes(latestMs: number): void
}
