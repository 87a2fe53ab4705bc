// Tests that a table is judged by all its cells, whatever its headers are called and however its rows are ordered.
import { t } from '../../support/tap.js'
import { parseImportFile } from '../read.js'
import { summarizeRows } from '../summary.js'

type Table = readonly [name: string, head: string, lines: readonly string[], rows: string[]]

const tables: readonly Table[] = [
  [
    'CIDRs beside a VLAN',
    'VLAN ID,Name,Network/Mask,Default Gateway',
    ['110,tills,172.23.0.0/25,172.23.0.1'],
    ['network 172.23.0.0/25 description=tills gateway=172.23.0.1 vlanId=110'],
  ],
  [
    'CIDRs under an unknown header, with an address each',
    'Area,IP Network Mask,Firewall',
    ['office,10.60.0.0/24,10.60.0.1', 'lab,10.60.8.0/22,10.60.8.1'],
    ['network 10.60.0.0/24 description=office', 'network 10.60.8.0/22 description=lab'],
  ],
  [
    'the same with the address first, and names that are no host names',
    'Firewall,Block,Area',
    ['10.60.0.1,10.60.0.0/24,Büro', '10.60.8.1,10.60.8.0/22,Küche'],
    ['network 10.60.0.0/24 description=Büro', 'network 10.60.8.0/22 description=Küche'],
  ],
  [
    'a CIDR that repeats is the network of hosts',
    'Box,Segment,Endpoint',
    ['a,10.6.0.0/25,10.6.0.5', 'b,10.6.0.0/25,10.6.0.6'],
    ['address 10.6.0.5 hostname=a prefixLength=25', 'address 10.6.0.6 hostname=b prefixLength=25'],
  ],
  [
    'two columns of CIDRs without a header',
    '',
    ['staff\t10\t2001:db8:0:10::/64\t10.50.10.0/23'],
    ['network 2001:db8:0:10::/64 description=staff', 'network 10.50.10.0/23 description=staff'],
  ],
  [
    'headers of two words',
    'Maker,Client Name,IPv4 Address/Length,IPv6 Address/Length,Notes/Use,User/Password',
    ['Acme,edge1,10.70.0.1/30,2001:db8:70::1/64,uplink,root/x'],
    [
      'address 10.70.0.1 description=uplink hostname=edge1 prefixLength=30',
      'address 2001:db8:70::1 description=uplink hostname=edge1 prefixLength=64',
    ],
  ],
  [
    'names, MACs and further addresses under unknown headers, but no password',
    'Password,Edge node,IP,Notes,Burned in,BMC,Firmware',
    ['s3cret,a,10.0.0.5,x,00:00:5e:00:53:01,10.1.0.5,2.1.0.4'],
    [
      'address 10.0.0.5 description=x hostname=a mac=00:00:5e:00:53:01',
      'address 10.1.0.5 description=x|BMC hostname=a',
    ],
  ],
  [
    'a row without an address may come first',
    'Thing,Where,Endpoint',
    ['tv,hall,', 'nas,hall,10.0.0.5'],
    ['left-out : the row has no address', 'address 10.0.0.5 hostname=nas'],
  ],
  [
    'a VLAN or mask with a decimal point is read, and one that is none is reported',
    'IP,Hostname,VLAN,Mask',
    ['10.9.10.5,a,10.0,25.0', '10.9.20.5,b,20.5,wide'],
    [
      'address 10.9.10.5 hostname=a prefixLength=25 vlanId=10',
      "address 10.9.20.5 hostname=b ('wide' is not a mask or prefix length; VLAN '20.5' is not a number from 1 to 4094)",
    ],
  ],
  [
    'DHCP addresses join into a range',
    'IP,Status',
    ['10.0.0.7,dhcp', '10.0.0.9,dhcp', '10.0.0.8,dhcp'],
    ['range 10.0.0.7-10.0.0.9 tags=status=dhcp'],
  ],
  [
    "a title's mask holds only in its network",
    'Net 10.0.0.0/26,\nIP,Name',
    ['10.0.0.5,a', '10.0.1.5,b'],
    [
      'network 10.0.0.0/26',
      'address 10.0.0.5 hostname=a prefixLength=26',
      'address 10.0.1.5 hostname=b',
    ],
  ],
]

t.test('a table gives the same rows in any order', async t => {
  for (const [name, head, lines, rows] of tables)
    for (const order of [lines, lines.toReversed()])
      t.strictSame(summarizeRows([head, ...order].join('\n')).sort(), rows.toSorted(), name)
})

t.test('a long column is not judged by its first rows', async t => {
  const lines = Array.from({ length: 5000 }, (_, n) => {
    const mac = n < 1500 ? 'unknown' : '00:00:5e:00:53:01'
    return `10.0.${n >> 7}.${(n % 128) + 1},h${n},${mac}`
  })
  for (const order of [lines, lines.toReversed()]) {
    const { columns } = parseImportFile(Buffer.from(['IP,Name,Burned in', ...order].join('\n')))
    t.equal(columns[2]?.use, 'mac')
  }
})

t.test('every table of a file is read', async t => {
  const hosts = 'Hostname,IP\nfiles,10.30.2.5'
  const plain = 'Workshop,10.30.1.0/26\nServers,10.30.2.0/28'
  const labelled = 'Workshop:,10.30.1.0/26\nServers:,10.30.2.0/28'
  const unknown = [
    'Area,Length,Dotted form,Base,Top',
    'Workshop,/26,255.255.255.192,10.30.1.0,10.30.1.63',
    'Servers,/28,255.255.255.240,10.30.2.0,10.30.2.15',
  ].join('\n')
  const found = (...parts: string[]) =>
    summarizeRows(parts.join('\n,\n'))
      .map(line => line.replace(' prefixLength=28', ''))
      .sort()
  const rows = [
    'address 10.30.2.5 hostname=files',
    'network 10.30.1.0/26 description=Workshop',
    'network 10.30.2.0/28 description=Servers',
  ]
  for (const networks of [plain, labelled, unknown])
    t.strictSame(found(networks, hosts), rows, `above: ${networks}`)
  for (const networks of [plain, unknown])
    t.strictSame(found(hosts, networks), rows, `below: ${networks}`)
})

t.test('a bare address is free only in a list that enumerates its network', async t => {
  const upTo = (count: number) => Array.from({ length: count }, (_, n) => n + 1)
  const lists: readonly (readonly [name: string, mask: string, octets: number[], free: number])[] =
    [
      ['a whole /24', '', upTo(254), 253],
      ['without its DHCP range', '', upTo(254).filter(n => n < 100 || n > 199), 153],
      ['a whole /29', '/29', upTo(6), 5],
      ['a short list', '', upTo(6), 0],
      ['a long list with gaps all over', '', upTo(254).filter(n => n % 4 !== 0), 0],
    ]
  for (const [name, mask, octets, free] of lists) {
    const lines = octets.map(n => `10.0.0.${n}${mask},${n === 1 ? 'gw' : ''}`)
    const rows = summarizeRows(['IP,Name', ...lines.toReversed()].join('\n'))
    t.equal(rows.filter(row => row.endsWith('counts as free')).length, free, name)
    const { notes } = parseImportFile(Buffer.from(['IP,Name', ...lines].join('\n')))
    t.equal(/count as in use/.test(notes.join()), free === 0, name)
    t.equal(rows.filter(row => row.startsWith('address')).length, octets.length - free, name)
  }
})
