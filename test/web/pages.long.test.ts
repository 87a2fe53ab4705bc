// Checks the console's pages other than the network pages for accessibility (axe), keyboard access, and use of only
// documented endpoints.
import type { Page } from 'playwright-core'
import { atFullDepth, isDeep } from '../support/depth.js'
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { CalledEndpoints } from './endpoints.js'
import { keyboardAccessProblems } from './keyboard-access.js'
import { BrowserFixture, noBrowser } from './world.js'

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
  ...['settings/tags/new', 'settings/fields/new', 'vrfs/new', 'settings/webhooks/new'],
  ...['settings/links', 'settings/mail', 'settings/you', 'vlans', 'vlans/new'],
]

/** Navigates like a click on a link, without reloading the page. */
async function navigate(page: Page, path: string): Promise<void> {
  await page.evaluate(
    `history.pushState(null, '', '/ui/${path}'); dispatchEvent(new Event('popstate'))`,
  )
  await page.getByRole('heading', { level: 1 }).waitFor()
  await page.locator('.loading').waitFor({ state: 'detached' })
}

t.test('all pages other than the network pages', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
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
  const allPaths = [...paths, `places/DE/${region_id}`, `shared/${share_token}`]
  // Records the endpoints that the pages call.
  const endpoints = new CalledEndpoints()
  for (const colorScheme of isDeep ? ['light', 'dark'] : ['light']) {
    await t.test(`axe finds no serious violations, ${colorScheme}`, async t => {
      const page = await world.openAs(t, 'admin', 'pools', { colorScheme })
      endpoints.recordRequests(page.context())
      for (const path of allPaths) {
        await navigate(page, path)
        t.strictSame(await accessibilityViolations(page), [], path)
      }
    })
  }

  await atFullDepth(t)?.test('every control is reachable with Tab and shows its focus', async t => {
    const page = await world.openAs(t, 'admin', 'pools')
    for (const path of allPaths) {
      await navigate(page, path)
      t.strictSame(await keyboardAccessProblems(page), [], path)
    }
  })

  await t.test('the pages call only endpoints listed in /openapi.json', async t => {
    t.ok(endpoints.count > 15, `${endpoints.count} endpoints were called`)
    t.strictSame(endpoints.missingIn((await world.get('openapi.json')) as never), [])
  })
})
