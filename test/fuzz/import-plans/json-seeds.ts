// A valid document of each JSON format, with every key that its reader knows.

const tags = [{ name: 'Core', slug: 'core', color: 'ff0000' }]
const site = { name: 'Lund', slug: 'lund' }
const vrf = { id: 1, name: 'guest', rd: '65000:1' }
const group = { id: 2, name: 'Campus', slug: 'campus' }
const vlan = { id: 3, vid: 30, name: 'web' }
const common = {
  description: 'a',
  status: { value: 'active' },
  tenant: { name: 'Shop', slug: 'shop' },
  tags,
  custom_fields: { rack: 7 },
}
const vrrp = { address: '10.0.0.1/24', role: { value: 'vrrp' } }

const netboxAddresses = {
  netbox: {
    'ipam/vrfs': [{ ...vrf, import_targets: [{ name: '65000:1' }], export_targets: [] }],
    'ipam/aggregates': [{ prefix: '10.0.0.0/8', rir: { name: 'Private', slug: 'private' } }],
    'ipam/prefixes': [{ prefix: '10.0.0.0/24', vrf, vlan, site, is_pool: true, ...common }],
    'ipam/ip-ranges': [{ start_address: '10.0.0.9/24', end_address: '10.0.0.20/24', vrf }],
    'ipam/ip-addresses': [
      { id: 4, ...vrrp, dns_name: 'gw', assigned_object: { name: 'e0', device: { name: 'r1' } } },
      { id: 5, ...vrrp, assigned_object: { virtual_machine: { name: 'r2' } } },
      { id: 6, address: '2001:db8::5/64', nat_inside: { id: 4, address: '10.0.0.1/24' } },
    ],
  },
  not_kept: { 'dcim/racks': 2 },
  forbidden: ['ipam/roles'],
}

const netboxNumbers = {
  netbox: {
    'ipam/vlans': [{ ...vlan, group, site, role: { name: 'Web', slug: 'web' }, comments: 'b' }],
    'ipam/vlan-groups': [
      { ...group, vid_ranges: [[1, 99]], scope_type: 'dcim.site', scope: site },
      { id: 7, name: 'Old', slug: 'old', min_vid: 5, max_vid: 9 },
    ],
    'ipam/asn-ranges': [{ id: 8, name: 'Own', slug: 'own', start: 65_000, end: 65_100 }],
    'ipam/asns': [{ asn: 65_001 }],
    'ipam/route-targets': [{ name: '65000:1' }],
    'extras/tags': [{ ...tags[0], weight: 5 }],
    'dcim/sites': [{ ...site, facility: 'c', latitude: 55.7 }],
  },
}

const aws = {
  Vpcs: [
    {
      VpcId: 'vpc-1',
      OwnerId: '111122223333',
      IsDefault: false,
      CidrBlock: '10.1.0.0/16',
      CidrBlockAssociationSet: [
        { CidrBlock: '10.2.0.0/16', CidrBlockState: { State: 'associated' } },
      ],
      Tags: [
        { Key: 'Name', Value: 'prod' },
        { Key: 'team', Value: 'web' },
      ],
    },
  ],
  Subnets: [
    {
      SubnetId: 'subnet-1',
      VpcId: 'vpc-2',
      AvailabilityZone: 'eu-1a',
      DefaultForAz: true,
      CidrBlock: '10.1.1.0/24',
      Ipv6CidrBlockAssociationSet: [{ Ipv6CidrBlock: '2001:db8:1::/64' }],
    },
  ],
  IpamResourceCidrs: [
    {
      ResourceId: 'e-1',
      ResourceType: 'eip',
      ResourceName: 'a',
      ResourceRegion: 'eu-1',
      ResourceCidr: '192.0.2.1/32',
    },
  ],
  NextToken: 'x',
}

const vnetId = '/subscriptions/ab/resourceGroups/rg/virtualNetworks/hub'
const azure = {
  value: [
    {
      id: vnetId,
      name: 'hub',
      resourceGroup: 'rg',
      location: 'north',
      tags: { team: 'web' },
      addressSpace: { addressPrefixes: ['10.2.0.0/16'] },
      subnets: [{ id: `${vnetId}/subnets/web`, name: 'web', addressPrefix: '10.2.1.0/24' }],
    },
    { name: 'hub', properties: { addressSpace: { addressPrefixes: ['10.2.0.0/20'] } } },
  ],
  nextLink: null,
}

const generic = {
  vrf: { name: 'guest' },
  networks: [
    {
      cidr: '10.0.0.0/24',
      vlan: 30,
      site: { display: 'Lund' },
      tags: [{ Key: 'a', Value: 'b' }],
      hosts: [{ ip: '10.0.0.5', name: 'a', expires: '2091-01-01', comment: ['b', 'c'] }],
      reserved: ['10.0.0.60'],
    },
  ],
  hosts: { web: { ansible_host: '10.0.0.6' }, '10.0.0.7': null },
}

const network = '10.0.0.0/24'
const ownAddresses = [
  { entry: 'vrf', vrf: 'guest', title: 'Guests', tags: ['a=b'], custom_fields: { rd: '1:1' } },
  { entry: 'network', network, gateway: '10.0.0.1', vlan: 30, vlan_pool: 'v', hold_hours: 1 },
  { entry: 'network', network: '10.0.1.0/24', dhcp_settings: { dhcp_lease_time: 600 } },
  { entry: 'region', network, name: 'north', owner: 'Ann', status: 'Active' },
  {
    entry: 'address',
    network,
    address: '10.0.0.5',
    hostname: 'a',
    mac: '02:00:00:00:00:01',
    other_macs: ['02:00:00:00:00:02'],
    expires_at: '2091-01-01T00:00:00Z',
    holders: ['k8s/a', 'k8s/b'],
    shared: true,
    nat_inside: '10.0.0.6@guest',
    host_details: { os_type: 'bsd' },
    dhcp_host_settings: { dhcp_lease_time: 600, dhcp_option_66: '61' },
  },
  { entry: 'range', network, address: '10.0.0.8', last_address: '10.0.0.9' },
  { entry: 'named-range', address: '10.0.0.20', last_address: '10.0.0.29', dhcp: true },
  { entry: 'block', network, block: '10.0.0.64/26' },
  { entry: 'reservation', address: '10.0.0.32', last_address: '10.0.0.39', host_owner: 'Bo' },
  { entry: 'hold', network, address: '10.0.0.7', expires_at: '2091-01-01', outside: false },
]
const ownOthers = [
  { entry: 'pool', pool: 'p', kind: 'ip', network, strategy: 'first' },
  { entry: 'pool', pool: 'a', kind: 'asn', number: 65_000, last_number: 65_100 },
  { entry: 'number', pool: 'v', kind: 'vlan', number: 30, name: 'web' },
  { entry: 'zone', zone: 'example.org', networks: [network], ttl: 60, ns: ['ns.example.org'] },
  { entry: 'record', zone: 'example.org', name: 'a.example.org', type: 'TXT', data: 'b' },
  { entry: 'tag', name: 'core', color: '#ff0000' },
  { entry: 'field', applies_to: 'subnet', name: 'rack', type: 'select', options: ['a'] },
]

export const ownEntries: readonly (readonly object[])[] = [ownAddresses, ownOthers]

export const jsonDocuments: { readonly [name: string]: object } = {
  netboxAddresses,
  netboxNumbers,
  aws,
  azure,
  generic,
  ownAddresses: { revision: 1, entries: ownAddresses },
  ownOthers: { revision: 1, entries: ownOthers },
}
