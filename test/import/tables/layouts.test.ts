// Tests importing tables with hand-made layouts.
import workbooks from 'node-xlsx'
import { t } from '../../support/tap.js'
import { type Example, summarizeRows } from '../summary.js'

/** Each is a name, a file, and the rows expected from it. A note on a row follows it in parentheses. */
const examples: readonly Example[] = [
  [
    'tables side by side',
    [
      'VLAN 10 - Servers (10.4.10.0/24),,,VLAN 20 - Clients (10.4.20.0/24),',
      'IP,Name,,IP,Name',
      '.1,gw,,.1,gw2',
      '.2,dc01,,.2,',
      '.3,,,.3,pc3',
    ].join('\n'),
    [
      'network 10.4.10.0/24 description=Servers vlanId=10',
      'address 10.4.10.1 hostname=gw prefixLength=24',
      'address 10.4.10.2 hostname=dc01 prefixLength=24',
      'address 10.4.10.3 prefixLength=24',
      'network 10.4.20.0/24 description=Clients vlanId=20',
      'address 10.4.20.1 hostname=gw2 prefixLength=24',
      'address 10.4.20.2 prefixLength=24',
      'address 10.4.20.3 hostname=pc3 prefixLength=24',
    ],
  ],
  [
    'one network in two halves',
    'Net 10.0.0.0/24,,,\nIP,Name,IP,Name\n1,a,129,b',
    [
      'network 10.0.0.0/24',
      'address 10.0.0.1 hostname=a prefixLength=24',
      'network 10.0.0.0/24',
      'address 10.0.0.129 hostname=b prefixLength=24',
    ],
  ],
  [
    'headings between the rows of tables side by side',
    [
      'A 10.0.1.0/24,,,B 10.0.2.0/24,',
      'IP,Name,,IP,Name',
      '.1,a,,.1,b',
      'C 10.0.3.0/24,,,D 10.0.4.0/24,',
      '.1,c,,.1,d',
    ].join('\n'),
    [
      'network 10.0.1.0/24 description=A',
      'address 10.0.1.1 hostname=a prefixLength=24',
      'network 10.0.3.0/24 description=C',
      'address 10.0.3.1 hostname=c prefixLength=24',
      'network 10.0.2.0/24 description=B',
      'address 10.0.2.1 hostname=b prefixLength=24',
      'network 10.0.4.0/24 description=D',
      'address 10.0.4.1 hostname=d prefixLength=24',
    ],
  ],
  [
    'last octets under a title',
    'Network: 172.16.5.0/24\nLast octet,Hostname,Notes\n1,fw,\n2,sw,core\n3,,\n10-20,pool,',
    [
      'network 172.16.5.0/24',
      'address 172.16.5.1 hostname=fw prefixLength=24',
      'address 172.16.5.2 description=core hostname=sw prefixLength=24',
      'address 172.16.5.3 prefixLength=24',
      'range 172.16.5.10-172.16.5.20 description=pool prefixLength=24',
    ],
  ],
  [
    'last octets under several titles',
    [
      'Network:,10.0.1.0/24',
      'Gateway:,10.0.1.1',
      'IP,Name',
      '1,gw',
      '5,a',
      ',',
      'Network:,10.0.2.0/24',
      'Gateway:,10.0.2.1',
      'IP,Name',
      '5,b',
    ].join('\n'),
    [
      'network 10.0.1.0/24 gateway=10.0.1.1',
      'address 10.0.1.1 hostname=gw prefixLength=24',
      'address 10.0.1.5 hostname=a prefixLength=24',
      'network 10.0.2.0/24 gateway=10.0.2.1',
      'address 10.0.2.5 hostname=b prefixLength=24',
    ],
  ],
  [
    'last octets under headings',
    'IP,Name\nVLAN 10,10.0.10.0/24\n.5,a\nVoice (10.0.20.0/25),\n.5,b\n.200,c',
    [
      'network 10.0.10.0/24 vlanId=10',
      'address 10.0.10.5 hostname=a prefixLength=24',
      'network 10.0.20.0/25 description=Voice',
      'address 10.0.20.5 hostname=b prefixLength=25',
      "refused .200: '.200' is not an address in 10.0.20.0/25",
    ],
  ],
  [
    'last octets that are ambiguous',
    '10.0.0.0/23\nIP,Name\n5,a\n.1.5,b',
    [
      'network 10.0.0.0/23',
      "refused 5: '5' fits more than one address in 10.0.0.0/23; write the whole address",
      'address 10.0.1.5 hostname=b prefixLength=23',
    ],
  ],
  [
    'last octets without a network',
    'IP,Name\n.5,a',
    ["refused .5: '.5' is only the end of an address, and no IPv4 network is named for it"],
  ],
  [
    'four octet columns',
    'Octet1,Octet2,Octet3,Octet4,Name\n10,14,0,5,a\n10,14,0,6,b',
    ['address 10.14.0.5 hostname=a', 'address 10.14.0.6 hostname=b'],
  ],
  [
    'one header above four octet columns',
    'IP,,,,Name\n10,0,0,5,a',
    ['address 10.0.0.5 hostname=a'],
  ],
  [
    'VLAN names, short gateways and host bits',
    [
      'Subnet,Mask,VLAN ID,VLAN Name,Gateway,Site,Purpose',
      '10.1.0.0,255.255.255.0,10,Servers,10.1.0.1,HQ,Prod servers',
      '10.1.1.0,/25,20,Voice,.1,HQ,Phones',
      '10.1.2.0,23,30,Wifi,10.1.2.254,HQ,',
      '10.1.5.7,255.255.255.0,,,,Branch,typo',
    ].join('\n'),
    [
      'network 10.1.0.0/24 customFields=vlan_name:Servers description=Prod servers gateway=10.1.0.1 labels=site:HQ location=HQ vlanId=10',
      'network 10.1.1.0/25 customFields=vlan_name:Voice description=Phones gateway=10.1.1.1 labels=site:HQ location=HQ vlanId=20',
      'network 10.1.2.0/23 customFields=vlan_name:Wifi description=Wifi gateway=10.1.2.254 labels=site:HQ location=HQ vlanId=30',
      'network 10.1.5.0/24 description=typo labels=site:Branch location=Branch (10.1.5.7 is a host address; its network 10.1.5.0/24 is used)',
    ],
  ],
  [
    'spellings of a network',
    'Prefix,Description\n10.19.2.x,a\n10.19.4.0 255.255.255.0,b\n10.19.5.0,c',
    [
      'network 10.19.2.0/24 description=a (10.19.2.x is read as the network 10.19.2.0/24)',
      'network 10.19.4.0/24 description=b',
      'refused 10.19.5.0: the prefix length or mask is missing',
    ],
  ],
  [
    'unusual spellings of an address',
    [
      'IP;Name',
      '10,6,0,3;a',
      '10。7。0。3;b',
      '10.0.0.8 & 10.0.0.9;c',
      '10.0.0.10 und 10.0.0.11;d',
      '10.0.0.12/10.0.0.13;e',
      '10.0.0.14 255.255.255.128;f',
      '10.0.0.20 - 10.0.0.22, 10.0.0.30;g',
    ].join('\n'),
    [
      'address 10.6.0.3 hostname=a (10,6,0,3 is read as 10.6.0.3)',
      'address 10.7.0.3 hostname=b',
      'address 10.0.0.8 hostname=c',
      'address 10.0.0.9 hostname=c',
      'address 10.0.0.10 hostname=d',
      'address 10.0.0.11 hostname=d',
      'address 10.0.0.12 hostname=e',
      'address 10.0.0.13 hostname=e',
      'address 10.0.0.14 hostname=f prefixLength=25',
      'range 10.0.0.20-10.0.0.22 description=g',
      'address 10.0.0.30 hostname=g',
    ],
  ],
  [
    'text that is nearly an address is refused',
    [
      'IP;Name',
      '10.0.0.1 (alt: 10.0.0.9);a',
      'http://10.0.0.3/;b',
      '10.0.20;c',
      '10.0.0.l;d',
      '10220014;e',
      'tbd;f',
    ].join('\n'),
    [
      "refused 10.0.0.1 (alt: 10.0.0.9): '10.0.0.1 (alt: 10.0.0.9)' is not an address, although it contains one",
      "refused http://10.0.0.3/: 'http://10.0.0.3/' is not an address, although it contains one",
      "refused 10.0.20: '10.0.20' is not an address",
      "refused 10.0.0.l: '10.0.0.l' is not an address",
      'refused 10220014: the spreadsheet program changed this cell; format the column as text and type the address again',
      "left-out tbd: 'tbd' is not an address",
    ],
  ],
]

t.test('hand-made tables are parsed as their authors intended', async t => {
  for (const [name, file, rows] of examples) t.strictSame(summarizeRows(file), rows, name)
})

t.test('the network in a sheet name completes abbreviated addresses', async t => {
  const data = [
    ['IP', 'Name'],
    [5, 'a'],
    [0.1, 'typed as .10'],
  ]
  const book = workbooks.build([{ name: 'Office 10.0.7.0_24', data, options: {} }])
  t.match(summarizeRows(Buffer.from(book)), [
    'address 10.0.7.5 hostname=a prefixLength=24',
    /^refused 0.1: the spreadsheet program changed/,
  ])
})

t.test('a cell of the second of two tables side by side can be corrected', async t => {
  const cells = [{ sheet: null, row: 2, column: 'IP (2)', text: '10.0.1.3' }]
  t.strictSame(summarizeRows('IP,Name,,IP,Name\n10.0.0.1,a,,10.0.1.300,b', { cells }), [
    'address 10.0.0.1 hostname=a',
    'address 10.0.1.3 hostname=b',
  ])
})
