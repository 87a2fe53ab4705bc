// Plans DNS zones and their records, with the ledger's own checks, so that the preview says what will happen.

import { zoneEntry } from '../../export/index.js'
import {
  type Command,
  changedZone,
  dnsNameOf,
  formatCidr,
  formatSecondary,
  keyOfName,
  newZone,
  type Publisher,
  type Refusal,
  readNewZoneName,
  readRecord,
  recordsOf,
  recordTypes,
  ZONE_LIST_LIMITS,
  ZONES_MAX,
  type Zone,
  ZoneTable,
  type ZoneView,
  zoneNameOf,
} from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import { addressFrom } from '../address-from.js'
import { type Clause, clause, uncoded } from '../clauses/clause.js'
import { excerptOf } from '../fitting.js'
import type { PackedRows } from '../packed-rows.js'
import type { AddressItem, ItemRow, RecordItem, ZoneItem } from '../rows.js'
import { entryFields } from './entry-fields.js'
import type { Merger } from './merger.js'
import type { NetworkPlanner } from './networks.js'
import type { PlannedRow, PlanningState, Step } from './types.js'
import {
  addVerdict,
  leftOut,
  plannedRow,
  refused,
  unchangedVerdict,
  type Verdict,
  withNote,
} from './verdict.js'

type ZoneChanges = Command<'zone.update'>['set']

export class ZonePlanner {
  /** As they will be after the rows so far. */
  #zones: ZoneView
  /** Zone → the first row that has it. */
  readonly #zoneRows = new Map<string, number>()
  /** Name → type and data → the row that adds it. */
  readonly #added = new Map<string, Map<string, number>>()
  /** Stand-ins for the ids of the VRFs that the import creates. */
  readonly #newVrfIds = new Map<string, number>()
  readonly state: PlanningState

  constructor(
    readonly networks: NetworkPlanner,
    readonly merger: Merger,
  ) {
    this.state = networks.state
    this.#zones = ZoneTable.of(this.state.zones())
  }

  /** The networks in which a zone file's addresses lie, unless another zone has them. */
  *networksOf(rows: PackedRows, vrf: string): Generator<null, readonly string[]> {
    const zones = this.#zones.all().filter(({ vrfId }) => vrfId === this.#vrfIdOf(vrf))
    const taken = new Set(zones.flatMap(({ networks }) => networks))
    const found = new Set<string>()
    for (const [, { item }] of rows.ofType('address')) {
      const { ip, dns } = item as AddressItem
      const network = dns?.names.some(dnsNameOf) && this.networks.at(vrf, addressFrom(ip))
      if (network && !taken.has(formatCidr(network.cidr))) found.add(formatCidr(network.cidr))
      yield null
    }
    return [...found].slice(0, ZONE_LIST_LIMITS.networks)
  }

  /** Whether the zone exists, and the row names no VRF for it. */
  keepsVrf({ zone, vrf }: ZoneItem): boolean {
    return vrf === null && this.#zones.byName(zoneNameOf(zone) ?? '') !== null
  }

  /** @param ownNetworks for a zone file, which changes nothing in a zone that exists */
  zone(row: number, vrf: string, item: ZoneItem, ownNetworks: readonly string[]): Verdict {
    // A reason must name no network that the caller does not see.
    const zones = ZoneTable.of(
      this.#zones.all().map(zone => ({ ...zone, networks: this.state.zoneNetworks(zone) })),
    )
    const known = zones.byName(zoneNameOf(item.zone) ?? '')
    const firstRow = this.#zoneRows.get(known?.name ?? '')
    if (firstRow !== undefined) return leftOut(clause('row-row-has-it', { row: firstRow }))
    if (!this.state.hasZoneVersion) return refused(clause('row-needs-upgrade'))
    const context = {
      state: { zones },
      rows: { names: this.state.names() },
      vrfs: { named: (name: string) => ({ id: this.#vrfIdOf(name) }) },
    }
    const name = known?.name ?? readNewZoneName(context, item.zone)
    if (isFailure(name)) return refusedFor(name.refusal)
    const { ttl, ns, contact, tsigKey } = item
    const lacksKey = tsigKey !== null && !known?.tsigKey
    const set: ZoneChanges = {
      ...(!this.keepsVrf(item) && { vrf }),
      networks: item.networks ?? known?.networks ?? ownNetworks,
      ...(ttl !== null && { ttl }),
      ...(ns.length > 0 && { ns }),
      ...(contact !== null && { contact }),
      // Without the key, they could transfer the zone unsigned.
      secondaries: lacksKey ? [] : item.secondaries,
    }
    const note = lacksKey ? clause('row-no-secret', { name: excerptOf(tsigKey) }) : null
    const wanted = changedZone(context, known ?? newZone(name, 0, 0), set)
    if (isFailure(wanted)) return refusedFor(wanted.refusal)
    if (known !== null && known.vrfId !== wanted.vrfId) return refused(clause('row-zone-other-vrf'))
    this.#zoneRows.set(name, row)
    if (known !== null) return this.#existing(known, wanted, item, note)
    this.#put({ ...wanted, id: -this.#zoneRows.size })
    return withNote(addVerdict({ phase: 'vrf', command: { type: 'zone.create', name, set } }), note)
  }

  /** @param wanted has the item's values as they would be stored @param keyNote if the zone lacks the item's key */
  #existing(known: Zone, wanted: Zone, row: ZoneItem, keyNote: Clause | null): Verdict {
    const item = {
      ...row,
      networks: row.networks && wanted.networks,
      ns: row.ns.length === 0 ? [] : wanted.ns,
      contact: row.contact && wanted.contact,
      secondaries: keyNote ? row.secondaries : wanted.secondaries.map(formatSecondary),
    }
    const step = (set: ZoneChanges): Step => {
      this.#put({ ...known, networks: set.networks ?? known.networks })
      return {
        phase: 'vrf',
        command: { type: 'zone.update', name: known.name, ifRevision: null, set },
      }
    }
    return this.merger.verdict(entryFields.zone, zoneEntry(undefined, known), item, {
      step: row.networks === null ? null : step,
      obstacles: { secondaries: keyNote, tsig_key: keyNote },
    })
  }

  record(row: number, item: RecordItem): Verdict {
    const zone = this.#zones.byName(zoneNameOf(item.zone) ?? '')
    if (zone === null) return refused(clause('row-no-zone', { name: excerptOf(item.zone) }))
    const recordType = recordTypes.names.find(type => type === item.recordType)
    if (recordType === undefined) return refused(clause('row-record-type'))
    const name = item.isAbsolute ? `${item.fullName}.` : item.fullName
    const command = {
      type: 'record.create',
      zone: zone.name,
      name,
      recordType,
      data: item.data,
    } as const
    const record = readRecord(this.#zones, zone, command)
    if (isFailure(record)) return refusedFor(record.refusal)
    const text = `${recordType} ${record.data}`
    const added = this.#added.get(record.name) ?? new Map<string, number>()
    const firstRow = added.get(text)
    if (firstRow !== undefined) return unchangedVerdict(clause('row-row-has-it', { row: firstRow }))
    const others = [...this.#stored(zone, record.name), ...added.keys()]
    if (others.includes(text)) {
      const named = item.own?.written.vrf
      const isZones = (name: string) => this.state.vrfIdOf(name) === zone.vrfId
      const vrf =
        named === undefined || isZones(String(named)) ? named : this.state.vrfNames().find(isZones)
      return this.merger.verdict(entryFields.record, { vrf }, item)
    }
    this.#added.set(record.name, added.set(text, row))
    return addVerdict({ phase: 'address', command })
  }

  /**
   * An address of a zone file. It gets one name as its host name; each name that it then does not publish is a record.
   * @param planAddress plans it as any other address
   */
  *address(
    parsed: ItemRow,
    vrf: string,
    { dns, ...item }: AddressItem & Required<Pick<AddressItem, 'dns'>>,
    mayBeAllocated: boolean,
    planAddress: (item: AddressItem) => Iterable<PlannedRow>,
  ): Generator<PlannedRow> {
    const { family, value: first } = addressFrom(item.ip)
    const [zone, recordType] = [this.#zones.byName(dns.zone), family === 4 ? 'A' : 'AAAA']
    const network = this.networks.at(vrf, { family, value: first })
    const holder = this.networks.holderAt(vrf, family, { first, last: first }, network)
    const stored = holder?.kind === 'allocation' ? holder.allocation : null
    const publishedBy = (facts: Partial<Publisher>) => {
      const place = { vrfId: this.#vrfIdOf(vrf), family, first }
      const host = {
        kind: 'address',
        status: 'allocated',
        hostname: null,
        ...facts,
        ...place,
      } as const
      return recordsOf(host, this.#zones, () => false).find(({ type }) => type !== 'PTR')?.name
    }
    const names = [...new Set(dns.names.map(name => name.toLowerCase()))]
    let published = publishedBy(stored ?? {})
    const isRecord = (name: string) =>
      zone !== null && this.#stored(zone, name).includes(`${recordType} ${item.ip}`)
    const hostname = names.includes(published ?? '')
      ? stored?.hostname
      : dns.names.find(name => dnsNameOf(name) !== null && !isRecord(name.toLowerCase()))
    if (hostname && mayBeAllocated)
      for (const planned of planAddress({ ...item, hostname, isHost: false })) {
        if (planned.step !== null) published = publishedBy({ ...stored, hostname })
        yield planned
      }
    for (const fullName of names.filter(name => name !== published)) {
      const terms = { zone: dns.zone, fullName, recordType, data: item.ip }
      const record = { type: 'record', isAbsolute: true, ...terms } as const
      yield plannedRow({ ...parsed, item: record }, this.record(parsed.row, record))
    }
  }

  /** The type and data of each record of the name. */
  #stored({ id }: Zone, name: string): string[] {
    return [...this.state.names().recordsNamed(keyOfName(name))]
      .filter(({ zoneId }) => zoneId === id)
      .map(({ type, data }) => `${type} ${data}`)
  }

  #put(zone: Zone): void {
    this.#zones = ZoneTable.of([...this.#zones.all(), zone])
  }

  #vrfIdOf(name: string): number {
    if (!this.#newVrfIds.has(name)) this.#newVrfIds.set(name, -1 - this.#newVrfIds.size)
    return this.state.vrfIdOf(name) ?? (this.#newVrfIds.get(name) as number)
  }
}

function refusedFor(refusal: Refusal): Verdict {
  if (refusal.code === 'invalid')
    return refused(
      uncoded(`its ${refusal.field} '${excerptOf(`${refusal.value}`)}' ${refusal.reason}`),
    )
  if (refusal.code === 'zone-network-taken')
    return refused(clause('row-zone-network-taken', { name: refusal.name, cidr: refusal.cidr }))
  return refused(clause('row-too-many-zones', { n: ZONES_MAX }))
}
