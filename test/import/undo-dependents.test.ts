// A network that an undo cannot delete keeps its parent, VLAN, ranges, reservations and DHCP scope, as the preview predicts.
import type { Test } from 'tap'
import { finishImports } from '../export/properties/quick-import.js'
import { type Json, TestNode } from '../export/properties/test-node.js'
import { t } from '../support/tap.js'
import { Importer } from './importer.js'

t.test('the undo of a copy leaves a used network complete', async t => {
  const node = await TestNode.empty(Date.UTC(2026, 0, 1))
  t.teardown(() => node.close())
  const send = async (method: string, path: string, body?: object): Promise<Json> => {
    const { status, json, text } = await node.call(method, `/api/v1/${path}`, body)
    if (status >= 300) throw new Error(`${path}: ${text}`)
    finishImports(node)
    return json
  }
  await send('POST', 'networks', { cidr: '10.3.0.0/16', site: 'berlin' })
  await send('POST', 'number-pools', { name: 'lan', kind: 'vlan', range_start: 2, range_end: 99 })
  for (const value of ['10', '20']) {
    const vlan = await send('POST', 'number-pools/lan/allocate', { value })
    const { id } = await send('POST', 'networks', { cidr: `10.3.${value}.0/24`, vlan: vlan.id })
    const range = await send('POST', 'ranges', {
      first: `10.3.${value}.100`,
      last: `10.3.${value}.199`,
    })
    await send('PUT', `networks/${id}/dhcp`, { ranges: [range.id] })
    await send('POST', 'reservations', { cidr: `10.3.${value}.9/32`, reason: 'Printer' })
  }
  const pairs = [{ from: '10.3.0.0/16', to: '10.4.0.0/16' }]
  const { id } = await send('POST', 'networks/copy', { pairs, site: 'cologne' })
  const preview = () => send('GET', `imports/${id}/rows?would_stay=true`)
  await t.rejects(preview(), /import-state/)
  await send('POST', `imports/${id}/apply`)
  t.same(await preview(), [])

  await send('POST', 'allocations', { ip: '10.4.10.5', hostname: 'web-1' })
  const before = await node.entries()
  const predicted = await preview()
  t.same(await node.entries(), before, 'the preview changes nothing')
  t.same(
    predicted.map((row: Json) => row.reason_parts[1].code),
    [
      'pool-in-use',
      'vlan-in-use',
      'row-subnet-stays',
      'address-taken',
      'row-network-stays',
      'row-network-stays',
      'row-network-stays',
    ],
  )
  await send('POST', `imports/${id}/undo`)
  t.same(await send('GET', `imports/${id}/rows?stayed=true`), predicted)
  t.match(await send('GET', `imports/${id}`), { state: 'undone', made: 0, kept: 7 })
  const isUnused = ({ network, pool, number }: Json) =>
    network === '10.4.20.0/24' || (pool === 'cologne' && Number(number) === 20)
  t.same(
    await node.entries(),
    before.filter(entry => !isUnused(entry)),
  )
})

const network = '10.1.1.0/24'
const entries = [
  { entry: 'network', network },
  { entry: 'address', network, address: '10.1.1.9' },
  { entry: 'named-range', network, address: '10.1.1.100', last_address: '10.1.1.199' },
]

/** @returns the addresses, and the first addresses of the ranges, that are left */
async function undoAfterUse(t: Test, { version = 19, isNetworkOlder = false }): Promise<unknown[]> {
  const importer = await Importer.start(t, version)
  if (isNetworkOlder) importer.import('network\n10.1.1.0/24\n')
  importer.import(JSON.stringify({ revision: 0, entries }))
  await importer.harness.call('POST', '/api/v1/allocations', { ip: '10.1.1.5' })
  importer.undo()
  return (await importer.entries()).flatMap(({ address }) => address ?? []).sort()
}

t.test('the range of an ordinary import stays only with a network that it created', async t => {
  t.same(await undoAfterUse(t, {}), ['10.1.1.100', '10.1.1.5'])
  t.same(await undoAfterUse(t, { isNetworkOlder: true }), ['10.1.1.5'])
  t.same(await undoAfterUse(t, { version: 18 }), ['10.1.1.5'], 'as released, under an upgrade hold')
})

t.test('a parent that was imported around an older network is deleted', async t => {
  const importer = await Importer.start(t)
  importer.import('network\n10.1.1.0/24\n')
  importer.import('network\n10.1.0.0/16\n')
  importer.undo()
  t.same(
    (await importer.entries()).flatMap(entry => entry.network ?? []),
    ['10.1.1.0/24'],
  )
})
