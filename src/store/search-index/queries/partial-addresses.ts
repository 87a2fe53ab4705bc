// Converts a partial address, a full address or a CIDR into the address ranges that it matches.

import { type Family, lastAddress, parseAddress, parseCidr } from '../../../ledger/index.js'
import { isFailure } from '../../../lib/index.js'

export type AddressSpan = {
  readonly family: Family
  readonly first: bigint
  readonly last: bigint
}
export type AddressMatches = {
  readonly spans: readonly AddressSpan[]
  /** The complete address or CIDR that was given, if it was one. Larger ranges that cover it also match. */
  readonly covered: AddressSpan | null
}

const PARTIAL_IPV4 = /^\d{1,3}(\.\d{1,3}){0,3}\.?$/
const OCTETS = 4
const OCTET_BITS = 8
const OCTET_MAX = 255
/** The start of an IPv6 address: hex groups separated by `:` or `::`, or a leading `::` and optional groups. */
const PARTIAL_IPV6 =
  /^[0-9a-f]{1,4}(::?[0-9a-f]{1,4}){0,7}:{0,2}$|^::([0-9a-f]{1,4}(:[0-9a-f]{1,4}){0,6}:?)?$/
const GROUPS = 8
const GROUP_BITS = 16
const GROUP_MAX = 0xffff
/** The minimum number of zero groups that `::` stands for (RFC 5952, 4.2.2). */
const ZEROS_MIN = 2
/** What may be pasted before an address. */
const SCHEME_AND_BRACKET = /^(?:\w+:\/\/)?\[?/
/** An octet or a group with a leading zero. */
const PADDING = /(?:^|[.:])0[0-9a-f]/
const OCTET = { radix: 10, digits: 3, max: OCTET_MAX }
const GROUP = { radix: 16, digits: 4, max: GROUP_MAX }

/** @param word one word of a search, in lower case */
export function partialAddressRanges(word: string): AddressMatches {
  const cidr = word.includes('/') ? parseCidr(word) : null
  if (cidr !== null && !isFailure(cidr)) {
    const exact = { family: cidr.family, first: cidr.first, last: lastAddress(cidr) }
    return { spans: [exact], covered: exact }
  }
  const address = parseAddress(word)
  const exact = address === null ? null : spanOf(address.family, address.value, address.value, 0)
  const spans = /^[0-9a-f]+$/.test(word) ? spansOf(word, false) : beginningSpans(word)
  return { spans: mergeSpans([...spans, ...(exact === null ? [] : [exact])]), covered: exact }
}

/** The addresses that begin with the word in some notation. None for a word without a dot or colon. */
export function beginningSpans(word: string): AddressSpan[] {
  const bare = word.replace(SCHEME_AND_BRACKET, '')
  return /[.:]/.test(bare) ? spansOf(bare, PADDING.test(bare)) : []
}

/** @returns a predicate: whether an address begins with the word in some notation */
export function beginningTest(word: string): (family: Family, address: bigint) => boolean {
  const spans = beginningSpans(word)
  return (family, address) =>
    spans.some(span => span.family === family && span.first <= address && address <= span.last)
}

/** What the canonical spellings of all `beginningSpans` begin with. Groups of zeros may be left out there. */
export function canonicalBeginning(word: string): string {
  const bare = word.replace(SCHEME_AND_BRACKET, '')
  const sure = bare.includes(':') ? bare.replace(/(^|:)(?:0+(?::|$)|:).*/, '$1') : bare
  return sure.replace(/(^|\.)0+$/, '$1').replace(/(^|[.:])0+(?=[0-9a-f])/g, '$1')
}

function spansOf(word: string, isPadded: boolean): AddressSpan[] {
  return [
    ...(PARTIAL_IPV4.test(word) ? ipv4Spans(word, isPadded) : []),
    ...(PARTIAL_IPV6.test(word) ? ipv6Spans(word, isPadded) : []),
  ]
}

/** `10.1` matches 10.1.*, 10.10.* to 10.19.*, and 10.100.* to 10.199.*. */
function ipv4Spans(word: string, isPadded: boolean): AddressSpan[] {
  const octets = word.split('.')
  if (octets.length > OCTETS) return []
  const partial = octets.pop() ?? ''
  const numbers = octets.map(Number)
  if (numbers.some(number => number > OCTET_MAX)) return []
  const bits = (OCTETS - numbers.length) * OCTET_BITS
  const leading = numbers.reduce((value, octet) => value * 256n + BigInt(octet), 0n)
  if (partial === '') return [spanOf(4, leading, leading, bits)]
  const shifted = leading << BigInt(OCTET_BITS)
  return numbersStartingWith(partial, OCTET, isPadded).map(([from, to]) =>
    spanOf(4, shifted + BigInt(from), shifted + BigInt(to), bits - OCTET_BITS),
  )
}

function ipv6Spans(word: string, isPadded: boolean): AddressSpan[] {
  const parts = word.split('::')
  if (parts.length > 2) return []
  const [head = '', tail] = parts
  if (tail === undefined) return groupSpans(groupsOf(head), isPadded)
  const leading = groupsOf(head)
  if (tail === '') return groupSpans([...leading, ...zeros(ZEROS_MIN), ''], isPadded)
  const spans: AddressSpan[] = []
  // Try every number of zero groups that `::` could stand for.
  for (let count = ZEROS_MIN; count < GROUPS; count++) {
    spans.push(...groupSpans([...leading, ...zeros(count), ...groupsOf(tail)], isPadded))
  }
  return spans
}

function groupsOf(text: string): string[] {
  return text === '' ? [] : text.split(':')
}

function zeros(count: number): string[] {
  return Array.from({ length: count }, () => '0')
}

/** The last group is a prefix that more digits may follow. If empty, it matches anything. */
function groupSpans(groups: readonly string[], isPadded: boolean): AddressSpan[] {
  const complete = groups.slice(0, -1)
  const partial = groups.at(-1) ?? ''
  if (complete.length > GROUPS || (complete.length === GROUPS && partial !== '')) return []
  const leading = complete.reduce((value, group) => (value << 16n) + BigInt(`0x${group}`), 0n)
  const bits = (GROUPS - complete.length) * GROUP_BITS
  if (partial === '') return [spanOf(6, leading, leading, bits)]
  const shifted = leading << BigInt(GROUP_BITS)
  return numbersStartingWith(partial, GROUP, isPadded).map(([from, to]) =>
    spanOf(6, shifted + BigInt(from), shifted + BigInt(to), bits - GROUP_BITS),
  )
}

/** Ranges of the numbers that start with `text`. @param isPadded they may be written with all their digits */
function numbersStartingWith(
  text: string,
  { radix, digits, max }: typeof OCTET,
  isPadded: boolean,
): [number, number][] {
  const number = Number.parseInt(text, radix)
  if (number > max || (!isPadded && number.toString(radix) !== text)) return []
  if (number === 0) return [[0, isPadded ? radix ** (digits - text.length) - 1 : 0]]
  const ranges: [number, number][] = []
  for (let size = 1; number * size <= max; size *= radix) {
    ranges.push([number * size, Math.min(max, number * size + size - 1)])
  }
  return ranges
}

/** All addresses for which `address >> bits` is between `from` and `to`. */
function spanOf(family: Family, from: bigint, to: bigint, bits: number): AddressSpan {
  const shift = BigInt(bits)
  return { family, first: from << shift, last: ((to + 1n) << shift) - 1n }
}

/** Sorts the spans and merges those that overlap or are adjacent. */
function mergeSpans(spans: readonly AddressSpan[]): AddressSpan[] {
  const sorted = [...spans].sort((a, b) => a.family - b.family || (a.first < b.first ? -1 : 1))
  const result: AddressSpan[] = []
  for (const next of sorted) {
    const previous = result.at(-1)
    if (
      previous === undefined ||
      previous.family !== next.family ||
      next.first > previous.last + 1n
    ) {
      result.push(next)
    } else if (next.last > previous.last) {
      result[result.length - 1] = { ...previous, last: next.last }
    }
  }
  return result
}
