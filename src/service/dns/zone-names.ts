// Reads a page of the names that the caller's visible allocations publish in a zone.
import {
  type Allocation,
  claimText,
  isReverseName,
  keyOfName,
  overrulesPtr,
  type PublishedRecord,
  recordsOf,
  type Zone,
} from '../../ledger/index.js'
import type { PageRequest } from '../../store/index.js'
import type { Access } from '../access.js'
import { matchesRecord } from '../search/search-matcher.js'
import type { SearchTerms } from '../search/search-terms.js'
import { visitInSlices } from '../time-slicer.js'
import { type HostBounds, ZoneHosts } from './zone-hosts.js'
import { nameOrderKey } from './zones.js'

export type PublishedName = PublishedRecord & { readonly allocation: Allocation }
type NamesRequest = PageRequest & { readonly terms: SearchTerms }

/** In the order of the allocations' ids. */
export async function readPublishedNames(
  access: Access,
  zone: Zone,
  { afterId, limit, terms }: NamesRequest,
): Promise<readonly PublishedName[]> {
  const page = new FirstNames(access, zone, { limit, terms }, () => '')
  const bounds: HostBounds = { afterId, lastId: null, lastAddress: null }
  const visit = (host: Allocation | null): void => {
    if (host !== null && host.id > bounds.afterId) page.offer(host)
    bounds.lastId = page.last?.id ?? null
  }
  // If the zone has most of the hosts, the next ids fill the page, and its many networks need not be visited.
  const sample = { afterId, limit: 2 * limit }
  const next = access.view.reads.allocationPage({ networkId: null, ended: false }, sample)
  await visitInSlices(access, next, visit)
  if (page.last !== null || next.length < sample.limit) return page.names()
  bounds.afterId = next.at(-1)?.id ?? afterId
  await visitInSlices(access, new ZoneHosts(access, zone, 'id', bounds).candidates(), visit)
  return page.names()
}

/**
 * The first `limit` names in the order of `nameOrderKey`. A reverse zone is read only as far as those reach. No index
 * has the order of a forward zone, so all of its own hosts are read.
 */
export async function readSortedNames(
  access: Access,
  zone: Zone,
  request: Omit<NamesRequest, 'afterId'>,
): Promise<readonly PublishedName[]> {
  const page = new FirstNames(
    access,
    zone,
    request,
    ({ name, type }) => `${nameOrderKey(name)}\n${type}`,
  )
  const bounds: HostBounds = { afterId: 0, lastId: null, lastAddress: null }
  const isReverse = isReverseName(zone.name)
  const hosts = new ZoneHosts(access, zone, isReverse ? 'address' : 'id', bounds)
  await visitInSlices(access, hosts.candidates(), host => {
    if (host !== null) page.offer(host)
    if (isReverse) bounds.lastAddress = page.last?.first ?? null
  })
  return page.names()
}

type Entry = {
  readonly key: string
  readonly record: PublishedRecord
  readonly allocation: Allocation
}

/** Keeps the first `limit` names of the hosts that it is offered, ordered by a key and then by allocation id. */
class FirstNames {
  /** By allocation id. Up to twice the limit, so that they are rarely sorted. */
  readonly #entries = new Map<number, Entry>()
  #last: Entry | null = null

  constructor(
    private readonly access: Access,
    private readonly zone: Zone,
    private readonly request: Omit<NamesRequest, 'afterId'>,
    private readonly keyOf: (record: PublishedRecord) => string,
  ) {}

  /** No host that sorts after this one can get onto the page. It is null until the page is full. */
  get last(): Allocation | null {
    return this.#last?.allocation ?? null
  }

  offer(allocation: Allocation): void {
    const { limit, terms } = this.request
    const records = recordsOf(allocation, this.access.view.reads.zones(), () => false)
    const record = records.find(({ zone }) => zone.id === this.zone.id)
    if (record === undefined || !matchesName(record, allocation, terms)) return
    const entry = { key: this.keyOf(record), record, allocation }
    const isBeyondPage = this.#last !== null && compare(entry, this.#last) > 0
    if (isBeyondPage || this.#isHidden(record)) return
    this.#entries.set(allocation.id, entry)
    if (this.#entries.size >= (this.#last === null ? limit : 2 * limit)) this.#trim()
  }

  names(): PublishedName[] {
    return this.#trim().map(({ record, allocation }) => ({ allocation, ...record }))
  }

  #trim(): Entry[] {
    const { limit } = this.request
    const sorted = [...this.#entries.values()].sort(compare)
    for (const { allocation } of sorted.splice(limit)) this.#entries.delete(allocation.id)
    this.#last = sorted[limit - 1] ?? null
    return sorted
  }

  /** Whether a record that was entered by hand is answered instead. */
  #isHidden({ name, type }: PublishedRecord): boolean {
    const { names } = this.access.view.reads
    if (type !== 'PTR') return names.hasCname(name)
    return [...names.recordsNamed(keyOfName(name))].some(overrulesPtr)
  }
}

function compare(a: Entry, b: Entry): number {
  return Number(a.key > b.key) - Number(a.key < b.key) || a.allocation.id - b.allocation.id
}

/** A PTR is found by its address too. */
function matchesName(record: PublishedRecord, allocation: Allocation, terms: SearchTerms): boolean {
  const data = record.type === 'PTR' ? `${record.data} ${claimText(allocation)}` : record.data
  return matchesRecord({ name: record.name, type: record.type, data }, terms)
}
