// Reads the address, PTR and CNAME record sets of a zone as the DNS server answers them, for a client that copies them
// to another server. Such a client deletes what is missing, so a caller gets either the whole zone or a refusal.

import { isDhcpMarker } from '../../import/index.js'
import {
  type Allocation,
  cidrsOfZone,
  fqdnOf,
  type HostNameRule,
  hasClientsName,
  isReverseName,
  keyOfName,
  PUBLISHERS_MAX,
  type Publisher,
  type Zone,
  type ZoneEntry,
} from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import type { Access } from '../access.js'
import { Refused } from '../refusals.js'
import { searchTerms } from '../search/search-terms.js'
import { visitInSlices } from '../time-slicer.js'
import { NameRecords } from './name-records.js'
import { type OwnerTerms, ownerOfSet, type SetOwner } from './set-owners.js'
import { readPublishedNames } from './zone-names.js'
import { requireZone } from './zones.js'

export const RECORD_SET_TYPES = ['A', 'AAAA', 'CNAME', 'PTR'] as const
/** A zone is read first by the ids of its records, and then by the ids of its hosts. */
export const PAGE_START_PATTERN = '^(records|hosts)-\\d{1,15}$'

/** The index of host names does not tell which zone publishes a host, so each namesake must be read. */
export const NAMESAKES_READ_MAX = 5 * PUBLISHERS_MAX

type RecordSet = SetOwner & {
  readonly type: (typeof RECORD_SET_TYPES)[number]
  readonly ttl: number
  readonly values: readonly string[]
}

export type NameSets = {
  readonly zone: string
  readonly name: string
  readonly sets: readonly RecordSet[]
  /** False if so many allocations have the host name that some were left unread. */
  readonly isComplete: boolean
}

export type SetTerms = OwnerTerms & { readonly leases: boolean }

type PageRequest = {
  readonly zone: string
  readonly start: string | undefined
  readonly limit: number
  readonly leases: boolean
  readonly rule: HostNameRule
}
type NamePage = { readonly names: readonly string[]; readonly next: string | null }

/** The state may change while a page is read. `readRecordSetChanges` reports every name that this can affect. */
export async function readRecordSetPage(
  access: Access,
  request: PageRequest,
): Promise<{ readonly names: readonly NameSets[]; readonly next: string | null }> {
  const zone = requireWholeZone(access, request.zone)
  const whole = withoutScope(access)
  const page = await readNames(whole, zone, request)
  const names: NameSets[] = []
  const terms = setTermsOf(access, request)
  const read = (name: string) => names.push(setsAt(whole.view.reads, zone, name, terms))
  await visitInSlices(whole, new Set(page.names), read, 1)
  requireWholeZone(access, request.zone)
  return { names, next: page.next }
}

async function readNames(access: Access, zone: Zone, request: PageRequest): Promise<NamePage> {
  const { start = 'records-0', limit, leases } = request
  const [source, id] = start.split('-')
  const page = { afterId: Number(id), limit }
  if (source === 'records') {
    const records = access.view.reads.names.recordPage(zone.id, page)
    const last = records[limit - 1]
    const next = last === undefined ? 'hosts-0' : `records-${last.id}`
    return { names: records.map(({ name }) => name), next }
  }
  const hosts = await readPublishedNames(access, zone, { ...page, terms: searchTerms('') })
  const last = hosts[limit - 1]
  const wanted = hosts.filter(({ allocation }) => leases || !hasClientsName(allocation))
  return {
    names: wanted.map(({ name }) => name),
    next: last === undefined ? null : `hosts-${last.allocation.id}`,
  }
}

/** @throws Refused unless the caller may view the zone, and every host that could have a name in it */
export function requireWholeZone(access: Access, name: string): Zone {
  const zone = requireZone(access, name)
  const { visibility } = access
  if (visibility === null || visibility.showsWholeVrf(zone.vrfId)) return zone
  const { vrfId } = zone
  for (const cidr of cidrsOfZone(zone)) {
    // The networks inside a visible CIDR are visible, but its hosts may also belong to a network around it.
    const { exact, containing } = visibility.whole.surroundings(vrfId, cidr, 0)
    const networkId = (exact ?? containing.at(-1))?.id ?? null
    if (!visibility.showsContent({ ...cidr, vrfId, networkId }))
      throw new Refused({
        code: 'not-permitted',
        permission: 'read',
        userId: visibility.rights.userId,
      })
  }
  return zone
}

/** The filtered view lacks the indexes of names and the history. Use this only for zones that `requireWholeZone` gave. */
export function withoutScope(access: Access): Access {
  return access.service.as(access.client, access.timeoutMs)
}

export function setTermsOf(
  access: Access,
  { leases, rule }: Pick<SetTerms, 'leases' | 'rule'>,
): SetTerms {
  return { leases, rule, isVisible: ({ id }) => access.view.reads.allocation(id) !== null }
}

/** A name that is delegated, or that belongs to a more specific zone, has no sets. */
export function setsAt(reads: Reads, zone: Zone, name: string, terms: SetTerms): NameSets {
  const { leases } = terms
  const reader = new PushedRecords(reads, zone, leases)
  const isOwn =
    reads.zones().longestFor(name)?.id === zone.id && reader.delegationAbove(name).length === 0
  const records = isOwn ? reader.recordsAt(name) : []
  const isDelegated = name !== zone.name && records.some(({ type }) => type === 'NS')
  // Another DHCP server may register its clients' names here by dynamic update.
  const isLeftOut = !leases && records.some(isDhcpMarker)
  const groups = isDelegated || isLeftOut ? [] : groupByType(records, zone)
  const sets = groups.map(set => ({ ...set, ...ownerOfSet(reads, name, set.type, terms) }))
  return { zone: zone.name, name, sets, isComplete: reader.isComplete }
}

function groupByType(records: readonly ZoneEntry[], zone: Zone): Omit<RecordSet, keyof SetOwner>[] {
  return RECORD_SET_TYPES.flatMap(type => {
    const ofType = records.filter(record => record.type === type)
    const [first] = ofType
    if (first === undefined) return []
    return { type, ttl: first.ttl ?? zone.ttl, values: ofType.map(({ data }) => data).sort() }
  })
}

/**
 * Skips the namesakes that the zone does not publish, so that a crowd of them in another network does not count. Without
 * `leases`, it answers as if the leases whose clients chose their names had none, so they do not affect a set's TTL either.
 */
class PushedRecords extends NameRecords {
  #isCutShort = false

  constructor(
    reads: Reads,
    zone: Zone,
    private readonly leases: boolean,
  ) {
    super(reads, zone)
  }

  override get isComplete(): boolean {
    return super.isComplete && !this.#isCutShort
  }

  /** The DNS server's own query reads too few columns to recognise a lease. */
  protected override candidates(name: string): readonly Publisher[] {
    const isWanted = (host: Allocation): boolean => this.leases || !hasClientsName(host)
    if (isReverseName(this.zone.name)) return this.hostsAtAddress(name).filter(isWanted)
    const label = this.shortNameOf(name)
    const zones = this.reads.zones()
    const hosts: Allocation[] = []
    let readCount = 0
    for (const key of label === null ? [keyOfName(name)] : [keyOfName(name), label])
      for (const host of this.reads.names.claimsNamed(key)) {
        if (isWanted(host) && fqdnOf(host, zones) === name) hosts.push(host)
        this.#isCutShort = ++readCount > NAMESAKES_READ_MAX
        if (this.#isCutShort || hosts.length > PUBLISHERS_MAX) return hosts
      }
    return hosts
  }
}
