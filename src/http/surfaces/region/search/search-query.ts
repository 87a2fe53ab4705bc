// Parses the conditions of an /ipam search for regions (10.X.Y.0/24 networks) and hosts. All conditions must match.

import {
  type AddressRange,
  type Country,
  lastAddress,
  parseAddress,
  parseCidr,
  type RegionStatus,
} from '../../../../ledger/index.js'
import { foldCase, isFailure } from '../../../../lib/index.js'
import { onlyWord, searchTerms } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'
import { parsePeriodStartMs } from '../../../request/dates.js'
import { countryNamed } from '../lookup.js'
import type { SearchParams } from './search-schemas.js'
import { readTagQuery, type TagQuery } from './tag-query.js'

export type SearchQuery = {
  /** A full or partial address. */
  readonly address: string | null
  /** null: any address. */
  readonly range: AddressRange | null
  /** Lowercased, as is `regionName`. */
  readonly hostname: string | null
  readonly regionName: string | null
  /** Whether `hostname` and `regionName` both come from the `q` parameter, in which case either may match. */
  readonly matchesEitherName: boolean
  /** null: any; empty: no country matches. */
  readonly countries: readonly Country[] | null
  readonly status: RegionStatus | null
  readonly owner: string | null
  readonly tags: TagQuery
  /** The creation time must be in [fromMs, beforeMs). */
  readonly fromMs: number | null
  readonly beforeMs: number | null
  readonly type: 'region' | 'host' | null
}

type Place = Pick<SearchQuery, 'address' | 'range'>

const ADDRESS_PREFIX = /^[\d.]+$/
const RANGE = /^\s*([\d.]+)\s*-\s*([\d.]+)\s*$/

/** Call `awaitRead` first. @throws ApiError 400 */
export function readSearch(call: Call, params: SearchParams): SearchQuery {
  const { q, tags, created_after: after, created_before: before } = params
  const isAddress = readPlace(q) !== null
  if (searchTerm(q) !== null) checkNoOverlapWithQ(params, isAddress)
  const term = isAddress ? null : searchTerm(q)
  const hostname = term ?? searchTerm(params.hostname)
  const place = readPlace(q) ?? requirePlace(params.ip_address)
  return {
    address: place.address,
    range: intersection([place.range, readCidr(params.cidr), readRange(params.ip_range)]),
    hostname,
    regionName: term ?? searchTerm(params.region_name),
    matchesEitherName: term !== null,
    countries: countriesOf(call, params),
    status: (params.status as RegionStatus | undefined) ?? null,
    owner: searchTerm(params.owner),
    tags: tags === undefined || tags.trim() === '' ? { tags: [], any: false } : readTagQuery(tags),
    fromMs: after === undefined ? null : parsePeriodStartMs('created_after', after),
    beforeMs: before === undefined ? null : parsePeriodStartMs('created_before', before),
    type: (params.resource_type as SearchQuery['type'] | undefined) ?? null,
  }
}

/** Trims and case-folds the text. @returns null if it is missing or blank */
function searchTerm(text: string | undefined): string | null {
  const term = foldCase(text?.trim() ?? '')
  return term === '' ? null : term
}

/** Refuses `q` together with a parameter that `q` stands in for. */
function checkNoOverlapWithQ(params: SearchParams, isAddress: boolean): void {
  const others = isAddress ? (['ip_address'] as const) : (['hostname', 'region_name'] as const)
  const other = others.find(name => searchTerm(params[name]) !== null)
  if (other !== undefined)
    throw invalidValueError('q', params.q, `it cannot be combined with ${other}`)
}

/** @returns null unless the text is an IPv4 address or CIDR in any notation, or part of an address */
function readPlace(text = ''): Place | null {
  const word = onlyWord(searchTerms(text))
  if (word?.type === 'cidr' && word.cidr.family === 4)
    return { address: null, range: { first: word.cidr.first, last: lastAddress(word.cidr) } }
  if (word === null || !ADDRESS_PREFIX.test(word.text)) return null
  const value = word.type === 'address' && word.isComplete ? word.address.value : null
  return { address: word.text, range: value === null ? null : { first: value, last: value } }
}

function requirePlace(text: string | undefined): Place {
  const place = searchTerm(text) === null ? { address: null, range: null } : readPlace(text)
  if (place !== null) return place
  throw invalidValueError('ip_address', text, 'it must be an IPv4 address, or its beginning')
}

/** `first` is above `last` if the ranges do not overlap. null stands for all addresses. */
function intersection(ranges: readonly (AddressRange | null)[]): AddressRange | null {
  return ranges.reduce((left, right) => {
    if (left === null || right === null) return left ?? right
    const laterStart = left.first > right.first ? left : right
    const earlierEnd = left.last < right.last ? left : right
    return { first: laterStart.first, last: earlierEnd.last }
  }, null)
}

function readCidr(text: string | undefined): AddressRange | null {
  if (searchTerm(text) === null || text === undefined) return null
  const cidr = parseCidr(text.trim())
  if (isFailure(cidr)) throw invalidValueError('cidr', text, cidr.reason)
  if (cidr.family !== 4) throw invalidValueError('cidr', text, 'it must be IPv4')
  return { first: cidr.first, last: lastAddress(cidr) }
}

function readRange(text: string | undefined): AddressRange | null {
  if (searchTerm(text) === null || text === undefined) return null
  const [, from = '', to = ''] = RANGE.exec(text) ?? []
  const [first, last] = [parseAddress(from), parseAddress(to)]
  if (first === null || last === null || first.family !== 4 || last.family !== 4)
    throw invalidValueError(
      'ip_range',
      text,
      'it must be two IPv4 addresses, like 10.5.23.1-10.5.23.50',
    )
  if (last.value < first.value)
    throw invalidValueError('ip_range', text, 'its last address must not be below its first')
  return { first: first.value, last: last.value }
}

function countriesOf(call: Call, { country, continent }: SearchParams): readonly Country[] | null {
  const [name, continentName] = [searchTerm(country), searchTerm(continent)]
  if (name === null && continentName === null) return null
  const namedCountry = name === null ? null : countryNamed(call, name)
  const all = call.view.reads.regions.countries()
  const countries = name === null ? all : all.filter(({ id }) => id === namedCountry?.id)
  return countries.filter(
    candidate => continentName === null || foldCase(candidate.continent) === continentName,
  )
}
