// What follows when people edit the tags and custom fields that are read as markers.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Test } from 'tap'
import { type Command, isDhcpLease } from '../../src/ledger/index.js'
import { IMPORTED_TAG } from '../../src/lib/index.js'
import { checkState } from '../../src/store/index.js'
import { client, lease, promise, serve, withMac } from '../ledger/dhcp-commands.js'
import { range } from '../ledger/range-commands.js'
import { allocate, HOUR_MS, network, numberPool, release, restore } from '../ledger/world.js'
import { StoreGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'
import { Harness } from './harness.js'
import { startOffice } from './subnet/office.js'

const LEASED = '10.0.0.100'
const RUN_IN_RANGE = { first: '10.0.0.210', last: '10.0.0.219' }
const values = [true, 'aggregate', '65000:1', 7, '', false, null]
const lists = [
  ...['ip-addresses', 'ip-ranges', 'prefixes', 'aggregates', 'vrfs', 'vlans', 'vlan-groups'].map(
    name => `/api/ipam/${name}/`,
  ),
  '/api/v1/networks/net-1/address-list',
  '/api/v1/networks/net-1/dhcp',
]

/** A served network with one thing of each kind. The member may allocate in it, and no more. */
async function start(t: Test, username: 'manager' | 'member') {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-markers-'))
  const gateway = await StoreGateway.open(directory)
  const office = await startOffice(t, { auth: 'required' }, new Harness(gateway))
  t.teardown(() => rmSync(directory, { recursive: true }))
  await office.addUser('member', 'member')
  const make = (command: Command): number => {
    const outcome = gateway.apply(command)
    if (!outcome.ok) throw new Error(JSON.stringify(outcome.refusal))
    return Object.values(outcome.result).find(value => value?.id)?.id
  }
  const tries = (command: Command) => {
    const outcome = gateway.apply(command)
    return outcome.ok ? 'ok' : outcome.refusal.code
  }
  make(network('10.0.0.0/24', { tags: ['rir=ripe'] }))
  const rangeIds = [make(range(1, LEASED, '10.0.0.199'))]
  make(serve(1, { rangeIds }))
  const ids = {
    range: make(range(1, '10.0.0.200', '10.0.0.229')),
    lease: make(lease(1, LEASED)),
    bare: make(allocate(1, { ip: '10.0.0.10' })),
    fixed: make(withMac(2, '10.0.0.11')),
    expiring: make(withMac(3, '10.0.0.12', { ttlMs: HOUR_MS })),
    run: make(allocate(1, { first: '10.0.0.20', last: '10.0.0.29' })),
    runInRange: make(allocate(1, RUN_IN_RANGE)),
    vrf: make({ type: 'vrf.create', name: 'red', description: null }),
    otherVrf: make({ type: 'vrf.create', name: 'blue', description: null }),
    pool: make(numberPool('vlans', { kind: 'vlan', format: null, rangeStart: 1 })),
  }
  const grant = {
    user: 'member',
    scope: { vrf: 'default', cidr: '10.0.0.0/24' },
    level: 'allocate',
  }
  await office.callWithToken(await office.token('admin'), 'POST', '/api/v1/grants', grant)
  const token = await office.token(username)
  const call = (method: string, path: string, body?: unknown) =>
    office.callWithToken(token, method, path, body)
  const edit = async (id: number, body: object) =>
    (await call('PATCH', `/api/v1/allocations/alloc-${id}`, body)).status
  const finish = async () => {
    await gateway.store.close()
    t.same(checkState(directory).findings, [], 'the check finds nothing')
  }
  const takeOver = serve(1, { rangeIds }, true)
  return { reads: gateway.store.reads, ids, make, tries, call, edit, takeOver, finish }
}

for (const username of ['manager', 'member'] as const) {
  t.test(`a ${username} adds, changes and removes each marker on each kind of thing`, async t => {
    const { ids, call, finish } = await start(t, username)
    const claims = [ids.lease, ids.bare, ids.fixed, ids.expiring, ids.run, ids.runInRange]
    const managed = [
      '/api/v1/networks/net-1',
      `/api/ipam/vrfs/${ids.vrf}/`,
      `/api/ipam/vlan-groups/${ids.pool}/`,
    ]
    const paths = [
      ...claims.map(id => `/api/v1/allocations/alloc-${id}`),
      `/api/ipam/ip-ranges/${ids.range}/`,
      ...managed,
    ]
    const accepted = new Set<string>()
    const failed: string[] = []
    const send = async (method: string, path: string, body?: object) => {
      const { status, text } = await call(method, path, body)
      if (status >= 500) failed.push(`${method} ${path} ${JSON.stringify(body)}: ${text}`)
      if (status < 300 && body !== undefined) accepted.add(path)
    }
    for (const value of values) {
      for (const path of paths) {
        for (const name of ['ip_range', 'made_as', 'unseen', 'rd'])
          await send('PATCH', path, { custom_fields: { [name]: value } })
        await send('PATCH', path, { tags: value ? [IMPORTED_TAG] : [] })
      }
      for (const path of lists) await send('GET', path)
    }
    t.same(failed, [])
    const allowed = paths.filter(path => username === 'manager' || !managed.includes(path))
    t.same([...accepted].sort(), allowed.sort(), 'only those who may edit a thing mark it')
    await finish()
  })

  t.test(`a ${username}'s tag gives no address to a second client`, async t => {
    const { reads, ids, make, tries, edit, takeOver, finish } = await start(t, username)
    make(promise(ids.fixed, 2, 3600))
    for (const id of [ids.lease, ids.bare, ids.fixed, ids.expiring])
      t.equal(await edit(id, { tags: [IMPORTED_TAG, 'lab'] }), 200)
    const mayOpenRun = username === 'manager'
    t.equal(await edit(ids.run, { tags: [IMPORTED_TAG, 'lab'] }), mayOpenRun ? 200 : 403)
    t.same(reads.allocation(ids.lease)?.tags, ['lab'], 'a lease does not take the tag')
    t.not(tries(lease(1, LEASED, { key: 'ff01' })), 'ok', 'another key with its MAC')
    t.equal(await edit(ids.fixed, { mac_address: null }), 200)

    make(takeOver)
    t.equal(tries(lease(4, '10.0.0.10')), 'ok', 'an address without a MAC has become a range')
    t.equal(tries(lease(5, '10.0.0.20')) === 'ok', mayOpenRun, "and so has a manager's run")
    t.equal(reads.allocation(ids.fixed)?.status, 'allocated', 'what is promised is not opened')
    t.not(tries(lease(6, '10.0.0.11')), 'ok')
    const taken = reads.allocation(ids.expiring)
    t.ok(taken && isDhcpLease(taken), 'an address with a MAC and an expiry has become a lease')
    t.equal(taken?.details?.mac, client(3).mac)
    t.not(tries(lease(7, '10.0.0.12')), 'ok')
    await finish()
  })

  t.test(`a ${username}'s ip_range makes no two ranges overlap`, async t => {
    const { ids, make, tries, call, edit, finish } = await start(t, username)
    const marked = { custom_fields: { ip_range: true } }
    t.equal(await edit(ids.runInRange, marked), 409)
    t.equal(await edit(ids.run, marked), 200)
    t.not(tries(range(1, '10.0.0.15', '10.0.0.35')), 'ok')
    make(release(ids.run))
    const around = make(range(1, '10.0.0.15', '10.0.0.35'))
    t.equal(tries(restore(ids.run)), 'range-in-the-way')
    make({ type: 'range.delete', id: around, ifRevision: null })
    make(restore(ids.run))
    const { status } = await call('POST', '/api/ipam/ip-addresses/', { address: '10.0.0.21/24' })
    t.equal(status, username === 'manager' ? 201 : 403, 'the mark gives no right to open the run')
    await finish()
  })
}

t.test('an rd is unique whatever its type', async t => {
  const { ids, tries, finish } = await start(t, 'manager')
  const setRd = (id: number, rd: string | number) =>
    tries({ type: 'vrf.update', id, ifRevision: null, set: { customFields: { rd } } })
  t.equal(setRd(ids.vrf, 7), 'ok')
  t.equal(setRd(ids.otherVrf, '7'), 'rd-exists')
  await finish()
})
