// The core surface's id format: the ledger's integer with a prefix, e.g. `net-12`, `alloc-7`, `vrf-1`.
import type { PoolKind } from '../../ledger/index.js'
import { ApiError } from '../answer/api-error.js'
import type { IdSpelling } from '../refusals/refusal-table.js'

export const spell = {
  vrf: (id: number) => `vrf-${id}`,
  network: (id: number) => `net-${id}`,
  allocation: (id: number) => `alloc-${id}`,
  pool: (kind: PoolKind, id: number) => (kind === 'ip' ? `pool-${id}` : `numpool-${id}`),
  other: (noun: string, id: number) => `${noun}-${id}`,
} satisfies IdSpelling

/** The office surface's id format: bare integers, except for VRFs. */
export const plainIds: IdSpelling = {
  vrf: id => `vrf-${id}`,
  network: id => id,
  allocation: id => id,
  pool: (_kind, id) => id,
  other: (_noun, id) => id,
}

export const spellNumber = (id: number) => `num-${id}`

type Noun = 'Network' | 'Allocation' | 'Reservation' | 'VRF'
const prefixes: { readonly [noun in Noun]: string } = {
  Network: 'net-',
  Allocation: 'alloc-',
  Reservation: 'reservation-',
  VRF: 'vrf-',
}

/** Far below 2^53, so that no id loses a digit. */
const DIGITS = /^[1-9]\d{0,14}$/

/** @returns null when the text cannot be an id of that kind. */
export function parseId(noun: Noun, text: string): number | null {
  const prefix = prefixes[noun]
  const digits = text.slice(prefix.length)
  return text.startsWith(prefix) && DIGITS.test(digits) ? Number(digits) : null
}

/** @throws ApiError 404 if the text is not an id of that kind */
export function requireId(noun: Noun, text: string): number {
  return parseId(noun, text) ?? notFound(noun, text)
}

/** Parses an id, or passes through a reference to a transaction step. @throws ApiError 404 */
export function idOrStep<Ref>(noun: Noun, id: string | Ref): number | Ref {
  return typeof id === 'string' ? requireId(noun, id) : id
}

/** @throws ApiError 404 */
export function notFound(noun: Noun, text: string): never {
  const shown = text.length <= 100 ? text : `${text.slice(0, 100)}…`
  // VRFs have names, so no hint about ids.
  const isNoId = noun !== 'VRF' && parseId(noun, text) === null
  const hint = isNoId ? `; its id looks like ${prefixes[noun]}1` : ''
  throw new ApiError(404, `${noun.toLowerCase()}-not-found`, `${noun} ${shown} not found${hint}.`)
}
