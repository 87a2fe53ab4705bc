import { t } from '../../../support/tap.js'
import { DAY_MS, hosts, PRUNE_NOW, Runner, resultsOf, startRunner } from './runner.js'

const WEB = '192.168.0.5,web-1'
const DB = '192.168.0.6,db-1'

t.test('a source overwrites its own entries, and only compares the others', async t => {
  const { runner } = await startRunner(t)
  await runner.import(hosts('192.168.0.9,manual'))
  await runner.run('IP address,Hostname,Owner\n192.168.0.5,web-1,ops')
  const run = await runner.run(
    'IP address,Hostname,Description\n192.168.0.5,web-1,shop\n192.168.0.9,manual,new',
  )
  t.same(resultsOf(run), ['change address 192.168.0.5', 'left-out address 192.168.0.9'])
  const [own, foreign] = (await runner.exported()).filter(({ entry }) => entry === 'address')
  t.match(own, { description: 'shop', owner: 'ops' })
  t.equal(foreign.description, undefined)
  const again = await runner.run(hosts(WEB, '192.168.0.9,other'))
  t.match(again, { import: null, summary: { same: 1, refused: 1 } })
  t.equal(again.rows[0].reason, 'the address belongs to another host, 192.168.0.9 (manual)')
})

t.test('adopt takes only the listed entries that have no source or holder', async t => {
  const { runner, make } = await startRunner(t)
  await runner.import(hosts(WEB, '192.168.0.7,unlisted'))
  await runner.run(hosts(DB), '', 'other')
  await make('allocations', { network_id: 'net-4', ip: '10.2.0.8', holder: 'terraform/a' })
  const run = await runner.run(hosts('192.168.0.5,renamed', DB, '10.2.0.8,held'), 'adopt=true')
  t.same(resultsOf(run), ['change address 192.168.0.5', 'left-out address 10.2.0.8'])
  t.match(run.rows[0].reason, /renamed instead of web-1; the source adopts it/)
  t.match(await runner.finish(run.import.id, 'undo'), { state: 'undone', kept: 0 })
  await runner.run(hosts(WEB), 'adopt=true')
  await runner.run(hosts('192.168.0.20,new'), PRUNE_NOW)
  t.same(await runner.entries('192.168.0.'), [
    'address 192.168.0.20 new',
    'address 192.168.0.6 db-1',
    'address 192.168.0.7 unlisted',
    'network 192.168.0.0/24',
  ])
})

t.test('an unlisted entry is missing until it returns, or until the delay is over', async t => {
  const { gateway, office, asking } = await startRunner(t)
  const { token } = await office.createPermanentToken(await office.token('admin'))
  const lasting = new Runner(gateway, asking(token))
  const week = `prune_after_seconds=${7 * 86_400}`
  await lasting.run(hosts(WEB, DB))
  t.same(resultsOf(await lasting.run(hosts(WEB), week)), ['missing address 192.168.0.6'])
  gateway.timeMs += 6 * DAY_MS
  const returned = await lasting.run(hosts(WEB, DB), week)
  t.match(returned.rows, [{ result: 'change', row: 3, reason: 'it is listed again' }])
  await lasting.run(hosts(WEB), week)
  gateway.timeMs += 6 * DAY_MS
  const waiting = await lasting.run(hosts(WEB), week)
  t.match(waiting, { import: null, differs: true, summary: { missing: 1, remove: 0 } })
  t.match(waiting.rows[0].reason, /^not listed since .+; it will be removed after /)
  gateway.timeMs += DAY_MS
  t.equal((await lasting.run(hosts(WEB))).import, null, 'only a delay removes anything')
  const pruned = await lasting.run(hosts(WEB), week)
  t.same(resultsOf(pruned), ['remove address 192.168.0.6'])
  t.same(await lasting.entries('192.168.0.6'), [])
  await lasting.finish(pruned.import.id, 'undo')
  t.same(await lasting.entries('192.168.0.6'), ['address 192.168.0.6 db-1'])
})

t.test("a network that contains somebody else's host stays, and says why", async t => {
  const { runner } = await startRunner(t)
  await runner.run(hosts(WEB, '192.168.1.5,web-2'))
  await runner.import(hosts('192.168.1.9,manual'))
  const run = await runner.run(hosts(WEB), PRUNE_NOW)
  t.same(resultsOf(run), ['remove address 192.168.1.5', 'missing network 192.168.1.0/24'])
  t.match(run.rows[1].reason, /it stays: .*192\.168\.1\.9/)
  t.match(await runner.run(hosts(WEB), PRUNE_NOW), { import: null, summary: { missing: 1 } })
})

t.test('a row that is refused or left out keeps its entry listed', async t => {
  const { runner } = await startRunner(t)
  const withStatus = (status: string) =>
    `IP address,Hostname,Status\n${WEB},used\n192.168.0.6,,${status}`
  await runner.run(hosts(WEB, DB))
  const twice = await runner.run(hosts(WEB, DB, '192.168.0.6,db-2'), PRUNE_NOW)
  t.same(resultsOf(twice), ['refused address 192.168.0.6'])
  const unparsable = await runner.run(hosts(WEB, '192.168.0.666,db-1'), PRUNE_NOW)
  t.match(unparsable, { import: null, summary: { refused: 1, missing: 0, remove: 0 } })
  t.match(unparsable.notes.join(), /nothing becomes missing/)
  t.match((await runner.run(withStatus('free'))).summary, { missing: 1 })
})

t.test('a source reserves no address that a remark mentions', async t => {
  const { runner } = await startRunner(t)
  const file = 'IP address,Hostname,Description\n192.168.0.5,web-1,fails over to 192.168.0.77'
  t.equal((await runner.ask('POST imports', file)).json.kept_addresses, 1)
  t.equal((await runner.run(file)).import.kept_addresses, 0)
})

t.test(
  'a source reserves the addresses of refused and unread rows for as long as they are',
  async t => {
    const { runner } = await startRunner(t)
    const reserved = async () => (await runner.ask('GET reservations')).json
    const cases = [
      ['192.168.0.253-255,', '192.168.0.253-254,'],
      ['192.168.0.253 or so,db-1', '192.168.0.253,db-1'],
    ] as const
    for (const [faulty, corrected] of cases)
      for (const next of [hosts(WEB), hosts(WEB, corrected)]) {
        await runner.run(hosts(WEB, faulty), PRUNE_NOW)
        t.match((await reserved())[0], { source: 'git' })
        t.equal((await runner.run(hosts(WEB, faulty), PRUNE_NOW)).import, null)
        await runner.run(next)
        t.same(await reserved(), [])
        await runner.run(hosts(WEB), PRUNE_NOW)
      }
  },
)

t.test('a replaced host, range or network converges in one run', async t => {
  const { runner } = await startRunner(t)
  const plan = (cidr: string, range: string, host: string) =>
    `Subnet,Gateway,IP address,Hostname\n${cidr},192.168.0.1,${range},\n${cidr},192.168.0.1,${host},web-1`
  await runner.run(plan('192.168.0.0/24', '192.168.0.10-20', '192.168.0.5'))
  for (const [cidr, range, host] of [
    ['192.168.0.0/24', '192.168.0.10-30', '192.168.0.6'],
    ['192.168.0.0/25', '192.168.0.10-30', '192.168.0.6'],
  ] as const) {
    const before = await runner.exported()
    const first = await runner.run(plan(cidr, range, host), PRUNE_NOW)
    t.match(first.summary, { refused: 0, missing: 0 }, resultsOf(first).join(', '))
    await runner.finish(first.import.id, 'undo')
    t.same(await runner.exported(), before)
    await runner.run(plan(cidr, range, host), PRUNE_NOW)
    t.same(await runner.entries('192.168.'), [
      `address ${host} web-1`,
      `network ${cidr}`,
      'range 192.168.0.10',
    ])
    t.match(await runner.run(plan(cidr, range, host), PRUNE_NOW), { import: null, differs: false })
  }
})

t.test('a run without changes stores only its time, and a preview not even that', async t => {
  const { runner, gateway } = await startRunner(t)
  const source = () => gateway.store.reads.sources.byName('git')
  await runner.upload(hosts(WEB))
  t.equal(source(), null)
  await runner.run(hosts(WEB), 'expected_interval_seconds=60')
  const [imports, history] = [await runner.ask('GET imports'), await runner.ask('GET audit')]
  const firstMs = gateway.timeMs
  gateway.timeMs += 1000
  t.match(await runner.upload(hosts(WEB), 'preview=true'), {
    status: 200,
    json: { differs: false },
  })
  t.equal(source()?.lastRunMs, firstMs)
  t.match(await runner.run(hosts(WEB)), { import: null, rows: [], summary: { same: 1 } })
  t.match(source(), { lastRunMs: firstMs + 1000, expectedIntervalMs: 60_000 })
  t.same((await runner.ask('GET imports')).json, imports.json)
  t.same([history.status, (await runner.ask('GET audit')).json], [200, history.json])
  await runner.run(hosts(WEB), 'expected_interval_seconds=0')
  t.equal(source()?.expectedIntervalMs, null)
})

t.test('a retry with an Idempotency-Key gets the first answer', async t => {
  const { runner } = await startRunner(t)
  const send = (listing: string, key: string) =>
    runner.upload(listing, '', 'git', { 'idempotency-key': key })
  const first = await send(hosts(WEB), 'a')
  await runner.finish(first.json.import.id, 'apply')
  t.same((await send(hosts(WEB), 'a')).json, first.json)
  const unchanged = await send(hosts(WEB), 'b')
  const retry = await send(hosts(WEB), 'b')
  t.same([retry.json, retry.headers.has('ipam-original-revision')], [unchanged.json, true])
  for (const key of ['a', 'b'])
    t.match(await send(hosts(WEB, DB), key), { json: { reason: 'idempotency-key-reused' } })
})

t.test(
  'a member runs a source within her grant, and misses nothing that she cannot see',
  async t => {
    const { runner, member } = await startRunner(t)
    const first = await member.run(hosts('10.1.2.5,mine', '10.1.2.6,old', '10.2.0.5,outside'))
    t.match(first.summary, { add: 2, refused: 1 })
    await runner.run(hosts('10.1.2.5,mine', '10.1.2.6,old', '10.2.0.5,secret'))
    const run = await member.run(hosts('10.1.2.5,mine'), PRUNE_NOW)
    t.same(resultsOf(run), ['remove address 10.1.2.6'])
    t.same(await runner.entries('10.2.0.5'), ['address 10.2.0.5 secret'])
    await runner.run(hosts(WEB), '', 'admins')
    t.match(await member.upload(hosts(WEB), '', 'admins'), { json: { reason: 'source-not-yours' } })
  },
)
