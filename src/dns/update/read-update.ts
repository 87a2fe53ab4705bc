// Reads an update (RFC 2136, section 2). dns-packet cannot: a record's data may be empty, and names in it compressed.
import {
  dataOfBytes,
  formatAddress,
  type Prerequisite,
  type RecordChange,
  TTL_MAX,
  typeOfNumber,
  UPDATE_ITEMS_MAX,
} from '../../ledger/index.js'
import { Cursor, nameOfWire } from '../messages/index.js'
import { type Edns, HEADER_BYTES, type Query } from '../wire.js'

export type Update = {
  readonly prerequisites: readonly Prerequisite[]
  readonly changes: readonly RecordChange[]
}
/** `detail` says what is wrong, for the log. */
export type Unreadable = { readonly cause: 'malformed' | 'too-many-items'; readonly detail: string }

type WireRecord = {
  readonly name: string
  readonly typeNumber: number
  readonly classNumber: number
  readonly ttl: number
  /** Where its data lies in the message. */
  readonly start: number
  readonly end: number
}

const CLASSES = { IN: 1, NONE: 254, ANY: 255 }
const TYPES = { SOA: 6, OPT: 41, ANY: 255 }
const FIRST_META_TYPE = 128
const COUNTS_AT = 4
const SOA_NUMBERS = 5
/** An OPT and a TSIG; the RFC also allows glue, which nobody sends. */
const ADDITIONALS_MAX = 8

/**
 * What an answer needs: the zone section in the place of the question, and EDNS. It costs no more than the message's
 * length, as it is read before the signature is checked. @param bytes has passed `isUpdate`
 */
export function readUpdateHead(bytes: Buffer): Query {
  const query = { bytes, key: null, records: null, type: 'SOA' }
  try {
    const cursor = new Cursor(bytes, COUNTS_AT)
    const zoneCount = cursor.number(2)
    const itemCount = cursor.number(2) + cursor.number(2)
    const additionalCount = cursor.number(2)
    const wire = cursor.name()
    // It is copied into the answer, where a pointer would lead elsewhere.
    const isPlain = cursor.at === HEADER_BYTES + wire.length
    const isSoa = cursor.number(2) === TYPES.SOA
    const isInternet = cursor.number(2) === CLASSES.IN
    if (zoneCount !== 1 || !isPlain || !isSoa || additionalCount > ADDITIONALS_MAX)
      throw new RangeError('It does not name one zone.')
    const questionEnd = cursor.at
    for (let left = itemCount; left > 0; left--) skipRecord(cursor)
    const { edns, version } = readEdns(cursor, additionalCount)
    if (cursor.at !== bytes.length) throw new RangeError('It has bytes after its end.')
    const fault = version > 0 ? 'BADVERS' : isInternet ? null : 'NOTAUTH'
    return { ...query, questionEnd, name: nameOfWire(wire), edns, fault }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    return { ...query, questionEnd: HEADER_BYTES, name: '', edns: null, fault: 'FORMERR' }
  }
}

function skipRecord(cursor: Cursor): void {
  cursor.skipName().take(8)
  cursor.sized()
}

function readEdns(cursor: Cursor, count: number): { edns: Edns | null; version: number } {
  let found: { edns: Edns | null; version: number } = { edns: null, version: 0 }
  for (let left = count; left > 0; left--) {
    const isOpt = cursor.skipName().number(2) === TYPES.OPT
    const udpPayloadSize = cursor.number(2)
    const version = cursor.number(2) & 0xff
    const flags = cursor.number(2)
    cursor.sized()
    if (isOpt && found.edns !== null) throw new RangeError('It has two OPT records.')
    if (isOpt) found = { edns: { udpPayloadSize, flags }, version }
  }
  return found
}

/** @param head has no fault */
export function readUpdate({ bytes, questionEnd }: Query): Update | Unreadable {
  const prerequisiteCount = bytes.readUInt16BE(COUNTS_AT + 2)
  const changeCount = bytes.readUInt16BE(COUNTS_AT + 4)
  if (Math.max(prerequisiteCount, changeCount) > UPDATE_ITEMS_MAX)
    return {
      cause: 'too-many-items',
      detail: `${prerequisiteCount} prerequisites and ${changeCount} changes`,
    }
  const cursor = new Cursor(bytes, questionEnd)
  const read = <Item>(length: number, itemOf: (bytes: Buffer, record: WireRecord) => Item) =>
    Array.from({ length }, () => itemOf(bytes, readRecord(cursor)))
  try {
    return {
      prerequisites: read(prerequisiteCount, prerequisiteOf),
      changes: read(changeCount, changeOf),
    }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    return { cause: 'malformed', detail: error.message }
  }
}

function readRecord(cursor: Cursor): WireRecord {
  const name = nameOfWire(cursor.name())
  const typeNumber = cursor.number(2)
  const classNumber = cursor.number(2)
  const ttl = cursor.number(4)
  const { length } = cursor.sized()
  return { name, typeNumber, classNumber, ttl, start: cursor.at - length, end: cursor.at }
}

function prerequisiteOf(bytes: Buffer, record: WireRecord): Prerequisite {
  const { name, typeNumber, classNumber, ttl, start, end } = record
  const subject = { name, recordType: typeOfNumber(typeNumber) }
  if (ttl !== 0) throw malformed(record, 'is a prerequisite with a TTL')
  if (classNumber === CLASSES.IN)
    return { kind: 'set-has', ...subject, data: dataOf(bytes, record) }
  if (classNumber !== CLASSES.ANY && classNumber !== CLASSES.NONE)
    throw malformed(record, 'is not of class IN')
  if (start < end) throw malformed(record, 'must have no data')
  const what = typeNumber === TYPES.ANY ? 'name' : 'set'
  return {
    kind: `${what}-${classNumber === CLASSES.ANY ? 'exists' : 'absent'}`,
    ...subject,
    data: '',
  }
}

function changeOf(bytes: Buffer, record: WireRecord): RecordChange {
  const { name, typeNumber, classNumber, ttl, start, end } = record
  const subject = { name, recordType: typeOfNumber(typeNumber) }
  // A TTL with its highest bit set counts as 0 (RFC 2181, section 8).
  if (classNumber === CLASSES.IN)
    return { kind: 'add', ...subject, data: dataOf(bytes, record), ttl: ttl > TTL_MAX ? 0 : ttl }
  if (ttl !== 0) throw malformed(record, 'is a deletion with a TTL')
  if (classNumber === CLASSES.NONE)
    return { kind: 'delete', ...subject, data: dataOf(bytes, record), ttl }
  if (classNumber !== CLASSES.ANY) throw malformed(record, 'is not of class IN')
  if (start < end) throw malformed(record, 'must have no data')
  if (typeNumber === TYPES.ANY) return { kind: 'delete-name', ...subject, data: '', ttl }
  requireRecordType(record)
  return { kind: 'delete-set', ...subject, data: '', ttl }
}

/** As in a zone file. An SOA's names have no final dot, as it is only compared. */
function dataOf(bytes: Buffer, record: WireRecord): string {
  requireRecordType(record)
  const { start, end } = record
  const type = typeOfNumber(record.typeNumber)
  // It ends with the data, so that nothing beyond is read as a part of it.
  const cursor = new Cursor(bytes.subarray(0, end), start)
  let data: string | null
  if (type === 'A' || type === 'AAAA') {
    const value = BigInt(`0x${cursor.take(type === 'A' ? 4 : 16).toString('hex')}`)
    data = cursor.at === end ? formatAddress(type === 'A' ? 4 : 6, value) : null
  } else if (type === 'SOA') {
    const names = [cursor.name(), cursor.name()].map(nameOfWire)
    const numbers = Array.from({ length: SOA_NUMBERS }, () => cursor.number(4))
    data = cursor.at === end ? [...names, ...numbers].join(' ') : null
  } else
    data = dataOfBytes(type, bytes.toString('latin1', start, end), at => {
      cursor.at = start + at
      return { name: cursor.name().toString('latin1'), size: cursor.at - start - at }
    })
  if (data === null)
    throw malformed(record, 'has data that is malformed, or has a name with a special character')
  return data
}

function requireRecordType(record: WireRecord): void {
  const { typeNumber } = record
  const isMeta = typeNumber >= FIRST_META_TYPE && typeNumber <= TYPES.ANY
  if (isMeta || typeNumber === 0 || typeNumber === TYPES.OPT)
    throw malformed(record, 'is of no type that a zone can have')
}

function malformed({ name, typeNumber }: WireRecord, what: string): RangeError {
  return new RangeError(`${name} ${typeOfNumber(typeNumber)} ${what}.`)
}
