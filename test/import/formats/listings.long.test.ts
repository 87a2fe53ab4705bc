// Listings for import sources: several files, cloud accounts, and the signs of an incomplete listing.

import { type Choices, noChoices } from '../../../src/import/choices.js'
import { english } from '../../../src/import/clauses/clause.js'
import { readFiles } from '../../../src/import/read-files.js'
import type { NetworkItem, ParsedRow } from '../../../src/import/rows.js'
import { t } from '../../support/tap.js'
import { parseImportFile } from '../read.js'
import { summarizeRows } from '../summary.js'

type Files = { readonly [name: string]: string }

const withSource: Choices = { ...noChoices, source: 'cloud' }
const readOne = (text: string, choices: Choices = withSource) =>
  parseImportFile(Buffer.from(text), choices)

function readAll(files: Files, choices: Choices = noChoices) {
  const rows: ParsedRow[] = []
  const named = Object.entries(files).map(([name, text]) => ({ name, bytes: Buffer.from(text) }))
  return { ...readFiles(named, choices, row => rows.push(row)), rows }
}

function networksIn({ rows }: { readonly rows: readonly ParsedRow[] }): NetworkItem[] {
  return rows.flatMap(row => ('item' in row && row.item.type === 'network' ? row.item : []))
}

const OwnerId = '111122223333'
const vpcs = JSON.stringify({
  Vpcs: [
    { VpcId: 'vpc-a', CidrBlock: '10.1.0.0/16', OwnerId },
    { VpcId: 'vpc-d', CidrBlock: '172.31.0.0/16', OwnerId, IsDefault: true },
  ],
})
const subnet = { SubnetId: 'subnet-1', VpcId: 'vpc-a', CidrBlock: '10.1.1.0/24', OwnerId }
const subnets = JSON.stringify({ Subnets: [subnet] })
const vnetId =
  '/subscriptions/AB-12/resourceGroups/rg/providers/Microsoft.Network/virtualNetworks/hub'
const peer = { remoteAddressSpace: { addressPrefixes: ['10.9.0.0/16'] } }
const vnet = {
  id: vnetId,
  name: 'hub',
  addressSpace: { addressPrefixes: ['10.2.0.0/16'] },
  virtualNetworkPeerings: [peer],
}
const azureSubnet = { id: `${vnetId}/subnets/web`, name: 'web', addressPrefix: '10.2.1.0/24' }

t.test('cloud files are placed together, in any order', async t => {
  for (const files of [
    { vpcs, subnets },
    { subnets, vpcs },
  ])
    t.same(
      networksIn(readAll(files)).map(({ cidr, vrf }) => `${cidr} ${vrf}`),
      ['10.1.0.0/16 vpc-a', '172.31.0.0/16 vpc-d', '10.1.1.0/24 vpc-a'],
    )
  const azure = readAll({ a: JSON.stringify([azureSubnet]), b: JSON.stringify([vnet]) })
  t.match(networksIn(azure), [
    { cidr: '10.2.0.0/16', vrf: null, cloudVrf: 'hub' },
    { cidr: '10.2.1.0/24', vrf: null, cloudVrf: 'hub' },
  ])
})

t.test("a source's cloud networks go into the target VRF, without default VPCs", async t => {
  const custom = { ...subnet, VpcId: 'vpc-d', CidrBlock: '172.31.96.0/24' }
  const both = readAll({ subnets: JSON.stringify({ Subnets: [subnet, custom] }), vpcs }, withSource)
  t.same(
    networksIn(both).map(({ vrf, cloudVrf, cloud }) => [vrf, cloudVrf, cloud]),
    [
      [null, undefined, { kind: 'vpc', vpc: 'vpc-a' }],
      [null, undefined, { kind: 'subnet', vpc: 'vpc-a' }],
    ],
  )
  t.same(both.listing, { accounts: [OwnerId], paginated: false, unparsable: 0 })
  t.equal(both.rows.filter(row => 'item' in row && 'keptByCloud' in row.item).length, 3)
  const usual = { ...custom, CidrBlock: '172.31.0.0/20', DefaultForAz: true }
  t.same(summarizeRows(JSON.stringify({ Subnets: [custom, usual] }), withSource), [
    'left-out 172.31.96.0/24: default VPC',
    'left-out 172.31.0.0/20: default VPC',
  ])
  const further = ['172.31.0.0/16', '172.20.0.0/16'].map(CidrBlock => ({ CidrBlock }))
  const extended = {
    Vpcs: [{ VpcId: 'vpc-d', IsDefault: true, CidrBlockAssociationSet: further }],
    Subnets: [usual, { ...custom, CidrBlock: '172.20.0.0/24' }],
  }
  t.match(summarizeRows(JSON.stringify(extended), withSource), [
    'left-out 172.31.0.0/16: default VPC',
    /^network 172.20.0.0\/16/,
    'left-out 172.31.0.0/20: default VPC',
    /^network 172.20.0.0\/24/,
  ])
  const azure = readOne(JSON.stringify([{ ...vnet, subnets: [azureSubnet] }]))
  t.same(azure.listing.accounts, ['ab-12'])
  t.equal(new Set(networksIn(azure).map(({ cloud }) => cloud?.vpc)).size, 1)
  t.equal(azure.unread.count, 0, "a peer's prefix does not make the listing incomplete")
})

t.test('a page of a longer list is recognized', async t => {
  const results = [{ prefix: '10.0.0.0/24' }]
  const url = 'https://example.com/?page=2'
  for (const [page, isPaginated] of [
    [{ Subnets: [subnet], NextToken: 'x' }, true],
    [{ value: [vnet], nextLink: url }, true],
    [{ value: [vnet], nextLink: null }, false],
    [{ next: url, previous: null, results }, true],
    [{ next: null, previous: url, results }, true],
    [{ next: null, previous: null, results }, false],
  ] as const)
    t.equal(readOne(JSON.stringify(page, null, 2)).listing.paginated, isPaginated)
  t.ok(readAll({ vpcs, more: '{"Subnets": [], "NextToken": "x"}' }).listing.paginated)
})

t.test('JSON is refused wherever it is cut off', async t => {
  for (const document of [JSON.parse(vpcs), [vnet], { hosts: [{ ip: '10.0.0.1' }] }]) {
    const text = JSON.stringify(document, null, 1)
    const outcomes = new Set<string>()
    for (let length = 1; length < text.length; length++)
      try {
        outcomes.add(readOne(text.slice(0, length)).kind)
      } catch (error) {
        outcomes.add((error as Error).message)
      }
    t.same([...outcomes], ['The JSON is damaged or was cut off.'])
  }
  t.throws(() => readOne(`WARNING: deprecated\n${vpcs}`), /preceded by a warning/)
})

t.test('an empty list is accepted only beside entries, and an empty file never', async t => {
  const hosts = 'address,hostname\n10.0.0.5,a\n'
  for (const empty of ['{"Vpcs": []}', '[]', '{"count": 0, "results": []}', 'address,hostname\n']) {
    t.throws(() => readOne(empty), { name: 'FileRefused', reason: 'file-empty' })
    t.throws(() => readOne(empty, noChoices), { name: 'FileRefused', reason: 'file-unknown' })
    t.throws(() => readAll({ a: empty, b: empty }, withSource), {
      name: 'FileRefused',
      reason: 'file-empty',
    })
    t.equal(readAll({ empty, hosts }).rows.length, 1)
  }
  for (const failed of ['', '\n', 'An error occurred', '{"error": "denied", "details": []}'])
    t.throws(() => readAll({ hosts, failed }, { ...noChoices, leases: true }), /^failed: /)
  t.throws(() => readOne('', { ...withSource, leases: true }), {
    name: 'FileRefused',
    reason: 'file-empty',
  })
})

t.test('tables of several files keep their own places, cells and corrections', async t => {
  const files = {
    'a.csv': 'address,hostname,Colour\n10.0.0.5,a,\n10.0.0.300,b,\n',
    'b.csv': 'hostname,address\nc,10.0.0.x7\n',
    'c.yaml': 'networks:\n  - network: 10.0.0.0/24\nhosts:\n  - address: 10.0.0.8\n',
  }
  const cells = [{ sheet: 'b.csv', row: 2, column: 'address', text: '10.0.0.7' }]
  const { kind, rows, listing, notes } = readAll(files, { ...noChoices, cells })
  t.equal(kind, 'table')
  t.same(
    rows.map(({ sheet }) => sheet),
    ['a.csv', 'a.csv', 'b.csv', 'c.yaml: networks', 'c.yaml: hosts'],
  )
  t.match(rows[2], { item: { ip: '10.0.0.7' }, cells: ['10.0.0.7', 'c'] })
  t.equal(listing.unparsable, 1)
  t.match(notes.map(english), ['In a.csv: Columns that are left out: Colour.'])
  t.throws(
    () => readAll({ ...files, vpcs }),
    /a.csv \(table\) and vpcs \(aws\) have different formats/,
  )
  const dhcpd = 'subnet 10.0.0.0 netmask 255.255.255.0 {\n range 10.0.0.9 10.0.0.20;\n}\n'
  t.throws(() => readAll({ a: dhcpd, b: dhcpd }), /cannot be imported together/)
})

t.test('a hand-written plan has networks, hosts and reservations', async t => {
  const yaml = `networks:
  - network: 10.0.0.0/24
    site: hamburg
    vlan: 10
    description: null
    tags: {name: lan}
    reserved: [10.0.0.60]
---
reservations:
  - {address: 10.0.0.50, reason: firewall}
  - {address: 10.0.0.51, hostname: printer}
`
  t.same(summarizeRows(yaml, { source: 'git' }), [
    'network 10.0.0.0/24 labels=site:hamburg location=hamburg tags=name=lan vlanId=10',
    'reservation 10.0.0.60',
    'reservation 10.0.0.50 description=firewall',
    'address 10.0.0.51 hostname=printer',
  ])
})

t.test("a plan in JSON is not taken for Kea's reservations", async t => {
  const reservations = [{ address: '10.0.0.50' }]
  t.same(summarizeRows(JSON.stringify({ reservations })), ['address 10.0.0.50'], 'without a source')
  t.same(
    summarizeRows(JSON.stringify({ subnets: [{ subnet: '10.0.0.0/24' }], reservations }), {
      source: 'git',
    }),
    ['network 10.0.0.0/24', 'reservation 10.0.0.50'],
  )
})

t.test("files from PowerShell's > are read like any others", async t => {
  const files = { subnets, vpcs, none: '[]' }
  const named = Object.entries(files).map(([name, text]) => ({
    name,
    bytes: Buffer.from(`\ufeff${text}\r\n`, 'utf16le'),
  }))
  const rows: ParsedRow[] = []
  readFiles(named, withSource, row => rows.push(row))
  t.same(rows, readAll(files, withSource).rows)
})
