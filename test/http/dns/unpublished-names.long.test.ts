// An unpublished name, and who gave a lease its name, through undo, exports, imports and the check of the state.
import type { Test } from 'tap'
import { type Command, isClientNamed } from '../../../src/ledger/index.js'
import { checkState } from '../../../src/store/index.js'
import { lease, setScope } from '../../ledger/dhcp-scopes.js'
import { range } from '../../ledger/range-commands.js'
import { allocate, network } from '../../ledger/world.js'
import { record, rename, zone } from '../../ledger/zone-commands.js'
import { startImportServer } from '../../support/import-server.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'

const PLAN = [network('10.0.0.0/24'), zone('corp.example', { networks: ['10.0.0.0/24'] })]
const host = (hostname: string) => allocate(1, { count: 1 }, { hostname })
const WPAD = { ...host('wpad'), facts: { mac: '02:00:00:00:00:09', unpublished: true } }

async function start(t: Test, commands: readonly Command[]) {
  const server = await startImportServer(t)
  const { harness, gateway } = server
  for (const command of commands) t.match(gateway.apply(command), { ok: true })
  const undo = () =>
    harness.call('POST', `/api/v1/changes/${gateway.store.appliedIndex()}/undo`, {})
  const exported = async (query: string) =>
    (await harness.call('GET', `/api/v1/export?${query}`)).text
  return { ...server, undo, exported, reads: gateway.store.reads }
}

t.test('it is in no file that another program answers from', async t => {
  const { harness, exported } = await start(t, [
    ...PLAN,
    zone('0.0.10.in-addr.arpa'),
    WPAD,
    { ...host('web'), facts: { mac: '02:00:00:00:00:08' } },
  ])
  const zones = [
    'zone&domain=corp.example',
    'zone&domain=x.example',
    'reverse-zone&network=10.0.0.0/24',
  ]
  for (const format of [...zones, 'hosts', 'dnsmasq', 'dhcpd', 'kea']) {
    const text = await exported(`format=${format}`)
    t.strictSame([text.includes('web'), text.includes('wpad')], [true, false], format)
  }
  const { json } = await harness.call('GET', '/api/v1/allocations/alloc-1')
  t.has(json, { hostname: 'wpad', fqdn: null, unpublished: true })
})

t.test('an export and its import do not publish it', async t => {
  const { exported } = await start(t, [...PLAN, WPAD])
  for (const format of ['csv', 'json']) {
    const { ask, finished, reads } = await start(t, [])
    const { id } = (await ask('POST', '', await exported(`format=${format}`))).json
    await ask('POST', `/${id}/apply`)
    await finished(id)
    t.has(reads.allocation(1), { hostname: 'wpad', details: { unpublished: true } }, format)
  }
})

t.test('an undo does not publish it', async t => {
  for (const name of ['wpad', 'other', null]) {
    const { undo, reads } = await start(t, [...PLAN, WPAD, rename(1, name)])
    t.equal(reads.allocation(1)?.details?.unpublished, undefined)
    await undo()
    t.has(reads.allocation(1), { hostname: 'wpad', details: { unpublished: true } }, String(name))
  }
})

t.test("an undo gives a lease its name back as its client's choice", async t => {
  const leased = [
    range(1, '10.0.0.10', '10.0.0.19'),
    setScope(1, [1]),
    lease(1, '10.0.0.10', 1, 'db'),
  ]
  for (const change of [
    host('db'),
    record('db', 'A', '10.9.9.9'),
    rename(2, 'x'),
    rename(2, 'db'),
  ]) {
    const { undo, reads } = await start(t, [...PLAN, ...leased, change])
    await undo()
    const claim = reads.allocation(2)
    t.strictSame([claim?.hostname, claim && isClientNamed(claim)], ['db', true], change.type)
  }
})

t.test('the check of the state finds nothing wrong with it', async t => {
  const directory = t.testdir()
  const gateway = await StoreGateway.open(directory)
  for (const command of [...PLAN, WPAD]) t.match(gateway.apply(command), { ok: true })
  await gateway.store.close()
  t.strictSame(checkState(directory).findings, [])
})
