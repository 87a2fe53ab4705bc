// Every page beside the networks: what axe finds on it, whether keys are enough, and what it asks the node.
import type { Page } from 'playwright-core'
import t from 'tap'
import { findingsOf } from './axe.js'
import { AskedEndpoints } from './endpoints.js'
import { unreachedIn } from './keys.js'
import { noBrowser, World } from './world.js'

const paths = [
  ...['history', 'cluster', 'cluster/1', 'pools', 'pools/new', 'pools/number/vlan-lab', 'places'],
  ...[
    'pools/ip/links',
    'places/DE',
    'places/new',
    'settings/users',
    'settings/users/1',
    'settings/tokens/new',
  ],
  ...['settings/tags/new', 'settings/fields/new', 'settings/vrfs/new', 'settings/webhooks/new'],
  ...['settings/links', 'settings/mail', 'settings/you'],
]

/** As a link does, without loading all anew. */
async function go(page: Page, path: string): Promise<void> {
  await page.evaluate(
    `history.pushState(null, '', '/ui/${path}'); dispatchEvent(new Event('popstate'))`,
  )
  await page.getByRole('heading', { level: 1 }).waitFor()
  await page.locator('.loading').waitFor({ state: 'detached' })
}

t.test('all pages beside the networks', { skip: noBrowser }, async t => {
  const world = await World.start(t)
  const pool = { name: 'vlan-lab', kind: 'vlan', range_start: 100, range_end: 200 }
  await world.post('api/v1/number-pools', pool)
  await world.post('api/v1/ip-pools', { name: 'links', pool_type: 'ipv4', cidr: '10.100.0.0/24' })
  await world.post('api/v1/ip-pools/links/allocate', { prefix_length: 30 })
  const germany = { country_code: 'DE', country: 'Germany', continent: 'Europe' }
  await world.post('ipam/countries', { ...germany, x_start: 228, x_end: 239 })
  const region = { country_code: 'DE', region_name: 'Frankfurt' }
  const { region_id } = await world.post('ipam/regions', region)
  await world.post(`ipam/regions/${region_id}/comments`, { text: 'Rack A4 moves on Friday.' })
  const share = { resource_type: 'region', resource_id: region_id, description: 'Frankfurt' }
  const { share_token } = await world.post('ipam/shares', share)
  const all = [...paths, `places/DE/${region_id}`, `shared/${share_token}`]
  const asked = new AskedEndpoints()
  for (const colorScheme of ['light', 'dark']) {
    await t.test(`axe finds nothing serious on any of them, ${colorScheme}`, async t => {
      const page = await world.openAs(t, 'admin', 'pools', { colorScheme })
      asked.follow(page.context())
      for (const path of all) {
        await go(page, path)
        t.strictSame(await findingsOf(page), [], path)
      }
    })
  }

  await t.test('everything on them is reached with the Tab key, and shows it', async t => {
    const page = await world.openAs(t, 'admin', 'pools')
    for (const path of all) {
      await go(page, path)
      t.strictSame(await unreachedIn(page), [], path)
    }
  })

  await t.test('they ask nothing that /openapi.json does not have', async t => {
    t.ok(asked.count > 15, `${asked.count} endpoints were asked`)
    t.strictSame(asked.missingIn((await world.get('openapi.json')) as never), [])
  })
})
