// Tests imports end to end, from the file to the stored state, over HTTP and from the command line.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { ipam } from '../support/command-line.js'
import { startImportServer as start } from '../support/import-server.js'
import { StoreGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'

/** A German spreadsheet: Netz = network, belegt = used, frei = free, reserviert = reserved. */
const planCsv = [
  'Netz: 10.0.0.0/24;;;',
  'IP;Hostname;MAC;Status',
  '10.0.0.1;gw;;belegt',
  '10.0.0.2;;;frei',
  '10.0.0.10-20;;;dhcp',
  '10.0.0.15;printer;;belegt',
  '10.0.0.30;;;reserviert',
  '10.0.0.255;x;;belegt',
  '10.0.0.1;other;;belegt',
  '10.0.7.1;far;;belegt',
].join('\n')

/** The number of entries in the change history. */
const changeCount = ({ store }: StoreGateway) => store.reads.retentionStats().changes.count

type Row = { row: number; result: string; value: string; reason: string | null }
const brief = ({ row, result, value }: Row) => `${row} ${result} ${value}`

t.test('a preview writes nothing, and an import is applied only once', async t => {
  // `ask` sends a request to a path under the imports endpoint; `finished` waits for an apply or undo to end.
  const { gateway, ask, finished } = await start(t)
  const before = changeCount(gateway)
  const { status, json } = await ask('POST', '?name=plan.csv', planCsv)
  t.equal(status, 201)
  t.match(json, {
    kind: 'table',
    state: 'planned',
    summary: { add: 8, change: 0, same: 0, 'left-out': 1, refused: 2 },
  })
  const rows = (await ask('GET', `/${json.id}/rows`)).json
  t.same(rows.map(brief), [
    '1 add 10.0.0.0/24',
    '3 add 10.0.0.1',
    '4 left-out 10.0.0.2',
    '5 add 10.0.0.10-10.0.0.14',
    '5 add 10.0.0.16-10.0.0.20',
    '6 add 10.0.0.15',
    '7 add 10.0.0.30',
    '8 refused 10.0.0.255',
    '9 refused 10.0.0.1',
    '10 add 10.0.7.0/24',
    '10 add 10.0.7.1',
  ])
  const refused = (await ask('GET', `/${json.id}/rows?result=refused`)).json
  t.match(refused, [
    { reason: /10.0.0.0\/24\): it is the broadcast address/ },
    { reason: /rows 3 and 9 both have it, as gw and as other/ },
  ])
  t.equal(changeCount(gateway), before, 'the preview changed nothing')

  t.equal((await ask('POST', `/${json.id}/apply`)).status, 202)
  t.match(await finished(json.id), { state: 'applied', done: 8, summary: { refused: 2 } })
  const [change] = gateway.store.reads.changesBefore(null, 1)
  t.match(
    change?.origin.userAgent,
    /^import \w+ of plan.csv$/,
    'the history names the import and its file',
  )
  const applied = changeCount(gateway)
  await ask('POST', `/${json.id}/apply`)
  await finished(json.id)
  t.equal(changeCount(gateway), applied, 'applying it again changes nothing')

  const again = (await ask('POST', '', planCsv)).json
  t.match(again, { steps: 0, summary: { add: 0, change: 0, refused: 2 } })
  const withMoreFields = (await ask('POST', '', 'IP,MAC,Hostname\n10.0.0.1,00005e005301,new-name'))
    .json
  t.match((await ask('GET', `/${withMoreFields.id}/rows`)).json, [
    { result: 'left-out', reason: /hostname is gw here and new-name .* nothing is filled in$/ },
  ])
})

t.test('an import resumes after a node restart, and can be undone', async t => {
  const directory = t.testdir()
  const first = await StoreGateway.open(directory)
  const firstServer = await start(t, first)
  const lines = Array.from(
    { length: 900 },
    (_, at) => `10.1.${Math.floor(at / 250)}.${(at % 250) + 1},host-${at}`,
  )
  const file = `IP,Hostname\n${lines.join('\n')}`
  const { json } = await firstServer.ask('POST', '', file)
  t.match(json, { summary: { add: 904, refused: 0 } })
  let commands = 0
  first.beforeSubmit = async () => {
    if (++commands === 3) firstServer.job.close()
    if (commands >= 3) throw new Error('this node is gone')
  }
  const applying = firstServer.ask('POST', `/${json.id}/apply`)
  t.equal((await applying).status, 202)
  while (commands < 3) await wait(10)
  await first.store.close()

  const second = await StoreGateway.open(directory)
  t.teardown(() => second.store.close())
  const { gateway, ask, finished } = await start(t, second)
  t.match(await finished(json.id), { state: 'applied', done: 904, summary: { refused: 0 } })
  const page = { afterId: 0, limit: 1000 }
  const allocations = gateway.store.reads.allocationPage({ networkId: null, ended: true }, page)
  t.equal(allocations.length, 900, 'each address was allocated once')

  t.equal((await ask('POST', `/${json.id}/undo`)).status, 202)
  // `made`: objects of the import that could still be undone. `kept`: those the undo left because they had changed.
  t.match(await finished(json.id), { state: 'undone', made: 0, kept: 0 })
  const left = gateway.store.reads.allocationPage({ networkId: null, ended: false }, page)
  t.equal(left.length, 0)
  t.match((await ask('GET', '')).json, [{ id: json.id, state: 'undone' }])
  t.equal((await ask('DELETE', `/${json.id}`)).status, 204)
  t.equal((await ask('GET', `/${json.id}`)).status, 404)
})

t.test("the user's choices for columns, cells and existing entries are applied", async t => {
  const { ask, finished } = await start(t)
  const formWith = (choices: object) => {
    const form = new FormData()
    form.set('file', new File(['IP;Wer;Name\n10.4.0.5;Ann;neu\n10.4.0.300;Ben;b'], 'plan.csv'))
    form.set('choices', JSON.stringify(choices))
    return form
  }
  const first = (await ask('POST', '', 'IP;Name\n10.4.0.5;alt')).json
  await ask('POST', `/${first.id}/apply`)
  await finished(first.id)
  const cells = [{ row: 3, column: 'IP', text: '10.4.0.30' }]
  const choices = { columns: { Wer: 'owner' }, cells, existing: 'overwrite' }
  const { json } = await ask('POST', '', formWith(choices))
  t.match(json, {
    name: 'plan.csv',
    columns: [{ title: 'IP', use: 'address' }, { title: 'Wer', use: 'owner' }, { use: 'hostname' }],
    summary: { add: 1, change: 1, refused: 0 },
  })
  t.match((await ask('GET', `/${json.id}/rows`)).json, [
    {
      cells: ['10.4.0.5', 'Ann', 'neu'],
      changes: [
        { field: 'hostname', from: 'alt', to: 'neu' },
        { field: 'owner', from: null, to: 'Ann' },
      ],
    },
    { value: '10.4.0.30', changes: [] },
  ])
  const wrong = await ask('POST', '', formWith({ columns: { Wer: 'whoever' } }))
  t.match(wrong, { status: 400, json: { error: /columns/ } })
  const emptyChoices = { vrf: '', encoding: '', existing: null, day_order: '', leases: null }
  t.equal(
    (await ask('POST', '', formWith(emptyChoices))).status,
    201,
    'empty choices count as not given',
  )
  const withStrayField = formWith({})
  withStrayField.set('vrf', 'guests')
  t.match(await ask('POST', '', withStrayField), { status: 400, json: { field: 'vrf' } })
})

t.test('if an address is taken after the preview, only its row is refused', async t => {
  const { harness, ask, finished } = await start(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '10.2.0.0/24' })
  const { json } = await ask('POST', '', 'IP,Hostname\n10.2.0.1,a\n10.2.0.2,b')
  await harness.call('POST', '/api/v1/allocations', { network_id: 'net-1', ip: '10.2.0.1' })
  await ask('POST', `/${json.id}/apply`)
  t.match(await finished(json.id), { state: 'applied', summary: { add: 1, refused: 1 } })
  t.match((await ask('GET', `/${json.id}/rows?result=refused`)).json, [
    { value: '10.2.0.1', reason: /taken/ },
  ])
})

t.test(
  'two concurrent imports of one file create each row once, and both report what happened',
  async t => {
    const { gateway, ask, finished } = await start(t)
    const hosts = Array.from({ length: 250 }, (_, at) => `10.6.0.${at + 1},host-${at}`)
    const file = `IP,Hostname\n${hosts.join('\n')}`
    const planned = await Promise.all([ask('POST', '', file), ask('POST', '', file)])
    const ids = planned.map(({ json }) => json.id as string)
    await Promise.all(ids.map(id => ask('POST', `/${id}/apply`)))
    const results = await Promise.all(ids.map(finished))
    const page = { afterId: 0, limit: 1000 }
    const allocations = gateway.store.reads.allocationPage({ networkId: null, ended: true }, page)
    t.equal(allocations.length, hosts.length, 'no address is allocated twice')
    // One step per host and one for the network. `made` counts the objects that an import created.
    const steps = hosts.length + 1
    t.equal(results[0]?.made + results[1]?.made, steps)
    for (const { state, made, summary } of results) {
      t.equal(state, 'applied')
      t.equal(summary.add, made)
      t.equal(
        summary.same + summary.refused,
        steps - made,
        'rows that the other import created are reported',
      )
    }
  },
)

t.test('a network that would cut through an allocated range is refused in the preview', async t => {
  const { harness, ask } = await start(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '10.3.0.0/16' })
  const allocate = (body: object) =>
    harness.call('POST', '/api/v1/allocations', { network_id: 'net-1', ...body })
  await allocate({ count: 300, hostname: 'rack' })
  await allocate({ prefix_length: 26 })
  const taken = (await harness.call('GET', '/api/v1/allocations')).json
  const block = taken.find((one: { allocated_cidr: string | null }) => one.allocated_cidr !== null)
  const { json } = await ask('POST', '', `Netz\n10.3.0.0/24\n${block.allocated_cidr}\n10.3.9.0/24`)
  t.match((await ask('GET', `/${json.id}/rows`)).json, [
    { result: 'refused', reason: /10\.3\.0\.1-10\.3\.1\.44\) would lie partly inside/ },
    { result: 'same', reason: /as a block/ },
    { result: 'add' },
  ])
})

t.test('the preview skips expired entries, and refuses duplicate or reserved numbers', async t => {
  const { harness, ask } = await start(t)
  const pool = { kind: 'rt', admin_value: '65000', range_start: 100, range_end: 110 }
  for (const format_type of [0, 2])
    await harness.call('POST', '/api/v1/number-pools', {
      ...pool,
      name: `p${format_type}`,
      format_type,
    })
  await harness.call('POST', '/api/v1/number-pools/p0/allocate', {})
  const rows = [
    'entry,pool,kind,number,network,address,expires_at',
    'reservation,,,,10.0.0.0/24,10.0.0.5,2020-01-01T00:00:00Z',
    'address,,,,10.0.0.0/24,10.0.0.6,2020-01-01T00:00:00Z',
    'number,p2,rt,65000:100,,,',
    'number,p2,rt,65000:101,,,',
    'number,p0,rt,65000:101,,,',
    'number,as,asn,65535,,,',
  ]
  const { json } = await ask('POST', '', rows.join('\n'))
  t.match((await ask('GET', `/${json.id}/rows`)).json, [
    { result: 'left-out', reason: /already expired/ },
    { result: 'left-out', reason: /already expired/ },
    { result: 'refused', reason: 'pool p0 has given it out' },
    { result: 'add' },
    { result: 'refused', reason: 'row 5 has the same number' },
    { result: 'refused', reason: /reserved AS number/ },
  ])
})

t.test('an unsupported file and an unknown import id are errors', async t => {
  const { ask } = await start(t)
  t.match(await ask('POST', '', '%PDF-1.7'), { status: 422, json: { reason: 'file-unknown' } })
  t.match(await ask('POST', '', 'a,b\n1,2'), { status: 422, json: { reason: 'file-unknown' } })
  t.match(await ask('GET', '/2abc'), { status: 404, json: { error: /send the file again/ } })
})

t.test('ipam import', async t => {
  const { harness } = await start(t)
  const file = join(t.testdir(), 'plan.csv')
  writeFileSync(file, planCsv)
  const runImport = (...args: string[]) =>
    ipam(['import', file, ...args], { IPAM_SERVER: harness.url })
  const preview = await runImport('--dry-run')
  t.equal(preview.code, 1, 'rows were refused')
  t.match(preview.out, /8 +refused +address +10\.0\.0\.255 .*broadcast/)
  t.match(preview.out, /table: 8 add, 1 left-out, 2 refused/)
  const done = await runImport('--yes', '-o', 'json')
  t.equal(done.code, 1)
  t.match(JSON.parse(done.out), { kind: 'table', summary: { add: 8 }, rows: [{ row: 1 }] })
  writeFileSync(file, 'IP,Hostname\n10.0.0.1,gw')
  t.match(await runImport('--yes'), { code: 0, out: /Nothing in the file is new/ })
})
