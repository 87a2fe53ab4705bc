// Formats and parses ids. In /api/v1 an id is the internal integer with a prefix, e.g. `net-12`, `alloc-7`, `vrf-1`.
import type { PoolKind } from '../../ledger/index.js'
import { ApiError, invalidValueError } from '../answer/api-error.js'
import type { IdFormat } from '../refusals/refusal-table.js'

export const formatId = {
  vrf: (id: number) => `vrf-${id}`,
  network: (id: number) => `net-${id}`,
  allocation: (id: number) => `alloc-${id}`,
  pool: (kind: PoolKind, id: number) => (kind === 'ip' ? `pool-${id}` : `numpool-${id}`),
  other: (noun: string, id: number) => `${noun}-${id}`,
} satisfies IdFormat

/** The id format of /api: bare integers, except for VRFs. */
export const plainIdFormat: IdFormat = {
  vrf: id => `vrf-${id}`,
  network: id => id,
  allocation: id => id,
  pool: (_kind, id) => id,
  other: (_noun, id) => id,
}

/** The id of an allocated number, such as a VLAN id or an AS number. */
export const formatNumberId = (id: number) => `num-${id}`

type EntityName =
  | 'Network'
  | 'Allocation'
  | 'Range'
  | 'Reservation'
  | 'Number'
  | 'VRF'
  | 'Team'
  | 'Grant'
  | 'Record'
const prefixes: { readonly [noun in EntityName]: string } = {
  Network: 'net-',
  Allocation: 'alloc-',
  Range: 'range-',
  Reservation: 'reservation-',
  Number: 'num-',
  VRF: 'vrf-',
  Team: 'team-',
  Grant: 'grant-',
  Record: 'record-',
}

/** Far below 2^53, so that no id loses a digit. */
const DIGITS = /^[1-9]\d{0,14}$/

/** @returns null when the text cannot be an id of that kind. */
export function parseId(entity: EntityName, text: string): number | null {
  const prefix = prefixes[entity]
  const digits = text.slice(prefix.length)
  return text.startsWith(prefix) && DIGITS.test(digits) ? Number(digits) : null
}

/** @throws ApiError 404 if the text is not an id of that kind */
export function requireId(entity: EntityName, text: string): number {
  return parseId(entity, text) ?? notFound(entity, text)
}

/**
 * Parses the filter `network_id`, in which a CIDR has already been replaced by its network's id.
 * @returns null without the filter @throws ApiError 400 if no network can have this id
 */
export function networkIdFilter(text: string | undefined): number | null {
  if (text === undefined) return null
  const id = parseId('Network', text)
  if (id !== null) return id
  throw invalidValueError('network_id', text, "it must be a network's CIDR, or an id such as net-1")
}

/** Parses an id, or passes through a reference to a transaction step. @throws ApiError 404 */
export function requireIdOrStepRef<Ref>(entity: EntityName, id: string | Ref): number | Ref {
  return typeof id === 'string' ? requireId(entity, id) : id
}

/** @throws ApiError 404 */
export function notFound(entity: EntityName, text: string): never {
  const truncated = text.length <= 100 ? text : `${text.slice(0, 100)}…`
  // VRFs and teams have names, so no hint about ids.
  const isMalformedId = entity !== 'VRF' && entity !== 'Team' && parseId(entity, text) === null
  const isCidr = entity === 'Network' && text.includes('/')
  const hint = isMalformedId && !isCidr ? `; its id looks like ${prefixes[entity]}1` : ''
  throw new ApiError(
    404,
    `${entity.toLowerCase()}-not-found`,
    `${entity} ${truncated} not found${hint}.`,
  )
}
