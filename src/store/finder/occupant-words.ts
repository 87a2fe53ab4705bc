// Matches search words against an occupant (allocation, reservation or gateway) directly, without the index.
import { formatAddress } from '../../ledger/index.js'
import { foldCase } from '../../lib/index.js'
import type { Occupant } from '../reads.js'
import {
  allocationOccupant,
  gatewayOccupant,
  type IndexedOccupant,
  reservationOccupant,
} from './occupant.js'

const WORDS_MAX = 10

/** The first ten distinct words, in lower case. */
export function splitSearchWords(text: string): readonly string[] {
  const all = foldCase(text).split(/[\s\0]+/u)
  return [...new Set(all.filter(word => word !== ''))].slice(0, WORDS_MAX)
}

/** @returns a predicate: whether every word occurs in an occupant's name, description, tags, address or MAC */
export function occupantMatcher(text: string): (occupant: Occupant) => boolean {
  const words = splitSearchWords(text)
  return occupant => hasWords(toIndexed(occupant), words)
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

export function hasWords(occupant: IndexedOccupant, words: readonly string[]): boolean {
  const { hostname, mac } = occupant
  const haystack = searchableText(occupant)
  return words.every(word => {
    if (hostname?.includes(word) || haystack.includes(word)) return true
    const digits = mac === null ? null : macDigits(word)
    return digits !== null && (mac?.startsWith(digits) || mac?.endsWith(digits)) === true
  })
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
