// A DHCP option as people give and read it: by its usual name, or by code and type. Only code and bytes are stored.

import { isIPv4 } from 'node:net'
import { becauseIt, type Why, withSubject } from '../../reasons/reason.js'
import {
  addressesIn,
  compressedNameBytesOf,
  encodeWords,
  hexOf,
  namesIn,
  type OptionSpelling,
  textOf,
} from './option-bytes.js'
import { whyNotCode } from './option-codes.js'
import { type OptionType, usualOption } from './option-table.js'

export type RawOption = { readonly code: number; readonly hex: string }

export type ShownOption = RawOption & {
  readonly name: string | null
  readonly value: string | null
}
export type GivenOption = {
  readonly code?: number
  readonly hex?: string
  readonly name?: string | null
  readonly type?: string
  readonly value?: string | number | boolean | null
}
type Refuse = (part: keyof GivenOption, reason: Why) => never

const types = new Map(
  Object.entries({
    ip: 'ip*',
    text: 'text',
    u8: 'u8*',
    u16: 'u16*',
    u32: 'u32*',
    i32: 'i32*',
    hex: 'bytes',
  }),
)
export const OPTION_TYPES = [...types.keys()].join(', ')

const parts: { readonly [part: string]: readonly [what: string, example: string] } = {
  ip: ['an IPv4 address', '10.0.0.5'],
  flag: ['true or false', 'true'],
  u8: ['a number from 0 to 255', '8'],
  u16: ['a number from 0 to 65535', '1400'],
  u32: ['a number from 0 to 4294967295', '3600'],
  i32: ['a number from -2147483648 to 2147483647', '-3600'],
  text: ['a text', 'example'],
  bytes: ['pairs of hexadecimal digits', '01040a000005'],
  name: ['a DNS name', 'corp.example'],
}
const HEX = /^(?:[\da-f]{2}:?)*$/i
const spelling: OptionSpelling<null> = {
  addresses: word => (isIPv4(word) ? [word] : null),
  bytes(word, part) {
    if (part === 'text') return hexOf(word)
    return HEX.test(word) ? word.replaceAll(':', '').toLowerCase() : null
  },
}

/** The ledger judges `hex`, and the length of all. */
export function readOption(given: GivenOption, refuse: Refuse): RawOption {
  const { name = null, value = null, hex } = given
  const named =
    name === null
      ? null
      : (usualOption(name) ??
        refuse(
          'name',
          'no option has this name; use one such as mtu, or a code and a type, such as 224 and text',
        ))
  const code =
    given.code ??
    named?.code ??
    refuse('name', 'an option needs a name, such as mtu, or a code, such as 26')
  if (named && named.code !== code) refuse('code', `${name} has the code ${named.code}`)
  const type =
    given.type === undefined
      ? named?.type
      : (types.get(given.type) ?? refuse('type', becauseIt('one-of', { choices: OPTION_TYPES })))
  if (value === null && hex !== undefined) return { code, hex }
  const why = whyNotCode(code)
  if (why !== null) refuse(named ? 'name' : 'code', withSubject(why))
  if (type === undefined)
    return refuse('code', `a code needs a value and its type, one of ${OPTION_TYPES}`)
  const bytes =
    (value === null ? null : encodeValue(type, String(value))) ??
    refuse('value', `${name ?? `option ${code}`} takes ${wantedText(type)}`)
  if (hex !== undefined && hex.toLowerCase() !== bytes)
    refuse('hex', `the value that is given too is ${bytes} in hex; send only the one that you mean`)
  return { code, hex: bytes }
}

function encodeValue(type: OptionType, value: string): string | null {
  const words = type === 'text' ? [value] : value.split(',').map(word => word.trim())
  // Other servers wrap such numbers around, and so does the encoder.
  const wraps = (word: string) =>
    type.startsWith('i32') ? Number(word) >= 2 ** 31 : type.startsWith('u') && Number(word) < 0
  return words.some(wraps) ? null : encodeWords(type, words, spelling)
}

function wantedText(type: OptionType): string {
  const all = type
    .replace(/[*+]$/, '')
    .split(' ')
    .map(part => parts[part])
  if (!all.every(part => part !== undefined)) return 'only the type hex, such as 01040a000005'
  const several = /[*+]$/.test(type) ? ' (or several, with commas)' : ''
  return `${all.map(([what]) => what).join(', then ')}${several}, such as ${all.map(([, example]) => example)}`
}

const SEARCH = 119
const UNPRINTABLE = /[\p{C}\p{Zl}\p{Zp}]/u

/** It has a value only if that gives the same bytes again, be they compressed or not. */
export function shownOption({ code, hex }: RawOption): ShownOption {
  const usual = usualOption(code)
  const value = usual && wordsIn(usual.type.replace('*', ''), hex).join()
  const isExact =
    usual &&
    value &&
    value === value.trim() &&
    !UNPRINTABLE.test(value) &&
    (encodeValue(usual.type, value) === hex || (code === SEARCH && isCompressed(hex)))
  return { code, hex, name: usual?.name ?? null, value: isExact ? value : null }
}

function isCompressed(hex: string): boolean {
  return hexOf(compressedNameBytesOf(namesIn(hex))) === hex
}

function wordsIn(part: string, hex: string): readonly (string | number)[] {
  if (part === 'ip') return addressesIn(hex)
  if (part === 'name') return namesIn(hex)
  if (part === 'text') return [textOf(hex)]
  if (part === 'flag') return [String(hex === '01')]
  const [, sign, bits] = /^([ui])(\d+)$/.exec(part) ?? []
  const groups = (bits && hex.match(new RegExp(`.{${Number(bits) / 4}}`, 'g'))) || []
  return groups.map(group => Number.parseInt(group, 16)).map(n => (sign === 'i' ? n | 0 : n))
}

/** As `--option` takes it. */
export function optionText(option: RawOption): string {
  const { code, hex, name, value } = shownOption(option)
  if (value !== null) return `${name}=${value}`
  return isPlainText(option) ? `${code}:text=${textOf(hex)}` : `${code}:hex=${hex}`
}

/** The type is not stored, so bytes count as text if they are printable and their option is not known to be a number or address. */
function isPlainText({ code, hex }: RawOption): boolean {
  const text = textOf(hex)
  return (
    (usualOption(code)?.type ?? 'bytes') === 'bytes' &&
    text.length > 1 &&
    text === text.trim() &&
    !UNPRINTABLE.test(text) &&
    hexOf(text) === hex
  )
}

/** The seconds of option 58 or 59, if it is set. */
export function timerIn(options: readonly RawOption[], code: number): number | undefined {
  const option = options.find(one => one.code === code)
  return option && Number.parseInt(option.hex, 16)
}
