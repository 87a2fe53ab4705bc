// Reads the records that follow the question of a query. Only the fields that the server uses are decoded. Anybody may
// send a query, and dns-packet would decode all data, which for an NSEC record means eight strings for each byte.
import { Cursor } from './messages/index.js'
import type { Edns } from './wire.js'

export type QueryRecords = {
  /** The OPT records of the additional section. A valid query has at most one. */
  readonly opts: readonly (Edns & { readonly version: number })[]
  readonly hasTsig: boolean
  /** The serial of the SOA record that begins the authority section, as in an IXFR request. */
  readonly serial: number | null
}

type WireRecord = {
  readonly type: number
  readonly classNumber: number
  readonly ttl: number
  readonly data: Buffer
}

const TYPES = { SOA: 6, OPT: 41, TSIG: 250 }
const COUNTS_AT = 6
/** A query needs at most an SOA, an OPT and a TSIG record. */
const RECORDS_MAX = 8
/** The data of an SOA record is two names and five numbers, of which the serial is the first. */
const SOA_NUMBERS_BYTES = 20

/**
 * @param cursor stands at the end of the question
 * @throws RangeError if the records are malformed, or too many
 */
export function readQueryRecords(cursor: Cursor): QueryRecords {
  const { message } = cursor
  const counts = [0, 2, 4].map(offset => message.readUInt16BE(COUNTS_AT + offset))
  if (counts.reduce((sum, count) => sum + count) > RECORDS_MAX)
    throw new RangeError('The query has too many records.')
  const [, authorities = [], additionals = []] = counts.map(length =>
    Array.from({ length }, () => readRecord(cursor)),
  )
  const [soa] = authorities
  return {
    opts: additionals.filter(({ type }) => type === TYPES.OPT).map(ednsOf),
    hasTsig: additionals.some(({ type }) => type === TYPES.TSIG),
    serial: soa?.type === TYPES.SOA ? serialIn(soa.data) : null,
  }
}

function readRecord(cursor: Cursor): WireRecord {
  cursor.name()
  const type = cursor.number(2)
  const classNumber = cursor.number(2)
  const ttl = cursor.number(4)
  return { type, classNumber, ttl, data: cursor.sized() }
}

function serialIn(soaData: Buffer): number {
  return new Cursor(soaData, 0).skipName().skipName().take(SOA_NUMBERS_BYTES).readUInt32BE()
}

/** An OPT record keeps its fields in the place of the class and the TTL (RFC 6891, section 6.1.2). */
function ednsOf({ classNumber, ttl }: WireRecord): QueryRecords['opts'][number] {
  return { udpPayloadSize: classNumber, version: (ttl >>> 16) & 0xff, flags: ttl & 0xffff }
}
