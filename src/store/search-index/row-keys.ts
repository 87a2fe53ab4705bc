// Row ids and address keys in the search index. Each row is an occupant: an allocation, hold, reservation or gateway.
// An IPv4 row's id is `address * 128 + code`, so ids sort by address. For IPv6 the address is a column, and the ids are
// above all IPv4 ids.
import { ADDRESS_BYTES, addressToBytes, type Family } from '../../ledger/index.js'

/** Codes per address: 0 to 32 for blocks by prefix length, then the codes below, then spares for collisions. */
const CODES_PER_ADDRESS = 128
/** An allocated range of consecutive addresses. */
export const CODE_RUN = 33
export const CODE_ADDRESS = 34
export const CODE_RESERVATION = 35
export const CODE_GATEWAY = 36
/** First spare code, for nested blocks of the same size. */
export const CODE_SPARE = 37

/** IPv6 row ids start here; all lower ids are IPv4. */
export const FIRST_IPV6_ROW_ID = 2 ** 40
/** An IPv6 row id leaves space for this many kinds of occupant. */
const KINDS = 4
/** The number of size classes (see `spanClass`) reserved for each VRF and family; 0 to 128 are used. */
const CLASSES_PER_FAMILY = 256
/** The family's number (4 or 6) is used as an index, so each VRF has space for 8. */
export const CLASSES_PER_VRF = 8 * CLASSES_PER_FAMILY
const IPV4_BYTES = 4

/** An address space; addresses are unique only within a VRF. */
export type VrfAndFamily = { readonly vrfId: number; readonly family: Family }

/** @param code one of the codes above, 127 for the last id of the address */
export function ipv4Id(address: bigint, code: number): number {
  return Number(address) * CODES_PER_ADDRESS + code
}

export function lastRowIdOfAddress(address: bigint): number {
  return ipv4Id(address, CODES_PER_ADDRESS - 1)
}

/** @param ref the occupant's id in the state */
export function ipv6Id(kind: number, ref: number): number {
  return FIRST_IPV6_ROW_ID + ref * KINDS + kind
}

/** The address as a blob that sorts in address order: 4 bytes for IPv4, 16 for IPv6. */
export function addressKey(family: Family, address: bigint): Uint8Array {
  return keyAfter(0, family, address)
}

/**
 * The address's key, after `offset` bytes that the caller fills. Uses Node's buffer pool; a new typed array would have
 * to be moved off the heap for SQLite to read it.
 */
export function keyAfter(offset: number, family: Family, address: bigint): Uint8Array {
  const key = Buffer.allocUnsafe(offset + (family === 4 ? IPV4_BYTES : ADDRESS_BYTES))
  if (family === 4) key.writeUInt32BE(Number(address), offset)
  else addressToBytes(address, key.subarray(offset))
  return key
}

/**
 * A range's size class: log2 of its size, rounded up, plus the offset of its VRF and family. The class limits how far
 * before an address a range that covers it can start.
 */
export function spanClass(space: VrfAndFamily, first: bigint, last: bigint): number {
  return sizeClassBounds(space).from + (last === first ? 0 : (last - first).toString(2).length)
}

/** The lowest start from which a range in this class can cover the address. */
export function lowestCoveringStart(spanClass: number, address: bigint): bigint {
  const length = 1n << BigInt(spanClass % CLASSES_PER_FAMILY)
  return address < length ? 0n : address - length + 1n
}

export function vrfOfClass(spanClass: number): number {
  return Math.floor(spanClass / CLASSES_PER_VRF)
}

/** The classes that ranges of a VRF and family can be in. */
export function sizeClassBounds({ vrfId, family }: VrfAndFamily): {
  readonly from: number
  readonly to: number
} {
  const from = vrfId * CLASSES_PER_VRF + family * CLASSES_PER_FAMILY
  return { from, to: from + CLASSES_PER_FAMILY - 1 }
}
