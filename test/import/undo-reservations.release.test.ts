// An undo leaves import reservations to the hosts that stay, and ignores changes that were themselves undone.
import type { Test } from 'tap'
import { finishImports } from '../export/properties/quick-import.js'
import { type Json, TestNode } from '../export/properties/test-node.js'
import { t } from '../support/tap.js'
import { Importer } from './importer.js'

const HEADER = 'Subnet,IP Address,Hostname,Site,Core A,Core B'

/** Each network 10.N.0.0/22 has two routers, which the file only mentions. */
function plan(hostsByNetwork: Record<number, number>): string {
  const rows = Object.entries(hostsByNetwork).flatMap(([n, count]) =>
    Array.from({ length: count }, (_, at) => {
      const ip = `10.${n}.${Math.floor(at / 200)}.${10 + (at % 200)}`
      return `10.${n}.0.0/22,${ip},host-${n}-${at},jena,10.${n}.0.1,10.${n}.0.2`
    }),
  )
  return [HEADER, ...rows].join('\n')
}

async function start(t: Test, version?: number) {
  const importer = await Importer.start(t, version)
  const send = async (method: string, path: string, body?: object): Promise<Json> => {
    const { status, json, text } = await importer.harness.call(method, `/api/v1/${path}`, body)
    if (status >= 300) throw new Error(`${path}: ${text}`)
    return json
  }
  const reserved = async (): Promise<string[]> =>
    (await send('GET', 'reservations')).map(({ ip }: Json) => ip).sort()
  return { importer, send, reserved }
}

for (const isNetworkOlder of [false, true])
  t.test(
    `reservations stay with a host, in ${isNetworkOlder ? 'an older' : 'a new'} network`,
    async t => {
      const { importer, send, reserved } = await start(t)
      if (isNetworkOlder) importer.import('network\n10.4.0.0/22\n10.5.0.0/22\n')
      const { parts } = importer.import(plan({ 4: 2, 5: 510 }))
      t.ok(parts.count > 1, 'the host and the reservations are in different parts')
      t.equal((await reserved()).length, 4)
      await send('PATCH', 'allocations/alloc-1', { description: 'in use' })
      importer.undo()
      t.same(await reserved(), ['10.4.0.1', '10.4.0.2'])
      t.match(importer.harness.gateway.store.reads.imports.newest().at(-1), {
        state: 'undone',
        made: 0,
      })
    },
  )

t.test('under an upgrade hold, the reservations are freed and every change counts', async t => {
  const { importer, send, reserved } = await start(t, 19)
  importer.import(plan({ 4: 2 }))
  for (const hostname of ['other', 'host-4-0'])
    await send('PATCH', 'allocations/alloc-1', { hostname })
  importer.undo()
  t.same(await reserved(), [])
  t.equal((await send('GET', 'allocations')).length, 1)
})

t.test('the dry run and the report agree with the result', async t => {
  const node = await TestNode.empty(Date.UTC(2026, 0, 1))
  t.teardown(() => node.close())
  const send = async (method: string, path: string, body?: object | string): Promise<Json> => {
    const { status, json, text } = await node.harness.call(method, `/api/v1/${path}`, body)
    if (status >= 300) throw new Error(`${path}: ${text}`)
    finishImports(node)
    return json
  }
  const imported = async (file: string): Promise<string> => {
    const { id } = await send('POST', 'imports', file)
    await send('POST', `imports/${id}/apply`)
    return id
  }
  const undo = async (id: string): Promise<Json[]> => {
    const predicted = await send('GET', `imports/${id}/rows?would_stay=true`)
    await send('POST', `imports/${id}/undo`)
    t.same(await send('GET', `imports/${id}/rows?stayed=true`), predicted)
    return predicted
  }
  const undoLastChange = async (): Promise<void> => {
    await send('POST', `changes/${node.gateway.store.appliedIndex()}/undo`)
  }

  const first = await imported(plan({ 4: 2 }))
  await send('DELETE', 'sites/jena?with_contents=true')
  await undoLastChange()
  await send('POST', 'sites/jena/rename', { name: 'apolda' })
  await undoLastChange()
  await send('POST', 'allocations/alloc-1/release', {})
  await undoLastChange()
  t.same(await undo(first), [], 'changes that were undone keep nothing in place')
  t.same(await node.entries(), [{ entry: 'vrf', vrf: 'default' }])

  const second = await imported(plan({ 4: 2 }))
  await send('POST', 'sites/jena/rename', { name: 'apolda' })
  t.same(
    (await undo(second)).map(({ reason_parts: parts }) => parts.at(-1).code),
    ['row-reservations-stay', 'row-changed-since', 'row-changed-since'],
  )
  t.match(await send('POST', `imports/${second}/free`), { freed: 2 })

  await send('POST', 'number-pools', { name: 'lan', kind: 'vlan', range_start: 2, range_end: 99 })
  const vlan = await send('POST', 'number-pools/lan/allocate', {})
  const source = await send('POST', 'networks', {
    cidr: '10.6.0.0/24',
    site: 'gera',
    vlan: vlan.id,
  })
  const range = await send('POST', 'ranges', { first: '10.6.0.100', last: '10.6.0.199' })
  await send('PUT', `networks/${source.id}/dhcp`, { ranges: [range.id] })
  const before = await node.entries()
  const pairs = [{ from: '10.6.0.0/24', to: '10.7.0.0/24' }]
  const copy = await send('POST', 'networks/copy', { pairs, site: 'suhl' })
  await send('POST', `imports/${copy.id}/apply`)
  await send('DELETE', 'sites/suhl?with_contents=true')
  await undoLastChange()
  t.same(await undo(copy.id), [], 'nor do they keep a VLAN, range or DHCP scope')
  t.same(await node.entries(), before)
})
