// The addresses that an old DHCP server hands out. No host has one of them for its name alone: such a name is a record,
// whether its file comes before the server's or after it.
import {
  type AddressRange,
  type Allocation,
  claimText,
  isDhcpLease,
  isImportedLease,
  isImportedScope,
  isOnlyName,
  type PublishedRecord,
} from '../../../ledger/index.js'
import { IMPORTED_TAG } from '../../../lib/index.js'
import { type Clause, clause } from '../../clauses/clause.js'
import { emptyAddress, type ItemRow } from '../../rows.js'
import type { ClientNames, Spot } from '../dns/client-names.js'
import type { RecordPlanner } from '../dns/zone-records.js'
import type { NetworkPlanner } from '../networks/networks.js'
import type { PlannedRow, PlanningState } from '../types.js'
import { changeVerdict, plannedRow } from '../verdict.js'

export const isLease = (claim: Allocation): boolean => isImportedLease(claim) || isDhcpLease(claim)

export class DynamicAddresses {
  readonly state: PlanningState
  /** Without the rights to a zone, a host would be released and its name lost. A source releases only what is missing. */
  readonly mayRelease: boolean

  constructor(
    readonly networks: NetworkPlanner,
    readonly clients: ClientNames,
    readonly records: RecordPlanner,
    isSource: boolean,
  ) {
    this.state = networks.state
    this.mayRelease = !this.state.needsGrants && !isSource
  }

  /** The allocation that has the IPv4 address. */
  allocationAt({ vrf, address }: Spot): Allocation | null {
    const network = this.networks.at(vrf, { family: 4, value: address })
    const holder = this.networks.holderAt(vrf, 4, { first: address, last: address }, network)
    return holder?.kind === 'allocation' ? holder.allocation : null
  }

  /** By what is here already: the address is leased, or lies in an imported range and is no static address. */
  has(spot: Spot, allocation = this.allocationAt(spot)): boolean {
    if (allocation !== null) return isLease(allocation) || isImportedScope(allocation)
    const { vrf, address } = spot
    const network = this.state.networkAt(vrf, { family: 4, value: address })
    const ranges = network && this.state.ranges(network, { first: address, last: address })
    return ranges?.some(({ tags }) => tags.includes(IMPORTED_TAG)) ?? false
  }

  /** Clears IPv4 addresses for a range or a lease: hosts that are only names become records, and clients' names go. */
  *clear(parsed: ItemRow, vrf: string, range: AddressRange): Generator<PlannedRow> {
    if (!this.mayRelease) return
    const network = this.networks.at(vrf, { family: 4, value: range.first })
    const staticAddresses = new Set<bigint>()
    for (const holder of this.networks.holdersIn(vrf, 4, range, network)) {
      if (holder.kind !== 'allocation' || holder.allocation.kind !== 'address') continue
      const host = holder.allocation
      if (isOnlyName(host)) yield* this.#dissolve(parsed, vrf, host)
      else if (!isLease(host) && !isImportedScope(host)) staticAddresses.add(host.first)
    }
    for (const address of this.clients.records.addressesIn(vrf, range))
      if (!staticAddresses.has(address)) yield* this.clients.forgetAll(parsed, { vrf, address })
  }

  release(parsed: ItemRow, claim: Allocation, why: Clause): PlannedRow {
    this.networks.released.add(claim.id)
    const command = {
      type: 'allocation.release',
      id: claim.id,
      ifRevision: claim.revision,
    } as const
    const item = { ...emptyAddress, ip: claimText(claim) }
    const verdict = changeVerdict({ phase: 'address', command }, [], [why])
    return plannedRow({ ...parsed, item, notes: [] }, verdict)
  }

  /** What the host answers only because a zone or hosts file said so. A hosts file says nothing about PTRs. */
  answersOf(vrf: string, host: Allocation): PublishedRecord[] {
    const hasPtrRecord =
      host.family === 4 && this.clients.records.at(vrf, host.first, 'PTR').length > 0
    const givesPtr = host.details?.nameFrom === 'zone' && !hasPtrRecord
    return this.clients.zones.publishedBy(host).filter(({ type }) => type !== 'PTR' || givesPtr)
  }

  /** Plans these answers as records. */
  *keep(parsed: ItemRow, answers: readonly PublishedRecord[], why: Clause): Generator<PlannedRow> {
    for (const { zone, name: fullName, type: recordType, data, ttl = null } of answers) {
      const place = { type: 'record', zone: zone.name, fullName, isAbsolute: true } as const
      const terms = { recordType, data: recordType === 'PTR' ? `${data}.` : data, ttl }
      yield* this.records.plan({ ...parsed, notes: [why] }, { ...place, ...terms })
    }
  }

  *#dissolve(parsed: ItemRow, vrf: string, host: Allocation): Generator<PlannedRow> {
    const spot = { vrf, address: host.first }
    const name = host.hostname ?? ''
    const answers = this.answersOf(vrf, host)
    const nameOf = (answer: PublishedRecord) => (answer.type === 'PTR' ? answer.data : answer.name)
    const isClients = (answer: PublishedRecord) =>
      answer.type === 'PTR'
        ? this.clients.isClientPtr(spot, answer.data)
        : this.clients.isMarked(answer.name)
    const kept = answers.filter(answer => !isClients(answer))
    if (kept.length > 0) yield this.release(parsed, host, clause('row-name-to-record', { name }))
    else if (answers.length > 0)
      yield this.release(parsed, host, clause('row-client-released', { name }))
    else yield this.release(parsed, host, clause('row-name-released', { name }))
    yield* this.keep(parsed, kept, clause('row-name-in-range'))
    for (const answer of answers.filter(isClients))
      yield* this.clients.forget(parsed, spot, nameOf(answer))
  }
}
