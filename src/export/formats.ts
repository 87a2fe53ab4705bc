// The streaming export formats. A workbook and a firewall's list are not among them, as they are built in one piece.
import type { ExportFormat } from '../lib/index.js'
import type { Format } from './format.js'
import { dhcpd, dnsmasq } from './formats/dhcp.js'
import { hosts } from './formats/hosts.js'
import { json } from './formats/json.js'
import { kea } from './formats/kea.js'
import { kea6 } from './formats/kea6.js'
import { netboxAddresses, netboxPrefixes, netboxRanges, netboxVrfs } from './formats/netbox.js'
import { netboxVlanGroups, netboxVlans } from './formats/netbox-vlans.js'
import { csv } from './formats/table.js'
import { reverseZone, zone } from './formats/zone.js'

export const formats = {
  csv,
  json,
  'netbox-vrfs': netboxVrfs,
  'netbox-vlan-groups': netboxVlanGroups,
  'netbox-vlans': netboxVlans,
  'netbox-prefixes': netboxPrefixes,
  'netbox-ip-addresses': netboxAddresses,
  'netbox-ip-ranges': netboxRanges,
  hosts,
  zone,
  'reverse-zone': reverseZone,
  dhcpd,
  kea,
  dnsmasq,
  kea6,
} satisfies { readonly [Name in Exclude<ExportFormat, 'xlsx' | 'list'>]: Format }

export type FormatName = keyof typeof formats
