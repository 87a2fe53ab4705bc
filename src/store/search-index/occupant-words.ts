// Matches search words against an occupant (allocation, reservation or gateway) directly, without the index.
import { formatAddress, parseAddress } from '../../ledger/index.js'
import { foldCase, vlanMention } from '../../lib/index.js'
import type { Occupant } from '../reads/reads.js'
import { otherMacParts } from './full-text.js'
import {
  allocationOccupant,
  gatewayOccupant,
  type IndexedOccupant,
  reservationOccupant,
} from './occupant.js'
import { beginningTest } from './queries/partial-addresses.js'
import type { OtherVrfQuery } from './search-index-queries.js'

const WORDS_MAX = 10
/** Marks a word as one whole address, not the beginning of others. */
export const HOST_MASK = /(?<=\.\d+)\/32$|(?<=:.*)\/128$/

type Terms = Pick<OtherVrfQuery, 'text' | 'vlanId'>

/** The first ten distinct words, in lower case. */
export function splitSearchWords(text: string): readonly string[] {
  const all = foldCase(text).split(/[\s\0]+/u)
  return [...new Set(all.filter(word => word !== ''))].slice(0, WORDS_MAX)
}

/** @returns a predicate: whether every word occurs in an occupant's name, description, tags, address or MAC */
export function occupantMatcher(terms: Terms): (occupant: Occupant) => boolean {
  const matches = indexedMatcher(terms)
  return occupant => matches(toIndexed(occupant))
}

function toIndexed(occupant: Occupant): IndexedOccupant {
  switch (occupant.kind) {
    case 'gateway':
      return gatewayOccupant(occupant.network, occupant.address)
    case 'reservation':
      return reservationOccupant(occupant.reservation)
    default:
      return allocationOccupant(occupant.allocation)
  }
}

export function indexedMatcher({
  text,
  vlanId = null,
}: Terms): (occupant: IndexedOccupant) => boolean {
  const tests = splitSearchWords(text).map(wordTest)
  const vlan = vlanId === null ? null : vlanMention(vlanId)
  return occupant => {
    const content = `${searchableText(occupant)}\n${occupant.hostname ?? ''}`
    return (vlan?.test(content) ?? true) && tests.every(test => test(occupant, content))
  }
}

/** The test's `content` is all of the occupant's text. Its first line is the address. */
function wordTest(word: string): (occupant: IndexedOccupant, content: string) => boolean {
  const address = parseAddress(word.replace(HOST_MASK, ''))
  const begins = beginningTest(word)
  if (address !== null)
    return ({ family, first, last }, content) =>
      (family === address.family && first <= address.value && address.value <= last) ||
      begins(family, first) ||
      content.includes(word, content.indexOf('\n'))
  const digits = macDigits(word)
  const parts = [word, ...(digits === null ? [] : otherMacParts(digits))]
  return ({ family, first, mac }, content) =>
    begins(family, first) ||
    parts.some(part => content.includes(part)) ||
    (digits !== null && mac !== null && (mac.startsWith(digits) || mac.endsWith(digits)))
}

/** All searchable text except the hostname and MAC. */
export function searchableText({ family, first, description, tags }: IndexedOccupant): string {
  return [formatAddress(family, first), description, ...tags.map(foldCase)].join('\n')
}

/** Strips separators; null if the word cannot be part of a MAC address. */
export function macDigits(word: string): string | null {
  return /^[-:.]?[0-9a-f]{1,2}(?:[-:.]?[0-9a-f])*[-:.]?$/.test(word)
    ? word.replaceAll(/[-:.]/g, '')
    : null
}
