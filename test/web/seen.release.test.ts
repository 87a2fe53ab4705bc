// Tests what the console shows of scans, in a real browser. Sightings are posted, and nothing is scanned. The server
// runs in this process, so that a day can pass between two reports.
import type { Page } from 'playwright-core'
import { Harness } from '../http/harness.js'
import { rotateKey } from '../http/subnet/office.js'
import { StoreGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { CalledEndpoints } from './endpoints.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

const HOUR_MS = 3_600_000

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const row = (page: Page, ip: string) =>
  page.getByRole('row').filter({ has: page.getByText(ip, { exact: true }) })
const macOf = (host: number): string => `02:00:00:00:00:${host}`

t.test('sightings in the console', { skip: noBrowser }, async t => {
  const gateway = await StoreGateway.open()
  t.teardown(() => gateway.store.close())
  gateway.timeMs = Date.now() - 48 * HOUR_MS
  const harness = await new Harness(gateway).start({ auth: 'required' })
  harness.raftStatus = { ...harness.raftStatus, role: 'leader', leaderId: 1 }
  rotateKey(harness)
  const passwordHash = await harness.hasher.hash(PASSWORD)
  const world = await BrowserFixture.attachTo(t, { url: harness.url, ready: async () => {} })
  t.teardown(() => harness.server.close())
  for (const [username, role] of [
    ['admin', 'admin'],
    ['anna', 'member'],
    ['rita', 'user'],
  ] as const) {
    const email = `${username}@example.com`
    gateway.apply({ type: 'user.create', username, email, role, theme: 'light', passwordHash })
  }

  const lan = await world.post('api/v1/networks', { cidr: '10.0.0.0/24', description: 'Office' })
  const unscanned = await world.post('api/v1/networks', { cidr: '10.0.1.0/24' })
  const allocate = (host: number, fields: object) =>
    world.post('api/v1/allocations', { network_id: lan.id, ip: `10.0.0.${host}`, ...fields })
  await allocate(10, { hostname: 'gone' })
  const swapped = await allocate(11, { hostname: 'swapped', mac_address: macOf(99) })
  const bare = await allocate(12, { hostname: 'bare' })
  const report = (hosts: readonly number[]) =>
    world.post('api/v1/sightings', {
      sightings: hosts.map(host => ({
        ip: `10.0.0.${host}`,
        mac_address: macOf(host),
        source: 'neighbor',
      })),
      scanned: ['10.0.0.0/24'],
    })
  await report([12])
  gateway.timeMs = Date.now()
  world.forgetSessions()
  await report([11, 12, 20, 21, 22])
  const scope = { vrf: 'default', cidr: '10.0.0.0/24' }
  await world.post('api/v1/grants', { user: 'anna', level: 'allocate', own_only: true, scope })

  const [failures, requests]: [string[], string[]] = [[], []]
  const endpoints = new CalledEndpoints()
  const openAs = async (username: string): Promise<Page> => {
    const page = await world.open(t)
    endpoints.recordRequests(page.context())
    page.on('response', response => {
      if (response.url().includes('sightings')) requests.push(response.url())
      if (response.status() >= 400) failures.push(`${response.status()} ${response.url()}`)
    })
    await world.signIn(page.context(), username)
    return page
  }
  const page = await openAs('admin')
  const visit = (path: string, on = page) => on.goto(`${harness.url}/ui/${path}`)
  const tab = `networks/${lan.id}?view=seen`
  const click = (ip: string, name: string) => row(page, ip).getByRole('button', { name }).click()

  await t.test('a network that was never scanned costs one request, and says how', async t => {
    await visit(`networks/${unscanned.id}?view=grid`)
    await page.locator('.cell.free[data-at]').first().waitFor()
    await button(page, 'Seen').click()
    await page.getByText('ipam scan 10.0.1.0/24').waitFor()
    t.equal(requests.length, 1)
  })

  await t.test('the grid, the panel, the table and History show the verdicts', async t => {
    await visit(`networks/${lan.id}?view=grid`)
    await page.getByRole('button', { name: /^10\.0\.0\.11 .*Other MAC$/ }).click()
    await page.locator('.sighting').getByText(macOf(11)).waitFor()
    await page.locator('.legend').getByRole('link', { name: 'Unknown device 3' }).waitFor()
    t.equal(await page.locator('.cell .seen-mark').count(), 6)
    t.strictSame(await accessibilityViolations(page), [])
    await visit(`networks/${lan.id}?a=10.0.0.20`)
    await page.getByText('discovered a device here').waitFor()
    await visit('addresses')
    await row(page, '10.0.0.10').getByText('Silent').waitFor()
    await visit('history')
    await page.getByRole('row').filter({ hasText: 'discovered' }).first().waitFor()
  })

  await t.test('Overview leads to the tab, filtered', async t => {
    await visit('overview')
    await page.getByText('Scans found 5 addresses not as planned.').waitFor()
    await page.getByText('admin discovered 3 addresses').waitFor()
    t.strictSame(await accessibilityViolations(page), [])
    await page.getByRole('link', { name: 'Unknown device 3' }).click()
    await row(page, '10.0.0.22').waitFor()
    t.equal(await page.locator('.seen-list tbody tr').count(), 3)
    await button(page, 'Unknown device 3').click()
    await row(page, '10.0.0.10').waitFor()
    t.strictSame(await accessibilityViolations(page), [])
  })

  await t.test('a reader has no buttons, and a member those that her grant allows', async t => {
    for (const [username, expected] of [
      ['rita', []],
      ['anna', ['Adopt', 'Ignore']],
    ] as const) {
      const other = await openAs(username)
      await visit('overview', other)
      await other.locator('#seen').waitFor()
      await visit(tab, other)
      await row(other, '10.0.0.22').waitFor()
      await other.waitForLoadState('networkidle')
      const labels = await other.locator('.seen-list .mantine-Button-root').allTextContents()
      t.strictSame([...new Set(labels)], expected, username)
      if (username === 'anna') {
        await row(other, '10.0.0.22').getByRole('button', { name: 'Ignore' }).click()
        await other.getByText('10.0.0.22 ignored.').waitFor()
      }
      await other.close()
    }
  })

  await t.test('each verdict is settled with one click', async t => {
    await visit(tab)
    await click('10.0.0.20', 'Adopt')
    await click('10.0.0.21', 'Ignore')
    await click('10.0.0.11', 'Accept')
    await click('10.0.0.12', 'Save MAC')
    await page.getByText(`10.0.0.12 now has the MAC ${macOf(12)}.`).waitFor()
    await click('10.0.0.10', 'Release')
    await button(page, 'Seen 5').waitFor()
    await button(page, 'Silent 0').waitFor()
    t.match(await world.get(`api/v1/allocations/${swapped.id}`), { mac_address: macOf(11) })
    t.match(await world.get(`api/v1/allocations/${bare.id}`), { mac_address: macOf(12) })
    t.match(await world.get(`api/v1/networks/${lan.id}/sightings`), {
      sightings: [
        {},
        {},
        { ip: '10.0.0.20', allocation_id: String, expected_mac_address: macOf(20) },
        { ip: '10.0.0.21', reservation_id: String },
      ],
    })
  })

  await t.test('the tab follows a scan, and forgets; no request failed', async t => {
    await report([30])
    await row(page, '10.0.0.30').getByText('Unknown device').waitFor()
    await button(page, 'Forget').click()
    await page.getByRole('dialog').getByRole('button', { name: 'Forget' }).click()
    await page.getByText('ipam scan 10.0.0.0/24').waitFor()
    t.strictSame(failures, [])
    t.strictSame(endpoints.missingIn((await world.get('openapi.json')) as never), [])
  })
})
