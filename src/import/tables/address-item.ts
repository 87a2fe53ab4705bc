// Makes an address or a reservation with everything that its row says about it.
import type { ParsedAddressCell } from '../cells/address-cell.js'
import { contains } from '../cells/cidr-cell.js'
import { excerptOf, joinTexts } from '../cells/field-limits.js'
import { readMac } from '../cells/mac-cell.js'
import type { Remarked } from '../cells/remarks.js'
import { type Clause, clause } from '../clauses/clause.js'
import { isContainerSized } from '../plan/networks/networks.js'
import type { AddressItem, Fields, ReservationItem } from '../rows.js'
import type { ColumnMeaning } from './header-words.js'
import { activeMark, descriptionOf, tagsOf } from './line-details.js'
import { networkFactsOf, networkOf } from './network-lines.js'
import type { TableRow } from './table-row.js'

export type AddressCell = Extract<ParsedAddressCell, { kind: 'address' }> & Remarked

/** @param label the column's header, if it tells this address from others in the row */
export function addressItemOf(
  line: TableRow,
  { ip, prefixLength, note: addressNote, remark }: AddressCell,
  label: string | null,
): { readonly item: AddressItem; readonly notes: Clause[] } {
  const { mac, note } = readMac(line.text('mac') || line.text('clientId'))
  const { vlan } = line
  const device = line.textOrNull('device')
  // Without a host name, the device name is used instead.
  const isNamed = line.text('hostname') !== ''
  const subnet = networkOf(line)
  const isOutside = subnet?.includes(':') === ip.includes(':') && !contains(subnet, ip)
  const hasOtherMask =
    isWire(subnet) && prefixLength !== lengthOf(subnet) && contains(subnet ?? '', ip)
  const customFields: Fields = {
    ...(hasOtherMask && prefixLength !== null && { mask_length: prefixLength }),
    ...line.customFields,
    ...(device === null || !isNamed ? {} : { device }),
    ...customFieldOf(line, 'interface'),
    ...customFieldOf(line, 'port'),
  }
  const item: AddressItem = {
    type: 'address',
    vrf: line.vrf,
    ip,
    prefixLength,
    hasOwnMask: line.text('address').includes('/'),
    // Import it even if it is in no known network.
    knownOnly: false,
    vlanId: vlan.id,
    expiresMs: null,
    isGateway: isGateway(line),
    // Scanners repeat the address when they find no name.
    hostname: line.text('hostname') === ip ? device : (line.textOrNull('hostname') ?? device),
    mac,
    description: joinTexts(joinTexts(descriptionOf(line), remark ?? null), label),
    owner: line.textOrNull('owner'),
    deviceType: line.textOrNull('deviceType'),
    location: line.location,
    tags: line.columns.listsLeases ? [] : tagsOf(line).filter(tag => !tag.startsWith('section=')),
    customFields,
    ...line.labels,
    ...(!line.columns.listsLeases && activeMark(line)),
    ...networkFactsOf(line, ip, prefixLength),
  }
  const mask = line.text('mask')
  const maskNote =
    mask === '' || prefixLength !== null
      ? undefined
      : clause('row-not-mask', { text: excerptOf(mask) })
  const notes = [
    addressNote,
    note,
    maskNote,
    vlan.note,
    isOutside ? clause('row-not-in-subnet', { cidr: subnet }) : undefined,
  ]
  return { item, notes: notes.filter(one => one !== undefined).flat() }
}

export const lengthOf = (cidr: string | null): number => Number(cidr?.split('/')[1])

/** A larger network in the Subnet column is the parent of the one that the mask gives. */
export function isWire(cidr: string | null): boolean {
  return (
    cidr !== null &&
    !isContainerSized({ family: cidr.includes(':') ? 6 : 4, prefixLength: lengthOf(cidr) })
  )
}

/** A reservation keeps some details for the host that it will become. */
export function asReservation(item: AddressItem): ReservationItem {
  const {
    vrf,
    ip,
    prefixLength,
    hasOwnMask = false,
    description,
    gateway,
    vlanId,
    labels,
    owner,
    customFields,
  } = item
  const tags = item.tags.filter(tag => tag !== 'status=reserved')
  const hasDetails = owner !== null || labels || tags.length + Object.keys(customFields).length > 0
  const details = { hostname: null, mac: null, description: null, owner, tags, customFields }
  return {
    ...{ type: 'reservation', vrf, ip, prefixLength, hasOwnMask, description, vlanId },
    ...(gateway && { gateway }),
    ...(labels && { labels }),
    ...(hasDetails && { details }),
  }
}

function isGateway(line: TableRow): boolean {
  return line.saysYes('gateway') || line.saysYes('isGateway') || line.status === 'gateway'
}

function customFieldOf(line: TableRow, meaning: ColumnMeaning): Fields {
  const text = line.text(meaning)
  return text === '' ? {} : { [meaning]: text }
}
