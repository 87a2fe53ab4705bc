// Converts a partial address, a full address or a CIDR into the address ranges that it matches.

import { type Family, lastAddress, parseAddress, parseCidr } from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'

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

const NO_MATCHES: AddressMatches = { spans: [], covered: null }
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

/** @param word one word of a search, in lower case */
export function partialAddressRanges(word: string): AddressMatches {
  const cidr = word.includes('/') ? parseCidr(word) : null
  if (cidr !== null) {
    if (isFailure(cidr)) return NO_MATCHES
    const exact = { family: cidr.family, first: cidr.first, last: lastAddress(cidr) }
    return { spans: [exact], covered: exact }
  }
  const address = parseAddress(word)
  const exact = address === null ? null : spanOf(address.family, address.value, address.value, 0)
  const ipv4Matches = PARTIAL_IPV4.test(word) ? ipv4Spans(word) : []
  const ipv6Matches = PARTIAL_IPV6.test(word) ? ipv6Spans(word) : []
  return {
    spans: mergeSpans([...ipv4Matches, ...ipv6Matches, ...(exact === null ? [] : [exact])]),
    covered: exact,
  }
}

/** `10.1` matches 10.1.*, 10.10.* to 10.19.*, and 10.100.* to 10.199.*. */
function ipv4Spans(word: string): AddressSpan[] {
  const octets = word.split('.')
  if (octets.length > OCTETS) return []
  const partial = octets.pop() ?? ''
  const numbers = octets.map(Number)
  if (numbers.some((number, index) => number > OCTET_MAX || String(number) !== octets[index]))
    return []
  const bits = (OCTETS - numbers.length) * OCTET_BITS
  const leading = numbers.reduce((value, octet) => value * 256n + BigInt(octet), 0n)
  if (partial === '') return [spanOf(4, leading, leading, bits)]
  const shifted = leading << BigInt(OCTET_BITS)
  return numbersStartingWith(partial, 10, OCTET_MAX).map(([from, to]) =>
    spanOf(4, shifted + BigInt(from), shifted + BigInt(to), bits - OCTET_BITS),
  )
}

function ipv6Spans(word: string): AddressSpan[] {
  const parts = word.split('::')
  if (parts.length > 2) return []
  const [head = '', tail] = parts
  if (tail === undefined) return groupSpans(groupsOf(head))
  const leading = groupsOf(head)
  if (tail === '') return groupSpans([...leading, ...zeros(ZEROS_MIN), ''])
  const spans: AddressSpan[] = []
  // Try every number of zero groups that `::` could stand for.
  for (let count = ZEROS_MIN; count < GROUPS; count++) {
    spans.push(...groupSpans([...leading, ...zeros(count), ...groupsOf(tail)]))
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
function groupSpans(groups: readonly string[]): AddressSpan[] {
  const complete = groups.slice(0, -1)
  const partial = groups.at(-1) ?? ''
  if (complete.length > GROUPS || (complete.length === GROUPS && partial !== '')) return []
  const leading = complete.reduce((value, group) => (value << 16n) + BigInt(`0x${group}`), 0n)
  const bits = (GROUPS - complete.length) * GROUP_BITS
  if (partial === '') return [spanOf(6, leading, leading, bits)]
  const shifted = leading << BigInt(GROUP_BITS)
  return numbersStartingWith(partial, 16, GROUP_MAX).map(([from, to]) =>
    spanOf(6, shifted + BigInt(from), shifted + BigInt(to), bits - GROUP_BITS),
  )
}

/** Ranges of the numbers up to `max` that start with `text`. With a leading zero, only `0` itself matches. */
function numbersStartingWith(text: string, radix: number, max: number): [number, number][] {
  const number = Number.parseInt(text, radix)
  if (number.toString(radix) !== text || number > max) return []
  if (number === 0) return [[0, 0]]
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
