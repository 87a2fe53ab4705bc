// A listing that looks incomplete or wrong changes nothing, and says why.
import { t } from '../../../support/tap.js'
import { aws, hosts, PRUNE_NOW, startRunner } from './runner.js'

const VPCS = { 'vpc-a': ['172.16.0.0/16', '172.16.1.0/24', '172.16.2.0/24'] }

function numbered(count: number): string {
  return hosts(...Array.from({ length: count }, (_, at) => `192.168.0.${at + 1},host-${at}`))
}

t.test('force overrides no guard against an empty, partial or foreign listing', async t => {
  const { runner, gateway } = await startRunner(t)
  await runner.run(aws(VPCS))
  const revision = gateway.store.appliedIndex()
  const onePage = JSON.stringify({ ...JSON.parse(aws(VPCS)), NextToken: 'abc' })
  for (const [listing, code] of [
    ['', 'file-empty'],
    [aws({}), 'file-empty'],
    [aws(VPCS).slice(0, -40), 'file-not-readable'],
    [onePage, 'listing-paginated'],
    [aws(VPCS, '222222222222'), 'listing-other-account'],
    [hosts('172.16.1.9,web-1'), 'listing-other-format'],
  ] as const)
    t.match(await runner.upload(listing, PRUNE_NOW), { status: 422, json: { reason: code } }, code)
  t.equal(gateway.store.appliedIndex(), revision)
})

t.test('a listing that matches none of the entries needs force', async t => {
  const { runner } = await startRunner(t)
  await runner.run(aws(VPCS))
  const otherRegion = aws({ 'vpc-default': ['172.31.0.0/16', '172.31.0.0/20'] })
  const refusal = { status: 422, json: { reason: 'listing-matches-nothing' } }
  t.match(await runner.upload(otherRegion), refusal)
  t.match(await runner.upload(aws(VPCS), 'vrf=lab'), refusal)
  t.match((await runner.run(otherRegion, 'force=true')).summary, { missing: 3, 'left-out': 2 })
  t.equal((await runner.upload(otherRegion)).status, 200, 'the next run needs no force')
})

t.test('more than five entries and more than 20% may go missing only with force', async t => {
  const { runner } = await startRunner(t)
  const statusOf = async (count: number, query = '', name = 'git') =>
    (await runner.upload(numbered(count), query, name)).status
  // With their network, these are 40 entries.
  await runner.run(numbered(39))
  t.same(
    [await statusOf(31), await statusOf(30), await statusOf(30, 'force=true')],
    [201, 422, 201],
  )
  t.match(
    (await runner.upload(numbered(30))).text,
    /listing-lacks-too-much.*9 of the 40|9 of the 40.*listing-lacks-too-much/,
  )
  await runner.run(numbered(9), PRUNE_NOW)
  t.same([await statusOf(4), await statusOf(3)], [201, 422])
})

t.test('a bad name or option is refused with its field', async t => {
  const { runner } = await startRunner(t)
  for (const [query, name, field] of [
    ['', 'Not%20A%20Name', 'source'],
    ['prune_after_seconds=-1', 'git', 'prune_after_seconds'],
    ['existing=keep', 'git', 'existing'],
  ] as const)
    t.match(await runner.upload(numbered(1), query, name), { status: 400, json: { field } })
})
