// Where a source puts VPCs, and how it protects those that it has to refuse.
import { t } from '../../../support/tap.js'
import { aws, hosts, PRUNE_NOW, type Runner, resultsOf, startRunner } from './runner.js'

async function networkId(runner: Runner, wanted: string): Promise<string> {
  const { json } = await runner.ask('GET networks')
  return json.find(({ cidr }: { cidr: string }) => cidr === wanted).id
}

t.test('a VPC may lie in a container, or equal the network that was allocated for it', async t => {
  const { runner, make } = await startRunner(t)
  await make('networks', { cidr: '10.64.0.0/20' })
  await make('networks', { cidr: '10.64.1.0/24' })
  const listing = aws({
    'vpc-a': ['10.64.0.0/20', '10.64.1.0/24', '10.64.2.0/24'],
    'vpc-b': ['10.65.0.0/16'],
    'vpc-default': ['172.31.0.0/16', '172.31.0.0/20'],
  })
  const run = await runner.run(listing)
  t.match(run.summary, { add: 8, refused: 0 })
  t.same(await runner.entries('172.31.'), [])
  await make('networks', { cidr: '10.64.9.0/24' })
  t.match(await runner.run(listing), { import: null, summary: { refused: 0, missing: 0 } })
  const deleted = await runner.ask(`DELETE networks/${await networkId(runner, '10.64.1.0/24')}`)
  t.equal(deleted.status, 204, "the cloud's own addresses do not keep a network from being deleted")
})

t.test('a deleted subnet is one row, and returns with its reserved addresses', async t => {
  const { runner } = await startRunner(t)
  await runner.run(aws({ 'vpc-a': ['10.64.0.0/20', '10.64.1.0/24', '10.64.2.0/24'] }))
  const before = await runner.exported()
  const run = await runner.run(aws({ 'vpc-a': ['10.64.0.0/20', '10.64.2.0/24'] }), PRUNE_NOW)
  t.same(resultsOf(run), ['remove network 10.64.1.0/24'])
  t.same(await runner.entries('10.64.1.'), [])
  await runner.finish(run.import.id, 'undo')
  t.same(await runner.exported(), before)
})

t.test('a subnet that is replaced by one of another size keeps its reserved addresses', async t => {
  const { runner } = await startRunner(t)
  for (const cidr of ['10.64.0.0/24', '10.64.0.0/25', '10.64.0.0/23']) {
    const listing = aws({ 'vpc-a': ['10.64.0.0/20', cidr] })
    t.match((await runner.run(listing, PRUNE_NOW)).summary, { refused: 0, missing: 0 })
    t.same(await runner.entries('10.64.'), [
      ...['network 10.64.0.0/20', `network ${cidr}`],
      ...[1, 2, 3].map(host => `reservation 10.64.0.${host}`),
    ])
    t.equal((await runner.run(listing, PRUNE_NOW)).import, null)
  }
})

t.test('the free space of a refused VPC is reserved until the VPC fits', async t => {
  const { runner, make } = await startRunner(t)
  const site = await make('networks', { cidr: '10.0.1.0/24', tags: ['site=hamburg'] })
  const listing = aws({ 'vpc-a': ['10.0.0.0/22', '10.0.2.0/24'] })
  const run = await runner.run(listing)
  t.same(resultsOf(run), [
    'refused network 10.0.0.0/22',
    'refused network 10.0.2.0/24',
    'add reservation 10.0.0.0/24',
    'add reservation 10.0.2.0/23',
  ])
  t.equal(run.rows[0].reason, '10.0.0.0/22 (vpc-a) overlaps 10.0.1.0/24 (site hamburg)')
  t.equal((await make('networks', { parent: 'net-1', prefix_length: 24 })).cidr, '10.0.4.0/24')
  t.match(await runner.run(listing, PRUNE_NOW), {
    import: null,
    summary: { refused: 2, missing: 0 },
  })
  await runner.ask(`DELETE networks/${site.id}`)
  t.match((await runner.run(listing)).summary, { add: 5, remove: 2, refused: 0 })
  t.match(await runner.run(listing), { import: null, differs: false })
})

t.test('a VPC is refused for every other kind of overlap', async t => {
  const { runner, make } = await startRunner(t)
  await make('networks', { cidr: '10.70.0.0/16', gateway: '10.70.0.1', description: 'campus' })
  await make('networks', { cidr: '10.71.0.0/16' })
  await make('networks', { cidr: '10.71.0.0/24' })
  await runner.import(hosts('10.72.0.9,printer'))
  await make('reservations', { cidr: '172.20.1.0/24', reason: 'merger' })
  await runner.run(aws({ 'vpc-other': ['10.73.0.0/16'] }, '222222222222'), '', 'other')
  const listing = aws({
    'vpc-a': ['10.70.8.0/24'],
    'vpc-b': ['10.71.0.0/16'],
    'vpc-c': ['10.72.0.0/24'],
    'vpc-d': ['172.20.0.0/23'],
    'vpc-e': ['10.73.0.0/16'],
    'vpc-f': ['10.74.0.0/16'],
    'vpc-g': ['10.74.8.0/24'],
  })
  const { rows } = await runner.run(listing)
  t.same(
    rows.flatMap(({ result, reason }: { result: string; reason: string }) =>
      result === 'refused' ? reason.split(' overlaps ')[1] : [],
    ),
    [
      '10.70.0.0/16 (campus)',
      '10.71.0.0/24',
      '10.72.0.9 as printer',
      '172.20.1.0/24 (merger)',
      '10.73.0.0/16 (vpc-other)',
      '10.74.0.0/16 (vpc-f)',
    ],
  )
  const parent = await networkId(runner, '10.71.0.0/16')
  t.equal((await runner.ask('POST networks', { parent, prefix_length: 24 })).status, 409)
  t.match(await runner.run(listing, PRUNE_NOW), { import: null, summary: { refused: 6 } })
})

t.test('a VPC that is in the plan keeps its place against a new one', async t => {
  const { runner } = await startRunner(t)
  await runner.run(aws({ 'vpc-z': ['10.64.0.0/20', '10.64.1.0/24'] }))
  const listing = aws({ 'vpc-a': ['10.64.0.0/19'], 'vpc-z': ['10.64.0.0/20', '10.64.1.0/24'] })
  t.same(resultsOf(await runner.run(listing, PRUNE_NOW)), [
    'refused network 10.64.0.0/19',
    'add reservation 10.64.16.0/20',
  ])
})

t.test('a refusal names nothing that a member may not see', async t => {
  const { member, make } = await startRunner(t)
  await make('networks', { cidr: '10.3.4.0/24', description: 'secret' })
  const reply = await member.upload(aws({ 'vpc-a': ['10.3.0.0/16', '10.3.1.0/24'] }))
  t.match(reply.json, { import: null, summary: { refused: 2 } })
  t.notMatch(reply.text, /secret|10\.3\.4\.0/)
})
