// Plans the addresses of a zone file. A host gives one of an address's answers if it can, and records give the rest. A
// host never gives an answer that an imported zone lacks, whichever of a forward and a reverse zone comes first.
import {
  type Allocation,
  addressBits,
  type CustomFieldChanges,
  formatAddress,
  overrulesPtr,
  type PublishedRecord,
  type Publisher,
  rangeContains,
  reverseNameOf,
  servedTtlOf,
  usableRange,
  withBothRecords,
  type Zone,
} from '../../../ledger/index.js'
import { addressFrom } from '../../address-from.js'
import { isHostname } from '../../cells/field-limits.js'
import { clause } from '../../clauses/clause.js'
import type { AddressItem, Fields, ItemRow, NameInZone } from '../../rows.js'
import type { DynamicAddresses } from '../addresses/dynamic-addresses.js'
import type { Merger } from '../merger.js'
import type { FieldChange, PlannedRow } from '../types.js'
import { changeVerdict, leftOut, plannedRow, unchangedVerdict, type Verdict } from '../verdict.js'
import { CLIENT_NAME, type Spot } from './client-names.js'
import { yieldsToZone } from './host-names.js'
import { markOf, type PlannedZones } from './planned-zones.js'
import { type RecordPlanner, recordRow, ttlDiffers } from './zone-records.js'

type ZoneAddress = AddressItem & Required<Pick<AddressItem, 'dns'>>
/** Plans it as any other address. null if it lies outside the plan. */
type Allocate = ((item: AddressItem) => Iterable<PlannedRow>) | null
type Subject = {
  readonly parsed: ItemRow
  readonly item: AddressItem
  readonly zone: Zone
  /** As it is stored, or else without a name. */
  readonly host: Publisher
  readonly stored: Allocation | null
  readonly allocate: Allocate
}
/** Yields rows, and returns the name for which the host then answers. */
type HostPlan = Generator<PlannedRow, string | null>

/** Sets or removes custom fields of a host. @param isConfirmed the zone has the name that a weaker file gave it */
export function fieldsVerdict(
  host: Allocation,
  customFields: CustomFieldChanges,
  isConfirmed = false,
): Verdict {
  const changes = Object.entries(customFields).map(([field, to]): FieldChange => {
    const from = host.details?.customFields[field]
    return { field, from: from === undefined ? null : `${from}`, to: `${to ?? ''}` }
  })
  if (changes.length === 0 && !isConfirmed) return unchangedVerdict()
  const target = { type: 'allocation.update', id: host.id, ifRevision: null } as const
  // The file may have the very TTL that somebody without the right has stored.
  const isTakenOver = 'dns_ttl' in customFields && host.details?.ttlZoneId !== undefined
  const nameFrom = isConfirmed ? 'zone' : host.details?.nameFrom
  const set = {
    ...(changes.length > 0 && { customFields }),
    ...(isTakenOver && { ttlCapped: false }),
    ...(nameFrom && { nameFrom }),
  }
  const notes = changes.length === 0 ? [clause('row-name-confirmed')] : []
  return changeVerdict({ phase: 'address', command: { ...target, set } }, changes, notes)
}

export class ZoneHostPlanner {
  /** The ids of the stored hosts whose answers in the file's zone are the file's. */
  readonly inFile = new Set<number>()
  /** The names of the reverse zones that came from a file, and so get no PTRs from this one's hosts. */
  readonly closedZones = new Set<string>()
  /** The other reverse zones → how many PTRs this file's hosts add to them. */
  readonly addedPtrs = new Map<string, number>()

  constructor(
    readonly zones: PlannedZones,
    readonly records: RecordPlanner,
    readonly dynamic: DynamicAddresses,
    readonly merger: Merger,
  ) {}

  *plan(
    parsed: ItemRow,
    vrf: string,
    { dns, ...item }: ZoneAddress,
    allocate: Allocate,
  ): Generator<PlannedRow> {
    const { reverseName } = dns
    const { family, value: address } = addressFrom(item.ip)
    const isDynamic = family === 4 && this.dynamic.has({ vrf, address })
    const names = isDynamic ? yield* this.#withoutClients(parsed, { vrf, address }, dns) : dns.names
    const subject = isDynamic ? null : this.#subject(parsed, vrf, item, dns.zone, allocate)
    const answered =
      subject &&
      (yield* reverseName === undefined
        ? this.#forward(subject, names)
        : this.#reverse(subject, reverseName, names))
    for (const { name, ttl } of names.filter(({ name }) => name.toLowerCase() !== answered)) {
      const terms =
        reverseName === undefined
          ? { fullName: name, recordType: typeOf(item), data: item.ip }
          : { fullName: reverseName, recordType: 'PTR', data: `${name}.` }
      const record = { type: 'record', zone: dns.zone, isAbsolute: true, ttl, ...terms } as const
      yield* this.records.plan(parsed, record)
    }
  }

  /** @returns the names of a dynamic address that no DHCP server wrote */
  *#withoutClients(
    parsed: ItemRow,
    spot: Spot,
    { names, reverseName }: ZoneAddress['dns'],
  ): Generator<PlannedRow, NameInZone[]> {
    const { clients } = this.dynamic
    const lease = this.dynamic.allocationAt(spot)
    if (lease !== null) this.inFile.add(lease.id)
    const ip = formatAddress(4, spot.address)
    const others: NameInZone[] = []
    for (const one of names) {
      const name = one.name.toLowerCase()
      const isPtr = reverseName !== undefined
      const isClients = isPtr
        ? clients.isClientPtr(spot, name) || clients.isLaterClientPtr(spot, name)
        : clients.isMarked(name)
      if (isClients) {
        const terms = isPtr
          ? { name: reverseName, type: 'PTR', data: `${name}.` }
          : { name, type: 'A', data: ip }
        yield recordRow(parsed, terms, leftOut(CLIENT_NAME))
        if (this.dynamic.mayRelease) yield* clients.forget(parsed, spot, name, isPtr)
      } else others.push(one)
    }
    return others
  }

  /** @returns null if the zone was refused */
  #subject(
    parsed: ItemRow,
    vrf: string,
    item: AddressItem,
    zoneName: string,
    allocate: Allocate,
  ): Subject | null {
    const zone = this.zones.planned.byName(zoneName)
    const { family, value: first } = addressFrom(item.ip)
    const { networks } = this.dynamic
    const range = { first, last: first }
    const network = networks.at(vrf, { family, value: first })
    const holder = networks.holderAt(vrf, family, range, network)
    const found = holder?.kind === 'allocation' ? holder.allocation : null
    const stored = found?.kind === 'address' ? found : null
    const place = { vrfId: this.zones.vrfIdOf(vrf), family, first }
    const host =
      stored ?? ({ kind: 'address', status: 'allocated', hostname: null, ...place } as const)
    const isUsable =
      stored !== null || network === null || rangeContains(usableRange(network.cidr), range)
    return zone && { parsed, item, zone, host, stored, allocate: isUsable ? allocate : null }
  }

  *#forward(subject: Subject, names: readonly NameInZone[]): HostPlan {
    const { item, zone, host, stored } = subject
    const isRecord = (name: string) =>
      this.zones.recordsAt(zone, name).same({ type: typeOf(item), data: item.ip }) !== undefined
    const own = this.#unmarked(host).find(record => record.zone.id === zone.id)?.name
    const matching = names.find(({ name }) => name.toLowerCase() === own)
    if (stored !== null && own !== undefined && matching !== undefined) {
      this.inFile.add(stored.id)
      const staysMarked = markOf(stored) === 'ptr' && this.merger.mode === 'keep'
      if (isRecord(own) || staysMarked) return null
      yield* this.#adopt(subject, stored, own, matching.ttl ?? undefined)
      return own
    }
    const chosen = names.find(({ name }) => {
      const key = name.toLowerCase()
      return isHostname(name) && this.zones.planned.longestFor(key) === zone && !isRecord(key)
    })
    if (chosen === undefined || this.#keepsName(subject, names)) return null
    const published = this.#unmarked({ ...host, hostname: chosen.name })
    const name = chosen.name.toLowerCase()
    const answers = published.some(record => record.zone.id === zone.id && record.name === name)
    const reverse = published.find(({ type }) => type === 'PTR')?.zone.name
    const ttl = chosen.ttl ?? zone.ttl
    const fields = {
      ...(answers && ttl !== ttlOf(stored, zone) && { dns_ttl: ttl }),
      ...(reverse && this.closedZones.has(reverse) && { dns_only: 'address' }),
    }
    if (!(yield* this.#name(subject, chosen.name, fields))) return null
    if (reverse && !fields.dns_only && markOf(stored) !== 'address')
      this.addedPtrs.set(reverse, (this.addedPtrs.get(reverse) ?? 0) + 1)
    return answers && markOf(stored) !== 'ptr' ? name : null
  }

  /** For a host that has the file's name already. */
  *#adopt(subject: Subject, stored: Allocation, name: string, ttl?: number): Generator<PlannedRow> {
    const { parsed, item, zone } = subject
    const { mode } = this.merger
    const fields: { [name: string]: number | string | null } =
      markOf(stored) === 'ptr' ? { dns_only: null } : {}
    const isConfirmed = this.#outranks(stored)
    if (isConfirmed && this.#hasClosedPtr(stored)) fields.dns_only = 'address'
    const from = ttlOf(stored, zone)
    if (ttl !== undefined && ttl !== from) {
      if (
        mode === 'overwrite' ||
        isConfirmed ||
        (mode === 'fill' && !this.#answersAlready(subject))
      )
        fields.dns_ttl = ttl === zone.ttl ? null : ttl
      else {
        const record = { name, type: typeOf(item), data: item.ip }
        return yield recordRow(parsed, record, ttlDiffers(from, ttl))
      }
    }
    yield plannedRow(parsed, fieldsVerdict(stored, fields, isConfirmed))
  }

  /** Whether the host's name is only that of a DHCP configuration or a hosts file, and may give way to the zone's. */
  #outranks(stored: Allocation | null): boolean {
    return this.merger.mode !== 'keep' && yieldsToZone(stored)
  }

  #hasClosedPtr(host: Publisher): boolean {
    return this.zones.publishedBy(host).some(({ zone }) => this.closedZones.has(zone.name))
  }

  /** Another name would change an answer of another zone, or one that the file has. */
  #keepsName({ zone, stored }: Subject, names: readonly NameInZone[]): boolean {
    const hostname = stored?.hostname?.toLowerCase().replace(/\.$/, '')
    if (!stored || !hostname || this.#outranks(stored)) return false
    if (stored.details?.nameFrom === 'sent') return true
    if (markOf(stored) === 'ptr' || names.some(({ name }) => name.toLowerCase() === hostname))
      return true
    return this.zones
      .publishedBy(stored)
      .some(one => (one.type === 'PTR' ? this.closedZones.has(one.zone.name) : one.zone !== zone))
  }

  *#reverse(subject: Subject, owner: string, names: readonly NameInZone[]): HostPlan {
    const { parsed, zone, host, stored } = subject
    const { mode } = this.merger
    const [{ name: written, ttl: given }] = names as [NameInZone]
    const [name, ttl] = [written.toLowerCase(), given ?? zone.ttl]
    const ownName = reverseNameOf({ ...host, prefixLength: addressBits(host.family) })
    if (stored !== null && owner === ownName) this.inFile.add(stored.id)
    const isRecord = this.zones.recordsAt(zone, owner).all.some(overrulesPtr)
    const gives = (publisher: Publisher) =>
      names.length === 1 &&
      !isRecord &&
      this.#unmarked(publisher).some(
        one => one.zone === zone && one.name === owner && one.data === name,
      )
    const isMarked = markOf(stored) === 'address'
    if (stored !== null && gives(stored)) {
      if (ttl !== zone.ttl && mode !== 'overwrite' && this.#answersAlready(subject)) {
        const record = { name: owner, type: 'PTR', data: `${name}.` }
        yield recordRow(parsed, record, ttlDiffers(zone.ttl, ttl))
      } else if (ttl !== zone.ttl || (isMarked && mode === 'keep')) return null
      else {
        const fields = isMarked ? { dns_only: null } : {}
        yield plannedRow(parsed, fieldsVerdict(stored, fields, this.#outranks(stored)))
      }
      return name
    }
    // A name that may be an answer of a forward zone stays.
    const isRenamed = mode === 'overwrite' && markOf(stored) === 'ptr'
    const keepsName = stored?.hostname && (!isRenamed || stored.hostname.toLowerCase() === name)
    if (keepsName || !isHostname(written) || !name.includes('.')) return null
    const isNamed = yield* this.#name(subject, written, { dns_only: 'ptr' })
    return isNamed && ttl === zone.ttl && gives({ ...host, hostname: written }) ? name : null
  }

  /** @returns whether the host gets the name, and with it the fields */
  *#name(subject: Subject, hostname: string, fields: Fields): Generator<PlannedRow, boolean> {
    const { item, stored, allocate } = subject
    const mayRename =
      !stored?.hostname || this.merger.mode === 'overwrite' || this.#outranks(stored)
    const customFields = mayRename ? fields : {}
    const named = { ...item, hostname, customFields, isHost: false, nameFrom: 'zone' } as const
    let isNamed = false
    for (const row of allocate?.(named) ?? []) {
      const isAdded = row.result === 'add' && row.type === 'address'
      isNamed ||= isAdded || row.changes.some(({ field }) => field === 'hostname')
      // A record gives the answer instead, so that is no error.
      yield row.result === 'refused' ? { ...row, result: 'left-out' } : row
    }
    if (isNamed && stored !== null) this.inFile.add(stored.id)
    return isNamed
  }

  #answersAlready({ host, zone }: Subject): boolean {
    return this.zones.publishedBy(host, this.zones.stored).some(one => one.zone.id === zone.id)
  }

  #unmarked(host: Publisher): PublishedRecord[] {
    return this.zones.publishedBy(withBothRecords(host))
  }
}

const typeOf = ({ ip }: AddressItem): string => (ip.includes(':') ? 'AAAA' : 'A')

function ttlOf(host: Allocation | null, zone: Zone): number {
  return (host && servedTtlOf(host, zone)) ?? zone.ttl
}
