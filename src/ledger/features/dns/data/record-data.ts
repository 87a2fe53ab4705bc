// The data of a record: as people give it, as it is stored, in a zone file, and in a message.

import { because, isFailure } from '../../../../lib/index.js'
import { checkBytes, checkLine, checkText, readAddress } from '../../../core/checks.js'
import { invalid, type Refused } from '../../../core/decision.js'
import { FIRST_RECORD_TYPES } from '../../../declarations/record-types.js'
import { formatAddress } from '../../../space/address/address-text.js'
import { layoutOf } from './layouts.js'
import * as parts from './parts.js'
import {
  type Bytes,
  bytesOfText,
  quoted,
  STRING_BYTES_MAX,
  textOfBytes,
  withLengths,
  withoutLengths,
  wordsOfData,
} from './words.js'

export type RecordData = { readonly type: string; readonly data: string; readonly strings?: string }

/** Room for a DKIM key of 4,096 bits several times over, and far below a message of a transfer. */
export const DATA_BYTES_MAX = 4000
/** Each byte may be written as an escape. */
export const DATA_TEXT_MAX = 5 * DATA_BYTES_MAX

/** @param zoneName in which a name without a dot lies */
export function readData(
  zoneName: string,
  { type, data: text, strings }: RecordData,
): Omit<RecordData, 'type'> | Refused {
  if (strings !== undefined)
    return type === 'TXT' ? readStrings(strings) : invalid('strings', strings, 'are only for a TXT')
  if (type === 'TXT')
    return (
      checkBytes('data', text, DATA_BYTES_MAX) ??
      checkLine('data', text, DATA_BYTES_MAX) ?? { data: text }
    )
  if (type === 'A' || type === 'AAAA') return readAddressData(type, text)
  const { parts: all, why, fits } = layoutOf(type)
  const words = text.length > DATA_TEXT_MAX ? [] : wordsOfData(text)
  const isOpaque = words[0] === '\\#' && !FIRST_RECORD_TYPES.includes(type)
  const bytes = isOpaque
    ? parts.opaque.read(words)
    : parts.readParts(all, wordsOfData(withOrigin(type, words, word => fullNameOf(zoneName, word))))
  const data = bytes !== null && (fits?.(bytes) ?? true) ? parts.showParts(all, bytes) : null
  if (bytes === null || data === null) return invalid('data', text, why)
  return checkLength('data', text, bytes) ?? { data }
}

function readAddressData(type: string, text: string): { readonly data: string } | Refused {
  const address = readAddress('data', text)
  if (isFailure(address)) return address
  const family = type === 'A' ? 4 : 6
  return address.family === family
    ? { data: formatAddress(family, address.value) }
    : invalid('data', text, because('data-address', { family, type }))
}

/** Like a host name, a name without a dot lies in the zone. An address in its place is a common mistake. */
function fullNameOf(zoneName: string, word: string): string {
  if (word === '@') return zoneName
  if (/^(\d+\.){3}\d+\.?$/.test(word)) return '""'
  return word.includes('.') ? word : `${word}.${zoneName}`
}

/** `strings` is kept only where the text alone would be sent otherwise. */
function readStrings(text: string): Omit<RecordData, 'type'> | Refused {
  const tooLong = checkText('strings', text, DATA_TEXT_MAX)
  if (tooLong !== null) return tooLong
  const bytes = parts.strings.read(wordsOfData(text))
  const strings = bytes && parts.strings.show(bytes)
  if (!bytes || !strings)
    return invalid(
      'strings',
      text,
      'must each have up to 255 bytes, such as "txtvers=1" "rp=labels"',
    )
  const whole = withoutLengths(bytes)?.join('') ?? ''
  const data = textOfBytes(whole).replace(/\p{Control}/gu, '\ufffd')
  if (data !== '' && withLengths(stringsOf({ data })) === bytes)
    return checkLength('strings', text, whole) ?? { data }
  return checkLength('strings', text, bytes) ?? { data, strings }
}

function checkLength(field: string, text: string, bytes: Bytes): Refused | null {
  return bytes.length > DATA_BYTES_MAX
    ? invalid(field, text, `must make at most ${DATA_BYTES_MAX} bytes`)
    : null
}

/** Joins the words of a zone file, with those that are names rewritten. */
export function withOrigin(
  type: string,
  words: readonly string[],
  qualify: (name: string) => string,
): string {
  const all = words[0] === '\\#' ? [] : layoutOf(type).parts
  return words.map((word, at) => (all[at] === parts.name ? qualify(word) : word)).join(' ')
}

/** A record's data with a final dot on its names, which would otherwise be read as relative to the zone. */
export function withFinalDot(type: string, data: string): string {
  if (!layoutOf(type).parts.includes(parts.name)) return data
  return withOrigin(type, wordsOfData(data), name => (name.endsWith('.') ? name : `${name}.`))
}

export function dataInZoneFile(record: RecordData): string {
  const { type, data } = record
  return type === 'TXT' ? stringsOf(record).map(quoted).join(' ') : withFinalDot(type, data)
}

/** Two records of one name are the same if this is. */
export function recordText({ type, data, strings }: RecordData): string {
  return strings === undefined ? `${type} ${data}` : `${type} strings\t${strings}`
}

/** Of a TXT. */
export function stringsOf({ data, strings }: Omit<RecordData, 'type'>): Bytes[] {
  if (strings !== undefined)
    return withoutLengths(parts.strings.read(wordsOfData(strings)) ?? '') ?? []
  return bytesOfText(data).match(new RegExp(`.{1,${STRING_BYTES_MAX}}`, 'gs')) ?? ['']
}

/** A TXT's `strings`, from texts and as texts. */
export function stringsOfTexts(texts: readonly string[]): string {
  return texts.map(text => quoted(bytesOfText(text))).join(' ')
}

export function textsOfStrings(strings: string): string[] {
  return stringsOf({ data: '', strings }).map(textOfBytes)
}

/**
 * The data of a message as in a zone file; null if it is malformed. Not for A, AAAA and SOA.
 * @param nameAt gives the name that begins there without compression, and how many bytes it takes there
 */
export function dataOfBytes(
  type: string,
  bytes: Bytes,
  nameAt: (at: number) => { readonly name: Bytes; readonly size: number },
): string | null {
  if (type === 'TXT') return parts.strings.show(bytes)
  const { parts: all } = layoutOf(type)
  let plain = ''
  let at = 0
  for (const part of all) {
    const compressed = part === parts.name && at < bytes.length ? nameAt(at) : null
    const size = compressed?.size ?? part.lengthIn?.(bytes.slice(at)) ?? bytes.length - at
    plain += compressed?.name ?? bytes.slice(at, at + size)
    at += size
  }
  const data = at === bytes.length ? parts.showParts(all, plain) : null
  return data === null ? null : withFinalDot(type, data)
}

/** As a message has it. Not for A and AAAA. */
export function bytesOfData(record: RecordData): Bytes {
  const { type, data } = record
  const bytes =
    type === 'TXT'
      ? withLengths(stringsOf(record))
      : parts.readParts(layoutOf(type).parts, wordsOfData(data))
  if (bytes === null) throw new Error(`A stored record cannot be read: ${type} ${data}`)
  return bytes
}
