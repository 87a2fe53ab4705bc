// What the preview of a copy says beyond its rows, and why its undo keeps the parts of a site together.

export const copyTemplates = {
  'row-copy-of': 'from {source}',
  'row-copy-hosts': 'Hosts and names of gateways, which are not copied: {n}.',
  'row-copy-leases': 'Leases, which are not copied: {n}.',
  'row-copy-blocks': 'Blocks of pools, which are not copied: {n}.',
  'row-copy-holds': 'Addresses on hold, which are not copied: {n}.',
  'row-copy-records': 'DNS records, which are not copied: {n}.',
  'row-copy-grants': 'Grants, which are not copied: {n}.',
  'row-copy-regions': 'Copied as plain networks, as a region belongs to its country: {list}.',
  'row-copy-devices': 'Copied without the MAC or name of their device: {list}.',
  'row-copy-no-vlans': 'Without a new site, the copies of these networks have no VLAN: {list}.',
  'row-copy-pool-exists': 'These VLAN pools exist, and their VLANs stay as they are: {list}.',
  'row-copy-no-host':
    'The copied DHCP settings name {ip} as a router or server, but no host will exist there. Used by: {list}.',
  'row-copy-no-host-more': 'Further routers and servers at which no host will exist: {n}.',
  'row-copy-outside': 'Kept in DHCP settings, as they lie outside: {list}.',
  'row-copy-texts': 'An address in a text is shifted too: {list}.',
  'row-copy-bytes': 'Not shifted, though these bytes may hold an address of the source: {list}.',
  'row-copy-old-site': 'These texts still name the old site: {list}.',
  'row-copy-other-labels':
    'These copies inherit a different site or tenant from their parent network: {list}.',
  'row-copy-wires': 'The copies share no wire with these, which lie outside: {list}.',
  'row-copy-left-out': 'These networks of the site are not copied: {list}.',
  'row-copy-zones': 'These zones have the source, but no zone publishes the copy: {list}.',
  'row-network-stays': 'it belongs to a network that stays',
  'row-reservations-stay': "the network's import reservations stay too",
  'row-subnet-stays': 'it contains a subnet that stays',
} as const
