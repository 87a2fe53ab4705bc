// Tests importing the configurations, command output and inventories of other programs.

import { unescaped } from '../../../src/import/tables/table-row.js'
import { t } from '../../support/tap.js'
import { parseImportFile } from '../read.js'
import { type Example, summarizeRows } from '../summary.js'

/**
 * Each is [name, file content, expected rows]. `knownOnly=true` marks an address that is imported only if it is in a
 * known network.
 */
const examples: readonly Example[] = [
  [
    'dnsmasq',
    [
      'dhcp-range=10.8.0.50,10.8.0.150,255.255.255.0,12h',
      'dhcp-host=11:22:33:44:55:66,fred,10.8.0.60,45m',
      'dhcp-host=aa:22:33:44:55:66,10.8.0.10,nas',
    ].join('\n'),
    [
      'network 10.8.0.0/24 customFields=dhcp_lease_time:43200,dhcp_option_28:0a0800ff',
      'range 10.8.0.50-10.8.0.150 description=DHCP tags=status=dhcp',
      'address 10.8.0.60 dhcpSettings=dhcp_lease_time:2700,dhcp_send_hostname:true hostname=fred mac=11:22:33:44:55:66 tags=status=reserved',
      'address 10.8.0.10 dhcpSettings=dhcp_send_hostname:true hostname=nas mac=aa:22:33:44:55:66 tags=status=reserved',
    ],
  ],
  [
    'dnsmasq with tags, IPv6 and names',
    [
      '# c',
      'interface=eth0',
      'dhcp-range=set:lan,10.0.0.50,10.0.0.99,12h',
      'dhcp-range=eth1,10.0.1.0,static,255.255.255.0',
      'dhcp-range=::100,::1ff,constructor:eth0,ra-names',
      'dhcp-range=2001:db8::100,2001:db8::1ff,64,12h',
      'dhcp-option=tag:x,option:router,10.0.1.1',
      'dhcp-host=00:11:22:33:44:55,set:red,nas,10.0.1.5,[2001:db8::5],infinite # x',
      'dhcp-host=00:11:22:33:44:56,ignore',
      '#dhcp-host=00:11:22:33:44:57,10.0.1.7',
      'address=/ads.example/0.0.0.0',
      'host-record=a.lan,a,10.0.1.9',
      'conf-dir=/etc/dnsmasq.d',
    ].join('\n'),
    [
      'range 10.0.0.50-10.0.0.99 description=DHCP tags=status=dhcp',
      'network 10.0.1.0/24 customFields=dhcp_lease_time:3600,dhcp_option_28:0a0001ff,dhcp_rules:[{"name":"00:11:22:33:44:56","match":{"mac":["00:11:22:33:44:56"]},"deny":true}]',
      'left-out ::100: its prefix comes from an interface, and is not in the file',
      'network 2001:db8::/64',
      'range 2001:db8::100-2001:db8::1ff description=DHCP tags=status=dhcp',
      'address 10.0.1.5 dhcpSettings=dhcp_lease_time:31536000,dhcp_send_hostname:true hostname=nas mac=00:11:22:33:44:55 tags=status=reserved',
      'address 2001:db8::5 hostname=nas mac=00:11:22:33:44:55 tags=status=reserved',
      'left-out 00:11:22:33:44:56: it has no fixed address',
      'address 10.0.1.9 description=also a hostname=a.lan knownOnly=true',
    ],
  ],
  [
    'a dhcp-hostsdir file',
    '00:11:22:33:44:55,10.0.0.5,nas\n00:11:22:33:44:56,[2001:db8::6]',
    [
      'address 10.0.0.5 dhcpSettings=dhcp_send_hostname:true hostname=nas mac=00:11:22:33:44:55 tags=status=reserved',
      'address 2001:db8::6 mac=00:11:22:33:44:56 tags=status=reserved',
    ],
  ],
  [
    "a table that starts with a MAC is not dnsmasq's",
    '00:11:22:33:44:55,10.0.0.5,nas,In the basement',
    ['address 10.0.0.5 description=In the basement hostname=nas mac=00:11:22:33:44:55'],
  ],
  [
    'a dhcpd host with a name of its own',
    'host ip-10-0-0-5 { hardware ethernet 00:11:22:33:44:55; fixed-address 10.0.0.5; option host-name "nas"; }',
    [
      'address 10.0.0.5 dhcpSettings=dhcp_send_hostname:true hostname=nas mac=00:11:22:33:44:55 tags=status=reserved',
    ],
  ],
  [
    'Kea for IPv4',
    [
      '{"Dhcp4":{"subnet4":[{"id":1,"subnet":"10.9.0.0/24",',
      '"pools":[{"pool":"10.9.0.100 - 10.9.0.200"}],',
      '"option-data":[{"name":"routers","data":"10.9.0.1"}],',
      '"reservations":[{"hw-address":"1a:1b:1c:1d:1e:1f","ip-address":"10.9.0.20","hostname":"x"}]}]}}',
    ].join('\n'),
    [
      'network 10.9.0.0/24 customFields=dhcp_lease_time:7200 gateway=10.9.0.1',
      'address 10.9.0.20 dhcpSettings=dhcp_send_hostname:true,dhcp_always_send:12 hostname=x mac=1a:1b:1c:1d:1e:1f tags=status=reserved',
      'range 10.9.0.100-10.9.0.200 description=DHCP tags=status=dhcp',
    ],
  ],
  [
    'Kea for IPv6, with comments and an include',
    [
      '// kea',
      '{ "Dhcp6": { # c',
      ' /* x */ "shared-networks":[{"name":"campus","subnet6":[{"subnet":"2001:db8:1::/64",',
      '"pools":[{"pool":"2001:db8:1::/80"}],',
      '"pd-pools":[{"prefix":"2001:db8:8::","prefix-len":56}],',
      '"user-context":{"comment":"see http://x/#a"},',
      '"reservations":[{"duid":"01:02","ip-addresses":["2001:db8:1:0:1::5"],"hostname":"a"},',
      '<?include "/etc/kea/more.json"?>',
      ']}]}],}}',
    ].join('\n'),
    [
      'network 2001:db8:1::/64 description=campus|see http://x/#a',
      'address 2001:db8:1:0:1::5 hostname=a tags=status=reserved',
      'range 2001:db8:1::1-2001:db8:1::ffff:ffff:ffff description=DHCP tags=status=dhcp',
      'network 2001:db8:8::/56 description=DHCPv6 prefix delegation',
    ],
  ],
  [
    'arp on Linux',
    [
      '? (10.11.0.1) at 00:11:22:33:44:55 [ether] on eth0',
      'nas.lan (10.11.0.7) at 00:11:22:33:44:57 [ether] on eth0',
    ].join('\n'),
    [
      'address 10.11.0.1 mac=00:11:22:33:44:55',
      'address 10.11.0.7 hostname=nas.lan mac=00:11:22:33:44:57',
    ],
  ],
  [
    'arp on macOS',
    [
      '? (192.168.1.1) at 0:11:2:33:44:5 on en0 ifscope [ethernet]',
      '? (192.168.1.9) at (incomplete) on en0 ifscope [ethernet]',
    ].join('\n'),
    [
      'address 192.168.1.1 mac=00:11:02:33:44:05',
      'left-out 192.168.1.9: no host answered at this address',
    ],
  ],
  [
    'arp on Windows',
    [
      'C:\\> arp -a',
      '',
      'Schnittstelle: 192.168.1.20 --- 0xb',
      '  Internetadresse       Physische Adresse     Typ',
      '  192.168.1.1           00-11-22-33-44-55     dynamisch',
      '  192.168.1.255         ff-ff-ff-ff-ff-ff     statisch',
      '  224.0.0.22            01-00-5e-00-00-16     statisch',
    ].join('\n'),
    [
      'address 192.168.1.1 mac=00:11:22:33:44:55',
      'left-out 192.168.1.255: it is a broadcast or multicast address',
      'left-out 224.0.0.22: it is a broadcast or multicast address',
    ],
  ],
  [
    'ip neigh',
    [
      '10.0.0.1 dev eth0 lladdr 00:11:22:33:44:55 REACHABLE',
      '10.0.0.9 dev eth0  FAILED',
      'fe80::1 dev eth0 lladdr 00:11:22:33:44:55 router STALE',
      '2001:db8::1 dev eth0 lladdr 00:11:22:33:44:55 router STALE',
    ].join('\n'),
    [
      'address 10.0.0.1 mac=00:11:22:33:44:55',
      'left-out 10.0.0.9: no host answered at this address',
      'left-out fe80::1: it is a link-local address',
      'address 2001:db8::1 mac=00:11:22:33:44:55',
    ],
  ],
  [
    'show ip arp',
    [
      'Protocol  Address          Age (min)  Hardware Addr   Type   Interface',
      'Internet  10.10.0.1               -   0011.2233.4455  ARPA   Vlan10',
      'Internet  10.10.0.22             12   0011.2233.4466  ARPA   Vlan10',
      'Internet  10.10.0.23              0   Incomplete      ARPA',
    ].join('\n'),
    [
      'address 10.10.0.1 mac=00:11:22:33:44:55',
      'address 10.10.0.22 mac=00:11:22:33:44:66',
      'left-out 10.10.0.23: no host answered at this address',
    ],
  ],
  [
    'nmap',
    [
      'Starting Nmap 7.94 ( https://nmap.org ) at 2026-01-01 10:00 CET',
      'Nmap scan report for fritz.box (10.18.0.1)',
      'Host is up (0.0010s latency).',
      'MAC Address: 00:11:22:33:44:55 (AVM)',
      'Nmap scan report for 10.18.0.9',
      'Host is up.',
      'Nmap done: 256 IP addresses (2 hosts up) scanned in 2.10 seconds',
    ].join('\n'),
    ['address 10.18.0.1 hostname=fritz.box mac=00:11:22:33:44:55', 'address 10.18.0.9'],
  ],
  [
    'Azure',
    [
      '[{"name":"vnet1","addressSpace":{"addressPrefixes":["10.21.0.0/16"]},',
      '"subnets":[{"name":"s1","addressPrefix":"10.21.1.0/24"}]}]',
    ].join('\n'),
    [
      'network 10.21.0.0/16 description=vnet1',
      'network 10.21.1.0/24 description=s1',
      ...[1, 2, 3].map(
        n => `reservation 10.21.1.${n} description=Reserved by Azure prefixLength=24`,
      ),
    ],
  ],
  [
    'overlapping Azure networks',
    [
      '[{"name":"a","addressSpace":{"addressPrefixes":["10.0.0.0/16"]}},',
      '{"name":"b","properties":{"addressSpace":{"addressPrefixes":["10.0.1.0/24"]}}}]',
    ].join('\n'),
    ['network 10.0.0.0/16 description=a vrf=a', 'network 10.0.1.0/24 description=b vrf=b'],
  ],
  [
    'AWS VPCs',
    [
      '{"Vpcs":[{"CidrBlock":"10.0.0.0/16","VpcId":"vpc-1","State":"available",',
      '"CidrBlockAssociationSet":[{"CidrBlock":"10.0.0.0/16"}],"Tags":[{"Key":"Name","Value":"prod"}]}]}',
    ].join('\n'),
    ['network 10.0.0.0/16 customFields=aws_vpc:vpc-1 description=prod'],
  ],
  [
    'a dual-stack AWS subnet',
    [
      '{"Subnets":[{"CidrBlock":"10.0.1.0/24","VpcId":"vpc-1","SubnetId":"s-1",',
      '"Ipv6CidrBlockAssociationSet":[{"Ipv6CidrBlock":"2001:db8:1::/64"}]}]}',
    ].join('\n'),
    [
      'network 10.0.1.0/24 customFields=aws_id:s-1,aws_vpc:vpc-1',
      'network 2001:db8:1::/64 customFields=aws_id:s-1,aws_vpc:vpc-1',
      ...[1, 2, 3].map(n => `reservation 10.0.1.${n} description=Reserved by AWS prefixLength=24`),
      ...[':1', ':2', ':3', '0:ffff:ffff:ffff:ffff'].map(
        end => `reservation 2001:db8:1:${end} description=Reserved by AWS prefixLength=64`,
      ),
    ],
  ],
  [
    'MikroTik',
    [
      '/interface vlan',
      'add interface=bridge name=v10 vlan-id=10',
      '/ip pool',
      'add name=p ranges=10.0.0.100-10.0.0.200',
      '/ip address',
      'add address=10.0.0.1/24 interface=v10',
      'add address=10.9.0.1/24 disabled=yes',
      '/ip dhcp-server lease',
      'add address=10.0.0.10 comment="B\\C3\\BCro 1" mac-address=\\',
      '    00:11:22:33:44:55',
      '/ip dhcp-server network add address=10.0.0.0/24 gateway=10.0.0.1',
      '/ip dns static',
      'add address=10.0.0.10 name=nas.lan',
      '/ip firewall address-list',
      'add address=192.0.2.1 list=bad',
    ].join('\n'),
    [
      'left-out 10.9.0.1/24: it is disabled',
      'network 10.0.0.0/24 gateway=10.0.0.1 vlanId=10',
      'address 10.0.0.1 customFields=interface:v10 prefixLength=24',
      'address 10.0.0.10 description=Büro 1 hostname=nas.lan mac=00:11:22:33:44:55 tags=status=reserved',
      'range 10.0.0.100-10.0.0.200 description=DHCP tags=status=dhcp',
    ],
  ],
  [
    'YAML with several lists',
    [
      'networks:',
      '  - cidr: 10.16.0.0/24',
      '    description: lab',
      'hosts:',
      '  - ip: 10.16.0.5',
      '    hostname: a',
    ].join('\n'),
    ['network 10.16.0.0/24 description=lab', 'address 10.16.0.5 hostname=a'],
  ],
  [
    'JSON with hosts inside their network',
    '{"networks":[{"cidr":"10.0.0.0/24","hosts":[{"ip":"10.0.0.5","name":"a"}]}]}',
    ['network 10.0.0.0/24', 'address 10.0.0.5 hostname=a'],
  ],
  [
    'JSON whose tags link to a server',
    '[{"address":"10.0.0.5","name":"a","tags":[{"name":"x","url":"http://10.9.9.9/1"}]}]',
    ['address 10.0.0.5 hostname=a tags=x'],
  ],
  [
    'names with their addresses',
    '{"web1":"10.0.0.5","web2":"10.0.0.6"}',
    ['address 10.0.0.5 hostname=web1', 'address 10.0.0.6 hostname=web2'],
  ],
  [
    'an Ansible inventory in YAML',
    [
      '---',
      'all:',
      '  vars:',
      '    ntp: 10.9.9.9',
      '    dns_servers:',
      '      - 8.8.8.8',
      '  children:',
      '    web:',
      '      hosts:',
      '        web1:',
      '          ansible_host: 10.0.0.5',
      '        web2:',
      '    db:',
      '      hosts:',
      '        10.0.0.6:',
    ].join('\n'),
    ['address 10.0.0.5 hostname=web1', 'left-out : the row has no address', 'address 10.0.0.6'],
  ],
  [
    'an Ansible inventory',
    [
      '[web]',
      'web1 ansible_host=10.0.0.5',
      '10.0.0.6',
      'mail.example.org',
      '[db]',
      'web1',
      '[db:vars]',
      'ntp=10.9.9.9',
    ].join('\n'),
    [
      'address 10.0.0.5 hostname=web1 tags=group=web db',
      'address 10.0.0.6 tags=group=web',
      'left-out mail.example.org: it is a name, and names are not looked up',
    ],
  ],
  [
    'a hosts file with mistakes',
    [
      '# hosts',
      '127.0.0.1 localhost',
      '10.0.0.5 a a.corp',
      '10.0.0.300 typo',
      '10.0.0.6 b # x, y',
      '10.0.0.7\tbüro',
      '10.0.0.8 c',
    ].join('\n'),
    [
      'left-out 127.0.0.1: it is a loopback, link-local or other special address',
      'address 10.0.0.5 description=also a.corp hostname=a',
      'refused 10.0.0.300: octet 300 is above 255',
      'address 10.0.0.6 description=x, y hostname=b',
      "address 10.0.0.7 description=büro ('büro' is not a valid host name, so it goes into the description)",
      'address 10.0.0.8 hostname=c',
    ],
  ],
  [
    'a zone with mistakes, lowercase types and timestamps',
    [
      '; <<>> DiG <<>> axfr',
      'corp. 3600 IN SOA ns.corp. root.corp. 1 2 3 4 5',
      'web.corp. 3600 in a 10.0.0.5',
      'bad.corp. 3600 IN A 10.0.0.300',
      'dyn [AGE:3636] 1200 A 10.0.0.10',
    ].join('\n'),
    [
      'refused 10.0.0.300: it is not an address',
      'address 10.0.0.5 hostname=web.corp knownOnly=true',
      'address 10.0.0.10 hostname=dyn.corp knownOnly=true',
    ],
  ],
  [
    'a part of a zone',
    'web IN A 10.0.0.5\ndb IN A 10.0.0.6\nwww IN CNAME web',
    ['address 10.0.0.5 hostname=web knownOnly=true', 'address 10.0.0.6 hostname=db knownOnly=true'],
  ],
]

t.test('each format is parsed into the expected rows', async t => {
  for (const [name, file, rows] of examples) t.strictSame(summarizeRows(file), rows, name)
})

t.test('a lease file imports its leases, unless they are declined', async t => {
  const file =
    '1893456000 00:11:22:33:44:55 10.0.0.5 laptop *\nduid 00:01:00:01\n0 1234 2001:db8::6 * 00:01'
  t.strictSame(summarizeRows(file), [
    'address 10.0.0.5 expiresMs=1893456000000 hostname=laptop mac=00:11:22:33:44:55 tags=status=dhcp',
    'address 2001:db8::6 tags=status=dhcp',
  ])
  t.match(summarizeRows(file, { leases: false }), [/skips leases/, /skips leases/])
  t.same(summarizeRows(file, { source: 'dhcp' }), summarizeRows(file))
  const table =
    'IPAddress,ClientId,AddressState,LeaseExpiryTime\n10.0.0.1,00-00-5e-00-53-01,Active,2030-01-01'
  t.match(summarizeRows(table), [/^address/])
  t.match(summarizeRows(table, { source: 'dhcp' }), [/skips leases/], 'a source needs the option')
  t.match(summarizeRows(table, { source: 'dhcp', leases: true }), [/^address/])
})

t.test('included files are reported', async t => {
  const kea = '{"Dhcp4": {"subnet4": <?include "subnets.json"?>, "valid-lifetime": 60}}'
  t.throws(() => summarizeRows(kea), { message: /subnets.json is an included file/ })
  const { notes } = parseImportFile(Buffer.from('conf-dir=/etc/dnsmasq.d\ndhcp-host=nas,10.0.0.5'))
  t.same(notes, ['Row 1: /etc/dnsmasq.d is an included file; import it separately.'])
})

t.test('a mistyped router in a Kea subnet is reported', async t => {
  const subnet = { subnet: '10.0.0.0/24', 'option-data': [{ name: 'routers', data: '10.0.0' }] }
  const { dhcp } = parseImportFile(Buffer.from(JSON.stringify({ Dhcp4: { subnet4: [subnet] } })))
  t.match(dhcp?.losses, [
    { kind: 'no-router', statement: 'option routers 10.0.0', networks: ['10.0.0.0/24'] },
  ])
})

t.test('damaged YAML is refused with the cause', async t => {
  t.throws(() => summarizeRows('hosts:\n  - ip: [10.0.0.1\n  - ip: 10.0.0.2'), {
    message: /YAML cannot be read.*line 3/,
  })
  t.throws(() => summarizeRows('a: &a\n  b: *a'), { message: /YAML cannot be read/ })
})

t.test('a word that is also a property of every JavaScript object is plain text', async t => {
  const file = 'header-network,address*,netmask*\nnetwork,10.1.0.0,255.255.255.0\n__proto__,a,b\n'
  t.same(summarizeRows(file)[0], 'network 10.1.0.0/24')
  t.equal(unescaped('&constructor; &amp;'), '&constructor; &')
})
