// Looks up the names that a file has in place of addresses: in the ledger as the caller sees it, and never in DNS.
import type { NameQuestion } from '../../import/index.js'
import {
  type Allocation,
  dnsNameOf,
  formatAddress,
  fqdnOf,
  isClientNamed,
  isUnpublished,
  keyOfName,
} from '../../ledger/index.js'
import { IMPORTED_TAG, valueAt } from '../../lib/index.js'
import type { Access } from '../access.js'
import { allPages } from '../all-pages.js'
import { zonesSeenBy } from '../dns/zones.js'
import { visitInSlices } from '../time-slicer.js'

const CNAMES_MAX = 8
/** As many as a DHCP option holds. */
const ADDRESSES_MAX = 63

type NameAnswer = { readonly cname: string | undefined; readonly ips: readonly string[] }

/** @returns the IPv4 addresses of the names that are known and not ambiguous */
export async function readNameAddresses(
  access: Access,
  vrf: string,
  question: NameQuestion,
): Promise<[name: string, addresses: string[]][]> {
  const vrfId = access.view.reads.vrfNamed(vrf)?.id
  return vrfId === undefined ? [] : new NameSearch(access, vrfId).find(question)
}

const labelOf = (name: string): string => name.replace(/\..*/, '')

class NameSearch {
  readonly #zoneIds: ReadonlySet<number>
  /** For each wanted name, what has been found. */
  readonly #addresses = new Map<string, Set<string>>()
  /** For the end of each chain of CNAMEs, the wanted names that lead there. */
  readonly #askers = new Map<string, string[]>()
  /** By name: one with many records is met once for each of them. */
  readonly #answers = new Map<string, NameAnswer>()

  constructor(
    private readonly access: Access,
    private readonly vrfId: number,
  ) {
    const zones = zonesSeenBy(access).filter(zone => zone.vrfId === vrfId)
    this.#zoneIds = new Set(zones.map(({ id }) => id))
  }

  /** No index finds a name by its first label, so records and allocations are each read once for all names. */
  async find({ names, domains }: NameQuestion): Promise<[string, string[]][]> {
    const { access } = this
    const short = new Set(names.filter(name => !name.includes('.')))
    const allowed = new Set(['', ...domains])
    const isMeant = (name: string): boolean =>
      short.has(labelOf(name)) &&
      (domains.length === 0 || allowed.has(name.slice(labelOf(name).length + 1)))
    await visitInSlices(access, names, name => this.#follow(name, name))
    for (const id of short.size > 0 ? this.#zoneIds : []) {
      const records = allPages(page => access.view.reads.names.recordPage(id, page))
      await visitInSlices(access, records, ({ name }) => {
        if (isMeant(name)) this.#follow(labelOf(name), name)
      })
    }
    const allocations = allPages(page =>
      access.view.reads.allocationPage({ networkId: null, ended: false }, page),
    )
    await visitInSlices(access, allocations, allocation => {
      const name = this.#nameOf(allocation)
      if (name === null) return
      const byLabel = isMeant(name) ? [labelOf(name)] : []
      for (const asker of [...byLabel, ...(this.#askers.get(name) ?? [])])
        this.#add(asker, formatAddress(4, allocation.first))
    })
    return [...this.#addresses]
      .filter(([name, { size }]) => size <= (short.has(name) ? 1 : ADDRESSES_MAX))
      .map(([name, addresses]) => [name, [...addresses]])
  }

  #follow(asker: string, name: string, cnameCount = 0): void {
    const { cname, ips } = this.#answers.get(name) ?? this.#readAnswer(name)
    if (cname === undefined) valueAt(this.#askers, name, []).push(asker)
    else if (cnameCount < CNAMES_MAX) this.#follow(asker, cname, cnameCount + 1)
    for (const ip of ips) this.#add(asker, ip)
  }

  #readAnswer(name: string): NameAnswer {
    const records = [...this.access.view.reads.names.recordsNamed(keyOfName(name))].filter(
      ({ zoneId }) => this.#zoneIds.has(zoneId),
    )
    const addresses = records.filter(({ type }) => type === 'A').slice(0, ADDRESSES_MAX + 1)
    const answer = {
      cname: records.find(({ type }) => type === 'CNAME')?.data,
      ips: addresses.map(({ data }) => data),
    }
    this.#answers.set(name, answer)
    return answer
  }

  #add(name: string, ip: string): void {
    const addresses = valueAt(this.#addresses, name, new Set())
    if (addresses.size <= ADDRESSES_MAX) addresses.add(ip)
  }

  /** Its name in DNS, or its host name if no zone answers for that. */
  #nameOf(allocation: Allocation): string | null {
    const { vrfId, family, kind, status, hostname, tags } = allocation
    if (vrfId !== this.vrfId || family !== 4 || kind !== 'address' || status !== 'allocated')
      return null
    // A client that calls itself `gate` must not become everybody's router.
    if (isClientNamed(allocation) || tags.includes(IMPORTED_TAG)) return null
    const name = isUnpublished(allocation) ? null : dnsNameOf(hostname ?? '')
    if (name === null) return null
    const zones = this.access.view.reads.zones()
    const zone = zones.longestFor(name)
    return fqdnOf(allocation, zones) ?? (zone !== null && this.#zoneIds.has(zone.id) ? null : name)
  }
}
