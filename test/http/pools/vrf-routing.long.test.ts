// A VRF's route distinguisher and targets in /api/v1 and the CLI, typed or taken from pools.
import type { Test } from 'tap'
import { ipam } from '../../support/command-line.js'
import { startImportServer } from '../../support/import-server.js'
import { t } from '../../support/tap.js'
import { listed, startScoped } from '../access/scoped.js'

const BOTH = { import_target_pool: 'rts', export_target_pool: 'rts' }

async function start(t: Test, last = 99, version?: number) {
  const world = await startScoped(t, 'allocate', version)
  const range = { format_type: 0, admin_value: '65000', range_start: 1, range_end: last }
  for (const kind of ['rd', 'rt'])
    await world.make('number-pools', { name: `${kind}s`, kind, ...range })
  const allocated = (pool: string) =>
    listed(world.admin, `number-pools/${pool}/allocations`, 'value')
  const store = (name: string, customFields: { [field: string]: string }) =>
    world.gateway.apply({ type: 'vrf.create', name, description: null, details: { customFields } })
  return { ...world, allocated, store }
}

t.test('typed values are stored in one spelling, shown by the NetBox API, and undone', async t => {
  const { admin, make, allocated } = await start(t)
  await make('vrfs', { name: 'bank' })
  const import_targets = ['target:65000:01', '65000:1', '1.10:5']
  const body = { rd: ' 065000:7', import_targets, export_target_pool: 'rts' }
  const { json } = await admin('PATCH vrfs/vrf-2', body)
  t.same(json.custom_fields, {
    rd: '65000:7',
    import_targets: '65000:1 65546:5',
    export_targets: '65000:2',
  })
  t.has(json, { rd: '65000:7', import_targets: ['65000:1', '65546:5'], warnings: undefined })
  t.match((await admin('GET /api/ipam/vrfs/2/')).json, {
    import_targets: [{ name: '65000:1' }, { name: '65546:5' }],
  })
  const undone = await admin(`POST changes/${json.revision}/undo`, {})
  t.has(undone, { status: 200, json: { warnings: undefined } }, undone.text)
  t.equal((await admin('GET vrfs/vrf-2')).json.custom_fields, undefined)
  t.same([await allocated('rts'), await allocated('route-targets-65546')], [[], []])
})

t.test('a refusal names its cause and allocates nothing', async t => {
  const { admin, make, allocated } = await start(t, 1)
  await make('vrfs', { name: 'bank', rd: '65000:1' })
  const many = Array.from({ length: 100 }, (_, index) => `65000:${10_000 + index}`)
  for (const [body, cause] of [
    [{ rd: 'auto' }, /for rd: must be an AS number or IPv4 address, a colon/],
    [{ import_targets: ['70000:70000'] }, /after the colon must not exceed 65535/],
    [{ export_targets: many }, /has 1207 characters.* at most 1000/],
    [{ rd_pool: 'rts' }, /must be a pool of route distinguishers/],
    [{ export_target_pool: 'rds' }, /must be a pool of route targets/],
    [{ rd: '1:1', rd_pool: 'rds' }, /either a value or a pool/],
    [{ rd_pool: 'none' }, /pool-not-found/],
    [{ rd_pool: 'rds' }, /pool-exhausted/],
    [{ rd: '65000:01' }, /rd-exists/],
    [{ name: 'bank' }, /vrf-exists/],
  ] as const)
    t.match((await admin('POST vrfs', { name: 'shop', ...BOTH, ...body })).text, cause)
  t.equal((await admin('PATCH vrfs/vrf-2', BOTH, { 'if-match': '"1"' })).status, 412)
  t.equal((await admin('PATCH vrfs/vrf-9', BOTH)).status, 404)
  t.same(await allocated('rts'), [])
})

t.test('requests that race each get their own values', async t => {
  const { admin, make, allocated } = await start(t)
  const create = (name: string) => make('vrfs', { name, rd_pool: 'rds', ...BOTH })
  const vrfs = await Promise.all([...'abcdef'].map(create))
  const values = [1, 2, 3, 4, 5, 6].map(number => `65000:${number}`)
  t.same(vrfs.map(({ rd }) => rd).sort(), values)
  t.same(vrfs.flatMap(vrf => vrf.import_targets).sort(), values)
  for (const vrf of vrfs) t.same(vrf.export_targets, vrf.import_targets)
  await Promise.all([1, 2, 3].map(() => admin('PATCH vrfs/vrf-2', BOTH)))
  t.equal((await admin('GET vrfs/vrf-2')).json.import_targets.length, 4)
  t.equal((await allocated('rts')).length, 9)
})

t.test(
  'a value that a VRF gets just before the command is not taken, and a retry replays',
  async t => {
    const { admin, gateway, store, allocated } = await start(t, 2)
    const submit = gateway.submit.bind(gateway)
    gateway.submit = (...request) => {
      gateway.submit = submit
      store('rival', { import_targets: '65000:1' })
      return submit(...request)
    }
    const create = () => admin('POST vrfs', { name: 'bank', ...BOTH }, { 'idempotency-key': 'k' })
    const expected = { status: 201, json: { id: 'vrf-3', export_targets: ['65000:2'] } }
    t.has(await create(), expected)
    t.has(await create(), expected)
    t.same(await allocated('rts'), ['65000:2'])
  },
)

t.test('stored values that do not parse, or are shared, stay editable', async t => {
  const { admin, store } = await start(t, 99, 19)
  store('a', { rd: 'auto', import_targets: 'hub 065000:1' })
  store('b', { rd: '65000:2' })
  store('c', { rd: '065000:2' })
  const body = { rd: 'auto', import_targets: ['hub', '65000:5'], description: 'Old' }
  t.has((await admin('PATCH vrfs/vrf-2', body)).json, body)
  t.same(await listed(admin, 'vrfs', 'rd_shared'), [undefined, undefined, true, true])
  t.equal((await admin('PATCH vrfs/vrf-3', { export_targets: ['65000:5'] })).status, 200)
  await admin('PATCH vrfs/vrf-4', { rd: null })
  t.equal((await admin('GET vrfs/vrf-3')).json.rd_shared, undefined)
})

t.test('a number lists the VRFs that the caller may see', async t => {
  const { admin, anna, make, grant } = await start(t)
  await admin('PATCH vrfs/vrf-1', BOTH)
  await make('vrfs', { name: 'bank', import_targets: ['65000:1'] })
  grant({ kind: 'number-pool', id: 2, cidr: null })
  const vrfs = [
    { id: 'vrf-1', name: 'default' },
    { id: 'vrf-2', name: 'bank' },
  ]
  t.same(await listed(admin, 'number-pools/rts/allocations', 'vrfs'), [vrfs])
  t.same(await listed(anna, 'number-pools/rts/allocations', 'vrfs'), [vrfs.slice(0, 1)])
  t.same((await anna('GET rtrd-pools/rts')).json.allocations[0].vrfs, vrfs.slice(0, 1))
})

t.test('the CLI sets and shows them', async t => {
  const { harness } = await startImportServer(t)
  const cli = async (line: string) =>
    (await ipam(line.split(' '), { IPAM_SERVER: harness.url })).out
  for (const kind of ['rd', 'rt']) await cli(`rtrd create ${kind}s ${kind} 65000 1 9`)
  t.match(await cli('vrf add bank --rd-from rds --target-from rts'), /\nrd: +65000:1\n/)
  await cli('vrf edit bank --import-targets 65000:1,1:2 --export-from rts')
  t.match(await cli('vrf list'), /bank +65000:1 +65000:1,1:2 +65000:1,65000:2 /)
  t.match(await cli('rtrd list rts'), /VRFS.*\n65000:1 +bank +\S.* bank /)
  await cli('vrf edit bank --rd  --targets ')
  t.match(await cli('vrf show bank'), /rd: +-\nimport_targets: +-\nexport_targets: +-\n/)
})
