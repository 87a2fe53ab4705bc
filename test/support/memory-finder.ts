// The Finder (search queries) over rows in memory. Every query scans all rows.
import {
  type Address,
  addressBits,
  type Change,
  DEFAULT_VRF_ID,
  formatAddress,
  highestAddressOf,
  parseAddress,
} from '../../src/ledger/index.js'
import { addressCountOf } from '../../src/store/finder/region-day-table.js'
import type {
  AddressOrder,
  AddressQuery,
  ChangeQuery,
  ChangeRow,
  DayCount,
  Finder,
  FinderResult,
  Occupant,
  OtherVrfQuery,
  SearchField,
} from '../../src/store/index.js'
import { type MemoryAddressReads, rangeOf } from './memory-address-reads.js'

const DAY_MS = 86_400_000
const ALL = Number.POSITIVE_INFINITY
const allFields: readonly SearchField[] = ['ip_address', 'hostname', 'mac_address', 'description']

export class MemoryFinder implements Finder {
  /** Totals are capped at this count. */
  countedMax = ALL
  /** Thrown by every query while set. */
  failure: Error | null = null

  constructor(readonly reads: MemoryAddressReads) {}

  async addresses(query: AddressQuery, signal: AbortSignal): Promise<FinderResult<Occupant>> {
    this.#throwIfFailing(signal)
    const { orTags = [] } = query
    const found = this.#occupants(query.networkId)
      // `isClaimed` asks to leave gateways out.
      .filter(({ kind }) => kind !== 'gateway' || !query.isClaimed)
      .filter(occupant => query.status === null || statusOf(occupant) === query.status)
      .filter(
        occupant => hasText(occupant, query) || (orTags.length > 0 && hasTag(occupant, orTags)),
      )
      .filter(occupant => hasTag(occupant, query.tags))
    return this.#page(sorted(found, query.order, query.descending), query)
  }

  /** Searches the VRFs other than the default one. */
  async searchOtherVrfs(query: OtherVrfQuery, signal: AbortSignal): Promise<readonly Occupant[]> {
    this.#throwIfFailing(signal)
    return [...this.reads.ledger.vrfs()]
      .filter(({ id }) => id !== DEFAULT_VRF_ID)
      .flatMap(({ id }) => this.#occupants(query.networkId, id))
      .filter(
        occupant => occupant.kind !== 'gateway' && hasText(occupant, { ...query, fields: [] }),
      )
      .slice(0, query.limit)
  }

  async changes(query: ChangeQuery, signal: AbortSignal): Promise<FinderResult<ChangeRow>> {
    this.#throwIfFailing(signal)
    const { olderThan } = query
    const found = this.reads.rows
      .changes()
      .filter(change => matchesQuery(change, query))
      .filter(
        ({ revision, n }) => !olderThan || (revision - olderThan.revision || n - olderThan.n) < 0,
      )
      .map(change => ({ ...change, hash: new Uint8Array(32) }))
    return this.#page(found.reverse(), query)
  }

  async vrfsWithChanges(): Promise<readonly number[]> {
    const ofVrfs = this.reads.rows.changes().filter(({ entity }) => entity === 'vrf')
    return [...new Set([1, ...ofVrfs.map(({ entityId }) => entityId)])]
  }

  async days(
    query: { readonly networkId: number | null; readonly fromDay: number; readonly toDay: number },
    signal: AbortSignal,
  ): Promise<readonly DayCount[]> {
    this.#throwIfFailing(signal)
    const counts = new Map<string, DayCount>()
    const none = { allocated: 0, released: 0, addressesAllocated: 0, addressesReleased: 0 }
    for (const change of this.reads.rows.changes()) {
      const field = countedAs(change)
      const networkId = Number((change.after ?? change.before)?.network_id)
      const day = Math.floor(change.timeMs / DAY_MS)
      if (field === null || day < query.fromDay || day > query.toDay) continue
      if (query.networkId !== null && networkId !== query.networkId) continue
      const key = `${day} ${networkId}`
      const count = counts.get(key) ?? { networkId, day, ...none }
      const sumField = field === 'allocated' ? 'addressesAllocated' : 'addressesReleased'
      const size = addressCountOf(change.after ?? {})
      counts.set(key, { ...count, [field]: count[field] + 1, [sumField]: count[sumField] + size })
    }
    return [...counts.values()].sort((a, b) => a.day - b.day || a.networkId - b.networkId)
  }

  /** Queries about regions are tested on a real store (store-gateway.ts). */
  hosts(): never {
    throw new Error('the in-memory rows do not support regions')
  }

  listing(): never {
    throw new Error('the listing is tested on a real store')
  }

  regionDays(): never {
    throw new Error('the in-memory rows do not support regions')
  }

  #throwIfFailing(signal: AbortSignal): void {
    signal.throwIfAborted()
    if (this.failure !== null) throw this.failure
  }

  #occupants(networkId: number | null, vrfId = DEFAULT_VRF_ID): Occupant[] {
    return [...this.reads.networksInTreeOrder(vrfId)]
      .filter(({ id }) => networkId === null || id === networkId)
      .flatMap(({ id, family }) => this.reads.occupants(id, 0n, highestAddressOf(family), ALL))
  }

  #page<Row>(
    rows: readonly Row[],
    { skip, limit }: { skip: number; limit: number },
  ): FinderResult<Row> {
    return {
      rows: rows.slice(skip, skip + limit),
      total: Math.min(rows.length, this.countedMax),
      totalIsExact: rows.length <= this.countedMax,
    }
  }
}

function countedAs({ action }: Change): 'allocated' | 'released' | null {
  if (action === 'allocation.created') return 'allocated'
  return action === 'allocation.released' || action === 'allocation.expired' ? 'released' : null
}

function statusOf({ kind }: Occupant): 'allocated' | 'reserved' {
  return kind === 'hold' || kind === 'reservation' ? 'reserved' : 'allocated'
}

function familyOf(occupant: Occupant): 4 | 6 {
  if (occupant.kind === 'gateway') return occupant.network.family
  return occupant.kind === 'reservation' ? occupant.reservation.family : occupant.allocation.family
}

function fieldText(occupant: Occupant, field: SearchField | AddressOrder): string {
  const claim = 'allocation' in occupant ? occupant.allocation : null
  switch (field) {
    case 'ip_address':
      return formatAddress(familyOf(occupant), rangeOf(occupant).first)
    case 'hostname':
      return claim?.hostname ?? ''
    case 'mac_address':
      return claim?.details?.mac ?? ''
    case 'description':
      if (occupant.kind === 'reservation') return occupant.reservation.reason ?? ''
      return claim?.description ?? ''
    case 'status':
      return statusOf(occupant)
    case 'allocated_at':
    case 'created_at':
      return String(claim?.allocatedMs ?? 0)
    default:
      throw new Error(`the in-memory rows cannot be ordered by ${field}`)
  }
}

function hasText(
  occupant: Occupant,
  { text, fields }: Pick<AddressQuery, 'text' | 'fields'>,
): boolean {
  const words = (text ?? '').toLowerCase().split(/\s+/).filter(Boolean)
  const searched = fields.length === 0 ? allFields : fields
  return words.every(word =>
    searched.some(field => {
      const value = fieldText(occupant, field).toLowerCase()
      if (field === 'mac_address') return isPartOfMac(value, word)
      return field === 'ip_address' && !word.startsWith('.')
        ? value.startsWith(word)
        : value.includes(word)
    }),
  )
}

function hasTag(occupant: Occupant, wanted: readonly string[]): boolean {
  const tags = 'allocation' in occupant ? occupant.allocation.tags : []
  return (
    wanted.length === 0 ||
    wanted.some(tag => tags.some(candidate => candidate === tag || candidate.startsWith(`${tag}=`)))
  )
}

function sorted(found: Occupant[], order: AddressOrder, descending: boolean): Occupant[] {
  const sign = descending ? -1 : 1
  const addressOf = (occupant: Occupant) =>
    (BigInt(familyOf(occupant)) << BigInt(addressBits(6))) + rangeOf(occupant).first
  const byAddress = (one: Occupant, other: Occupant) =>
    addressOf(one) < addressOf(other) ? -1 : addressOf(one) > addressOf(other) ? 1 : 0
  if (order === 'ip_address') return found.sort((one, other) => sign * byAddress(one, other))
  return found.sort((one, other) => {
    const [a, b] = [fieldText(one, order), fieldText(other, order)]
    return sign * (a < b ? -1 : a > b ? 1 : byAddress(one, other))
  })
}

function matchesQuery(change: Change, query: ChangeQuery): boolean {
  const { userId, actions, entities, address, fromMs, beforeMs } = query
  if (userId !== null && change.origin.userId !== userId) return false
  if (actions !== null && !actions.includes(change.action)) return false
  if (entities !== null && !entities.includes(change.entity)) return false
  if (fromMs !== null && change.timeMs < fromMs) return false
  if (beforeMs !== null && change.timeMs >= beforeMs) return false
  return address === null || covers(change, address, query.vrfId ?? DEFAULT_VRF_ID)
}

/** Whether the change is about an allocation or reservation that includes the address. */
function covers(change: Change, { family, value }: Address, vrfId: number): boolean {
  const image = change.after ?? change.before
  if (image === null || (image.vrf_id ?? DEFAULT_VRF_ID) !== vrfId) return false
  if (change.entity !== 'allocation' && change.entity !== 'reservation') return false
  const first = parseAddress(String(image.ip))
  const last = typeof image.end_ip === 'string' ? parseAddress(image.end_ip) : first
  if (first === null || last === null || first.family !== family) return false
  return first.value <= value && value <= last.value
}

function isPartOfMac(mac: string, word: string): boolean {
  const [digits, part] = [mac, word].map(text => text.replaceAll(/[-:.]/g, '')) as [string, string]
  return part !== '' && (digits.startsWith(part) || digits.endsWith(part))
}
