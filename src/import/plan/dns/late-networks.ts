// A zone file that came before its networks could store its addresses only as records. The DHCP configuration that
// brings the networks makes of them what the other order would have: the zone gets the networks, and its names hosts.
import {
  type Cidr,
  type DnsRecord,
  formatAddress,
  formatCidr,
  isDhcpField,
  isReverseName,
  networkRange,
  ZONE_LIST_LIMITS,
  type Zone,
} from '../../../ledger/index.js'
import { valueAt } from '../../../lib/index.js'
import { isHostname } from '../../cells/field-limits.js'
import { clause } from '../../clauses/clause.js'
import { type AddressItem, emptyAddress, type ItemRow, type NetworkItem } from '../../rows.js'
import { cidrFrom } from '../networks/networks.js'
import type { PlannedRow } from '../types.js'
import { changeVerdict, plannedRow } from '../verdict.js'
import type { AddressRecords } from './address-records.js'
import type { Spot } from './client-names.js'
import { isFromFile, type PlannedZones, ptrNameOf } from './planned-zones.js'

export type ServedNetwork = {
  readonly at: number
  readonly parsed: ItemRow
  readonly vrf: string
  readonly cidr: Cidr
}
/** A host's row with the name of an A record, which that makes needless. */
export type Named = { readonly item: AddressItem; readonly record: DnsRecord }

export function isOfDhcpServer({ own, customFields }: NetworkItem): boolean {
  return own === undefined && Object.keys(customFields).some(name => isDhcpField(name))
}

export class LateNetworks {
  /** By the id of the zone that gets them. */
  readonly #late = new Map<number, ServedNetwork[]>()
  readonly zones: PlannedZones

  constructor(readonly records: AddressRecords) {
    this.zones = records.zones
  }

  /** Call it for each network of a DHCP configuration that will be there. */
  add(at: number, parsed: ItemRow, vrf: string, text: string): void {
    const cidr = cidrFrom(text)
    const place = { vrfId: this.zones.vrfIdOf(vrf), family: cidr.family, first: cidr.first }
    if (cidr.family !== 4 || this.zones.stored.namesAround(place).length > 0) return
    const createdMs = this.zones.state.network(vrf, text)?.createdMs ?? Number.POSITIVE_INFINITY
    const zoneIds = new Set(
      this.records
        .addressesIn(vrf, networkRange(cidr))
        .flatMap(address => this.records.at(vrf, address, 'A').map(({ zoneId }) => zoneId)),
    )
    // As if the network had been there: the first zone to come would have taken it.
    const zone = this.zones.stored
      .all()
      .find(one => zoneIds.has(one.id) && isFromFile(one) && one.createdMs <= createdMs)
    if (zone !== undefined) valueAt(this.#late, zone.id, []).push({ at, parsed, vrf, cidr })
  }

  /** One row for each zone, with the index of the row that it follows. */
  *giveToZones(): Generator<readonly [at: number, row: PlannedRow]> {
    for (const [zoneId, late] of this.#late) {
      const zone = this.zones.stored.byId(zoneId) as Zone
      late.splice(ZONE_LIST_LIMITS.networks - zone.networks.length)
      const [first] = late
      if (first === undefined) continue
      const networks = [...zone.networks, ...late.map(({ cidr }) => formatCidr(cidr))]
      this.zones.put({ ...zone, networks })
      const target = { type: 'zone.update', name: zone.name, ifRevision: null } as const
      const step = { phase: 'vrf', command: { ...target, set: { networks } } } as const
      const from = zone.networks.join(', ') || null
      const change = { field: 'networks', from, to: networks.join(', ') }
      const verdict = changeVerdict(step, [change], [clause('row-zone-came-first')])
      const row = plannedRow({ ...first.parsed, notes: [] }, verdict)
      yield [first.at, { ...row, type: 'zone', value: zone.name }]
    }
  }

  /** The hosts that the zones' A records name in these networks. Some addresses may be taken by now. */
  *hosts(): Generator<ServedNetwork & Named> {
    for (const network of [...this.#late.values()].flat()) {
      const { vrf, cidr } = network
      for (const address of this.records.addressesIn(vrf, networkRange(cidr))) {
        const item = { ...emptyAddress, ip: formatAddress(4, address) }
        const named = this.named({ vrf, address }, item)
        if (named !== null) yield { ...network, ...named }
      }
    }
  }

  /** @returns null unless an imported zone has an A record that the host could give instead */
  named({ vrf, address }: Spot, item: AddressItem): Named | null {
    const { planned } = this.zones
    const place = { family: 4, first: address } as const
    const around = planned.namesAround({ vrfId: this.zones.vrfIdOf(vrf), ...place })
    const record = this.records.at(vrf, address, 'A').find(({ name, zoneId }) => {
      const zone = planned.byId(zoneId) as Zone
      return isHostname(name) && isFromFile(zone) && around.includes(zone.name)
    })
    if (record === undefined) return null
    // Had that zone's file a PTR for the address, it would be a record or a host by now.
    const reverse = planned.longestFor(ptrNameOf(place))
    const givesNoPtr = reverse !== null && isReverseName(reverse.name) && isFromFile(reverse)
    const customFields = {
      ...item.customFields,
      ...(record.ttl !== undefined && { dns_ttl: record.ttl }),
      ...(givesNoPtr && { dns_only: 'address' }),
    }
    return { record, item: { ...item, hostname: record.name, nameFrom: 'zone', customFields } }
  }
}
