// What the data of each type of record is made of. A secondary refuses a whole transfer over one malformed record.

import { because, type Why } from '../../../../lib/index.js'
import { location } from './location.js'
import {
  base64,
  hex,
  name,
  opaque,
  type Part,
  string,
  strings,
  tag,
  text,
  uint8,
  uint16,
} from './parts.js'
import { serviceParameters } from './service-parameters.js'
import { type Bytes, withoutLengths } from './words.js'

export type Layout = {
  readonly parts: readonly Part[]
  /** Why other data is refused. */
  readonly why: Why
  /** What the parts cannot tell one by one. */
  readonly fits?: (bytes: Bytes) => boolean
}

/** @param rule a reason, or the words that follow "must be" */
function layout(parts: readonly Part[], rule: Why, fits?: Layout['fits']): Layout {
  const why = typeof rule === 'string' ? `must be ${rule}` : rule
  return fits === undefined ? { parts, why } : { parts, why, fits }
}

/** @param at where the digest begins, right after its type */
const digest =
  (at: number, lengths: { readonly [type: number]: number }) =>
  (bytes: Bytes): boolean =>
    bytes.length - at === (lengths[bytes.charCodeAt(at - 1)] ?? bytes.length - at)

/** Empty, or `!pattern!replacement!` with any mark in place of the `!`. */
function hasSubstitution(bytes: Bytes): boolean {
  const second = 5 + bytes.charCodeAt(4)
  const third = second + 1 + bytes.charCodeAt(second)
  const [regexp = ''] =
    withoutLengths(bytes.slice(third, third + 1 + bytes.charCodeAt(third))) ?? []
  return regexp === '' || /^([^\d\\i])(?:(?:\\.|(?!\1)[^\\])*\1){2}i?$/s.test(regexp)
}

const isNamed = (bytes: Bytes): boolean => bytes.length > 1
const target = layout([name], because('data-name', { example: 'web.corp.example' }), isNamed)
const exchange = layout([uint16, name], because('data-mx', { example: '10 mail.corp.example' }))
const certificate = layout([uint8, uint8, uint8, hex], because('data-tlsa', { example: '3 1 1' }))
const service = layout(
  [uint16, name, serviceParameters],
  'a priority, a name or a dot, and parameters, such as 1 . alpn=h2,h3 port=8443',
)
const key = layout([base64], 'base64, such as AAIBY2/A')
const twoNames = layout([name, name], 'two names, such as noc.corp.example info.corp.example')

const layouts: { readonly [type: string]: Layout } = {
  CNAME: target,
  PTR: target,
  NS: target,
  MB: target,
  MG: target,
  MR: target,
  MX: exchange,
  KX: exchange,
  RT: exchange,
  AFSDB: exchange,
  SRV: layout(
    [uint16, uint16, uint16, name],
    because('data-srv', { example: '0 5 5060 sip.corp.example' }),
  ),
  CAA: layout([uint8, tag, text], because('data-caa', { example: '0 issue "ca.example"' })),
  SSHFP: layout(
    [uint8, uint8, hex],
    because('data-sshfp', { example: '4 2' }),
    digest(2, { 1: 20, 2: 32 }),
  ),
  TLSA: certificate,
  SMIMEA: certificate,
  DS: layout(
    [uint16, uint8, uint8, hex],
    'key tag, algorithm, type and the whole digest in hex, such as 2371 13 2 and 64 digits',
    digest(4, { 1: 20, 2: 32, 4: 48 }),
  ),
  HINFO: layout([string, string], 'two strings, such as "amd64" "Linux"'),
  SPF: layout([strings], 'strings of up to 255 bytes, such as "v=spf1 -all"'),
  RP: twoNames,
  MINFO: twoNames,
  NAPTR: layout(
    [uint16, uint16, string, string, string, name],
    'order, preference, three strings and a name, such as 10 0 "s" "SIP+D2U" "" _sip._udp.corp.example',
    hasSubstitution,
  ),
  URI: layout(
    [uint16, uint16, text],
    'priority, weight and a URI, such as 10 1 "https://corp.example/"',
    bytes => bytes.length > 4,
  ),
  DHCID: key,
  OPENPGPKEY: key,
  LOC: layout([location], 'latitude, longitude and altitude, such as 52 22 23 N 4 53 32 E 2m'),
  SVCB: service,
  HTTPS: service,
}
const others = layout([opaque], because('data-opaque', { example: '\\# 2 beef' }))

/** Not for A, AAAA and TXT, whose data is plain. */
export function layoutOf(type: string): Layout {
  return layouts[type] ?? others
}
