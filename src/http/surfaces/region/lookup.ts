// Looks up the countries, regions (10.X.Y.0/24 networks) and hosts (addresses in use in a region) named in an /ipam
// request. The UUID of another entity type or cluster counts as not found.

import {
  type Address,
  type Allocation,
  type Country,
  DEFAULT_VRF_ID,
  type Network,
  type RegionFacet,
} from '../../../ledger/index.js'
import { foldCase } from '../../../lib/index.js'
import { allocationAt } from '../../../service/index.js'
import { ApiError } from '../../answer/api-error.js'
import type { Call } from '../../call.js'
import { internalIdOf, type UuidKind } from '../../request/uuids.js'

/** A network that is a region; `region` holds its name, owner and status. */
export type Region = Network & { readonly region: RegionFacet }

const nouns = {
  country: 'Country',
  region: 'Region',
  host: 'Host',
  reservation: 'Reservation',
} as const
type Noun = keyof typeof nouns

const ECHOED_CHARS_MAX = 100

export function notFound(noun: Noun, text: string): ApiError {
  const truncated = text.length <= ECHOED_CHARS_MAX ? text : `${text.slice(0, ECHOED_CHARS_MAX)}…`
  return new ApiError(404, `${noun}-not-found`, `${nouns[noun]} not found: ${truncated}.`)
}

/** Converts a UUID to the internal numeric id. @throws ApiError 404 */
export function requireId(call: Call, noun: Noun & UuidKind, text: string): number {
  const id = internalIdOf(call, noun, text)
  if (id === null) throw notFound(noun, text)
  return id
}

/** Call `awaitRead` first. @throws ApiError 404 */
export function findRegion(call: Call, text: string): Region {
  const network = call.view.reads.network(requireId(call, 'region', text))
  if (network === null || !isRegion(network)) throw notFound('region', text)
  return network
}

/** Finds an active address or range allocation in a region. Call `awaitRead` first. @throws ApiError 404 */
export function findHost(call: Call, text: string): Allocation {
  const allocation = findHostInAnyStatus(call, text)
  if (allocation.status !== 'allocated') throw notFound('host', text)
  return allocation
}

/** Also finds released hosts, as the request may be a retry with an Idempotency-Key. @throws ApiError 404 */
export function findHostInAnyStatus(call: Call, text: string): Allocation {
  const allocation = call.view.reads.allocation(requireId(call, 'host', text))
  if (allocation === null || regionOf(call, allocation) === null) throw notFound('host', text)
  return allocation
}

/** The host at the address, or null. Call `awaitRead` first. */
export function hostAt(call: Call, address: Address): Allocation | null {
  const allocation = allocationAt(call.view.reads, DEFAULT_VRF_ID, address)
  return allocation === null || regionOf(call, allocation) === null ? null : allocation
}

/** @returns null if the allocation is a block or is not in a region */
export function regionOf(call: Call, allocation: Allocation): Region | null {
  const { kind, vrfId, family, first: value } = allocation
  if (kind === 'block' || vrfId !== DEFAULT_VRF_ID) return null
  const network = call.view.reads.regions.regionAt({ family, value })
  return network !== null && isRegion(network) ? network : null
}

/** Looks up by code or name, case-insensitively. @returns null if unknown */
export function countryNamed(call: Call, text: string): Country | null {
  const name = foldCase(text)
  const countries = call.view.reads.regions.countries()
  return (
    countries.find(({ code }) => foldCase(code) === name) ??
    countries.find(country => foldCase(country.name) === name) ??
    null
  )
}

/** @throws ApiError 404 */
export function findCountry(call: Call, text: string): Country {
  const country = countryNamed(call, text)
  if (country === null) throw notFound('country', text)
  return country
}

export function isRegion(network: Network): network is Region {
  return network.region !== null
}
