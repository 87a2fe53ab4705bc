// What a client needs to preview a bulk action: dry runs of bulk requests, and many rows in one read.
import { t } from '../../support/tap.js'
import { listed, startScoped } from '../access/scoped.js'

const DRY_BULK = '/dry-run/api/v1/allocations/bulk'

t.test('a dry run of releases has the warnings of the real request', async t => {
  const { admin, make } = await startScoped(t)
  await make('zones', { name: 'corp.example', networks: ['10.0.0.0/8'] })
  await make('allocations', { ip: '10.1.2.5', hostname: 'web' })
  await make('zones/corp.example/records', {
    name: 'www',
    type: 'CNAME',
    data: 'web.corp.example',
  })
  const body = { steps: [{ release: { id: 'alloc-1' } }] }
  const preview = await admin(`POST ${DRY_BULK}`, body)
  t.match(preview, { status: 200, json: { dry_run: true, warnings: { length: 1 } } })
  t.same(await listed(admin, 'allocations', 'ip'), ['10.1.2.5'])
  t.same((await admin('POST allocations/bulk', body)).json.warnings, preview.json.warnings)
})

t.test('a dry run of moves lists addresses that were free before', async t => {
  const { admin, make } = await startScoped(t)
  for (const hostname of ['a', 'b', 'c'])
    await make('allocations', { network_id: 'net-3', hostname })
  const steps = [1, 2, 3].map(n => ({ move: { id: `alloc-${n}`, network_id: 'net-3' } }))
  const { moves } = (await admin(`POST ${DRY_BULK}`, { steps })).json
  t.same(moves, [
    { id: 'alloc-1', hostname: 'a', from: '10.1.2.1', to: '10.1.2.4' },
    { id: 'alloc-2', hostname: 'b', from: '10.1.2.2', to: '10.1.2.5' },
    { id: 'alloc-3', hostname: 'c', from: '10.1.2.3', to: '10.1.2.6' },
  ])
  const one = await admin('POST /dry-run/api/v1/allocations/alloc-1/move', { network_id: 'net-3' })
  t.same(one.json.moves, moves.slice(0, 1))
  await make('allocations/bulk', { steps })
  t.same(await listed(admin, 'allocations', 'ip'), ['10.1.2.4', '10.1.2.5', '10.1.2.6'])
})

t.test('rows are listed by their ids, without those that the caller may not see', async t => {
  const { admin, anna, make } = await startScoped(t)
  await make('networks', { cidr: 'fd00::/64' })
  for (const ip of ['10.1.2.5', 'fd00::5']) await make('allocations', { ip, hostname: 'web' })
  const reserved = []
  for (const ip of ['10.1.2.9', '10.2.0.9'])
    reserved.push((await make('reservations', { cidr: `${ip}/32` })).id)
  for (const [path, all, visible] of [
    ['allocations?ids=alloc-2,alloc-1,alloc-9,net-1', ['alloc-2', 'alloc-1'], ['alloc-1']],
    ['allocations?other_family_of=alloc-1,alloc-2', ['alloc-2', 'alloc-1'], []],
    ['networks?ids=net-3,net-4,net-99', ['net-3', 'net-4'], ['net-3']],
    [`reservations?ids=${reserved}`, reserved, reserved.slice(0, 1)],
  ] as const)
    t.same([await listed(admin, path, 'id'), await listed(anna, path, 'id')], [all, visible], path)
  t.match(
    (await admin('GET allocations?ids=alloc-1&vrf=default')).text,
    /cannot be combined with ids/,
  )
  const tooMany = Array.from({ length: 201 }, (_, n) => `alloc-${n + 1}`)
  t.match((await admin(`GET allocations?ids=${tooMany}`)).text, /at most 200 ids/)
})

t.test('a range does not count the broadcast address', async t => {
  const { make } = await startScoped(t)
  const range = await make('ranges', { first: '10.1.2.200', last: '10.1.2.255' })
  t.has(range, { size: 55, used: 0, free: 55 })
})
