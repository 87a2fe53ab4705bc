// What is explained is what the server sends, byte for byte: before a take-over, and after it.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { noChoices } from '../../../src/import/choices.js'
import type { Harness } from '../../http/harness.js'
import { startPlan } from '../../http/networks/plan.js'
import { Importer } from '../../import/importer.js'
import { isDeep } from '../../support/depth.js'
import { projectRoot } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { readConfiguration, type Visitor } from '../sites/site.js'
import { visitorsOf } from '../sites/visitors.js'
import { explained, responderOn, served } from './explained.js'

const FOLDER = join(projectRoot(), 'test', 'fixtures', 'dhcp-sites')
const ALL = Array.from({ length: 254 }, (_, n) => n + 1)
const ASKED = [{}, { 55: [6, 3, 15] }, { 55: ALL }, { 55: ALL, 57: [5, 220] }]
const VISITORS_MAX = isDeep ? 25 : 6

/** @returns the addresses that were foretold */
async function compare(t: Test, harness: Harness, visitors: readonly Visitor[]) {
  const before = []
  for (const visitor of visitors) before.push(await explained(harness, visitor))
  for (const { id } of (await harness.call('GET', '/api/v1/dhcp/take-over')).json.networks)
    await harness.call('PUT', `/api/v1/networks/${id}/dhcp`, { take_over: true })
  const after = await Promise.all(visitors.map(visitor => served(responderOn(harness), visitor)))
  t.strictSame(before, after, 'before the take-over')

  const responder = responderOn(harness)
  harness.dhcpServer = responder
  for (const visitor of visitors) {
    const expected = await explained(harness, visitor)
    const offer = await served(responder, visitor)
    const ack = offer && (await served(responder, visitor, offer.ip))
    t.strictSame([offer, ack], [expected, expected], `${visitor.name} in ${visitor.network}`)
  }
  return before.map(told => told?.ip)
}

for (const name of readdirSync(FOLDER).filter(name => name.endsWith('.conf')))
  t.test(name, async t => {
    const file = join(FOLDER, name)
    const text = readFileSync(file, 'utf8')
    const wires = text.matchAll(/^dhcp-range=.*?(10\.\d+\.\d+)\./gm)
    const oldServer = [...new Set(Array.from(wires, ([, net]) => `${net}.1/24`))]
    const importer = await Importer.start(t)
    importer.import(text, {}, { ...noChoices, oldServer })
    const visitors = visitorsOf({ file, oldServer }, readConfiguration(file))
      .filter((_, n, { length }) => n % Math.ceil(length / VISITORS_MAX) === 0)
      .map((one, n) => ({ ...one, options: { ...one.options, ...ASKED[n % ASKED.length] } }))
    t.ok((await compare(t, importer.harness, visitors)).some(Boolean), 'some are served')
  })

t.test('imported runs and leases, and an inner network', async t => {
  const { harness, api } = await startPlan(t)
  const mac = (n: number) => `02:00:00:00:00:0${n}`
  const imported = { network_id: 'net-1', tags: ['status=dhcp'] }
  const lease = (host: number, n: number, hours = 5) => ({
    ...imported,
    ip: `10.0.0.${host}`,
    mac_address: mac(n),
    ttl_hours: hours,
  })
  for (const [path, body] of [
    ['networks', { cidr: '10.0.0.128/25' }],
    ['allocations', { network_id: 'net-2', ip: '10.0.0.130', mac_address: mac(1) }],
    ['allocations', { ...imported, ip: '10.0.0.10', end_ip: '10.0.0.11' }],
    ['ranges', { ...imported, first: '10.0.0.20', last: '10.0.0.23' }],
    ['allocations', lease(20, 2)],
    ['allocations', lease(21, 3)],
    ['allocations', lease(22, 3, 9)],
    ['allocations', lease(60, 4)],
  ] as const)
    t.equal((await api(`POST /${path}`, body)).status, 201)
  const visitors = [1, 2, 3, 4, 5, 6, 7, 8].map(n => ({
    name: mac(n),
    mac: mac(n),
    network: '10.0.0.0/24',
    options: n % 2 ? {} : { 61: [255, n] },
  }))
  const free = /\.(10|11|23)$/
  t.match(await compare(t, harness, visitors), [/\.130$/, /\.20$/, /\.22$/, free, free])
})

t.test('an imported lease goes by its client identifier', async t => {
  const importer = await Importer.start(t)
  importer.import('subnet 10.0.0.0 netmask 255.255.255.0 { range 10.0.0.100 10.0.0.199; }')
  const leases = '4000000000 02:00:00:00:00:01 10.0.0.150 laptop ff:01:02\n'
  importer.import(leases, {}, { ...noChoices, leases: true })
  const visitors = [
    { name: 'another MAC', mac: '02:00:00:00:00:02', options: { 61: [255, 1, 2] } },
    { name: 'no identifier', mac: '02:00:00:00:00:01' },
  ].map(one => ({ ...one, network: '10.0.0.0/24' }))
  const addresses = await compare(t, importer.harness, visitors)
  t.same(
    addresses.map(ip => ip === '10.0.0.150'),
    [true, false],
  )
})
