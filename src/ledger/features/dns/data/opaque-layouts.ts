// What the bytes must be of the types that are given as `\# …` here, but that BIND, Knot or NSD reads.

import { type Bytes, numberOfBytes, withoutLengths } from './words.js'

export type OpaqueLayout = {
  /** Follows "must be". */
  readonly rule: string
  readonly fits: (bytes: Bytes) => boolean
}
/** Takes a field off the start. @returns the rest, or null if the field is not valid */
type Field = (bytes: Bytes) => Bytes | null

const LABEL_BYTES_MAX = 63
const NAME_BYTES_MAX = 255
const WINDOW_BYTES_MAX = 32
/** By the number of an APL's address family. */
const ADDRESS_BYTES: { readonly [family: number]: number } = { 1: 4, 2: 16 }
const PRIVATE_NAME_ALGORITHM = 253
const NO_KEY_FLAGS = 0xc0

const fixed =
  (count: number): Field =>
  bytes =>
    bytes.length >= count ? bytes.slice(count) : null
const string: Field = bytes => (bytes === '' ? null : fixed(1 + bytes.charCodeAt(0))(bytes))
const anything: Field = () => ''
const something: Field = bytes => (bytes === '' ? null : '')
const matching =
  (pattern: RegExp): Field =>
  bytes =>
    pattern.test(bytes) ? '' : null

/** Without compression, as a pointer would lead elsewhere in each message. */
const name: Field = bytes => {
  for (let at = 0; at < NAME_BYTES_MAX; at += 1 + bytes.charCodeAt(at)) {
    if (at >= bytes.length || bytes.charCodeAt(at) > LABEL_BYTES_MAX) return null
    if (bytes[at] === '\0') return bytes.slice(at + 1)
  }
  return null
}

function sequence(...fields: readonly Field[]): Field {
  return bytes =>
    fields.reduce<Bytes | null>((rest, field) => (rest === null ? null : field(rest)), bytes)
}

/** To the end of the data; perhaps not even once. */
function repeated(field: Field): Field {
  return bytes => {
    let rest: Bytes | null = bytes
    while (rest) rest = field(rest)
    return rest
  }
}

/** Of an IPSECKEY or AMTRELAY, by its type: none, IPv4, IPv6, a name. */
const GATEWAYS: readonly Field[] = [fixed(0), fixed(4), fixed(16), name]

const ipsecKey: Field = bytes => {
  const gateway = GATEWAYS[bytes.charCodeAt(1)]
  return gateway === undefined ? null : sequence(fixed(3), gateway, something)(bytes)
}

const relay: Field = bytes =>
  sequence(fixed(2), GATEWAYS[bytes.charCodeAt(1) & 127] ?? anything)(bytes)

const key: Field = bytes => {
  if ((bytes.charCodeAt(0) & NO_KEY_FLAGS) === NO_KEY_FLAGS) return fixed(4)(bytes)
  const isPrivate = bytes.charCodeAt(3) === PRIVATE_NAME_ALGORITHM
  return sequence(fixed(4), isPrivate ? sequence(name, anything) : something)(bytes)
}

const prefix: Field = bytes => {
  const addressBytes = ADDRESS_BYTES[numberOfBytes(bytes.slice(0, 2))] ?? Infinity
  const count = bytes.charCodeAt(3) & 127
  const isTooLong = count > addressBytes || bytes.charCodeAt(2) > 8 * addressBytes
  const endsInZero = count > 0 && bytes[3 + count] === '\0'
  return isTooLong || endsInZero ? null : fixed(4 + count)(bytes)
}

const addressSuffix: Field = bytes => {
  const prefixLength = bytes.charCodeAt(0)
  const hasPrefixBits = prefixLength < 128 && bytes.charCodeAt(1) >> (8 - (prefixLength % 8)) > 0
  if (prefixLength > 128 || hasPrefixBits) return null
  return sequence(fixed(17 - (prefixLength >> 3)), prefixLength > 0 ? name : fixed(0))(bytes)
}

const hostIdentity: Field = bytes => {
  const tagBytes = bytes.charCodeAt(0)
  const keyBytes = numberOfBytes(bytes.slice(2, 4))
  if (tagBytes === 0 || keyBytes === 0) return null
  return sequence(fixed(4 + tagBytes + keyBytes), repeated(name))(bytes)
}

/** RFC 4034, section 4.1.2. */
const typeBitmap: Field = bytes => {
  let lastWindow = -1
  return repeated(rest => {
    const count = rest.charCodeAt(1)
    const isInOrder = rest.charCodeAt(0) > lastWindow
    const isTrimmed = count > 0 && count <= WINDOW_BYTES_MAX && rest[1 + count] !== '\0'
    lastWindow = rest.charCodeAt(0)
    return isInOrder && isTrimmed ? fixed(2 + count)(rest) : null
  })(bytes)
}

const digest: Field = bytes => {
  const count = { 1: 20, 2: 32, 4: 48 }[bytes.charCodeAt(3)]
  return sequence(fixed(4), count === undefined ? something : fixed(count))(bytes)
}

function layout(rule: string, ...fields: readonly Field[]): OpaqueLayout {
  return { rule, fits: bytes => sequence(...fields)(bytes) === '' }
}

const exactly = (count: number): OpaqueLayout => layout(`${count} bytes`, fixed(count))
const notEmpty = layout('at least one byte', something)
const strings = layout('strings, each after its length', string, repeated(string))
const signer = layout('key tag, algorithm, type and the whole digest', digest)

/** By type, as `recordTypeOf` gives it. */
export const opaqueLayouts: { readonly [type: string]: OpaqueLayout } = {
  // Only Knot minds.
  NULL: notEmpty,
  WKS: layout('an address, a protocol and a bitmap that does not end in 00', fixed(5), bytes =>
    bytes.endsWith('\0') ? null : '',
  ),
  X25: {
    rule: 'one string of at least 4 digits',
    fits: bytes => string(bytes) === '' && /^.\d{4,}$/s.test(bytes),
  },
  ISDN: {
    rule: 'one or two strings',
    fits: bytes => [1, 2].includes(withoutLengths(bytes)?.length ?? 0),
  },
  NSAP: notEmpty,
  // NSAP-PTR
  TYPE23: layout('a name', name),
  KEY: layout('flags, protocol, algorithm and a key, unless the flags say that there is none', key),
  PX: layout('a preference and two names', fixed(2), name, name),
  GPOS: layout('three strings', string, string, string),
  // EID, NIMLOC, ATMA
  TYPE31: notEmpty,
  TYPE32: notEmpty,
  TYPE34: layout('a format and an address, in digits for format 1', bytes =>
    sequence(fixed(1), bytes.charCodeAt(0) === 1 ? matching(/^\d+$/) : something)(bytes),
  ),
  CERT: layout('type, key tag, algorithm and a certificate', fixed(5), something),
  A6: layout('a prefix length, the rest of the address and the name of the prefix', addressSuffix),
  // SINK
  TYPE40: layout('at least 3 bytes', fixed(3), anything),
  APL: layout('prefixes: family, length, count, and an address without final 00', repeated(prefix)),
  IPSECKEY: layout('precedence, type of gateway, algorithm, the gateway and a key', ipsecKey),
  HIP: layout('lengths, algorithm, a tag, a key and perhaps names', hostIdentity),
  // NINFO, RKEY, TALINK
  TYPE56: strings,
  TYPE57: layout('flags of 0, protocol, algorithm and a key', bytes =>
    bytes.startsWith('\0\0') ? key(bytes) : null,
  ),
  TYPE58: layout('two names', name, name),
  CSYNC: layout('a serial, flags and a bitmap of types', fixed(6), typeBitmap),
  // DSYNC, HHIT, BRID
  TYPE66: layout('type, scheme, port and a name', fixed(5), name),
  TYPE67: notEmpty,
  TYPE68: notEmpty,
  // NID, L32, L64, LP
  TYPE104: exactly(10),
  TYPE105: exactly(6),
  TYPE106: exactly(10),
  TYPE107: layout('a preference and a name', fixed(2), name),
  EUI48: exactly(6),
  EUI64: exactly(8),
  // AVC, DOA, AMTRELAY, RESINFO, WALLET, TA, DLV
  TYPE258: strings,
  TYPE259: layout('enterprise, type, location, a media type and data', fixed(9), string, anything),
  TYPE260: layout('precedence, type of relay and the relay', relay),
  TYPE261: strings,
  TYPE262: strings,
  TYPE32768: signer,
  TYPE32769: signer,
}
