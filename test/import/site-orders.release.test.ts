// A site's configuration, zones, hosts file and leases give the same addresses and answers in any order. It tries
// every seventh of the 240 cases; ALL_ORDERS=1 tries all.
import { mergeModes } from '../../src/import/plan/types.js'
import { t } from '../support/tap.js'
import { ordersOf, Site, type SiteFile, siteFiles } from './site-files.js'

const ADDRESSES = [
  '10.7.0.100 10.7.0.102 status=dhcp',
  '10.7.0.100 52:54:00:00:01:31 status=dhcp',
  '10.7.0.110 10.7.0.119 status=dhcp',
  '10.7.0.110 52:54:00:00:01:32 status=dhcp',
  '10.7.0.21 52:54:00:00:01:21 status=reserved',
  '10.7.0.22 52:54:00:00:01:22 status=reserved',
  '10.7.0.23 52:54:00:00:01:23 status=reserved',
  '10.7.0.24 52:54:00:00:01:24 status=reserved',
  '10.7.0.53',
  '10.7.0.60',
]
/** `anna` is her lease's, and so has the zone's TTL. */
const ANSWERS = [
  '1 PTR gw.lab.example.',
  '100 PTR pool-100.lab.example.',
  '101 PTR pool-101.lab.example.',
  '102 PTR pool-102.lab.example.',
  '110 PTR anna.lab.example.',
  '116 PTR only-here.lab.example.',
  '21 PTR mill.lab.example.',
  '22 PTR lathe.lab.example.',
  '24 PTR old-press.lab.example.',
  '53 PTR ns.lab.example.',
  '60 PTR store.lab.example.',
  'anna A 10.7.0.110',
  'gw A 10.7.0.1',
  'lathe A 10.7.0.22',
  'mill A 10.7.0.21',
  'ns A 10.7.0.53',
  'old-press A 10.7.0.24',
  'pool-100 A 10.7.0.100',
  'pool-101 A 10.7.0.101',
  'pool-102 A 10.7.0.102',
  'press A 10.7.0.24',
  'printer 60 A 10.7.0.115',
  'saw 60 A 10.7.0.23',
  'store A 10.7.0.60',
]
t.setTimeout(600_000)

const STRIDE = process.env.ALL_ORDERS === '1' ? 1 : 7
const NETWORKS = 'Subnet\n10.7.0.0/24'
const orders = ordersOf(Object.keys(siteFiles) as SiteFile[])

const differences = (found: readonly string[], wanted: readonly string[]): string[] => [
  ...found.filter(line => !wanted.includes(line)).map(line => `+ ${line}`),
  ...wanted.filter(line => !found.includes(line)).map(line => `- ${line}`),
]

async function faultsOf(site: Site): Promise<string[]> {
  return [
    ...differences(await site.addresses(), ADDRESSES),
    ...differences(await site.answers(), ANSWERS),
  ]
}

t.test('every order gives the same, with and without the network first', async t => {
  const all = orders.flatMap(order => [true, false].map(hasNetwork => ({ order, hasNetwork })))
  for (const { order, hasNetwork } of all.filter((_, at) => at % STRIDE === 0)) {
    const site = await Site.start(t)
    if (hasNetwork) site.import(NETWORKS)
    const lines = order.flatMap(file => site.import(siteFiles[file]).lines)
    const found = [...lines.filter(line => line.startsWith('refused')), ...(await faultsOf(site))]
    t.strictSame(found, [], `${hasNetwork ? 'network ' : ''}${order.join(' ')}`)
  }
})

t.test(
  'importing the files again changes no answer, whatever is to become of what exists',
  async t => {
    for (const order of orders.filter((_, at) => at % 59 === 0)) {
      const site = await Site.start(t)
      for (const file of order) site.import(siteFiles[file])
      for (const existing of mergeModes)
        for (const file of order) {
          site.import(siteFiles[file], { existing })
          t.strictSame(
            await faultsOf(site),
            [],
            `${order.join(' ')}, then ${file} with ${existing}`,
          )
        }
    }
  },
)

t.test('an undo brings back what the file has met', async t => {
  for (const order of orders.filter((_, at) => at % STRIDE === 0)) {
    const site = await Site.start(t)
    site.import(NETWORKS)
    // The undo of leases leaves an opened range.
    const last = order.slice(0, 4).findLast(file => file !== 'leases') as SiteFile
    for (const file of order.slice(0, order.indexOf(last))) site.import(siteFiles[file])
    const before = [await site.importer.entries(), await site.answers()]
    site.import(siteFiles[last])
    site.importer.undo()
    const after = [await site.importer.entries(), await site.answers()]
    t.strictSame(after, before, order.join(' '))
  }
})
