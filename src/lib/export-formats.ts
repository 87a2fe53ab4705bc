/** Export format names, as used in requests and on the command line. */
export const exportFormats = [
  'csv',
  'xlsx',
  'json',
  'netbox-vrfs',
  'netbox-vlan-groups',
  'netbox-vlans',
  'netbox-prefixes',
  'netbox-ip-addresses',
  'netbox-ip-ranges',
  'hosts',
  'zone',
  'reverse-zone',
  'dhcpd',
  'kea',
  'dnsmasq',
  'kea6',
  'list',
] as const

export type ExportFormat = (typeof exportFormats)[number]
