// What an import refuses, or only mentions, is kept from automatic choice.
import type { Test } from 'tap'
import { t } from '../../../support/tap.js'
import { Importer, type Preview } from '../../importer.js'

const subnet = (range: string, mask = '255.255.255.0'): string =>
  `subnet 10.0.0.0 netmask ${mask} { range ${range}; }`

async function start(t: Test): Promise<Importer> {
  const importer = await Importer.start(t)
  t.teardown(() => importer.harness.gateway.store.close())
  return importer
}

/** The number of import reservations, and the first and last of them. */
function keptOf({ kept }: Preview): string {
  return `${kept.length} ${kept[0]?.ip} ${kept.at(-1)?.ip}`
}

function addedRanges({ rows }: Preview): string[] {
  return rows.filter(row => row.type === 'range' && row.result === 'add').map(row => row.value)
}

t.test('the rest of a DHCP range that overlaps another is reserved', async t => {
  const importer = await start(t)
  const files = {
    MikroTik:
      '/ip pool\nadd name=a ranges=10.0.0.10-10.0.0.19\nadd name=b ranges=10.0.0.5-10.0.0.24',
    dhcpd: subnet('10.0.0.10 10.0.0.19; range 10.0.0.5 10.0.0.24'),
    Kea: '{"Dhcp4":{"subnet4":[{"subnet":"10.0.0.0/24","pools":[{"pool":"10.0.0.10-10.0.0.19"},{"pool":"10.0.0.5-10.0.0.24"}]}]}}',
    dnsmasq:
      'dhcp-range=10.0.0.10,10.0.0.19,255.255.255.0\ndhcp-range=10.0.0.5,10.0.0.24,255.255.255.0',
    table: 'DHCP Start,DHCP End\n10.0.0.10,10.0.0.19\n10.0.0.5,10.0.0.24',
  }
  for (const [name, file] of Object.entries(files))
    t.equal(keptOf(importer.preview(file)), '10 10.0.0.5 10.0.0.24', name)
  importer.import(subnet('10.0.0.10 10.0.0.19'))
  const wider = importer.preview(subnet('10.0.0.5 10.0.0.24'))
  t.equal(keptOf(wider), '10 10.0.0.5 10.0.0.24', 'a range that an earlier import has made')
})

t.test('a range that leaves its network or runs backwards is reserved', async t => {
  const importer = await start(t)
  importer.import('Subnet\n10.0.0.0/24')
  const pool = (range: string): Preview => importer.preview(`/ip pool\nadd name=a ranges=${range}`)
  t.equal(keptOf(pool('10.0.0.250-10.9.0.20')), '5 10.0.0.250 10.0.0.254')
  t.equal(keptOf(pool('10.0.0.20-10.0.0.11')), '10 10.0.0.11 10.0.0.20')
})

t.test('a long range becomes a named range around the ranges that exist, once', async t => {
  const importer = await start(t)
  importer.import(subnet('10.0.8.0 10.0.8.255', '255.255.0.0'))
  const wider = subnet('10.0.1.0 10.0.15.255', '255.255.0.0')
  t.same(addedRanges(importer.import(wider)), ['10.0.1.0-10.0.7.255', '10.0.9.0-10.0.15.255'])
  t.equal(importer.preview(wider).parts.stepCount, 0)
  const before = await importer.entries()
  const remark = importer.import('Subnet,Notes\n2001:db8::/64,DHCP 2001:db8::1000-2001:db8::ffff')
  t.same(addedRanges(remark), ['2001:db8::1000-2001:db8::ffff'])
  importer.undo()
  t.same(await importer.entries(), before)
})

t.test('a remark that nearly fills its network gives way to the DHCP range', async t => {
  const importer = await start(t)
  const remark = importer.import('Subnet,Notes\n10.0.0.0/26,DHCP 10.0.0.2-10.0.0.62')
  t.equal(keptOf(remark), '61 10.0.0.2 10.0.0.62')
  const { rows } = importer.import(subnet('10.0.0.2 10.0.0.62', '255.255.255.192'))
  t.match(rows.at(-1), { type: 'range', result: 'add', clauses: [{ code: 'row-range-ends-kept' }] })
})

t.test('two addresses with a comma are a range only under the key of ranges', async t => {
  const importer = await start(t)
  const withSetting = (setting: string): string =>
    keptOf(importer.preview(`networks:\n  - cidr: 10.5.0.0/24\n${setting}\n`))
  t.equal(withSetting('used_ips: ["10.5.0.1,10.5.0.50"]'), '50 10.5.0.1 10.5.0.50')
  t.equal(
    withSetting('used_ips:\n  - 10.5.0.9\n  - "10.5.0.11,10.5.0.20"'),
    '11 10.5.0.9 10.5.0.20',
  )
  t.equal(withSetting('used_ips: ["10.5.0.1", "10.5.0.50"]'), '2 10.5.0.1 10.5.0.50')
  t.equal(withSetting('used_ips: []\nrouters: 10.5.0.1,10.5.0.50'), '2 10.5.0.1 10.5.0.50')
  t.equal(withSetting('# web: 10.5.0.[1:9:2] and 10.5.0.{20..29}'), '15 10.5.0.1 10.5.0.29')
})
