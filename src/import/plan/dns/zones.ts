// Plans DNS zones, with the ledger's own checks, so that the preview says what will happen.

import { zoneEntry } from '../../../export/index.js'
import {
  type Command,
  changedZone,
  type DnsRecord,
  dnsNameOf,
  formatCidr,
  formatSecondary,
  isReverseName,
  keyOfName,
  newZone,
  readNewZoneName,
  serialOf,
  ZONE_LIST_LIMITS,
  ZONES_MAX,
  type Zone,
  zoneNameOf,
} from '../../../ledger/index.js'
import { isFailure } from '../../../lib/index.js'
import { addressFrom } from '../../address-from.js'
import { excerptOf } from '../../cells/field-limits.js'
import { type Clause, clause, uncoded } from '../../clauses/clause.js'
import type { PackedRows } from '../../packed-rows.js'
import type { AddressItem, ItemRow, ZoneItem } from '../../rows.js'
import { entryFields } from '../entry-fields.js'
import type { Merger } from '../merger.js'
import type { NetworkPlanner } from '../networks/networks.js'
import type { PlannedRow, PlanningState, Step } from '../types.js'
import {
  addVerdict,
  changeVerdict,
  leftOut,
  plannedRow,
  refused,
  type Verdict,
  withNote,
} from '../verdict.js'
import { type PlannedZones, refusedFor } from './planned-zones.js'
import { recordRow } from './zone-records.js'

type ZoneChanges = Command<'zone.update'>['set']

const NO_NAMES = { recordsNamed: () => [], recordsBelow: () => [] }

export class ZonePlanner {
  /** Zone → the first row that has it. */
  readonly #zoneRows = new Map<string, number>()
  /** For the zone of a zone file. */
  #ownNetworks: readonly string[] = []
  readonly state: PlanningState

  constructor(
    readonly zones: PlannedZones,
    readonly networks: NetworkPlanner,
    readonly merger: Merger,
  ) {
    this.state = networks.state
  }

  /** Finds the networks in which a zone file's addresses lie, unless another zone has them. */
  *findNetworks(rows: PackedRows, vrf: string): Generator<null> {
    const zones = this.zones.planned.all().filter(({ vrfId }) => vrfId === this.zones.vrfIdOf(vrf))
    const taken = new Set(zones.flatMap(({ networks }) => networks))
    const found = new Set<string>()
    for (const [, { item }] of rows.ofType('address')) {
      const { ip, dns } = item as AddressItem
      const isHost = dns && !isReverseName(dns.zone) && dns.names.some(one => dnsNameOf(one.name))
      const network = isHost && this.networks.at(vrf, addressFrom(ip))
      if (network && !taken.has(formatCidr(network.cidr))) found.add(formatCidr(network.cidr))
      yield null
    }
    this.#ownNetworks = [...found].slice(0, ZONE_LIST_LIMITS.networks)
  }

  /** Whether the zone exists, and the row names no VRF for it. */
  keepsVrf({ zone, vrf }: ZoneItem): boolean {
    return vrf === null && this.zones.planned.byName(zoneNameOf(zone) ?? '') !== null
  }

  /** @returns its row, after those of the records that make way for it */
  plan(parsed: ItemRow, vrf: string, item: ZoneItem): PlannedRow[] {
    const delegation = this.#delegationOf(item)
    const verdict = this.#verdict(parsed.row, vrf, item, delegation.length > 0)
    const reason = uncoded(`the record is deleted, as the zone ${item.zone} now answers for it`)
    const deletions = (verdict.result === 'add' ? delegation : []).map(record => {
      const zone = this.zones.stored.byId(record.zoneId)?.name ?? ''
      const step = {
        phase: 'vrf',
        command: { type: 'record.delete', zone, id: record.id },
      } as const
      return recordRow(parsed, record, changeVerdict(step, [], [reason]))
    })
    return [...deletions, plannedRow(parsed, verdict)]
  }

  /** The NS records by which an upper zone of ours delegates a zone file's zone, with their glue. */
  #delegationOf({ zone: name, networks }: ZoneItem): DnsRecord[] {
    const { state, zones } = this
    const upper = zones.stored.longestFor(name)
    const mayDelete = networks === null && this.merger.mode !== 'keep' && !state.needsGrants
    if (!mayDelete || upper === null || upper.name === name) return []
    const atTop = zones.recordsAt(upper, name).all
    if (!atTop.some(({ type }) => type === 'NS') || zones.stored.size >= ZONES_MAX) return []
    const below = [...state.names().recordsBelow(keyOfName(name))]
    return [...atTop, ...below.filter(({ zoneId }) => zoneId === upper.id)]
  }

  /** @param isCleared the records in its way are deleted first */
  #verdict(row: number, vrf: string, item: ZoneItem, isCleared: boolean): Verdict {
    const { state } = this
    // A reason must name no network that the caller does not see.
    const zones = this.zones.visible
    const known = zones.byName(zoneNameOf(item.zone) ?? '')
    const firstRow = this.#zoneRows.get(known?.name ?? '')
    if (firstRow !== undefined) return leftOut(clause('row-row-has-it', { row: firstRow }))
    const context = {
      state: { zones },
      rows: { names: isCleared ? NO_NAMES : state.names() },
      vrfs: { named: (name: string) => ({ id: this.zones.vrfIdOf(name) }) },
    }
    const name = known?.name ?? readNewZoneName(context, item.zone)
    if (isFailure(name)) return refusedFor(name.refusal)
    const { ttl, ns, contact, tsigKey, serial } = item
    const nsTtl = item.networks === null && item.nsTtl === ttl ? null : item.nsTtl
    const lacksKey = tsigKey !== null && !known?.tsigKey
    const set: ZoneChanges = {
      ...(!this.keepsVrf(item) && { vrf }),
      networks: item.networks ?? known?.networks ?? this.#ownNetworks,
      ...(ttl !== null && { ttl }),
      ...(nsTtl !== null && { nsTtl }),
      ...(ns.length > 0 && { ns }),
      ...(contact !== null && { contact }),
      ...(serial !== undefined && { serial: (serial + 1) >>> 0 }),
      // Without the key, they could transfer the zone unsigned.
      secondaries: lacksKey ? [] : item.secondaries,
    }
    const note = lacksKey ? clause('row-no-secret', { name: excerptOf(tsigKey) }) : null
    const wanted = changedZone(context, known ?? newZone(name, 0, 0), set)
    if (isFailure(wanted)) return refusedFor(wanted.refusal)
    if (known !== null && known.vrfId !== wanted.vrfId) return refused(clause('row-zone-other-vrf'))
    this.#zoneRows.set(name, row)
    if (known !== null) return this.#existing(known, wanted, item, note)
    this.zones.put({ ...wanted, id: -this.#zoneRows.size })
    const added = addVerdict({ phase: 'vrf', command: { type: 'zone.create', name, set } })
    return withNote(added, note)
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
    if (row.networks === null) return this.#existingOfFile(known, item)
    return this.merger.verdict(entryFields.zone, zoneEntry(undefined, known), item, {
      step: set => this.#update(known, set),
      obstacles: { secondaries: keyNote, tsig_key: keyNote },
    })
  }

  /** Only a whole zone file changes its zone. It raises the serial, so that the old server's secondaries follow. */
  #existingOfFile(known: Zone, item: ZoneItem): Verdict {
    const { serial, nsTtl } = item
    const mayChange = serial !== undefined && !this.state.needsGrants
    const isBehind =
      mayChange && this.merger.mode !== 'keep' && ((serial - serialOf(known)) | 0) > 0
    const raised = isBehind ? { serial: (serial + 1) >>> 0 } : {}
    const step = (set: ZoneChanges) => {
      const ownNsTtl = nsTtl === (set.ttl ?? known.ttl) ? null : nsTtl
      return this.#update(known, { ...set, ...(nsTtl !== null && { nsTtl: ownNsTtl }), ...raised })
    }
    const entry = { ...zoneEntry(undefined, known), ns_ttl: known.nsTtl ?? known.ttl }
    const verdict = this.merger.verdict(entryFields.zone, entry, item, {
      step: mayChange ? step : null,
    })
    if (!isBehind) return verdict
    const change = { field: 'serial', from: `${serialOf(known)}`, to: `${raised.serial}` }
    const { step: other, changes = [] } = verdict
    const kept = other === null ? verdict.reason.slice(1) : verdict.reason.slice(changes.length)
    return changeVerdict(other ?? this.#update(known, raised), [...changes, change], kept)
  }

  #update(known: Zone, set: ZoneChanges): Step {
    const { networks = known.networks, ttl = known.ttl } = set
    this.zones.put({ ...known, networks, ttl })
    const command = { type: 'zone.update', name: known.name, ifRevision: null, set } as const
    return { phase: 'vrf', command }
  }
}
