// GET /api/v1/actions: one row for each action, its title, paging, and what each kind of caller sees of it.
import type { Test } from 'tap'
import type { Api } from '../../../src/client/index.js'
import { ipam } from '../../support/command-line.js'
import { t } from '../../support/tap.js'
import { until } from '../../system/until.js'
import { startWorld } from '../access/confined-history-world.js'

type Who = 'admin' | 'anna'

async function start(t: Test) {
  const world = await startWorld(t)
  const { admin, tokens, harness } = world
  const get = async (who: Who, path: string) => (await world.as(tokens[who])('GET', path)).json
  const rows = async (who: Who, query = ''): Promise<Api.Action[]> =>
    (await get(who, `/actions?${query}`)).actions
  const newest = async (who: Who = 'admin') => (await rows(who, 'limit=1'))[0] as Api.Action
  /** Sends a request of the admin's action `id`. @returns its revision */
  const joined = async (id: string, method: string, path: string, body = {}): Promise<number> => {
    const response = await fetch(`${harness.url}/api/v1${path}`, {
      method,
      headers: {
        authorization: `Bearer ${tokens.admin}`,
        'content-type': 'application/json',
        'ipam-action-id': id,
      },
      body: JSON.stringify(body),
    })
    const text = await response.text()
    if (!response.ok) throw new Error(`${method} ${path}: ${text}`)
    return Number(response.headers.get('ipam-action-revision'))
  }
  const importFile = async (csv: string): Promise<string> => {
    const url = `${harness.url}/api/v1/imports?name=secret.csv`
    const headers = { authorization: `Bearer ${tokens.admin}` }
    const { id } = JSON.parse(
      await (await fetch(url, { method: 'POST', headers, body: csv })).text(),
    )
    await admin('POST', `/imports/${id}/apply`, {})
    await reaches(id, 'applied')
    return id
  }
  const reaches = (id: string, state: string) =>
    until(state, async () => (await admin('GET', `/imports/${id}`)).state === state)
  const environment = { IPAM_SERVER: harness.url, IPAM_API_TOKEN: tokens.admin }
  const cli = async (line: string) => (await ipam(line.split(' '), environment)).out
  return { ...world, get, rows, newest, joined, importFile, reaches, cli }
}

t.test("a title names the action's purpose", async t => {
  const { admin, gateway, newest } = await start(t)
  const does = async (summary: string, method: string, path: string, body: unknown = {}) => {
    gateway.timeMs += 1000
    const answer = await admin(method, path, method === 'DELETE' ? undefined : body)
    t.equal((await newest()).summary, summary)
    return answer
  }
  const post = (summary: string, path: string, body: object = {}) =>
    does(summary, 'POST', path, body)
  const undo = async (summary: string) =>
    post(summary, `/changes/${(await newest()).revision}/undo`)
  const network = async (cidr: string): Promise<string> =>
    (await post(`Created network ${cidr}`, '/networks', { cidr })).id

  await network('10.1.0.0/16')
  const [low, high] = [await network('10.1.2.0/24'), await network('10.1.3.0/24')]
  const small = await network('10.1.9.0/24')
  const web = { network_id: high, hostname: 'web-1', tags: ['new-tag'] }
  const host = await post('Allocated 10.1.3.1 to web-1', '/allocations', web)
  const steps = [1, 2, 3, 4, 5, 6, 7].map(() => ({ allocate: { network_id: small } }))
  await post('Allocated 7 addresses', '/transactions', { steps })
  await undo('Undid: Allocated 7 addresses')
  await undo('Undid: Released 7 addresses')
  await post(
    'Merged networks 10.1.2.0/24, 10.1.3.0/24 into 10.1.2.0/23',
    `/networks/${low}/merge`,
    {
      with: [high],
    },
  )
  await does(
    'Deleted network 10.1.9.0/24 and left its contents to 10.1.0.0/16',
    'DELETE',
    `/networks/${small}?to_parent=true`,
  )
  await post('Moved web-1 from 10.1.3.1 to 10.1.2.77', `/allocations/${host.id}/move`, {
    ip: '10.1.2.77',
  })
  t.same((await newest()).title.fields, { subject: 'web-1', from: '10.1.3.1', to: '10.1.2.77' })
  await undo('Undid: Moved web-1 from 10.1.3.1 to 10.1.2.77')
  await undo('Undid: Moved web-1 from 10.1.2.77 to 10.1.3.1')

  const red = await post('Created VRF red', '/vrfs', { name: 'red' })
  await does('Edited VRF red', 'PATCH', `/vrfs/${red.id}`, { import_targets: ['65000:10'] })
  t.same((await newest()).title.fields, { verb: 'edited', kind: 'vrf', subject: 'red' })
  const pool = { name: 'campus', kind: 'vlan', range_start: 20, range_end: 29 }
  await post('Created number pool campus', '/number-pools', pool)
  await post('Allocated VLAN 20 (Cameras) in pool campus', '/number-pools/campus/allocate', {
    name: 'Cameras',
  })
  const zone = { name: 'lab.example', networks: ['10.1.2.0/23'], reverse: true }
  await post('Created zone lab.example with 2 reverse zones', '/zones', zone)
  const ops = await post('Created team ops', '/teams', { name: 'ops' })
  const terms = { team: 'ops', scope: { pool: 'campus' }, level: 'manage' }
  await post('Gave team ops the level manage on pool campus', '/grants', terms)
  await does('Deleted team ops', 'DELETE', `/teams/${ops.id}`)
})

t.test('paging lists each action once, also with filters and interleaved revisions', async t => {
  const { admin, get, rows, joined, network, allocate, cli } = await start(t)
  const [a, b] = [await network('10.1.0.0/24', 'a'), await network('10.2.0.0/24', 'b')]
  const start1 = await joined('one', 'POST', '/allocations', { network_id: a })
  await allocate(b, '10.2.0.100', 'between')
  const start2 = await joined('two', 'POST', '/allocations', { network_id: b })
  for (const id of ['one', 'one', 'two', 'one'])
    await joined(id, 'POST', '/allocations', { network_id: b })
  await allocate(a, '10.1.0.100', 'later')
  const end1 = await joined('one', 'POST', '/allocations', { network_id: a })

  const walk = async (query: string): Promise<string[]> => {
    const summaries: string[] = []
    for (let before = ''; ;) {
      const page = await get('admin', `/actions?limit=1&${query}${before}`)
      summaries.push(...page.actions.map((row: Api.Action) => row.summary))
      if (page.next_before_revision === null) return summaries
      before = `&before_revision=${page.next_before_revision}`
    }
  }
  const [one, two] = ['Allocated 5 addresses', 'Allocated 2 addresses']
  const [later, between] = ['Allocated 10.1.0.100 to later', 'Allocated 10.2.0.100 to between']
  t.same(await walk('entity_type=ip'), [later, two, between, one])
  t.same(await walk('network=10.1.0.0/24&action=allocate'), [later, one])
  t.same(await walk('network=10.2.0.0/24&action=allocate'), [one, two, between])
  t.same(await walk('network=10.3.0.0/24'), [])
  t.has(await rows('admin', `after_revision=${end1 - 1}`), [{ revision: start1, change_count: 5 }])

  t.has(await get('admin', `/actions/${end1}`), { revision: start1, summary: one, can_undo: true })
  await t.rejects(admin('GET', `/actions/${end1 + 100}`), /change-not-found/)
  t.equal((await get('admin', `/audit?action_of=${start2}`)).length, 2)
  const page = await get('admin', `/changes?action_of=${start1}&size=2&page=3`)
  t.has(page, { data: [{ revision: start1 }], pagination: { total: 5 } })
  await t.rejects(admin('GET', `/audit?action_of=${start1}&group_by=revision`), /group_by/)
  t.match(
    await cli('history --limit 4'),
    new RegExp(`${later}\n.*${two}\n.*${between}\n.*${one}\n$`),
  )
  t.equal((await cli(`history --revision ${end1}`)).trim().split('\n').length, 1 + 5)

  await admin('POST', `/changes/${end1}/undo`, {})
  t.has(await rows('admin', 'limit=1'), [{ title: { code: 'object' } }], 'a part was undone')
})

t.test('a member learns nothing about the hidden part of an action', async t => {
  const { admin, anna, rows, newest, joined, network, grant, ...world } = await start(t)
  const [hidden, own] = [await network('10.1.0.0/24', 'secret'), await network('10.2.0.0/24', '')]
  await grant('10.2.0.0/24')
  const unseen = await joined('bulk', 'POST', '/allocations', { network_id: hidden })
  const seen = await joined('bulk', 'POST', '/allocations', { network_id: own })
  t.has(await newest('anna'), { revision: seen, summary: 'Allocated 10.2.0.1', change_count: 1 })
  t.equal((await anna('GET', `/actions/${unseen}`)).status, 404)
  t.same((await anna('GET', `/audit?action_of=${unseen}`)).json, [])
  t.equal((await anna('GET', `/audit?action_of=${seen}`)).json.length, 1)

  world.runImports()
  const id = await world.importFile('IP address\n10.1.0.50\n10.2.0.50\n10.2.0.51\n')
  t.has(await newest(), { summary: 'Imported secret.csv (3 rows)', import_id: id, can_undo: true })
  t.has(await newest('anna'), {
    summary: 'Allocated 2 addresses',
    change_count: 2,
    can_undo: false,
  })
  await admin('POST', `/imports/${id}/undo`, {})
  await world.reaches(id, 'undone')
  t.equal((await newest()).summary, 'Undid the import of secret.csv')
  t.notMatch(JSON.stringify(await rows('anna')), /secret|import|10\.1\.|127\.0\.0\.1|grant/i)
  t.match(JSON.stringify(await rows('admin')), /Gave anna the level manage.*Signed in/)
})

t.test("a member's actions have all her changes, however many hidden ones lie between", async t => {
  const { admin, get, rows, network, allocate, grant } = await start(t)
  await admin('POST', '/vrfs', { name: 'lab' })
  const hidden = await network('10.1.0.0/16', 'secret')
  const [own, leaving] = [await network('10.2.0.0/24', ''), await network('10.2.1.0/24', '')]
  const six = await network('2001:db8::/64', '')
  await grant('10.2.0.0/16')
  await grant('2001:db8::/48')
  const allocateAll = async (n: number): Promise<void> => {
    await allocate(own, `10.2.0.${n}`, `own-${n}`)
    await allocate(six, `2001:db8::${n}`, `six-${n}`)
    await admin('POST', '/allocations', { network_id: hidden })
  }
  const expectAll = async (): Promise<void> => {
    const { data }: Api.OfficeAuditLog = await get('anna', '/changes')
    t.same(
      (await rows('anna')).flatMap(row => Array(row.change_count).fill(row.revision)),
      data.map(({ revision }) => revision),
    )
  }
  await allocate(leaving, '10.2.1.1', 'leaves')
  await allocateAll(1)
  await admin('POST', `/networks/${leaving}/move`, { vrf: 'lab' })
  await expectAll()
  // The index gives up scanning within these changes, and collects the places of her scope instead.
  const steps = Array.from({ length: 100 }, () => ({ allocate: { network_id: hidden } }))
  await admin('POST', '/transactions', { steps })
  await allocateAll(2)
  await expectAll()
})
