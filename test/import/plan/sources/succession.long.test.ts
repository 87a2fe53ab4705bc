// A source follows hosts, ranges and networks when they move or change their form. The random listings are in
// `following`; these are the cases that they do not reach, and the wording of the rows.
import type { Test } from 'tap'
import { t } from '../../../support/tap.js'
import { aws, hosts, PRUNE_NOW, type Runner, resultsOf, startRunner } from './runner.js'

const WEB = '192.168.0.5,web-1'
const DB = '192.168.0.6,db-1'

/** Runs the listing, and checks that its undo restores the plan and that a repeated run changes nothing. */
async function follow(t: Test, runner: Runner, listing: string, query = PRUNE_NOW) {
  const before = await runner.exported()
  const first = await runner.run(listing, query)
  t.match(await runner.finish(first.import.id, 'undo'), { state: 'undone', kept: 0 })
  t.same(await runner.exported(), before)
  const run = await runner.run(listing, query)
  t.equal((await runner.run(listing, query)).import, null)
  return run
}

async function hostNamed(runner: Runner, hostname: string) {
  return (await runner.exported()).find(entry => entry.hostname === hostname)
}

async function editHost(runner: Runner, ip: string, body: object): Promise<void> {
  const [host] = (await runner.ask(`GET allocations?ip=${ip}`)).json
  const { status, text } = await runner.ask(`PATCH allocations/${host.id}`, body)
  if (status !== 200) throw new Error(text)
}

t.test('hosts that trade addresses take their fields and NAT links along', async t => {
  const { runner, make } = await startRunner(t)
  await runner.run(hosts(WEB, DB, '192.168.0.7,mail-1'))
  await editHost(runner, '192.168.0.5', { assigned_to: 'web team' })
  const [inside] = (await runner.ask('GET allocations?ip=192.168.0.6')).json
  const custom_fields = { nat_inside: Number(inside.id.replace('alloc-', '')) }
  await make('allocations', { ip: '10.2.0.9', hostname: 'outside', custom_fields })
  const listing = hosts('192.168.0.6,web-1', '192.168.0.7,db-1', '192.168.0.5,mail-1')
  const run = await follow(t, runner, listing)
  t.equal(run.rows[0].reason, 'it moves from 192.168.0.5; it takes the place of 192.168.0.6 (db-1)')
  t.match(await hostNamed(runner, 'web-1'), { address: '192.168.0.6', owner: 'web team' })
  t.equal((await hostNamed(runner, 'mail-1')).owner, undefined)
  t.match(await hostNamed(runner, 'outside'), { nat_inside: '192.168.0.7' })
})

t.test('without pruning, the address that a host leaves stays allocated', async t => {
  const { runner } = await startRunner(t)
  await runner.run(hosts(WEB, DB))
  await follow(t, runner, hosts(WEB, '192.168.0.9,db-1'), '')
  t.same(await runner.entries('192.168.0.6'), ['address 192.168.0.6'])
  const pruned = await runner.run(hosts(WEB, '192.168.0.9,db-1'), PRUNE_NOW)
  t.same(resultsOf(pruned), ['remove address 192.168.0.6'])
})

t.test('a host that cannot move keeps its address from those that want it', async t => {
  const { runner, member } = await startRunner(t)
  await runner.import(hosts('10.1.2.9,manual'))
  const before = ['10.1.2.5,web-1', '10.1.2.6,db-1', '10.1.2.7,mail-1']
  await member.run(hosts(...before))
  // The planner refuses the first destination, and the ledger the second.
  for (const taken of ['10.1.2.9', '10.2.0.9']) {
    const listing = hosts(`${taken},web-1`, '10.1.2.5,db-1', '10.1.2.6,mail-1', '10.1.2.7,new-1')
    const run = await member.run(listing, PRUNE_NOW)
    t.match(run, { import: null, summary: { refused: 4 } })
    t.equal(
      run.rows[1].reason,
      '10.1.2.5 (web-1) keeps this address, because its own row is refused',
    )
  }
})

t.test('a renamed host keeps what people added, also before it moved', async t => {
  const { runner } = await startRunner(t)
  const columns = 'IP address,Hostname,Owner,Location,Tags'
  await runner.run(`${columns}\n${WEB},ops,rack 1,public\n${DB},,,`)
  await editHost(runner, '192.168.0.5', { location: 'rack 2', tags: ['public', 'backup'] })
  await runner.run(hosts('192.168.0.9,web-1', DB), PRUNE_NOW)
  await follow(t, runner, hosts('192.168.0.9,shop-1', DB))
  const { owner, location, tags } = await hostNamed(runner, 'shop-1')
  t.same({ owner, location, tags }, { owner: undefined, location: 'rack 2', tags: ['backup'] })
})

t.test('the undo of a swap leaves both hosts alone if one of them was edited since', async t => {
  const { runner } = await startRunner(t)
  await runner.run(hosts(WEB, DB))
  for (const [listing, ip] of [
    [hosts('192.168.0.6,web-1', '192.168.0.5,db-1'), '192.168.0.5'],
    [hosts(WEB, DB), '192.168.0.6'],
    [hosts('192.168.0.6,web-1', '192.168.0.5,db-1'), '192.168.0.6'],
  ] as const) {
    const run = await runner.run(listing)
    await editHost(runner, ip, { description: run.import.id })
    const edited = await runner.exported()
    t.match(await runner.finish(run.import.id, 'undo'), { kept: 2 })
    t.same(await runner.exported(), edited)
  }
})

t.test('a whole subnet is renumbered in one run', async t => {
  const { runner } = await startRunner(t)
  await runner.run(hosts(WEB, DB))
  await follow(t, runner, hosts('192.168.7.5,web-1', '192.168.7.6,db-1'))
  t.same(await runner.entries('192.168.0.'), [])
})

t.test('a range is cut for new rows, and its unlisted rest waits for pruning', async t => {
  const { runner } = await startRunner(t)
  await runner.run(hosts('192.168.0.10-40,'))
  const listing = hosts('192.168.0.10-30,', '192.168.0.20,printer')
  const run = await follow(t, runner, listing, '')
  t.same(resultsOf(run), [
    'change range 192.168.0.10-192.168.0.19',
    'change range 192.168.0.21-192.168.0.30',
    'change address 192.168.0.20',
    'missing range 192.168.0.31-192.168.0.40',
  ])
  const pruned = await follow(t, runner, hosts('192.168.0.10-25,'))
  t.same(resultsOf(pruned).sort(), [
    'change range 192.168.0.10-192.168.0.25',
    'remove range 192.168.0.26-192.168.0.30',
    'remove range 192.168.0.31-192.168.0.40',
  ])
})

t.test("a range that grows over somebody else's host secures its other addresses", async t => {
  const { runner } = await startRunner(t)
  await runner.run(hosts('192.168.0.10-20,'))
  await runner.import(hosts('192.168.0.25,manual'))
  t.same(resultsOf(await runner.run(hosts('192.168.0.10-30,'))), [
    'refused range 192.168.0.25-192.168.0.25',
    'change range 192.168.0.10-192.168.0.24',
    'add range 192.168.0.26-192.168.0.30',
  ])
})

t.test('a network shrinks only if the run may prune, and is otherwise succeeded', async t => {
  const { runner } = await startRunner(t)
  const plan = (cidr: string) => `Subnet,IP address,Hostname\n${cidr},,\n,${WEB}`
  await runner.run(plan('192.168.0.0/23'))
  const [{ id }] = (await runner.ask('GET networks?cidr=192.168.0.0/23')).json
  await runner.ask(`PATCH networks/${id}`, { hold_hours: 24, gateway: '192.168.0.1' })
  t.same(resultsOf(await follow(t, runner, plan('192.168.0.0/24'))), [
    'change network 192.168.0.0/24',
  ])
  t.match((await runner.ask(`GET networks/${id}`)).json, { cidr: '192.168.0.0/24', source: 'git' })
  const run = await runner.run(plan('192.168.0.0/25'))
  t.same(resultsOf(run), ['add network 192.168.0.0/25', 'missing network 192.168.0.0/24'])
  const inner = (await runner.exported()).find(one => one.network === '192.168.0.0/25')
  t.match(inner, { hold_hours: 24, gateway: '192.168.0.1' })
})

t.test('the undo of an enlargement gives back what the network adopted', async t => {
  const { runner, make } = await startRunner(t)
  const parent = await make('networks', { cidr: '192.168.0.0/21' })
  await runner.run('Subnet\n192.168.1.0/24')
  await make('allocations', { ip: '192.168.0.5', hostname: 'theirs' })
  await make('reservations', { cidr: '192.168.2.6/32', reason: 'theirs' })
  await make('ranges', { name: 'theirs', first: '192.168.3.10', last: '192.168.3.20' })
  const held = await make('allocations', { ip: '192.168.2.5' })
  await runner.ask(`POST allocations/${held.id}/release`, { hold_hours: 1 })
  const parentNow = async () => (await runner.ask(`GET networks/${parent.id}`)).json
  const before = await parentNow()
  const first = await runner.run('Subnet\n192.168.0.0/22')
  t.match(await runner.finish(first.import.id, 'undo'), { kept: 0 })
  t.same(await parentNow(), before)
  for (const ip of ['192.168.0.5', '192.168.2.5'])
    t.equal((await runner.ask('POST allocations', { ip })).status, 409, ip)

  const second = await follow(t, runner, 'Subnet\n192.168.0.0/22')
  await make('allocations', { ip: '192.168.2.7', hostname: 'newer' })
  const enlarged = await runner.exported()
  t.match(await runner.finish(second.import.id, 'undo'), { kept: 1 }, 'a newer host keeps it')
  t.same(await runner.exported(), enlarged)
})

t.test(
  'the undo of a new or enlarged network gives back what was outside all networks',
  async t => {
    const { runner, make } = await startRunner(t)
    await runner.run('Subnet\n192.168.0.0/24')
    await runner.import(hosts('192.168.1.5,theirs'), 'outside=true')
    await make('reservations', { cidr: '192.168.1.6/32', reason: 'theirs' })
    await runner.import(hosts('192.168.4.5,other'), 'outside=true')
    await make('reservations', { cidr: '192.168.4.16/28', reason: 'theirs' })
    await follow(t, runner, 'Subnet\n192.168.0.0/23\n192.168.4.0/24\n192.168.4.0/25')
  },
)

t.test('a cloud subnet with another id is not its overlapping predecessor', async t => {
  const { runner } = await startRunner(t)
  await runner.run(aws({ 'vpc-a': ['172.20.0.0/16', '172.20.0.0/24'] }))
  const run = await runner.run(aws({ 'vpc-a': ['172.20.0.0/16', '172.20.0.0/23'] }), PRUNE_NOW)
  t.same(
    resultsOf(run).filter(row => row.includes('network')),
    ['add network 172.20.0.0/23', 'remove network 172.20.0.0/24'],
  )
})

t.test('the free parts of a refused VPC count as one entry for the guard', async t => {
  const { runner, make } = await startRunner(t)
  await make('networks', { cidr: '172.21.0.0/24', gateway: '172.21.0.1' })
  const kept = { 'vpc-a': ['172.20.0.0/16'] }
  await runner.run(aws({ ...kept, 'vpc-b': ['172.21.0.0/16'] }))
  t.match((await runner.run(aws(kept), 'prune_after_seconds=0')).summary, { remove: 8 })
})

t.test('a run stops if its listing has the former name of a VRF', async t => {
  const { runner, make } = await startRunner(t)
  const { id } = await make('vrfs', { name: 'blue' })
  await runner.run(hosts(WEB), 'vrf=blue')
  await runner.ask(`PATCH vrfs/${id}`, { name: 'customer' })
  const { status, json } = await runner.upload(hosts(WEB), `vrf=blue&${PRUNE_NOW}`)
  t.same([status, json.reason], [422, 'listing-vrf-renamed'])
  await make('vrfs', { name: 'blue' })
  t.equal((await runner.upload(hosts(WEB), 'vrf=blue')).status, 422)
  t.match((await runner.run(hosts(WEB), `vrf=blue&${PRUNE_NOW}`)).summary, { add: 2, remove: 2 })
})

t.test('the address of a lease that expires between two runs is not handed out', async t => {
  const { runner, gateway } = await startRunner(t)
  const ends = new Date(gateway.timeMs + 60_000).toISOString().slice(0, 19)
  const leases = `lease 192.168.0.5 {\n  ends 1 ${ends.replace('T', ' ').replaceAll('-', '/')};\n  binding state active;\n  hardware ethernet 02:00:00:00:00:01;\n}\n`
  t.match((await runner.run(leases, 'leases=true')).summary, { add: 2 })
  gateway.timeMs += 120_000
  gateway.apply({ type: 'expire', rowsMax: 10 })
  const [entry] = (await runner.ask('GET allocations?ip=192.168.0.5')).json
  t.match(entry, { status: 'allocated', source: 'git', missing_since: String })
  t.notOk(entry.mac_address)
})
