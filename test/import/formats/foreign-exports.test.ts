// Tests importing the exports of NetBox 4.6 and phpIPAM 1.8: what is imported, and which columns are reported as
// skipped.

import { english } from '../../../src/import/clauses/clause.js'
import { t } from '../../support/tap.js'
import { parseImportFile } from '../read.js'

const NETBOX_LAST_HEADERS = 'Created,Last updated'
const NETBOX_TIMESTAMPS = '2026-01-02T03:04:05.678901+00:00,2026-01-02T03:04:05.678901+00:00'

type Case = {
  readonly name: string
  readonly lines: readonly string[]
  /** For each row, the fields to check. */
  readonly rows: readonly object[]
  readonly notes?: RegExp
}

const cases: readonly Case[] = [
  {
    name: 'NetBox: IP addresses',
    lines: [
      `IP Address,VRF,Status,Role,Tenant,Assigned,DNS name,Description,ID,NAT (Inside),Comments,Tags,Interface,Parent,${NETBOX_LAST_HEADERS}`,
      `10.20.30.5/24,Global,Active,VIP,Shop,12,web.example.com,,1,,,,eth0,web-1,${NETBOX_TIMESTAMPS}`,
      `10.20.30.6/24,Guest,DHCP,,,,,Lobby,2,10.0.0.9/24,"One\ntwo",x,,,${NETBOX_TIMESTAMPS}`,
    ],
    rows: [
      {
        ...{ ip: '10.20.30.5', vrf: null, prefixLength: 24, hostname: 'web.example.com' },
        ...{ labels: { tenant: 'Shop' }, tags: ['role=VIP'], customFields: { device: 'web-1' } },
      },
      { vrf: 'Guest', description: 'Lobby\nOne\ntwo', tags: ['x', 'status=dhcp'] },
    ],
    notes: /left out: Assigned, ID, NAT \(Inside\), Created, Last updated/,
  },
  {
    name: 'NetBox: IP ranges',
    lines: [
      `Start address,End address,Size,VRF,Status,Role,Tenant,Description,ID,Utilization,Tags,${NETBOX_LAST_HEADERS}`,
      `10.20.30.100/24,10.20.30.150/24,51,Global,Active,DHCP,,Phones,1,12%,voice,${NETBOX_TIMESTAMPS}`,
      `2001:db8:1::10/64,2001:db8:1::20/64,17,Guest,Reserved,,Shop,,2,100%,,${NETBOX_TIMESTAMPS}`,
    ],
    rows: [
      { first: '10.20.30.100', last: '10.20.30.150', tags: ['voice', 'role=DHCP'] },
      {
        vrf: 'Guest',
        last: '2001:db8:1::20',
        tags: ['status=reserved'],
        labels: { tenant: 'Shop' },
      },
    ],
  },
  {
    name: 'NetBox: VLANs',
    lines: [
      `VID,Name,Site,Group,Prefixes,Tenant,Status,Role,Description,ID,${NETBOX_LAST_HEADERS}`,
      `30,web,Berlin,Campus,"10.20.30.0/24\n10.20.31.0/24",Shop,Active,Servers,For the web,1,${NETBOX_TIMESTAMPS}`,
      `31,db,,Campus,—,,Reserved,,,2,${NETBOX_TIMESTAMPS}`,
    ],
    rows: [
      {
        kind: 'vlan',
        value: '30',
        name: 'web',
        description: 'For the web',
        labels: { tenant: 'Shop', site: 'Berlin' },
      },
      { kind: 'vlan', value: '31', name: 'db', pool: 'Campus' },
    ],
    notes: /left out: Prefixes, Status/,
  },
  {
    name: 'NetBox: VRFs',
    lines: [
      `Name,RD,Tenant,Description,ID,Unique,Import Targets,${NETBOX_LAST_HEADERS}`,
      `Guest,65000:1,,Visitors,1,True,65000:1,${NETBOX_TIMESTAMPS}`,
    ],
    rows: [
      {
        type: 'vrf',
        name: 'Guest',
        description: 'Visitors',
        customFields: { rd: '65000:1', import_targets: '65000:1' },
      },
    ],
    notes: /left out: ID, Unique, Created/,
  },
  {
    name: 'NetBox: aggregates',
    lines: [
      `Aggregate,RIR,Tenant,Prefixes,Utilization,Added,Description,ID,${NETBOX_LAST_HEADERS}`,
      `10.0.0.0/8,RFC 1918,,12,3%,2020-01-02,Private,1,${NETBOX_TIMESTAMPS}`,
    ],
    rows: [{ type: 'network', cidr: '10.0.0.0/8', description: 'Private' }],
  },
  {
    name: 'NetBox: ASNs',
    lines: [
      `ASN,RIR,Role,Site Count,Sites,Description,Tenant,ID,ASDOT,${NETBOX_LAST_HEADERS}`,
      `65001,RFC 6996,,2,"Berlin, Köln",Campus,Shop,1,65001,${NETBOX_TIMESTAMPS}`,
    ],
    rows: [{ kind: 'asn', value: '65001', description: 'Campus', labels: { tenant: 'Shop' } }],
  },
  {
    name: 'phpIPAM: addresses, where an empty state means "used"',
    lines: [
      'Section,IP Address,Hostname,Description,VRF,Subnet,MAC,Owner,Device,Note,Tag,Gateway,Rack No',
      'Sites,10.10.1.1,gw,Gateway &amp; firewall,Guest,10.10.1.0/24,,,,,,Yes,',
      'Sites,10.10.1.3,db,DB,Guest,10.10.1.0/24,00:00:5e:00:53:01,Ann,sw1,first,,No,7',
      'Sites,10.10.1.4,,,Guest,10.10.1.0/24,,,,,,No,',
      'Sites,10.10.1.5,,,Guest,10.10.1.0/24,,,,,Reserved,No,',
    ],
    rows: [
      { ip: '10.10.1.1', isGateway: true, description: 'Gateway & firewall' },
      { vrf: 'Guest', owner: 'Ann', description: 'DB\nfirst', customFields: { device: 'sw1' } },
      { type: 'address', ip: '10.10.1.4' },
      { type: 'reservation', ip: '10.10.1.5' },
    ],
    notes: /left out: Section, Rack No/,
  },
  {
    name: 'phpIPAM: all addresses',
    lines: [
      '10.10.1.0/26 - Customer 1 (vlan: 30 - web),,,,,,,,',
      'ip address,ip state,description,hostname,mac,owner,device,port,note',
      '10.10.1.3,,DB,server1,,,sw1,Gi1/0/1,',
      '10.10.1.4,,,,,,,,',
    ],
    rows: [
      { type: 'network', cidr: '10.10.1.0/26', description: 'Customer 1', vlanId: 30 },
      { ip: '10.10.1.3', prefixLength: 26, customFields: { device: 'sw1', port: 'Gi1/0/1' } },
      { type: 'address', ip: '10.10.1.4' },
    ],
  },
  {
    name: 'phpIPAM: subnets',
    lines: [
      'Section,Subnet,Description,VLAN,VLAN Domain,VRF,Master Subnet,Requests,Host check,Discover',
      'Sites,Offices (folder),Offices,NA,NA,,/,0,0,0',
      'Sites,10.10.1.0/24,Customer 1,30,default,Guest,Offices [folder],0,1,0',
    ],
    rows: [
      { result: 'left-out', reason: 'a folder has no addresses' },
      { cidr: '10.10.1.0/24', vrf: 'Guest', vlanId: 30, tags: ['section=Sites'] },
    ],
    notes: /left out: VLAN Domain, Master Subnet, Requests, Host check, Discover/,
  },
  {
    name: 'phpIPAM: VLANs',
    lines: ['Name,Number,Domain,Description', 'web,30,default,Web servers'],
    rows: [{ kind: 'vlan', value: '30', name: 'web', description: 'Web servers' }],
  },
  {
    name: 'phpIPAM: a hosts file, in which a comment names each network',
    lines: [
      '# Customer 1 (10.10.1.0/26) - Sites',
      '10.10.1.3        server1',
      '',
      '# v6 (2001:db8::/64) - Sites',
      '2001:db8::5      v6',
    ],
    rows: [
      { type: 'network', cidr: '10.10.1.0/26', description: 'Customer 1' },
      { ip: '10.10.1.3', hostname: 'server1' },
      { type: 'network', cidr: '2001:db8::/64', description: 'v6' },
      { ip: '2001:db8::5', hostname: 'v6' },
    ],
  },
]

t.test('exports are imported, and skipped columns are reported', async t => {
  for (const { name, lines, rows, notes } of cases) {
    const reading = parseImportFile(Buffer.from(lines.join('\r\n')))
    const items = reading.rows.map(row =>
      'item' in row ? row.item : { ...row, reason: english(row.reason) },
    )
    t.equal(items.length, rows.length, name)
    t.match(items, rows, name)
    if (notes !== undefined) t.match(reading.notes.join('\n'), notes, `${name}: what is left out`)
  }
})
