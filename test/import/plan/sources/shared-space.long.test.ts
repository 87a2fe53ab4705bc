// Runs whose listings reach beyond their own space: shared subnets, excluded CIDRs, and checks by other users.
import { t } from '../../../support/tap.js'
import { aws, hosts, PRUNE_NOW, resultsOf, startRunner } from './runner.js'

const CHECK = { Prefer: 'check' }
const HUB_ACCOUNT = '222222222222'

function joined(...listings: readonly string[]): string {
  const all = listings.map(listing => JSON.parse(listing))
  return JSON.stringify({
    Vpcs: all.flatMap(({ Vpcs }) => Vpcs),
    Subnets: all.flatMap(({ Subnets }) => Subnets),
  })
}

t.test('an account lists the one subnet that another shares with it', async t => {
  const own = aws({ 'vpc-a': ['172.16.0.0/16', '172.16.1.0/24'] })
  const shared = aws({ 'vpc-hub': ['172.17.0.0/16', '172.17.1.0/24'] }, HUB_ACCOUNT)
  const hub = aws({ 'vpc-hub': ['172.17.0.0/16', '172.17.1.0/24', '172.17.2.0/24'] }, HUB_ACCOUNT)
  const listings = { hub, shop: joined(own, shared) }
  for (const order of [
    ['hub', 'shop'],
    ['shop', 'hub'],
  ] as const) {
    const { runner } = await startRunner(t)
    await runner.run(own, '', 'shop')
    for (const name of [...order, ...order])
      t.equal((await runner.run(listings[name], PRUNE_NOW, name)).summary.refused, 0, name)
    t.match(await runner.upload(hub, PRUNE_NOW, 'shop'), {
      json: { reason: 'listing-other-account' },
    })
  }
})

t.test('excluded rows fail nothing, and the entries there stay', async t => {
  const { runner, admin } = await startRunner(t)
  const pods = ['100.64.0.0/16', '100.64.1.0/24']
  const listing = joined(
    aws({ 'vpc-a': ['172.16.0.0/16'], 'vpc-b': ['172.17.0.0/16'] }),
    aws({ 'vpc-a': pods, 'vpc-b': pods }),
  )
  t.equal((await runner.run(listing)).summary.refused, 2)
  t.type((await admin('GET sources/git')).json.failing_since, 'string')
  const before = await runner.entries('100.')
  const run = await runner.run(listing, `${PRUNE_NOW}&exclude=fd00::/8,100.64.0.0/10`)
  t.match(run, { differs: false, import: null, summary: { refused: 0, 'left-out': 4, same: 2 } })
  t.equal(run.rows[0].reason, 'the run excludes 100.64.0.0/10')
  t.same(await runner.entries('100.'), before)
  t.equal((await admin('GET sources/git')).json.failing_since, null)

  const some = await runner.run(
    hosts('192.168.0.5,a', '192.168.0.6,b'),
    'exclude=192.168.0.6/32',
    'h',
  )
  t.same(resultsOf(some), [
    'add network 192.168.0.0/24',
    'add address 192.168.0.5',
    'left-out address 192.168.0.6',
  ])
  t.match(await runner.upload(listing, 'exclude=100.64.0.0'), {
    status: 400,
    json: { field: 'exclude' },
  })
})

t.test('a check stores nothing, and is open to whoever reads the whole plan', async t => {
  const { runner, member, gateway, office, asking } = await startRunner(t)
  await runner.run(hosts('10.1.2.5,web-1'))
  const preview = await runner.upload(hosts('10.1.2.5,web-2'))
  const revision = gateway.store.appliedIndex()
  for (const listing of [hosts('10.1.2.5,web-1'), hosts('10.1.2.5,web-3')])
    t.match(await runner.upload(listing, '', 'git', CHECK), {
      status: 200,
      json: { import: null, differs: listing.includes('web-3') },
    })
  t.equal(gateway.store.appliedIndex(), revision)
  const manager = asking(await office.token('manager'))
  const changed = hosts('10.1.2.5,web-3')
  t.match(await manager('POST sources/git/runs', changed, CHECK), {
    json: { summary: { change: 1 } },
  })
  t.equal((await manager('POST sources/git/runs?preview=true', changed)).status, 403)
  t.equal((await member.upload(changed, '', 'git', CHECK)).status, 403)
  t.equal((await runner.finish(preview.json.import.id, 'apply')).state, 'applied')
})

t.test('a long check shows its removals, although they come last', async t => {
  const { runner } = await startRunner(t)
  await runner.run(hosts('192.168.0.5,old'))
  const added = Array.from(
    { length: 1100 },
    (_, at) => `192.168.${Math.floor(at / 200)}.${(at % 200) + 10},host-${at}`,
  )
  const { json } = await runner.upload(hosts(...added), PRUNE_NOW, 'git', CHECK)
  t.equal(json.rows.length, 1000)
  t.equal(resultsOf(json).at(-1), 'remove address 192.168.0.5')
})
