// The slow, obvious predicates with which the filter property compares each list.
import type { Json } from './filter-plan.js'

export type Rule = {
  /** Values to try, taken from a row of the unfiltered list. */
  readonly samples: (row: Json) => readonly string[]
  readonly matches: (row: Json, text: string) => boolean
  /** Another spelling of the same value. */
  readonly respell?: (text: string) => string
  /** Values that the field cannot have. */
  readonly invalid?: readonly string[]
  /** The predicates of NetBox's other lookups, by suffix. */
  readonly lookups?: { readonly [suffix: string]: Rule['matches'] }
}
/** A rule, or the reason why the filter has none. */
export type Rules = { readonly [parameter: string]: Rule | string }
type Read = (row: Json) => unknown

function textsOf(read: Read): (row: Json) => string[] {
  return row =>
    [read(row)]
      .flat()
      .filter(value => value != null && value !== '')
      .map(String)
}

export function exact(read: Read): Rule {
  const samples = textsOf(read)
  return { samples, matches: (row, text) => samples(row).includes(text) }
}

/** @param test is given the row's value and the filter's */
export function comparing(read: Read, test: (value: string, text: string) => boolean): Rule {
  const samples = textsOf(read)
  return { samples, matches: (row, text) => samples(row).some(value => test(value, text)) }
}

const upper = (text: string): string => text.toUpperCase()

export function anyCase(read: Read): Rule {
  return { ...comparing(read, (value, text) => upper(value) === upper(text)), respell: upper }
}

export function part(read: Read): Rule {
  const rule = comparing(read, (value, text) => upper(value).includes(upper(text)))
  return {
    ...rule,
    samples: row => rule.samples(row).map(text => text.slice(0, 4)),
    respell: upper,
  }
}

export function text(read: Read): Rule {
  const lookup = (test: 'includes' | 'startsWith' | 'endsWith'): Rule['matches'] =>
    comparing(read, (value, wanted) => upper(value)[test](upper(wanted))).matches
  const lookups = {
    ie: anyCase(read).matches,
    ic: lookup('includes'),
    isw: lookup('startsWith'),
    iew: lookup('endsWith'),
  }
  return { ...exact(read), lookups }
}

function ordered(read: Read, toNumber: (text: string) => number): Rule {
  const by = (test: (difference: number) => boolean): Rule['matches'] =>
    comparing(read, (value, wanted) => test(toNumber(value) - toNumber(wanted))).matches
  const lookups = {
    gt: by(d => d > 0),
    gte: by(d => d >= 0),
    lt: by(d => d < 0),
    lte: by(d => d <= 0),
  }
  return { ...exact(read), lookups }
}

export function integer(read: Read): Rule {
  return { ...ordered(read, Number), respell: value => `0${value}`, invalid: ['1,2', 'one', '1.5'] }
}

export function decimal(read: Read): Rule {
  return { ...ordered(read, Number), respell: value => Number(value).toFixed(3), invalid: ['1,5'] }
}

export function time(read: Read): Rule {
  const respell = (value: string): string => value.replace('Z', '+00:00')
  return { ...ordered(read, Date.parse), respell, invalid: ['2030-02-30', 'soon'] }
}

export function day(read: Read): Rule {
  return { ...exact(read), invalid: ['2030-02-30', '31.01.2030'] }
}

export function flag(read: Read): Rule {
  const respell = (value: string): string => (value === 'true' ? 'True' : 'False')
  return { ...exact(read), respell, invalid: ['maybe'] }
}

export function choice(read: Read): Rule {
  return { ...exact(read), respell: upper, invalid: ['no-such-choice'] }
}

/** The other spelling is the name, from which the plan made the slug. */
export function slug(read: Read): Rule {
  return { ...exact(read), respell: value => value.replace(/-1$/, '').replaceAll('-', ' ') }
}

export function mac(read: Read): Rule {
  const respell = (value: string): string => upper(value).replaceAll(':', '-')
  return { ...anyCase(read), respell, invalid: ['02:00:5e'] }
}

/** The leading bits of a CIDR or address, after a mark for its family. */
function bitsOf(cidr: string): string {
  const [address = '', length = 128] = cidr.split('/')
  const [head = [], tail = []] = address.split('::').map(half => half.split(':').filter(Boolean))
  const groups = [...head, ...Array(8 - head.length - tail.length).fill('0'), ...tail]
  const bits = address.includes(':')
    ? groups.map(group => Number.parseInt(group, 16).toString(2).padStart(16, '0'))
    : address.split('.').map(octet => Number(octet).toString(2).padStart(8, '0'))
  return `${bits.length}:${bits.join('').slice(0, Number(length))}`
}

export function isInside(inner: string, outer: string): boolean {
  return bitsOf(inner).startsWith(bitsOf(outer))
}

export function isBetween(address: string, first: string, last: string): boolean {
  return bitsOf(first) <= bitsOf(address) && bitsOf(address) <= bitsOf(last)
}

export function withoutMask(address: string): string {
  return address.replace(/\/.*/, '')
}

/** A filter that takes an address or CIDR. */
export function address(rule: Rule): Rule {
  return { ...rule, respell: upper, invalid: ['172.16.1.256', 'web'] }
}

const CIDRS = [
  '172.16.0.0/22',
  '172.16.2.0/24',
  '2001:db8:3::/64',
  '192.168.2.0/24',
  '10.108.0.0/16',
]

/** Selects the rows whose address or CIDR is inside the given one. */
export function within(read: Read): Rule {
  return address({ ...comparing(read, isInside), samples: () => CIDRS })
}
