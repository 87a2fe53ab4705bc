// A cloud network that goes into its own VRF is also reserved in the import's target VRF.
import { CLOUD_PARTS_MAX } from '../../../../src/import/limits.js'
import { formatCidr } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { Importer, type Preview } from '../../importer.js'

const LIVE = '10.64.0.0/20'
const OTHER = '172.31.0.0/16'

function vpcs(...cidrs: readonly string[]): string {
  return JSON.stringify({ Vpcs: cidrs.map((CidrBlock, at) => ({ VpcId: `vpc-${at}`, CidrBlock })) })
}

function subnets(...pairs: readonly (readonly [vpc: string, cidr: string])[]): string {
  const listed = pairs.map(([VpcId, CidrBlock], at) => ({ SubnetId: `s-${at}`, VpcId, CidrBlock }))
  return JSON.stringify({ Subnets: listed })
}

function vnet(name: string, cidr: string, subnet: string): object {
  return { name, addressSpace: { addressPrefixes: [cidr] }, subnets: [{ addressPrefix: subnet }] }
}

function reservedIn({ harness }: Importer, vrf = 'default'): string[] {
  const { reads } = harness.gateway.store
  return reads
    .activeReservations({ afterId: 0, limit: 1000 })
    .filter(({ vrfId }) => vrfId === reads.vrfNamed(vrf)?.id)
    .map(formatCidr)
}

function resultsOf({ rows }: Preview): string[] {
  return [...new Set(rows.map(({ result }) => result))].sort()
}

t.test('VPCs are reserved once, and freed by the undo', async t => {
  const importer = await Importer.start(t)
  importer.import('Subnet\n10.64.0.0/12')
  const file = vpcs(OTHER, LIVE, OTHER, '10.64.1.0/24')
  t.same(resultsOf(importer.import(file)), ['add'])
  t.same(reservedIn(importer), [LIVE, OTHER])
  t.same(resultsOf(importer.preview(file)), ['same'])
  importer.undo()
  t.same(reservedIn(importer), [])
})

t.test('secondary and IPv6 CIDRs are reserved in a target VRF that is new', async t => {
  const importer = await Importer.start(t)
  const dualStack = {
    VpcId: 'vpc-a',
    CidrBlock: LIVE,
    CidrBlockAssociationSet: [{ CidrBlock: '10.65.0.0/20' }],
    Ipv6CidrBlockAssociationSet: [{ Ipv6CidrBlock: '2001:db8::/56' }],
  }
  const file = JSON.stringify({ Vpcs: [dualStack, { VpcId: 'vpc-b', CidrBlock: OTHER }] })
  importer.import(file, { vrf: 'cloud' })
  t.same(reservedIn(importer, 'cloud'), [LIVE, '10.65.0.0/20', OTHER, '2001:db8::/56'])
  t.same(reservedIn(importer), [])
  importer.undo()
  t.equal(importer.harness.gateway.store.reads.vrfNamed('cloud'), null)
})

t.test('an equal network is not reserved, but the subnets in it are', async t => {
  const importer = await Importer.start(t)
  importer.import(`Subnet\n${LIVE}`)
  const overlapping = [vnet('b', OTHER, '172.31.1.0/24'), vnet('c', OTHER, '172.31.2.0/24')]
  const file = JSON.stringify([vnet('a', LIVE, '10.64.1.0/24'), ...overlapping])
  t.same(resultsOf(importer.import(file)), ['add', 'same'])
  t.same(reservedIn(importer), ['10.64.1.0/24', OTHER])
})

t.test('the networks that the file creates in the target VRF are left free', async t => {
  const importer = await Importer.start(t)
  const preview = importer.import(vpcs('10.0.1.0/24', '10.0.0.0/22'), { vrf: 'vpc-0' })
  t.same(resultsOf(preview), ['add'])
  t.same(reservedIn(importer, 'vpc-0'), ['10.0.0.0/24', '10.0.2.0/23'])
})

t.test('only the free parts of a CIDR are reserved', async t => {
  const importer = await Importer.start(t)
  importer.import('Subnet,Gateway\n10.0.0.0/16,10.0.0.1\n10.0.0.64/26,')
  const network = '10.0.0.0/16'
  const entries = [
    { entry: 'address', network, address: '10.0.0.4' },
    { entry: 'named-range', network, address: '10.0.0.8', last_address: '10.0.0.31' },
  ]
  importer.import(JSON.stringify({ revision: 0, entries }))
  importer.import(subnets(['vpc-8', '172.31.128.0/17'], ['vpc-9', '10.0.0.32/27']))
  const before = reservedIn(importer)
  t.same(before, ['10.0.0.32/27', '172.31.128.0/17'])
  const file = vpcs('10.0.0.0/24', OTHER)
  t.same(resultsOf(importer.import(file)), ['add'])
  const parts = ['10.0.0.2/31', '10.0.0.5/32', '10.0.0.6/31', '10.0.0.128/25', '172.31.0.0/17']
  t.same(reservedIn(importer), [...before, ...parts])
  t.same(resultsOf(importer.preview(file)), ['same'])
  importer.undo()
  t.same(reservedIn(importer), before)
})

t.test('a CIDR with too many free parts needs a second import', async t => {
  const importer = await Importer.start(t)
  importer.import(
    ['IP,Hostname', ...[1, 2, 3, 4, 5].map(n => `2001:db8::${n}:0:0:1/56,h${n}`)].join('\n'),
  )
  importer.import('IP,Hostname\n2001:db8::8000:0:0:1,h6')
  const file = vpcs('2001:db8::/64', '2001:db8::/64')
  t.same(resultsOf(importer.import(file)), ['add', 'left-out'])
  t.equal(reservedIn(importer).length, CLOUD_PARTS_MAX)
  t.same(resultsOf(importer.import(file)), ['add', 'same'])
  t.same(resultsOf(importer.preview(file)), ['same'])
})

t.test('a later listing of one VPC or VNet is not refused for the reservations', async t => {
  const importer = await Importer.start(t)
  const { reads } = importer.harness.gateway.store
  const networksIn = (vrf: string): string[] =>
    Array.from(reads.networksInTreeOrder(reads.vrfNamed(vrf)?.id ?? -1), formatCidr)
  importer.import(vpcs(LIVE, OTHER))
  const id = '/virtualNetworks/hub/subnets/a'
  const files = [
    subnets(['vpc-0', '10.64.1.0/24']),
    JSON.stringify([{ id, name: 'a', addressPrefix: '172.31.1.0/24' }]),
    subnets(['vpc-7', '10.7.0.0/24']),
  ]
  for (const file of files) {
    t.notOk(resultsOf(importer.import(file)).includes('refused'))
    t.same(resultsOf(importer.preview(file)), ['same'])
  }
  t.same(networksIn('vpc-0'), [LIVE, '10.64.1.0/24'])
  t.same(networksIn('hub'), ['172.31.1.0/24'])
  t.same(networksIn('default'), ['10.7.0.0/24'])
})
