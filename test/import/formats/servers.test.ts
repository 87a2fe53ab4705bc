// Tests that the files of DHCP and DNS servers, other IPAMs and clouds lose nothing in silence.

import { noChoices } from '../../../src/import/choices.js'
import { t } from '../../support/tap.js'
import { parseImportFile } from '../read.js'
import { summarizeRows } from '../summary.js'

/** `unread` has the numbers of the lines that are reported. */
type Case = readonly [name: string, file: string, rows: readonly string[], unread?: number[]]

const DHCP = 'description=DHCP tags=status=dhcp'
const RESERVED = 'tags=status=reserved'
const DELEGATION = 'description=DHCPv6 prefix delegation'
const SOA = 'IN SOA ns.example. root.example. ( 1 2 3 4 5 )'
const MAC = '00:00:5e:00:53:11'
const KEA_HOST = `{ "hw-address": "${MAC}", "ip-address": "10.0.0.11", "hostname": "ap" }`
const KEA_HOST_ROW = `address 10.0.0.11 dhcpSettings=dhcp_send_hostname:true,dhcp_always_send:12 hostname=ap mac=${MAC} ${RESERVED}`
const KEA_SUBNET = '{ "subnet": "10.0.0.0/24", "pools": [{ "pool": "10.0.0.128/25" }] }'
const KEA_SUBNET_ROWS = ['network 10.0.0.0/24', `range 10.0.0.128-10.0.0.254 ${DHCP}`]
const keptBy = (cloud: string, length: number, ips: string[]) =>
  ips.map(ip => `reservation ${ip} description=Reserved by ${cloud} prefixLength=${length}`)

const cases: readonly Case[] = [
  [
    'dhcpd: a pool and a router in a shared network, lists without spaces, groups',
    `shared-network "a b" { option routers 10.0.1.1;
      subnet 10.0.0.0 netmask 255.255.255.0 { option routers 10.0.0.1,10.0.0.2; }
      group { SUBNET 10.0.1.0 netmask 255.255.255.0 { range dynamic-bootp 10.0.1.9 10.0.1.5; } }
      pool { range 10.0.0.20 10.0.0.250; }
    }
    include "/etc/dhcp/more.conf";
    group { host b { hardware ethernet 0:1:2:3:4:6; fixed-address 10.0.0.5,10.0.1.15; } }`,
    [
      'network 10.0.0.0/24 customFields=dhcp_lease_time:43200 gateway=10.0.0.1',
      `range 10.0.0.20-10.0.0.250 ${DHCP}`,
      'network 10.0.1.0/24 customFields=dhcp_lease_time:43200,dhcp_shares_wire_with:10.0.0.0/24 gateway=10.0.1.1',
      `range 10.0.1.5-10.0.1.9 ${DHCP}`,
      `address 10.0.0.5 hostname=b mac=00:01:02:03:04:06 ${RESERVED}`,
      `address 10.0.1.15 hostname=b mac=00:01:02:03:04:06 ${RESERVED}`,
    ],
    [2, 6],
  ],
  [
    'dhcpd: ranges as prefixes, and delegated prefixes',
    `subnet6 2001:db8:5::/64 {
      range6 2001:db8:5::/80;
      range6 2001:db8:5:0:1:: /112 temporary;
      prefix6 2001:db8:100:: 2001:db8:100:200:: /56;
    }
    host a { fixed-address6 2001:db8:5:0:2::1; fixed-prefix6 2001:db8:200::/56; }`,
    [
      `network 2001:db8:100::/55 ${DELEGATION}`,
      `network 2001:db8:100:200::/56 ${DELEGATION}`,
      'network 2001:db8:5::/64',
      `range 2001:db8:5::1-2001:db8:5::ffff:ffff:ffff ${DHCP}`,
      `range 2001:db8:5:0:1::-2001:db8:5:0:1::ffff ${DHCP}`,
      `network 2001:db8:200::/56 description=a ${RESERVED}`,
      `address 2001:db8:5:0:2::1 hostname=a ${RESERVED}`,
    ],
  ],
  [
    'dhcpd: IPv6 leases',
    `ia-na "x" {
      iaaddr 2001:db8::5 { binding state active; ends 2 2030/01/01 00:00:00; } }
    ia-pd "y" {
      iaprefix 2001:db8:1::/56 { binding state active; ends never; } }`,
    [
      'address 2001:db8::5 expiresMs=1893456000000 tags=status=dhcp',
      `reserved-cidr 2001:db8:1::/56 ${DELEGATION}`,
    ],
  ],
  ['Kea: an included member', `"reservations": [ ${KEA_HOST} ],`, [KEA_HOST_ROW]],
  ['Kea: an included list', `// hosts\n[ ${KEA_HOST} ]`, [KEA_HOST_ROW]],
  ['Kea: included elements', `${KEA_SUBNET},\n${KEA_HOST},`, [...KEA_SUBNET_ROWS, KEA_HOST_ROW]],
  ['Kea: included subnets', `"subnet4": [ ${KEA_SUBNET} ]`, KEA_SUBNET_ROWS],
  [
    "Kea: a shared network, with the server's router",
    `{ "Dhcp4": { "option-data": [{ "name": "routers", "data": "10.0.0.1" }],
      "shared-networks": [{ "name": "a", "subnet4": [ ${KEA_SUBNET} ] }] } }`,
    [
      'network 10.0.0.0/24 customFields=dhcp_lease_time:7200 description=a gateway=10.0.0.1',
      `range 10.0.0.128-10.0.0.254 ${DHCP}`,
    ],
  ],
  [
    "JSON that only has a key in common with Kea's",
    '{ "pools": [{ "cidr": "10.0.0.0/24", "description": "lab" }] }',
    ['network 10.0.0.0/24 description=lab'],
  ],
  [
    'Kea: a delegated prefix, a registered address, a lease without an end',
    `address,valid_lifetime,expire,lease_type,prefix_len,state
2001:db8:8000:100::,4000,1898274347,2,56,0
2001:db8:1::6,4000,1898274347,0,128,4
2001:db8:1::7,4294967295,6093241642,0,128,0`,
    [
      `reserved-cidr 2001:db8:8000:100::/56 ${DELEGATION} expiresMs=1898274347000`,
      'address 2001:db8:1::6 expiresMs=1898274347000 tags=status=dhcp',
      'address 2001:db8:1::7 tags=status=dhcp',
    ],
  ],
  [
    'a reverse zone names its network',
    `$ORIGIN 44.10.in-addr.arpa.\n@ ${SOA}\n$ORIGIN 1\n11 IN PTR till.example.`,
    ['address 10.44.1.11 hostname=till.example prefixLength=16'],
  ],
  [
    'a reverse zone named by its SOA record',
    `0.44.10.in-addr.arpa. ${SOA}\n11 IN PTR till.example.`,
    ['address 10.44.0.11 hostname=till.example prefixLength=24'],
  ],
  ...['64/26', '64-26', '64-127'].map(
    (label): Case => [
      `the classless zone ${label}`,
      `$ORIGIN ${label}.2.0.192.in-addr.arpa.\n65 PTR a.example.`,
      ['address 192.0.2.65 hostname=a.example prefixLength=26'],
    ],
  ),
  [
    'an IPv6 reverse zone',
    `$ORIGIN 1.0.0.0.8.b.d.0.1.0.0.2.ip6.arpa.\n5${'.0'.repeat(19)} IN PTR a.example.`,
    ['address 2001:db8:1::5 hostname=a.example prefixLength=48'],
  ],
  [
    'a zone with $INCLUDE, $GENERATE and SPF',
    '$ORIGIN example.\n$INCLUDE more\n$GENERATE 9-9 h$ A 10.0.0.$\n@ TXT "v=spf1 ip4:192.0.2.1"\na A 10.0.0.20',
    [
      'address 10.0.0.9 hostname=h9.example knownOnly=true',
      'address 10.0.0.20 hostname=a.example knownOnly=true',
    ],
    [2],
  ],
  [
    'dnsmasq: the names of one address',
    'host-record=a,10.0.0.5\naddress=/b/10.0.0.5\nptr-record=6.0.0.10.in-addr.arpa,c',
    [
      'address 10.0.0.5 description=also b hostname=a knownOnly=true',
      'address 10.0.0.6 hostname=c knownOnly=true',
    ],
  ],
  [
    "MySQL's literals, and what cannot be read",
    String.raw`INSERT IGNORE INTO ipaddresses (ip_addr, hostname, is_gateway, description) VALUES
('167772161',0x6777,b'1',NULL), -- the (first) one
('167772162',_utf8mb4'b',_binary '0','it\'s ''x'', (y);\\'), /* a, b */
("167772163",x'63',_binary 0x30,null),
('167772164','too few'),
('167772165',UNHEX('64'),0,'');
INSERT INTO users VALUES (1,'secret','192.0.2.9');`,
    [
      'address 10.0.0.1 hostname=gw isGateway=true',
      "address 10.0.0.2 description=it's 'x', (y);\\ hostname=b",
      'address 10.0.0.3 hostname=c',
    ],
    [5, 6],
  ],
  [
    'Infoblox: host addresses, ranges and PTR records',
    `header-hostaddress,address*,parent*,mac_address
header-hostrecord,fqdn*,addresses
header-reservedrange,end_address*,start_address*
header-dhcprange,start_address,end_address,exclusion_ranges
header-ptrrecord,fqdn,dname
hostrecord,a.example,"10.0.0.5,10.0.0.6"
hostaddress,10.0.0.5,a.example,${MAC}
hostaddress,10.0.0.7,b.example,${MAC}
reservedrange,10.0.0.4,10.0.0.1
dhcprange,10.0.0.100,10.0.0.200,10.0.0.100-10.0.0.109/printers
ptrrecord,8.0.0.10.in-addr.arpa,c.example`,
    [
      `address 10.0.0.5 hostname=a.example mac=${MAC}`,
      'address 10.0.0.6 hostname=a.example',
      `address 10.0.0.7 hostname=b.example mac=${MAC}`,
      `range 10.0.0.1-10.0.0.4 ${RESERVED}`,
      'range 10.0.0.110-10.0.0.200 tags=status=dhcp',
      'address 10.0.0.8 hostname=c.example knownOnly=true',
    ],
  ],
  [
    "Windows: a policy's range is no exclusion; an IPv6 scope",
    `<DHCPServer><Scope><ScopeId>10.0.0.0</ScopeId><SubnetMask>255.255.255.0</SubnetMask>
    <StartRange>10.0.0.10</StartRange><EndRange>10.0.0.99</EndRange><Policies><Policy><IPRanges>
    <IPRange><StartRange>10.0.0.20</StartRange><EndRange>10.0.0.29</EndRange></IPRange>
    </IPRanges></Policy></Policies></Scope><Scope><Prefix>2001:db8::</Prefix></Scope></DHCPServer>`,
    [
      'network 10.0.0.0/24 customFields=dhcp_lease_time:691200',
      `range 10.0.0.10-10.0.0.19 ${DHCP}`,
      `range 10.0.0.20-10.0.0.29 ${DHCP}`,
      `range 10.0.0.30-10.0.0.99 ${DHCP}`,
      'network 2001:db8::/64',
    ],
  ],
  [
    'netsh: a server that is named by its address',
    `Dhcp Server 10.9.9.9 add scope 10.0.0.0 255.255.255.0 "" ""
Dhcp Server 10.9.9.9 Scope 10.0.0.0 Add iprange 10.0.0.1 10.0.0.99
Dhcp Server 10.9.9.9 Scope 10.0.0.0 add excluderange 10.0.0.1 10.0.0.9`,
    [
      'network 10.0.0.0/24 customFields=dhcp_lease_time:691200',
      `range 10.0.0.10-10.0.0.99 ${DHCP}`,
    ],
  ],
  [
    'MikroTik: an IPv6 pool',
    '/ipv6 pool\nadd name=a prefix=2001:db8::/48 prefix-length=56',
    [`network 2001:db8::/48 ${DELEGATION}`],
  ],
  [
    'nmap: a host that has only a line of ports',
    '# Nmap 7.94 scan\nHost: 10.0.0.5 (a)\tPorts: 22/open/tcp//ssh///',
    ['address 10.0.0.5 hostname=a'],
  ],
  [
    "nmap: the command line's targets",
    '<nmaprun args="nmap -sn 10.0.0.0/24">\n<host><status state="up"/><address addr="10.0.0.5"/></host></nmaprun>',
    ['address 10.0.0.5'],
  ],
  [
    'Azure: a list of subnets, with both families',
    '[{"id":"/virtualNetworks/a/subnets/b","addressPrefixes":["10.0.0.0/29","2001:db8::/64"]}]',
    [
      'network 10.0.0.0/29 customFields=azure_id:/virtualNetworks/a/subnets/b',
      'network 2001:db8::/64 customFields=azure_id:/virtualNetworks/a/subnets/b',
      ...keptBy('Azure', 29, ['10.0.0.1', '10.0.0.2', '10.0.0.3']),
      ...keptBy('Azure', 64, ['2001:db8::1', '2001:db8::2', '2001:db8::3']),
      ...keptBy('Azure', 64, ['2001:db8::ffff:ffff:ffff:ffff']),
    ],
  ],
]

t.test('each file gives its rows, and only what is lost is reported', async t => {
  for (const [name, file, rows, unread = []] of cases) {
    t.strictSame(summarizeRows(file, { leases: true }), rows, name)
    const { lines } = parseImportFile(Buffer.from(file), { ...noChoices, leases: true }).unread
    t.strictSame(lines.map(({ row }) => row).sort(), unread, `${name}: unread lines`)
  }
})

t.test('a reverse zone without its name asks for it, and the advice works', async t => {
  const zone = `$TTL 86400\n@ ${SOA}\n50 IN PTR fifty.example.`
  t.throws(() => summarizeRows(zone), {
    message: /does not say its own name\. Give it \(--origin\)/,
  })
  t.strictSame(summarizeRows(`$ORIGIN 0.1.10.in-addr.arpa.\n${zone}`), [
    'address 10.1.0.50 hostname=fifty.example prefixLength=24',
  ])
})

t.test('a delegated prefix is a lease, and is skipped with the others', async t => {
  const file = 'address,valid_lifetime,expire,lease_type,prefix_len\n2001:db8::,60,1898274347,2,56'
  t.match(summarizeRows(file, { leases: false }), [/^left-out 2001:db8::\/56: .*skips leases/])
})
