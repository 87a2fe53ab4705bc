// Plans the single addresses of a site's files: its DHCP configuration, leases, zones and hosts file. Each may meet what
// another has brought, and the plan must come out the same in any order.
import { type Allocation, isImportedLease, isOnlyName } from '../../../ledger/index.js'
import { addressFrom } from '../../address-from.js'
import { type Clause, clause } from '../../clauses/clause.js'
import type { AddressItem, ItemRow } from '../../rows.js'
import type { Spot } from '../dns/client-names.js'
import { type HostNames, isFixedAddress, keepingSource, SECOND_NAME } from '../dns/host-names.js'
import type { LateNetworks, Named } from '../dns/late-networks.js'
import type { PlannedRow } from '../types.js'
import { leftOut, plannedRow } from '../verdict.js'
import type { AddressPlanner } from './addresses.js'
import { type DynamicAddresses, isLease } from './dynamic-addresses.js'

/** `at` is the index of the row. */
type Wanted = { readonly at: number; readonly parsed: ItemRow; readonly vrf: string }

export class SiteAddresses {
  readonly dynamic: DynamicAddresses

  constructor(
    readonly addresses: AddressPlanner,
    readonly names: HostNames,
    readonly late: LateNetworks,
  ) {
    this.dynamic = names.dynamic
  }

  plan(wanted: Wanted, item: AddressItem): Iterable<PlannedRow> {
    const { family, value: address } = addressFrom(item.ip)
    const { at, parsed, vrf } = wanted
    const earlier = family === 4 ? this.addresses.earlierItem(at, vrf, address) : null
    if (earlier?.type === 'address' && isFixedAddress(earlier) && item.nameFrom === 'hosts')
      return this.#asRecord(parsed, { vrf, address }, item, SECOND_NAME)
    if (family !== 4 || earlier !== null) {
      const { nameFrom: _, ...plain } = item
      return this.#asUsual(wanted, plain)
    }
    const spot = { vrf, address }
    const { nameFrom } = item
    if (nameFrom === undefined) return this.#dhcpAddress(wanted, spot, item)
    const stored = this.dynamic.allocationAt(spot)
    if (nameFrom === 'hosts' && this.#isDynamic(spot, stored))
      return this.#asRecord(parsed, spot, item, clause('row-name-in-range'))
    if (isFixedAddress(item) && (stored === null || isImportedLease(stored)))
      return this.#newFixedAddress(wanted, spot, item, stored)
    if (stored?.kind !== 'address' || isLease(stored)) return this.#asUsual(wanted, item)
    // A source's listing decides the names of its own hosts, and of no others.
    if (this.addresses.merger.source !== null)
      return Array.from(this.#asUsual(wanted, item), row => keepingSource(row, stored, nameFrom))
    const plan = (changed: AddressItem) => this.#asUsual(wanted, changed)
    if (stored.hostname !== null) {
      // A label yields to the zone's name, also where that is only a record.
      const yields = nameFrom === 'label' && this.late.named(spot, item) !== null
      const hostname = yields && stored.details?.nameFrom === 'zone' ? null : item.hostname
      return this.names.plan({ parsed, vrf, item: { ...item, hostname, nameFrom }, stored, plan })
    }
    // The address was in use before it got this name, so it must never count as only a name.
    const source = stored.details?.mac ? nameFrom : null
    return Array.from(plan(item), row => keepingSource(row, stored, source))
  }

  /** The host gives the record's answer from now on. */
  *planNamed(wanted: Wanted, { item, record }: Named): Generator<PlannedRow> {
    for (const row of this.#asUsual(wanted, item)) {
      yield row
      if (row.result === 'add')
        yield* this.late.records.delete(wanted.parsed, [record], clause('row-record-to-host'))
    }
  }

  #asUsual({ at, parsed, vrf }: Wanted, item: AddressItem): Iterable<PlannedRow> {
    return this.addresses.plan(at, parsed, vrf, item)
  }

  #isDynamic(spot: Spot, stored: Allocation | null): boolean {
    const isInFilesRange = this.addresses.isInRangeOfFile(spot.vrf, spot.address)
    return this.dynamic.has(spot, stored) || (isInFilesRange && stored === null)
  }

  *#dhcpAddress(wanted: Wanted, spot: Spot, item: AddressItem): Generator<PlannedRow> {
    const range = { first: spot.address, last: spot.address }
    const stored = this.dynamic.allocationAt(spot)
    const isNamedStatic = stored?.details?.nameFrom !== undefined && !isOnlyName(stored)
    if (isNamedStatic) {
      // Kea and dnsmasq write a lease for a fixed address too, with a name that may be the client's own.
      for (const row of this.#asUsual(wanted, { ...item, hostname: null }))
        yield keepingSource(row, stored, null)
      return
    }
    yield* this.dynamic.clear(wanted.parsed, spot.vrf, range)
    yield* this.#asUsual(wanted, item)
  }

  *#asRecord(
    parsed: ItemRow,
    { vrf, address }: Spot,
    item: AddressItem,
    why: Clause,
  ): Generator<PlannedRow> {
    const { zones } = this.names
    const place = { vrfId: zones.vrfIdOf(vrf), family: 4, first: address } as const
    const host = {
      ...place,
      kind: 'address',
      status: 'allocated',
      hostname: item.hostname,
    } as const
    const answers = zones.publishedBy(host).filter(({ type }) => type !== 'PTR')
    if (answers.length > 0) yield* this.dynamic.keep(parsed, answers, why)
    else yield plannedRow(parsed, leftOut(clause('row-name-needs-zone')))
  }

  /** @param lease what the old server's leases had for it */
  *#newFixedAddress(
    wanted: Wanted,
    spot: Spot,
    item: AddressItem,
    lease: Allocation | null,
  ): Generator<PlannedRow> {
    if (!this.dynamic.mayRelease) return yield* this.#asUsual(wanted, item)
    if (lease !== null) yield this.dynamic.release(wanted.parsed, lease, clause('row-lease-fixed'))
    const named = item.nameFrom === 'sent' ? null : this.late.named(spot, item)
    if (named !== null) return yield* this.planNamed(wanted, named)
    const leasesName = lease !== null && lease.details?.mac === item.mac ? lease.hostname : null
    yield* this.#asUsual(wanted, { ...item, hostname: item.hostname ?? leasesName })
  }
}
