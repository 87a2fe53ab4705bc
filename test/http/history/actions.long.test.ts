// The history by action, in the API and the CLI: large revisions, the names of sites, and what a team member sees.
import type { Test } from 'tap'
import { ipam } from '../../support/command-line.js'
import { t } from '../../support/tap.js'
import { startWorld } from '../access/confined-history-world.js'

type Entry = { revision: number; details: string; change_count: number; omitted?: number }

async function start(t: Test) {
  const world = await startWorld(t)
  const { admin } = world
  const network = async (cidr: string, site?: string): Promise<string> =>
    (await admin('POST', '/networks', { cidr, tags: site ? [`site=${site}`] : [] })).id
  const fill = (id: string, count: number) =>
    admin('POST', '/transactions', {
      steps: Array.from({ length: count }, () => ({ allocate: { network_id: id } })),
    })
  const remove = async (path: string): Promise<number> =>
    (await admin('DELETE', `${path}?with_contents=true`)).revision
  const undo = (revision: number) => {
    world.gateway.timeMs += 1000
    return admin('POST', `/changes/${revision}/undo`, {})
  }
  const titles = async (limit: number): Promise<string[]> => {
    const entries: Entry[] = await admin('GET', `/audit?group_by=revision&limit=${limit}`)
    return entries.map(({ details }) => details)
  }
  const environment = { IPAM_SERVER: world.harness.url, IPAM_API_TOKEN: world.tokens.admin }
  const cli = (line: string) => ipam(line.split(' '), environment)
  return { ...world, network, fill, remove, undo, titles, cli }
}

t.test("a site's deletion is one action, before and after its undo", async t => {
  const { admin, network, fill, remove, titles, cli } = await start(t)
  await network('10.10.0.0/16', 'Berlin')
  await fill(await network('10.10.1.0/24'), 60)
  const revision = await remove('/sites/Berlin')

  const { out, err } = await cli('history --limit 3')
  t.match(
    out,
    /Deleted site Berlin \(62 changes\)\n.*Allocated 60 addresses\n.*network 10.10.1.0\/24\n$/,
  )
  t.match(err, `ipam history --revision ${revision}`)
  t.equal((await cli(`history --revision ${revision}`)).out.trim().split('\n').length, 1 + 62)
  const plain = await admin('GET', '/audit?limit=3')
  t.same(JSON.parse((await cli('history --limit 3 -o json')).out), plain)
  t.notMatch(
    JSON.stringify([plain, await admin('GET', '/changes')]),
    /"(site|omitted|change_count)"/,
  )

  const page = await admin('GET', '/changes?group_by=revision&size=2')
  const sample: Entry[] = page.data.filter((entry: Entry) => entry.revision === revision)
  t.has(sample[0], { site: 'Berlin', can_undo: true })
  t.same(
    sample.map(({ omitted = 0 }) => omitted),
    [0, 0, 0, 55, 0, 0, 0],
  )
  t.has(page, { pagination: { total: 3, pages: 2 }, total_is_minimum: true })
  const rest = await admin(
    'GET',
    `/changes?group_by=revision&before_revision=${page.data.at(-1).revision}`,
  )
  t.has(rest, { data: [{ new_values: { network: '10.10.1.0/24' } }], pagination: { pages: 1 } })
  const since = await admin('GET', `/changes?group_by=revision&after_id=${page.data[0].id}`)
  t.same([since.data, since.pagination.total], [[], 1])
  await t.rejects(admin('GET', '/changes?group_by=revision&page=2'), /before_revision/)

  t.match((await cli(`undo ${revision} --dry-run`)).out, /: Deleted site Berlin .*and 46 more/s)
  t.match((await cli(`undo ${revision}`)).out, /undone: restored \d+ networks and \d+ addresses\./)
  t.same(await titles(2), ['Restored site Berlin', 'Deleted site Berlin'])
})

t.test("a network's deletion is not a site's", async t => {
  const { admin, network, fill, remove, undo, titles } = await start(t)
  const root = await network('10.10.0.0/16', 'Berlin')
  await fill(await network('10.10.1.0/24', 'Berlin'), 2)
  await network('10.10.2.0/24', 'Berlin')
  await undo(await remove(`/networks/${root}`))
  t.same(await titles(2), ['Restored network 10.10.0.0/16', 'Deleted network 10.10.0.0/16'])
  await network('2001:db8::/48', 'Berlin')
  await undo(await remove('/sites/Berlin'))
  t.same(await titles(2), ['Restored site Berlin', 'Deleted site Berlin'])

  const lone = await network('10.20.0.0/24', 'Bonn')
  await admin('POST', '/number-pools', {
    name: 'Bonn',
    kind: 'vlan',
    range_start: 1,
    range_end: 9,
  })
  await fill(lone, 1)
  await remove('/sites/Bonn')
  t.same(await titles(1), ['Deleted site Bonn'])
})

t.test('a member gets counts and names only of what she sees', async t => {
  const { anna, network, fill, remove, grant } = await start(t)
  const root = await network('10.10.0.0/16', 'secret')
  await fill(root, 20)
  await fill(await network('10.10.1.0/24'), 8)
  await fill(await network('10.20.0.0/24', 'Bonn'), 3)
  await fill(await network('10.21.0.0/24', 'Bonn'), 9)
  await remove('/sites/secret')
  await remove('/sites/Bonn')
  await grant('10.10.1.0/24')
  await grant('10.20.0.0/24')
  const actions = await anna('GET', '/audit?group_by=revision&limit=2')
  t.has(actions.json, [
    { details: 'Deleted site Bonn', change_count: 4 },
    { details: 'Deleted network 10.10.1.0/24', change_count: 9 },
  ])
  const parts = await anna('GET', `/audit?revision=${actions.json[1].revision}`)
  t.equal(parts.json.length, 9)
  const samples = await anna('GET', '/changes?group_by=revision')
  t.notMatch(actions.text + parts.text + samples.text, /secret|10\.21\./)
})
