// What a rule of a DHCP scope asks of a client: which keys there are, and how their values are written.
import { hexOf, textOf } from '../options/option-bytes.js'
import type { SettingChecks, SettingShape } from './setting.js'

/** What a client or its relay sends, with an example of a pattern. */
export const patternKeys = {
  vendor_class: { help: 'option 60', example: 'PXEClient*' },
  user_class: { help: 'option 77', example: 'iPXE' },
  mac: { help: 'the MAC address', example: '52:54:00:*' },
  hostname: { help: 'the first label of the name that it sends', example: 'phone-*' },
  circuit_id: { help: "the relay's circuit id in option 82", example: 'port7' },
  remote_id: { help: "the relay's remote id in option 82", example: '0x0006525400*' },
  client_id: { help: 'option 61', example: '0x01525400123456' },
} as const
export type PatternKey = keyof typeof patternKeys
export const PATTERN_KEYS = Object.keys(patternKeys) as readonly PatternKey[]

/** All that is given must hold. A list holds if one entry fits, and its `not_` twin if none does. */
export type RuleMatch = {
  readonly [Key in PatternKey | `not_${PatternKey}`]?: readonly string[]
} & {
  readonly arch?: readonly number[]
  readonly not_arch?: readonly number[]
  readonly known?: boolean
  readonly static?: boolean
}

/** Whether other bytes may stand before and after those of a pattern. */
export type PatternEnds = { readonly hasMoreBefore: boolean; readonly hasMoreAfter: boolean }

const VALUE_BYTES_MAX = 255
const ARCHITECTURE_MAX = 0xffff
const MAC_DIGITS = 12
const MAC = /^(?:(?:[\da-f]{2}[:-])*[\da-f]{0,2}|(?:[\da-f]{4}\.)*[\da-f]{0,4}|[\da-f]+)$/i
const BYTES = /^0x(?:[\da-f]{2}:?)*[\da-f]{2}$/i
/** Relays send such an id as bytes, or spelled out. */
const BYTES_OR_TEXT = /^[\da-f]{2}(?::[\da-f]{2})+:?$/i

const withTwin = (key: string, item: SettingShape, first: unknown, description: string) => ({
  [key]: { optional: { list: item }, example: [first], description },
  [`not_${key}`]: { optional: { list: item }, example: [first], description: 'None of these.' },
})

export const matchShape: SettingShape = {
  parts: Object.assign(
    {},
    ...Object.entries(patternKeys).map(([key, { help, example }]) =>
      withTwin(key, 'text', example, `One of these as ${help}, such as ${example}.`),
    ),
    withTwin('arch', 'integer', 7, 'One of these as option 93: 0 is BIOS, 7 UEFI, 11 ARM64.'),
    {
      known: { optional: 'flag', description: 'Its MAC has a static address in any network.' },
      static: { optional: 'flag', description: 'It has a static address on this wire.' },
    },
  ),
}

/** @returns the canonical form */
export function checkedMatch(match: RuleMatch, field: string, checks: SettingChecks): RuleMatch {
  const both = <Item>(
    key: string,
    example: string,
    read: (item: Item) => Item | null,
    why: string,
  ) =>
    [key, `not_${key}`].flatMap(name => {
      const items = match[name as keyof RuleMatch] as readonly Item[] | undefined
      if (items === undefined) return []
      const refuse = (value: unknown, reason: string) =>
        checks.refuse(`${field}.${name}`, value, `${reason}, such as ${example}`)
      if (items.length === 0) refuse('', 'needs at least one entry')
      return [[name, [...new Set(items.map(item => read(item) ?? refuse(item, why)))]]]
    })
  const isArchitecture = (type: number) =>
    Number.isInteger(type) && type >= 0 && type <= ARCHITECTURE_MAX
  return Object.fromEntries([
    ...PATTERN_KEYS.flatMap(key => {
      const { read, why } = key === 'mac' ? ofMacs : key === 'hostname' ? ofNames : ofBytes
      return both(key, patternKeys[key].example, read, why)
    }),
    ...both<number>(
      'arch',
      '7 for UEFI',
      type => (isArchitecture(type) ? type : null),
      `must be a number from 0 to ${ARCHITECTURE_MAX}`,
    ),
    ...(['known', 'static'] as const).flatMap(key =>
      match[key] === undefined ? [] : [[key, match[key]]],
    ),
  ])
}

type Spelling = { read(text: string): string | null; readonly why: string }

const ofMacs: Spelling = {
  why: 'must be a whole MAC address, or its beginning and a *',
  read(text) {
    // dnsmasq has a star for each byte.
    const [start = '', ...stars] = text.split('*')
    if (!MAC.test(start) || stars.some(rest => !/^[:-]?$/.test(rest))) return null
    const digits = start.replace(/[:.-]/g, '').toLowerCase()
    const spelled = digits.replace(/../g, '$&:')
    if (digits.length === MAC_DIGITS) return spelled.slice(0, -1)
    return stars.length > 0 && digits.length < MAC_DIGITS ? `${spelled}*` : null
  },
}

const ofNames: Spelling = {
  why: 'must be a name without its domain, with a * only at its start or end',
  read: text => (/^(?:\*|\*?[^\p{C}.*]{1,63}\*?)$/u.test(text) ? text.toLowerCase() : null),
}

const ofBytes: Spelling = {
  why: `must be a text, or 0x and pairs of hexadecimal digits, of 1 to ${VALUE_BYTES_MAX} bytes, with a * only at its start or end`,
  read(text) {
    if (text === '*') return text
    const { core } = partsOf(text)
    const isHex = /^0x/i.test(core)
    const isValid = isHex ? BYTES.test(core) : /^[^\p{C}*]+$/u.test(core)
    if (!isValid || bytesOfText(core).length > VALUE_BYTES_MAX) return null
    return isHex ? text.toLowerCase().replaceAll(':', '') : text
  },
}

function partsOf(pattern: string): PatternEnds & { readonly core: string } {
  const [hasMoreBefore, hasMoreAfter] = [pattern.startsWith('*'), pattern.endsWith('*')]
  const core = pattern.slice(Number(hasMoreBefore), hasMoreAfter ? -1 : undefined)
  return { hasMoreBefore, hasMoreAfter, core }
}

/** After `0x`, it is in hex. */
export function bytesOfText(core: string): Buffer {
  return /^0x/i.test(core)
    ? Buffer.from(core.slice(2).replaceAll(':', ''), 'hex')
    : Buffer.from(core)
}

/** What a checked pattern stands for. Each text has one character for each byte, as Latin-1. */
export function readPattern(
  key: PatternKey,
  pattern: string,
): PatternEnds & { readonly texts: readonly string[] } {
  const { core, ...ends } = partsOf(pattern)
  if (key === 'mac') return { ...ends, texts: [core] }
  const all = key === 'hostname' ? [Buffer.from(core)] : [bytesOfText(core)]
  if (BYTES_OR_TEXT.test(core)) all.push(bytesOfText(`0x${core}`))
  return { ...ends, texts: all.map(bytes => bytes.toString('latin1')) }
}

/** A pattern for these bytes, as a text if they read as one. Not for MACs. */
export function patternOf(hex: string, ends: Partial<PatternEnds> = {}): string {
  if (hex === '') return '*'
  const text = textOf(hex)
  const isPlain = /^(?!0x)[ -)+-~]+$/i.test(text) && hexOf(text) === hex
  const core = isPlain && !BYTES_OR_TEXT.test(text) ? text : `0x${hex}`
  return `${ends.hasMoreBefore ? '*' : ''}${core}${ends.hasMoreAfter ? '*' : ''}`
}
