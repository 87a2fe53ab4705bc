// Tests how an import decides what a column means, given its header, its cells and the other columns.
import { t } from '../../support/tap.js'
import { type Example, summarizeRows } from '../summary.js'

/** Each example is a title, the text of a file, and the expected result: one summary line per item or skipped row. */
const examples: readonly Example[] = [
  [
    'a second name column becomes the device name',
    'IP,System Name,DNS,Status,Type\n10.0.0.1,R1,r1.corp,Used,Static',
    ['address 10.0.0.1 customFields=device:R1 hostname=r1.corp'],
  ],
  [
    'a system name alone is the host name',
    'IP,System Name\n10.0.0.1,R1',
    ['address 10.0.0.1 hostname=R1'],
  ],
  [
    'masks under "Subnet", name servers under "DNS", streets under "Address"',
    [
      'Hostname,IP Address,Subnet,Gateway,DNS,Address',
      'srv1,10.0.0.5,255.255.255.128,10.0.0.1,8.8.8.8,Main St 1',
      'rtr,10.0.0.1,255.255.255.128,10.0.0.1,8.8.8.8,Main St 1',
    ].join('\n'),
    [
      'address 10.0.0.5 gateway=10.0.0.1 hostname=srv1 prefixLength=25',
      'address 10.0.0.1 gateway=10.0.0.1 hostname=rtr prefixLength=25',
    ],
  ],
  [
    'addresses under "Host"',
    'Host,Description\n10.0.0.5,web server\n10.0.0.6,db server',
    ['address 10.0.0.5 description=web server', 'address 10.0.0.6 description=db server'],
  ],
  [
    'dates under "From" and "To"',
    'IP,User,From,To,Purpose\n10.0.0.5,Ann,2026-01-01,2026-02-01,test',
    ['address 10.0.0.5 description=test owner=Ann'],
  ],
  [
    'names under "Network"',
    'Network,CIDR,Site\nLAN,10.0.0.0/24,HQ\nDMZ,10.0.1.0/24,HQ',
    [
      'network 10.0.0.0/24 description=LAN labels=site:HQ location=HQ',
      'network 10.0.1.0/24 description=DMZ labels=site:HQ location=HQ',
    ],
  ],
  [
    'VLANs named like headers',
    'VLAN,Name,Description\n10,Network,Server\n20,IP,Phones\n30,Clients,x',
    [
      'number description=Server kind=vlan name=Network value=10',
      'number description=Phones kind=vlan name=IP value=20',
      'number description=x kind=vlan name=Clients value=30',
    ],
  ],
  [
    'networks with their usable addresses',
    [
      'VLAN,Name,Network,CIDR,First usable,Last usable,Broadcast,Gateway',
      '10,Servers,10.0.0.0,/24,10.0.0.1,10.0.0.254,10.0.0.255,10.0.0.1',
      '20,Voice,10.0.1.0,/25,10.0.1.1,10.0.1.126,10.0.1.127,10.0.1.1',
    ].join('\n'),
    [
      'network 10.0.0.0/24 description=Servers gateway=10.0.0.1 vlanId=10',
      'network 10.0.1.0/25 description=Voice gateway=10.0.1.1 vlanId=20',
    ],
  ],
  [
    'networks with the first and last address of their DHCP ranges',
    [
      'VLAN,Subnet,Gateway,DHCP Start,DHCP End,Description',
      '10,10.0.0.0/24,.1,.100,.200,LAN',
      '20,10.0.1.0/24,10.0.1.1,,,Servers',
      '30,10.0.2.0/24,10.0.2.1,10.0.2.50,10.0.2.99,Guest',
    ].join('\n'),
    [
      'network 10.0.0.0/24 description=LAN gateway=10.0.0.1 vlanId=10',
      'range 10.0.0.100-10.0.0.200 description=DHCP prefixLength=24 tags=status=dhcp',
      'network 10.0.1.0/24 description=Servers gateway=10.0.1.1 vlanId=20',
      'network 10.0.2.0/24 description=Guest gateway=10.0.2.1 vlanId=30',
      'range 10.0.2.50-10.0.2.99 description=DHCP tags=status=dhcp',
    ],
  ],
  [
    'a DHCP range in one cell',
    'Subnet,Description,DHCP Range\n10.0.0.0/24,LAN,10.0.0.100-200',
    [
      'network 10.0.0.0/24 description=LAN',
      'range 10.0.0.100-10.0.0.200 description=DHCP tags=status=dhcp',
    ],
  ],
  [
    'Windows scopes',
    [
      '"ScopeId","SubnetMask","Name","State","StartRange","EndRange","LeaseDuration"',
      '"10.0.0.0","255.255.255.0","Office","Active","10.0.0.100","10.0.0.200","8.00:00:00"',
    ].join('\n'),
    [
      'network 10.0.0.0/24 description=Office isActive=true',
      'range 10.0.0.100-10.0.0.200 description=Office prefixLength=24',
    ],
  ],
  [
    'a range that only repeats its network is ignored',
    'Subnet,IP Range\n10.0.0.0/24,10.0.0.2 - 10.0.0.254',
    ['network 10.0.0.0/24'],
  ],
  [
    "the network's name and DHCP range are not the host's",
    'Network Name,IP,DHCP Range,Notes\nLAN,10.0.0.5,10.0.0.100-200,nas',
    ['address 10.0.0.5 description=nas'],
  ],
  [
    'networks under "IP Range"',
    'IP Range,Description,VLAN\n10.0.0.0/24,LAN,10\n10.0.1.10-20,Printers,',
    [
      'network 10.0.0.0/24 description=LAN vlanId=10',
      'range 10.0.1.10-10.0.1.20 description=Printers',
    ],
  ],
  [
    'dual-stack networks',
    'Name,IPv4 Subnet,IPv6 Prefix,VLAN,Gateway IP\nLAN,10.0.0.0/24,2001:db8::/64,10,10.0.0.1',
    [
      'network 10.0.0.0/24 description=LAN gateway=10.0.0.1 vlanId=10',
      'network 2001:db8::/64 description=LAN vlanId=10',
    ],
  ],
  [
    'networks and masks without headers',
    '10.0.0.0,255.255.255.0,Office LAN\n10.0.1.0,255.255.255.0,Guest LAN',
    ['network 10.0.0.0/24 description=Office LAN', 'network 10.0.1.0/24 description=Guest LAN'],
  ],
  [
    "a scanner's list",
    [
      'Status,Name,IP,Manufacturer,MAC address',
      'On,10.0.0.5,10.0.0.5,HP,00:11:22:33:44:55',
      'On,nas,10.0.0.6,QNAP,00:11:22:33:44:56',
      'Dead,pc,10.0.0.7,,',
    ].join('\n'),
    [
      'address 10.0.0.5 mac=00:11:22:33:44:55',
      'address 10.0.0.6 hostname=nas mac=00:11:22:33:44:56',
      'address 10.0.0.7 hostname=pc tags=status=offline',
    ],
  ],
  [
    'a list typed in an editor',
    [
      '10.0.0.1 - Router',
      '10.0.0.2 - Main switch',
      '10.0.0.3 - NAS in the basement',
      '10.0.0.4 - free',
    ].join('\n'),
    [
      'address 10.0.0.1 hostname=Router',
      "address 10.0.0.2 description=Main switch ('Main switch' is not a valid host name, so it goes into the description)",
      "address 10.0.0.3 description=NAS in the basement ('NAS in the basement' is not a valid host name, so it goes into the description)",
      'left-out 10.0.0.4: the file marks it as free',
    ],
  ],
  [
    'a status in place of a name',
    [
      'IP;Name;Raum;Notiz',
      '10.0.0.3;frei;EG;',
      '10.0.0.4;(Spare);;',
      '10.0.0.5;reserviert;;',
      '10.0.0.6;spare;;for Ann',
      '10.0.0.7;dhcp;;',
      '10.0.0.10-20;libre;;',
    ].join('\n'),
    [
      'left-out 10.0.0.3: the file marks it as free',
      'left-out 10.0.0.4: the file marks it as free',
      'reservation 10.0.0.5',
      'address 10.0.0.6 description=for Ann hostname=spare',
      'address 10.0.0.7 hostname=dhcp',
      'left-out 10.0.0.10-10.0.0.20: the file marks it as free',
    ],
  ],
  [
    'a host named "free" that the status says is used',
    'IP,Name,Status\n10.0.0.3,free,used',
    ['address 10.0.0.3 hostname=free'],
  ],
  [
    'a column that asks "Used?"',
    'IP,Name,Used?\n10.0.0.1,,x\n10.0.0.3,old,FALSE',
    ['address 10.0.0.1', 'left-out 10.0.0.3: the file marks it as free'],
  ],
  [
    'a column that asks "Free?"',
    'IP,Name,Free\n10.0.0.1,a,no\n10.0.0.2,old,yes',
    ['address 10.0.0.1 hostname=a', 'left-out 10.0.0.2: the file marks it as free'],
  ],
  [
    'a dual-stack pair shares the MAC, but not the mask',
    [
      'Host,IPv4,Mask,IPv6,MAC',
      'web1,10.2.0.5,25,2001:DB8::5,0011.2233.4455',
      'web3,,,2001:db8::7,',
      'web4,,,,',
    ].join('\n'),
    [
      'address 10.2.0.5 hostname=web1 mac=00:11:22:33:44:55 prefixLength=25',
      'address 2001:db8::5 hostname=web1 mac=00:11:22:33:44:55',
      'address 2001:db8::7 hostname=web3',
      'left-out : the row has no address',
    ],
  ],
  [
    'several addresses of one host',
    [
      'Server Name,Management IP,iLO IP,MAC',
      'esx01,10.3.0.11,10.3.1.11,00:11:22:33:44:55',
      'esx02,,10.3.1.12,00:11:22:33:44:56',
    ].join('\n'),
    [
      'address 10.3.0.11 description=Management IP hostname=esx01 mac=00:11:22:33:44:55',
      'address 10.3.1.11 description=iLO IP hostname=esx01',
      "address 10.3.1.12 description=iLO IP hostname=esx02 (its MAC '00:11:22:33:44:56' is left out)",
    ],
  ],
  [
    "each address has its own MAC; other hosts' addresses are skipped",
    [
      'Name,Old IP,New IP,Switch IP,MAC,iLO IP,iLO MAC',
      'a,192.168.0.5,10.0.0.5,10.9.0.1,00:11:22:33:44:55,10.1.0.5,00:11:22:33:44:66',
      'b,192.168.0.6,,10.9.0.1,00:11:22:33:44:57,10.1.0.6,',
    ].join('\n'),
    [
      'address 10.0.0.5 description=New IP hostname=a mac=00:11:22:33:44:55',
      'address 10.1.0.5 description=iLO IP hostname=a mac=00:11:22:33:44:66',
      "address 10.1.0.6 description=iLO IP hostname=b (its MAC '00:11:22:33:44:57' is left out)",
    ],
  ],
  [
    'the subnet belongs to the main address',
    'Device,LAN IP,WAN IP,Subnet\nfw1,10.0.0.1,203.0.113.5,10.0.0.0/24',
    [
      'address 10.0.0.1 description=LAN IP hostname=fw1 prefixLength=24',
      'address 203.0.113.5 description=WAN IP hostname=fw1',
    ],
  ],
]

t.test('each column gets the right meaning', async t => {
  for (const [name, file, rows] of examples) t.strictSame(summarizeRows(file), rows, name)
})
