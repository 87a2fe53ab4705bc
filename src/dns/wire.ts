// Reads questions and writes answers (RFC 1035, EDNS of RFC 6891). dns-packet encodes the records; the header and the
// question are copied from the asker's bytes, as the library loses dots within labels and bytes that are not UTF-8.
import dnsPacket, { type Answer, type OptAnswer } from 'dns-packet'
import {
  BRIEF_TTL,
  bytesOfData,
  numberOfType,
  soaNumbersOf,
  typeOfNumber,
  type Zone,
  type ZoneEntry,
} from '../ledger/index.js'
import { Cursor } from './messages/index.js'
import { readPlainQuery } from './plain-query.js'
import { type QueryRecords, readQueryRecords } from './query-records.js'

export const rcodes = {
  NOERROR: 0,
  FORMERR: 1,
  SERVFAIL: 2,
  NXDOMAIN: 3,
  NOTIMP: 4,
  REFUSED: 5,
  YXDOMAIN: 6,
  YXRRSET: 7,
  NXRRSET: 8,
  NOTAUTH: 9,
  NOTZONE: 10,
  BADVERS: 16,
} as const
export type Rcode = keyof typeof rcodes

export type Edns = Pick<OptAnswer, 'udpPayloadSize' | 'flags'>

export type Query = {
  readonly bytes: Buffer
  /** Of a plain question: all that a short answer depends on, except the id and the letters' case. */
  readonly key: string | null
  /** null if it is unreadable, plain or an update. */
  readonly records: QueryRecords | null
  /** Where the question ends in `bytes`; the header's end if there is none to repeat. */
  readonly questionEnd: number
  /** In lower case, without a final dot. */
  readonly name: string
  readonly type: string
  readonly edns: Edns | null
  /** The answer, if the message alone decides it. */
  readonly fault: Rcode | null
}

export type ResourceRecord = ZoneEntry

export type Reply = {
  readonly rcode: Rcode
  /** The zone that answers with authority, and gives the TTL. */
  readonly zone?: Zone
  readonly answers?: readonly ResourceRecord[]
  /** Adds the zone's SOA as authority, which says that the name or type does not exist. */
  readonly isNegative?: boolean
  /** The servers that the name is delegated to, and their glue. */
  readonly referral?: {
    readonly ns: readonly ResourceRecord[]
    readonly glue: readonly ResourceRecord[]
  }
  readonly isStale?: boolean
  /** If present: no allocation or record bears on the answer, unless it has one of these names or one below them, or is an NS. */
  readonly lookedAt?: readonly string[]
}

export const MESSAGE_BYTES_MAX = 65_535
export const HEADER_BYTES = 12
export const PLAIN_UDP_BYTES = 512
/** Fits any IPv6 path without fragments. */
const EDNS_UDP_BYTES = 1232
const LABEL_BYTES_MAX = 63
/** The library makes these from their text. */
const PLAIN_TYPES = ['A', 'AAAA', 'CNAME', 'NS', 'PTR']
const NAME_BYTES_MAX = 255
const CLASS_IN = 1
const RESPONSE = 0x8000
const OPCODE = 0x7800
const OPCODE_UPDATE = 5 << 11
const POINTER_TO_QUESTION = 0xc000 | HEADER_BYTES
/** Extended error 3 (RFC 8914). */
const STALE_ANSWER = { code: 15, data: Buffer.from([0, 3]) }

/** The library exports its codecs, but does not declare them. */
const { answer: recordCodec } = dnsPacket as unknown as {
  readonly answer: {
    encodingLength(record: object): number
    encode(record: object, into: Buffer, offset: number): void
  }
}

/** Answering a response could start an endless exchange. */
export function isQuestion(bytes: Buffer): boolean {
  return bytes.length >= HEADER_BYTES && (bytes.readUInt16BE(2) & RESPONSE) === 0
}

/** @param bytes at least the header's first four */
export function isUpdate(bytes: Buffer): boolean {
  return (bytes.readUInt16BE(2) & OPCODE) === OPCODE_UPDATE
}

export function isNameError(answer: Buffer): boolean {
  return (answer.readUInt16BE(2) & 15) === rcodes.NXDOMAIN
}

/** @param bytes has passed `isQuestion` */
export function readQuery(bytes: Buffer): Query {
  return readPlainQuery(bytes) ?? readAnyQuery(bytes)
}

/** Reads a query of any form, more slowly than `readPlainQuery`. */
export function readAnyQuery(bytes: Buffer): Query {
  const isQuery = (bytes.readUInt16BE(2) & OPCODE) === 0
  try {
    const cursor = new Cursor(bytes, HEADER_BYTES)
    const labels = readQuestionLabels(cursor)
    const type = typeOfNumber(cursor.number(2))
    const isInternet = cursor.number(2) === CLASS_IN
    const questionEnd = cursor.at
    const records = readQueryRecords(cursor)
    const [edns = null] = records.opts
    // A label with a dot, or with bytes that are not UTF-8, would be mistaken for another name.
    const isAmbiguous = labels.some(label => /[.\ufffd]/.test(label))
    let fault: Rcode | null = null
    if (!isQuery) fault = 'NOTIMP'
    else if (records.opts.length > 1) fault = 'FORMERR'
    else if (edns !== null && edns.version > 0) fault = 'BADVERS'
    else if (!isInternet || isAmbiguous) fault = 'REFUSED'
    // Only ASCII has case here: `toLowerCase` alone would make a k of the Kelvin sign.
    const name = (labels.join('.') || '.').replace(/[A-Z]+/g, letters => letters.toLowerCase())
    return { bytes, key: null, records, questionEnd, name, type, edns, fault }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    const nothing = { key: null, records: null, name: '', type: '', edns: null }
    return { ...nothing, bytes, questionEnd: HEADER_BYTES, fault: isQuery ? 'FORMERR' : 'NOTIMP' }
  }
}

/** @throws RangeError unless there is exactly one question, whose name is valid and has no pointer */
function readQuestionLabels(cursor: Cursor): string[] {
  if (cursor.message.readUInt16BE(4) !== 1) throw new RangeError('A query must have one question.')
  const labels: string[] = []
  for (let size = cursor.number(1); size > 0; size = cursor.number(1)) {
    labels.push(cursor.take(size).toString())
    if (size > LABEL_BYTES_MAX || cursor.at - HEADER_BYTES >= NAME_BYTES_MAX)
      throw new RangeError('The name is too long, or compressed.')
  }
  return labels
}

export function udpBytesMax({ edns }: Query): number {
  return Math.max(PLAIN_UDP_BYTES, Math.min(edns?.udpPayloadSize ?? 0, EDNS_UDP_BYTES))
}

/** An answer of more than `bytesMax` gets TC and no records. */
export function encodeReply(query: Query, reply: Reply, bytesMax = MESSAGE_BYTES_MAX): Buffer {
  const { zone, answers = [], referral, isNegative = false, isStale = false } = reply
  const encode = (record: ResourceRecord, isBrief = isStale) => {
    const ttl = record.ttl ?? zone?.ttl ?? 0
    return encodeRecord(query, record, isBrief ? Math.min(ttl, BRIEF_TTL) : ttl)
  }
  const records = answers.map(record => encode(record))
  if (isNegative && zone !== undefined) records.push(encode(soaOf(zone), true))
  if (referral !== undefined)
    records.push(...[...referral.ns, ...referral.glue].map(record => encode(record)))
  const glueCount = referral?.glue.length ?? 0
  const head = query.bytes.subarray(0, query.questionEnd)
  const tail = query.edns === null ? [] : [encodeOpt(query.edns, reply)]
  const whole = Buffer.concat([head, ...records, ...tail])
  const fits = whole.length <= bytesMax
  const message = fits ? whole : Buffer.concat([head, ...tail])
  const copied = head.readUInt16BE(2) & (OPCODE | dnsPacket.RECURSION_DESIRED)
  const isOurs = zone !== undefined && (referral === undefined || answers.length > 0)
  const authority = isOurs ? dnsPacket.AUTHORITATIVE_ANSWER : 0
  const truncated = fits ? 0 : dnsPacket.TRUNCATED_RESPONSE
  message.writeUInt16BE(RESPONSE | copied | authority | truncated | (rcodes[reply.rcode] & 15), 2)
  message.writeUInt16BE(head.length > HEADER_BYTES ? 1 : 0, 4)
  message.writeUInt16BE(fits ? answers.length : 0, 6)
  message.writeUInt16BE(fits ? records.length - answers.length - glueCount : 0, 8)
  message.writeUInt16BE((fits ? glueCount : 0) + tail.length, 10)
  return message
}

/** The name asked becomes a pointer to the question, which is short and keeps the asker's case. */
function encodeRecord(query: Query, record: ResourceRecord, ttl: number): Buffer {
  if (record.name !== query.name) return encodeAfter(0, toAnswer(record, ttl))
  // The root's name takes one byte, and a pointer two.
  const bytes = encodeAfter(1, toAnswer({ ...record, name: '.' }, ttl))
  bytes.writeUInt16BE(POINTER_TO_QUESTION)
  return bytes
}

/** Into Node's buffer pool, as the library's own buffers cost more than the encoding. */
function encodeAfter(offset: number, record: object): Buffer {
  const bytes = Buffer.allocUnsafe(offset + recordCodec.encodingLength(record)).fill(0)
  recordCodec.encode(record, bytes, offset)
  return bytes
}

function encodeOpt(asked: Edns, { rcode, isStale }: Reply): Buffer {
  return encodeAfter(0, {
    type: 'OPT',
    name: '.',
    udpPayloadSize: EDNS_UDP_BYTES,
    extendedRcode: rcodes[rcode] >> 4,
    flags: asked.flags & dnsPacket.DNSSEC_OK,
    options: isStale ? [STALE_ANSWER] : [],
  })
}

export function soaOf(zone: Zone): ResourceRecord {
  const { name, ns, contact } = zone
  return { name, type: 'SOA', data: `${ns[0]} ${contact} ${soaNumbersOf(zone)}` }
}

export function nsOf({ name, ns, nsTtl: ttl }: Zone): ResourceRecord[] {
  return ns.map(data => ({ name, type: 'NS', data, ttl }))
}

/** The record as dns-packet takes it. */
export function toAnswer(record: ResourceRecord, ttl: number): Answer {
  const { name, type, data } = record
  if (PLAIN_TYPES.includes(type)) return { name, type, ttl, data } as Answer
  if (type === 'SOA') return { name, type, ttl, data: soaFieldsOf(data) } as Answer
  const bytes = Buffer.from(bytesOfData(record), 'latin1')
  return { name, type: `UNKNOWN_${numberOfType(type)}`, ttl, data: bytes } as unknown as Answer
}

function soaFieldsOf(data: string): object {
  const [mname, rname, ...numbers] = data.split(' ')
  const [serial, refresh, retry, expire, minimum] = numbers.map(Number)
  return { mname, rname, serial, refresh, retry, expire, minimum }
}
