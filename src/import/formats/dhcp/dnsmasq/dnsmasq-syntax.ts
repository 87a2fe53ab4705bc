// The lines of dnsmasq's configuration, and the values of its DHCP options.
import { isIPv4 } from 'node:net'
import { standardOption } from '../../../../lib/index.js'
import { clause } from '../../../clauses/clause.js'
import {
  type Encoded,
  encodeOption,
  hexOf,
  plainSpelling,
  readHex,
  type Spelling,
} from '../option-values.js'

export type Line = {
  readonly row: number
  readonly statement: string
  readonly name: string
  /** Without quotes. */
  readonly values: readonly string[]
  /** As they are written, the empty ones too. */
  readonly raw: readonly string[]
}

export const MAC = /^(?:\d\d-)?(?:[0-9a-f*]{1,2}[:-]){5}[0-9a-f*]{1,2}$/i
/** Tags, client ids, lease times and keywords: the values that are neither an address nor a name. */
const SETTING = /^(?:(?:set|tag|net|id|constructor):|\d+[smhdw]?$|infinite$|ignore$)/i
/** Looks like an address: IPv6 in brackets, or only digits and dots. */
const NUMERIC = /^\[|^[\d.]+$/
const ESCAPES: { readonly [letter: string]: string } = {
  t: '\t',
  n: '\n',
  r: '\r',
  b: '\b',
  e: '\x1b',
}
const UNIT_SECONDS: { readonly [unit: string]: number } = { m: 60, h: 3600, d: 86_400, w: 604_800 }
const LEASE_SECONDS_MIN = 120
const SIP_SERVERS = 120

export const NEEDS_OLD_SERVER = clause('row-loss-old-server')

export const isHostName = (value: string): boolean =>
  !MAC.test(value) && !SETTING.test(value) && !NUMERIC.test(value)
export const isHostAddress = (value: string): boolean => NUMERIC.test(value) && !SETTING.test(value)
export const valuesOf = (text: string): readonly string[] => lineOf(0, `=${text}`).values

export type MachineAddress = {
  /** Of its interface, if that is given. */
  readonly name: string | undefined
  readonly ip: string
  readonly length: string
}

/** @param addresses such as `10.0.0.1/24` or `eth1=10.0.0.1/24` */
export function machineOf(addresses: readonly string[]): MachineAddress[] {
  return addresses.map(text => {
    const [length = '', ip = '', name] = text.split(/[=/]/).reverse()
    return { name, ip, length }
  })
}

export function lineOf(row: number, line: string): Line {
  const statement = line.replace(/("(?:\\.|[^"\\])*"?)|\s#.*/g, '$1').trim()
  const [name = ''] = statement.split('=', 1)
  const raw = ['']
  for (const [piece] of statement.slice(name.length + 1).matchAll(/"(?:\\.|[^"\\])*"?|,|[^",]+/g))
    raw.push(piece === ',' ? '' : raw.pop() + piece)
  const trimmed = raw.map(value => value.trim())
  return {
    row,
    statement,
    name: name.trim(),
    values: trimmed.map(unquoted).filter(Boolean),
    raw: trimmed,
  }
}

export function unquoted(value: string): string {
  return value.replace(/"((?:\\.|[^"\\])*)"?/g, (_, text: string) =>
    text.replace(/\\(["tnebr\\])/g, (_, letter: string) => ESCAPES[letter] ?? letter),
  )
}

/** @returns null if the value is no lease time */
export function secondsOf(value = ''): string | null {
  if (value === 'infinite') return 'Infinity'
  const [, count, unit = ''] = /^(\d+)([smhdw]?)$/i.exec(value) ?? []
  const seconds = Number(count) * (UNIT_SECONDS[unit.toLowerCase()] ?? 1)
  return count === undefined ? null : String(Math.max(seconds, LEASE_SECONDS_MIN))
}

/** Of `3` or `option:router`. */
export function codeOf(word = ''): number | null {
  if (/^\d+$/.test(word)) return Number(word)
  return word.startsWith('option:')
    ? (standardOption('dnsmasq', word.slice(7))?.code ?? null)
    : null
}

/**
 * dnsmasq knows the types of some options, and tells the others by the look of their values.
 * @param self what 0.0.0.0 stands for
 */
export function encodeValues(code: number, raw: readonly string[], self?: string): Encoded {
  const words = raw.map(unquoted)
  const type = standardOption('dnsmasq', code)?.type ?? ''
  const spelling: Spelling = {
    ...plainSpelling,
    addresses: word =>
      word !== '0.0.0.0' ? plainSpelling.addresses(word) : self ? [self] : NEEDS_OLD_SERVER,
  }
  const as = (type: string, values = words) => encodeOption(type, values, spelling)
  if (type === 'text') return hexOf(words.join())
  if (type === 'name*') return as(type, words.join().split(','))
  if (/^[\d./,]+$/.test(raw.join()) && raw.join().includes('/')) return as('routes')
  if (type.startsWith('ip')) return as('ip*', words.filter(Boolean))
  if (/^[\da-f]*(?::[\da-f]+)+$/i.test(raw.join())) return readHex(raw.join())
  const areAddresses = raw.every(word => isIPv4(word))
  if (code === SIP_SERVERS)
    return areAddresses ? as('u8 ip+', ['1', ...words]) : as('u8 name+', ['0', ...words])
  if (areAddresses) return as('ip*')
  const seconds =
    code === 58 || code === 59 ? /[mhdw]$/i.test(raw.join()) && secondsOf(raw.join()) : null
  const [, number, suffix = ''] = /^(-?\d+)([bsi]?)$/.exec(seconds || raw.join()) ?? []
  if (number === undefined) return hexOf(words.join())
  const needed = Number(number) >>> 16 ? 'u32' : Number(number) >>> 8 ? 'u16' : 'u8'
  const size = /^[ui]\d+/.exec(type)?.[0] ?? { b: 'u8', s: 'u16', i: 'u32' }[suffix] ?? needed
  return as(size, [number])
}
