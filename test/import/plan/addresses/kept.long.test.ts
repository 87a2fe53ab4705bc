// Which of the addresses that a file mentions are kept from automatic choice.
import xlsx from 'node-xlsx'
import { noChoices } from '../../../../src/import/choices.js'
import { KEPT_PER_NETWORK_MAX } from '../../../../src/ledger/core/claims/import-reservations.js'
import { inDefault, startScoped } from '../../../http/access/scoped.js'
import { t } from '../../../support/tap.js'
import { Importer } from '../../importer.js'

const lines = (...all: readonly string[]): string => all.join('\n')
/** A list that goes through 10.1.0.0/29. `cellsOf` gives what follows the address. */
const wholeList = (header: string, cellsOf: (n: number) => string): string =>
  lines(
    header,
    ...[1, 2, 3, 4, 5, 6].map(n => `10.1.0.${n}/29,${n === 1 ? 'gw' : ''},${cellsOf(n)}`),
  )

/** The file, and what it keeps, without the first three octets of 10.1.0.0/24. */
const CASES: { readonly [name: string]: readonly [file: string, kept: string] } = {
  'a column that is not known': [
    lines('VLAN,Subnet,Core A,Core B,Floating', '41,10.1.0.0/24,10.1.0.1,10.1.0.2,10.1.0.254'),
    '1 2 254',
  ],
  'last octets in such a column': [lines('Subnet,VLAN,Core A', '10.1.0.0/24,41,.2'), '2'],
  'a description, also about another existing network': [
    lines('IP,Description', '10.1.0.2/24,VRRP 10.1.0.1 and DNS 10.9.0.53 or 10.8.0.53'),
    '1 10.9.0.53',
  ],
  'a range in a text': [
    lines('Subnet,Description', '10.1.0.0/24,tills at 10.1.0.8-10 and 10.1.0.20 - 10.1.0.21'),
    '8 9 10 20 21',
  ],
  'a table of last octets': [
    lines('## Shop 10.1.0.0/24', '', '| Range | Usage |', '|---|---|', '| .1 - .3 | switches |'),
    '1 2 3',
  ],
  'hosts that are not read': [
    lines('networks:', '  a:', '    network: 10.1.0.0', '    netmask: 24', 'm:', '  ip4: 10.1.0.2'),
    '2',
  ],
  'a comment and a server, but nothing in a DHCP range': [
    lines(
      'subnet 10.1.0.0 netmask 255.255.255.0 {',
      '  # The switch is 10.1.0.2, and 10.1.0.105 was a printer.',
      '  option routers 10.1.0.1; option domain-name-servers 10.1.0.53;',
      '  range 10.1.0.100 10.1.0.109;',
      '}',
    ),
    '2 53',
  ],
  'a row whose only cell is in an unknown column': [
    wholeList('IP,Hostname,Equipment', n => ['', '', 'Printer', 'free'][n] ?? ''),
    '2',
  ],
  'a free row that another one mentions': [
    wholeList('IP,Hostname,Links to', n => (n === 1 ? 'see 10.1.0.2' : '')),
    '2',
  ],
  'a row that is refused': [
    lines('IP,Hostname,Expires', '10.1.0.1/24,a,', '10.1.0.2/24,b,2001-01-01'),
    '2',
  ],
  'no row that is only numbered': [wholeList('IP,Hostname,Lfd', String), ''],
  'no row that says free': [
    lines('IP,Status,Equipment', '10.1.0.1/24,used,', '10.1.0.2/24,free,Printer'),
    '',
  ],
  'no ends of a usable range': [
    lines(
      'Subnet,Usable,Broadcast,Description',
      '10.1.0.0/25,10.1.0.2 - 10.1.0.100,10.1.0.127,',
      '10.1.0.128/25,,,10.1.0.129 - 10.1.0.254 up to 10.1.0.255',
    ),
    '',
  ],
  'no ends that give a network': [
    lines('Name,Mask,First IP,Last IP', 'office,255.255.255.0,10.1.0.1,10.1.0.254'),
    '',
  ],
  'a router that is also the first usable address': [
    lines('Subnet,First usable,Core A', '10.1.0.0/24,10.1.0.1,10.1.0.1'),
    '1',
  ],
}

for (const [name, [file, kept]] of Object.entries(CASES))
  t.test(`kept: ${name}`, async t => {
    const importer = await Importer.start(t)
    importer.import('Subnet\n10.9.0.0/24')
    const ips = importer.import(file).kept.map(({ ip }) => ip.replace('10.1.0.', ''))
    t.equal(ips.join(' '), kept)
    t.same(importer.preview(file).kept, [], 'a second import has nothing to do')
  })

t.test('each comes with its cell, in the VRF of its row', async t => {
  const importer = await Importer.start(t)
  const file = lines(
    'Subnet,VRF,Description',
    '10.1.0.0/24,red,at 10.1.0.1',
    '10.1.0.0/24,blue,at 10.1.0.2',
  )
  const cell = { sheet: null, column: 'Description' }
  t.strictSame(importer.preview(file).kept, [
    { ...cell, row: 2, text: 'at 10.1.0.1', vrf: 'red', ip: '10.1.0.1' },
    { ...cell, row: 3, text: 'at 10.1.0.2', vrf: 'blue', ip: '10.1.0.2' },
  ])
})

t.test('a row that only the ledger refuses is kept', async t => {
  const importer = await Importer.start(t)
  const field = { entityType: 'ip', fieldName: 'rack', fieldType: 'number' } as const
  const terms = { isRequired: false, fieldOptions: null }
  t.ok(importer.harness.gateway.apply({ type: 'custom-field.create', ...field, ...terms }).ok)
  const choices = { ...noChoices, columns: { rack: 'field' } as const }
  const { rows, kept } = importer.import('IP,rack\n10.1.0.1/24,left', {}, choices)
  t.has(rows.at(-1), { result: 'refused' })
  t.has(kept, [{ ip: '10.1.0.1', row: 2 }])
})

t.test('leases and skipped columns keep nothing', async t => {
  const importer = await Importer.start(t)
  importer.import('Subnet\n10.1.0.0/24')
  const lease = 'lease 10.1.0.9 {\n  binding state free;\n  hardware ethernet 02:00:00:00:00:01;\n}'
  t.same(importer.preview(lease).kept, [])
  const choices = { ...noChoices, columns: { 'Core A': 'none' } as const }
  t.same(importer.preview('Subnet,Core A\n10.1.0.0/24,10.1.0.1', {}, choices).kept, [])
})

t.test('a merged cell fills all its rows', async t => {
  const importer = await Importer.start(t)
  const first = ['10.1.0.1/29', 'cameras', null]
  const rest = [2, 3, 4, 5, 6].map(n => [`10.1.0.${n}/29`, null, n === 3 ? 'UPS' : null])
  const merge = (c: number, r: number) => ({ s: { r, c }, e: { r: r + 1, c } })
  const data = [['IP', 'Description', 'Equipment'], first, ...rest]
  const options = { '!merges': [merge(1, 1), merge(2, 3)] }
  const { kept } = importer.import(xlsx.build([{ name: 'Plan', data, options }]))
  t.same(
    kept.map(({ ip }) => ip),
    ['10.1.0.3', '10.1.0.4'],
  )
  t.has(await importer.entries().then(all => all.filter(one => one.address)), [
    { address: '10.1.0.1', description: 'cameras' },
    { address: '10.1.0.2', description: 'cameras' },
  ])
})

t.test('what cannot be kept is named', async t => {
  const file = 'Subnet,Core A\n10.1.0.0/24,10.1.0.1'
  const held = await Importer.start(t, 17)
  t.match(held.import(file).notes.join('\n'), /cannot be kept.*upgraded.*\n.*stay free.*10.1.0.1\./)

  const importer = await Importer.start(t)
  const mentioning = (...thirds: number[]): string =>
    `Subnet,Description\n10.1.0.0/16,${thirds.map(n => `10.1.${n}.1-10.1.${n + 3}.250`).join(' ')}`
  const earlier = importer.import(mentioning(0, 4))
  const { kept, notes } = importer.import(mentioning(8))
  t.equal(earlier.kept.length + kept.length, KEPT_PER_NETWORK_MAX)
  t.match(notes.join('\n'), /cannot be kept.*has 3000 reservations.*\n.*stay free.*10.1.11.197/)
  t.equal((await importer.harness.call('DELETE', '/api/v1/networks/net-1')).status, 204)
})

t.test('a member reserves only where she may, and learns nothing of hidden networks', async t => {
  const { anna, make, grant } = await startScoped(t, 'manage')
  grant(inDefault('10.2.0.0/24'), 'view')
  await make('networks', { cidr: '10.3.0.0/24' })
  const quota = { user: 'anna', level: 'allocate', addresses_max: 5 }
  await make('grants', { ...quota, scope: { cidr: '10.3.0.0/24' } })
  const file = 'IP,Notes\n10.1.2.5,10.1.9.9 10.2.0.9 10.3.0.9 10.4.0.9 172.16.0.9 172.16.0.20-30'
  const preview = async () => {
    const { id, notes, summary } = (await anna('POST imports', file)).json
    return { notes, summary, kept: (await anna(`GET imports/${id}/kept-addresses`)).json }
  }
  const before = await preview()
  t.match(before, { summary: { add: 1, refused: 0 }, kept: { length: 1, 0: { ip: '10.1.9.9' } } })
  t.match(before.notes.join(), 'mentions them: 10.2.0.9, 10.3.0.9.')
  await make('networks', { cidr: '172.16.0.0/24' })
  await make('allocations', { ip: '10.4.0.9' })
  t.same(await preview(), before)
})

t.test('a network that stands only in a text is named', async t => {
  const importer = await Importer.start(t)
  const file = 'Subnet,Description\n10.1.0.0/24,also 2001:db8:1::/64 and 10.2.0.0/24\n10.2.0.0/24,'
  t.same(importer.preview(file).notes, [
    'Networks that are not made, as they stand only in a text: 2001:db8:1::/64.',
  ])
})

t.test("a network's gateway may be its last octet, 1", async t => {
  const importer = await Importer.start(t)
  importer.import('Purpose,IPv4,Mask,Gateway\ndairy,10.1.0.0,/24,1')
  t.has((await importer.entries()).at(-1), { network: '10.1.0.0/24', gateway: '10.1.0.1' })
})

t.test('two rows of one address name their sheets', async t => {
  const sheet = (name: string) => ({
    name,
    data: [
      ['IP', 'Hostname'],
      ['10.1.0.5/24', name],
    ],
    options: {},
  })
  const { rows } = (await Importer.start(t)).preview(xlsx.build([sheet('East'), sheet('West')]))
  t.match(rows.at(-1)?.reason, 'rows 2 (East) and 2 (West) both have it')
})
