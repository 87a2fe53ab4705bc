// A brute-force reference for address search in the search index. An occupant is whatever uses an address:
// an allocation, a hold, a reservation or a gateway.
import {
  type Allocation,
  formatAddress,
  lastAddress,
  type Network,
  parseCidr,
  type Reservation,
} from '../../../src/ledger/index.js'
import type { AddressQuery, Occupant, Store } from '../../../src/store/index.js'
import { neverAborted } from '../support.js'

/** An occupant with the values that searching and sorting use. */
export type ModelOccupant = {
  readonly key: string
  readonly occupant: Occupant
  readonly networkId: number
  readonly family: 4 | 6
  readonly first: bigint
  readonly last: bigint
  /**
   * Sort rank among occupants that start at the same address: a CIDR's prefix length, then 33 for a range, 34 for an
   * address, 35 for a reserved address and 36 for a gateway.
   */
  readonly code: number
  readonly status: 'allocated' | 'reserved'
  readonly hostname: string | null
  readonly description: string
  readonly mac: string | null
  readonly tags: readonly string[]
  /** When it was allocated or created. */
  readonly takenMs: number
}

export function keyOfOccupant(occupant: Occupant): string {
  switch (occupant.kind) {
    case 'allocation':
    case 'hold':
      return `${occupant.kind} ${occupant.allocation.id}`
    case 'reservation':
      return `reservation ${occupant.reservation.id}`
    case 'gateway':
      return `gateway ${occupant.network.id}`
  }
}

/** All occupants of the default VRF. */
export async function readOccupants(store: Store): Promise<ModelOccupant[]> {
  const known: ModelOccupant[] = []
  const networks = new Map<number, Network>()
  for await (const page of store.scans.networks(1, neverAborted)) {
    for (const network of page) networks.set(network.id, network)
  }
  for await (const page of store.scans.allocations(
    { networkId: null, ended: true },
    neverAborted,
  )) {
    for (const allocation of page) {
      const isTaken = allocation.status === 'allocated' || allocation.heldUntilMs !== null
      if (isTaken && networks.has(allocation.networkId)) known.push(knownAllocation(allocation))
    }
  }
  for (let id = 1; ; id++) {
    const reservation = store.reads.reservation(id)
    if (reservation === null) break
    if (reservation.status === 'active') known.push(knownReservation(reservation))
  }
  const withoutGateways = [...known]
  for (const network of networks.values()) {
    const gateway = network.subnet?.gateway ?? null
    const coversGateway = (each: ModelOccupant) =>
      each.networkId === network.id &&
      gateway !== null &&
      each.first <= gateway &&
      each.last >= gateway
    if (gateway !== null && !withoutGateways.some(coversGateway))
      known.push(knownGateway(network, gateway))
  }
  return known
}

/** Network id for a reservation that no network contains. */
const NO_NETWORK = -1
const emptyFields = { hostname: null, mac: null, tags: [] }

function knownReservation(reservation: Reservation): ModelOccupant {
  const { family, first, networkId: ownNetworkId, reason, holder, createdMs } = reservation
  const [last, networkId] = [lastAddress(reservation), ownNetworkId ?? NO_NETWORK]
  const occupant: Occupant = { kind: 'reservation', reservation }
  const words = [...(reason === null ? [] : [reason]), holder]
  return {
    key: keyOfOccupant(occupant),
    ...{ ...emptyFields, occupant, family, first, last, networkId, takenMs: createdMs },
    code: first === last ? 35 : reservation.prefixLength,
    status: 'reserved',
    description: words.join('\n').toLowerCase(),
  }
}

function knownGateway(network: Network, address: bigint): ModelOccupant {
  const { family, tags, createdMs, description, subnet } = network
  const occupant: Occupant = { kind: 'gateway', network, address }
  const words = [description, subnet?.location ?? null].filter(text => text !== null)
  return {
    key: keyOfOccupant(occupant),
    ...{ ...emptyFields, occupant, family, first: address, last: address, networkId: network.id },
    ...{ code: 36, status: 'allocated', takenMs: createdMs, tags },
    description: words.join('\n').toLowerCase(),
  }
}

function knownAllocation(allocation: Allocation): ModelOccupant {
  const { family, first, last, networkId, hostname, tags, kind, prefixLength } = allocation
  const isLive = allocation.status === 'allocated'
  const occupant: Occupant = { kind: isLive ? 'allocation' : 'hold', allocation }
  const { deviceType = null, location = null, mac = null } = allocation.details ?? {}
  return {
    key: keyOfOccupant(occupant),
    ...{ occupant, family, first, last, networkId, tags },
    code: kind === 'block' ? (prefixLength ?? 0) : kind === 'run' ? 33 : 34,
    status: isLive ? 'allocated' : 'reserved',
    hostname: hostname?.toLowerCase() ?? null,
    description: [allocation.description, allocation.owner, deviceType, location]
      .filter(text => text !== null)
      .join('\n')
      .toLowerCase(),
    mac: mac?.replaceAll(':', '') ?? null,
    takenMs: allocation.allocatedMs,
  }
}

/** The answer that the search index should give to the query, with each row as its key. */
export function expectedSearchResult(known: readonly ModelOccupant[], query: AddressQuery) {
  const hits = known.filter(each => matchesQuery(each, query)).sort(comparing(query))
  const rows = hits.slice(query.skip, query.skip + query.limit)
  return { rows: rows.map(({ key }) => key), total: hits.length, totalIsExact: true }
}

function matchesQuery(each: ModelOccupant, query: AddressQuery): boolean {
  if (query.networkId !== null && each.networkId !== query.networkId) return false
  if (query.status !== null && each.status !== query.status) return false
  const isTagged = (tag: string) =>
    each.tags.some(own => own === tag || `${own.split('=')[0]}=*` === tag)
  if (query.tags.length > 0 && !query.tags.some(isTagged)) return false
  const words = (query.text ?? '')
    .toLowerCase()
    .split(/\s+/)
    .filter(word => word !== '')
  return words.every(word => hasWord(each, word, query.fields))
}

function hasWord(each: ModelOccupant, word: string, fields: AddressQuery['fields']): boolean {
  const isSearched = (field: AddressQuery['fields'][number]) =>
    fields.length === 0 || fields.includes(field)
  if (isSearched('hostname') && each.hostname?.includes(word)) return true
  if (isSearched('description') && each.description.includes(word)) return true
  if (isSearched('mac_address') && /^[:.-]?[0-9a-f][0-9a-f:.-]*$/.test(word)) {
    const digits = word.replaceAll(/[:.-]/g, '')
    if (each.mac?.startsWith(digits) || each.mac?.endsWith(digits)) return true
  }
  return isSearched('ip_address') && hasAddress(each, word)
}

function hasAddress({ family, first, last }: ModelOccupant, word: string): boolean {
  if (word.includes('/')) {
    const cidr = parseCidr(word)
    if ('reason' in cidr || cidr.family !== family) return false
    const end = cidr.first + (1n << BigInt((family === 4 ? 32 : 128) - cidr.prefixLength)) - 1n
    return (first >= cidr.first && first <= end) || (first <= cidr.first && last >= end)
  }
  const text = formatAddress(family, first)
  if (/^\d+\.\d+\.\d+\.\d+$/.test(word)) {
    if (text.startsWith(word)) return true
    const cidr = family === 4 ? parseCidr(`${word}/32`) : null
    return cidr !== null && !('reason' in cidr) && first <= cidr.first && last >= cidr.first
  }
  if (text.startsWith(word) && /^[0-9a-f.:]+$/.test(word)) return true
  if (family === 4 && /^\.\d/.test(word) && text.includes(word)) return true
  const asAddress = family === 6 && word.includes(':') ? parseCidr(`${word}/128`) : null
  return (
    asAddress !== null &&
    !('reason' in asAddress) &&
    first <= asAddress.first &&
    last >= asAddress.first
  )
}

function comparing({
  order,
  descending,
}: AddressQuery): (a: ModelOccupant, b: ModelOccupant) => number {
  const keys = (each: ModelOccupant): readonly (string | number | bigint)[] => {
    const addressKeys =
      each.family === 4 ? [4, each.first, each.code] : [6, each.first, tieBreakerOf(each)]
    const tie = each.family === 4 ? addressKeys : [6, tieBreakerOf(each)]
    switch (order) {
      case 'ip_address':
        return addressKeys
      case 'hostname':
        return [each.hostname === null ? 1 : 0, each.hostname ?? '', ...tie]
      case 'mac_address':
        return [each.mac === null ? 1 : 0, each.mac ?? '', ...tie]
      case 'status':
        return [each.status, ...addressKeys]
      case 'allocated_at':
      case 'created_at':
        return [each.takenMs, ...tie]
      case 'subnet_id':
        return [each.networkId, ...addressKeys]
      default:
        throw new Error(`the model knows no order by ${order}`)
    }
  }
  const sign = descending ? -1 : 1
  const keyCache = new Map<ModelOccupant, ReturnType<typeof keys>>()
  const cachedKeys = (each: ModelOccupant) =>
    keyCache.get(each) ?? keyCache.set(each, keys(each)).get(each) ?? []
  return (a, b) => {
    const [left, right] = [cachedKeys(a), cachedKeys(b)]
    const at = left.findIndex((value, index) => value !== right[index])
    if (at === -1) return 0
    return (left[at] as bigint) < (right[at] as bigint) ? -sign : sign
  }
}

/** The search index's tie-breaker for IPv6 occupants: id * 4 + kind (0: allocation or hold, 1: reservation, 2: gateway). */
function tieBreakerOf({ key, occupant }: ModelOccupant): number {
  const kind = ['reservation', 'gateway'].indexOf(occupant.kind) + 1
  return Number(key.split(' ')[1]) * 4 + kind
}
