// Every GET route that is open to a member, asked on a lopsided state and on one ten times as large. The work must not
// grow with what others have, nor faster than the member's own grants.

import type { OpenApiDocument } from '../../../src/http/operations/openapi.js'
import { t } from '../../support/tap.js'
import { countWork, type Work } from '../work-counter.js'
import { ask } from './access-class.js'
import { accessClasses } from './access-classes.js'
import { AccessWorld, type Case, UNKNOWN_ID } from './access-world.js'

const [SMALL, LARGE] = [10, 100]
/** For what is read once or in batches of a fixed size. */
const SLACK_STEPS = 60
const SLACK_CHARACTERS = 500
/** A list of over 200 rows is streamed in slices, from its start again, so its first rows are read twice. */
const READ_TWICE = 'listAllocations'
const MAC = '02:00:00:00:00:77'
const OTHER_MAC = '02:00:00:00:00:78'

t.setTimeout(300_000)
const work = countWork(t)
const world = await AccessWorld.open(t, ['blue'])
await world.office.addUser('anna', 'member')
await world.grant('anna', 'blue', 'manage')
const token = await world.office.token('anna')
const post = (path: string, body: object) => world.make('made', ask(`POST ${path}`, body))
await post('teams', { name: 'others' })
await post('networks', { cidr: '10.9.0.0/16' })
await post('allocations', { ip: '10.1.1.77', hostname: 'web', mac_address: MAC })

const cases = new Map<string, Case>()
for (const url of ['/openapi.json', '/api/schema/']) {
  const { paths } = (await world.send(null, [`GET ${url}`])).json as OpenApiDocument
  for (const [path, { get }] of Object.entries(paths)) {
    const known = get && accessClasses[get.operationId]
    if (!get || known?.kind === 'open' || known?.kind === 'closed') continue
    const line = `GET ${path.replaceAll(/\{\w+\}/g, UNKNOWN_ID)}`
    cases.set(get.operationId, known?.one ?? { request: [line] })
  }
}
for (const path of [
  'addresses?q=web&sort=hostname',
  'addresses/10.1.1.6/history?at=now',
  `search?q=${MAC}`,
  'search?q=10.',
  'changes?limit=1000',
  'allocations?limit=1000',
  'allocations?conflict=true',
  'holders?name=web/1',
  '/api/ipam/ip-addresses/?q=web',
])
  cases.set(path, { request: ask(`GET ${path}`) })

type Figures = ReadonlyMap<string, Work & { readonly bytes: number }>

async function measure(): Promise<Figures> {
  // Has the index catch up, which is no request's own work.
  await world.send(token, ask('GET changes'))
  const figures = new Map<string, Work & { bytes: number }>()
  for (const [name, { request, given }] of cases) {
    // Those of the catalogue, which is the same for everybody.
    if (given?.length) continue
    Object.assign(work, { steps: 0, longestStatement: 0 })
    const { status, text } = await world.send(token, request)
    if (status >= 500) throw new Error(`${name}: ${text}`)
    figures.set(name, { ...work, bytes: text.length })
  }
  return figures
}

/** @param factor by which the work may grow, if the answer does not grow by more */
function grown(small: Figures, large: Figures, factor: number): string[] {
  return [...large].flatMap(([name, after]) => {
    const before = small.get(name) ?? after
    const allowed =
      Math.max(factor, after.bytes / (before.bytes || 1)) *
      (name === READ_TWICE && factor > 1 ? 2 : 1)
    if (after.steps > before.steps * allowed + SLACK_STEPS)
      return `${name}: ${before.steps} steps, then ${after.steps}`
    // Preparing takes the square of a statement's literals.
    if (after.longestStatement > before.longestStatement + SLACK_CHARACTERS)
      return `${name}: ${before.longestStatement} characters of SQL, then ${after.longestStatement}`
    return []
  })
}

async function growthWith(add: (i: number) => Promise<void>, factor: number): Promise<string[]> {
  for (let i = 0; i < SMALL; i++) await add(i)
  const small = await measure()
  for (let i = SMALL; i < LARGE; i++) await add(i)
  return grown(small, await measure(), factor)
}

t.test('no read grows with what others have', async t => {
  t.ok(cases.size > 100, 'the routes were found')
  const same = { hostname: 'web', mac_address: MAC, holder: 'web/1', ttl_hours: 5 }
  const found = await growthWith(async i => {
    await post('vrfs', { name: `other-${i}` })
    await post('networks', { cidr: '10.1.1.0/24', vrf: `other-${i}` })
    await post('allocations', { network_id: 'net-{made}', ip: '10.1.1.6', ...same })
    await post('networks', { cidr: `10.8.${i}.0/24` })
    await post('allocations', { network_id: 'net-{made}', ...same })
    await world.make('made', ask('PATCH allocations/alloc-{made}', { mac_address: OTHER_MAC }))
    await post('grants', { team: 'others', scope: { cidr: `10.8.${i}.0/24` }, level: 'view' })
    await post('sightings', {
      sightings: [{ ip: `10.9.1.${i}`, mac_address: MAC, source: 'neighbor' }],
      scanned: [`10.8.${i}.0/24`],
    })
  }, 1)
  t.strictSame(found, [])
})

t.test("no read grows faster than the member's grants, networks and history", async t => {
  const found = await growthWith(async i => {
    await post('grants', { team: 'anna-team', scope: { cidr: `10.8.${i}.0/24` }, level: 'view' })
    await post('grants', { team: 'anna-team', scope: { cidr: `172.17.${i}.0/24` }, level: 'view' })
    await post('/api/ipam/ip-addresses/', { address: `172.17.${i}.5/32` })
    await post('allocations', { ip: '10.1.1.6', hostname: 'web', mac_address: MAC })
    await post('allocations/alloc-{made}/release', {})
  }, LARGE / SMALL)
  t.strictSame(found, [])
})

t.test(
  'holders and conflicts that are merged from many networks are all there, in order',
  async t => {
    type Holders = { holders: { name: string; id: string }[]; next: string | null }
    const admin = await world.office.token('admin')
    const read = async (who: string, path: string) =>
      (await world.send(who, ask(`GET ${path}`))).json
    const { holders: all } = (await read(admin, 'holders')) as Holders
    const expected = all.filter(row => !String(Reflect.get(row, 'vrf')).startsWith('other-'))
    const paged: Holders['holders'] = []
    for (let after: string | null = ''; after !== null;) {
      const page = (await read(token, `holders?limit=7${after && `&after=${after}`}`)) as Holders
      paged.push(...page.holders)
      after = page.next
    }
    t.ok(expected.length > LARGE)
    t.strictSame(paged, expected)
    const conflicts = 'allocations?conflict=true&limit=1000'
    const mine = await read(token, conflicts)
    t.equal(mine.length, LARGE)
    t.strictSame(mine, await read(admin, conflicts))
  },
)
