// Tests warnings, and addresses that are held for DHCP clients, in a real browser. The server runs in this process, so
// that promises can be made by the ledger's command, without any DHCP traffic.
import type { Page } from 'playwright-core'
import { Harness } from '../http/harness.js'
import { rotateKey } from '../http/subnet/office.js'
import { StoreGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

const HOUR_SECONDS = 3600

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const warnings = (page: Page) => page.locator('.warnings p')
const macOf = (host: number): string => `02:00:00:00:00:${host.toString(16).padStart(2, '0')}`
const numberOf = (id: unknown): number => Number(String(id).split('-')[1])

t.test('warnings and held addresses in the console', { skip: noBrowser }, async t => {
  const gateway = await StoreGateway.open()
  t.teardown(() => gateway.store.close())
  gateway.timeMs = Date.now()
  const harness = await new Harness(gateway).start({ auth: 'required' })
  harness.raftStatus = { ...harness.raftStatus, role: 'leader', leaderId: 1 }
  rotateKey(harness)
  const passwordHash = await harness.hasher.hash(PASSWORD)
  for (const [username, role] of [
    ['admin', 'admin'],
    ['anna', 'member'],
  ] as const) {
    const email = `${username}@example.com`
    gateway.apply({ type: 'user.create', username, email, role, theme: 'light', passwordHash })
  }
  const world = await BrowserFixture.attachTo(t, { url: harness.url, ready: async () => {} })
  t.teardown(() => harness.server.close())

  await world.post('api/v1/networks', { cidr: '10.0.0.0/16', description: 'Campus' })
  const lan = await world.post('api/v1/networks', { cidr: '10.0.0.0/23', gateway: '10.0.0.1' })
  const span = { first: '10.0.0.100', last: '10.0.0.149' }
  const range = await world.post('api/v1/ranges', { network_id: lan.id, ...span })
  await world.put(`api/v1/networks/${lan.id}/dhcp`, { ranges: [range.id] })
  const clientOf = (host: number) => ({
    key: `01${macOf(host).replaceAll(':', '')}`,
    mac: macOf(host),
  })
  /** A static address that its client has been told of. @returns its path */
  const addPrinter = async (host: number): Promise<string> => {
    const printer = { ip: `10.0.0.${host}`, hostname: `printer-${host}`, mac_address: macOf(host) }
    const { id } = await world.post('api/v1/allocations', { network_id: lan.id, ...printer })
    gateway.apply({
      type: 'dhcp.promise',
      id: numberOf(id),
      seconds: HOUR_SECONDS,
      ...clientOf(host),
    })
    return `api/v1/allocations/${id}`
  }
  const pageOf = (host: number): string => `networks/${lan.id}?a=10.0.0.${host}`
  const page = await world.openAs(t, 'admin')
  const visit = (path: string) => page.goto(`${harness.url}/ui/${path}`)

  await t.test('warnings gather, and stay on other pages until they are dismissed', async t => {
    await addPrinter(10)
    await addPrinter(11)
    await visit(pageOf(10))
    // Without a preview, the warning follows the release.
    await page.route('**/dry-run/**', route => route.abort(), { times: 1 })
    await button(page, 'Release').click()
    await page.getByRole('dialog').getByRole('button', { name: 'Release' }).click()
    await warnings(page)
      .getByText(/^10\.0\.0\.10 stays held until .+ \d{4}, /)
      .waitFor()
    await page.locator('.cell[aria-label^="10.0.0.11 "]').click()
    await page.locator('.panel').getByRole('button', { name: 'Edit' }).click()
    await page.locator('.panel [name="mac_address"]').fill(macOf(99))
    await button(page, 'Save').click()
    await page.getByLabel('The device is gone').check()
    await button(page, 'Save').click()
    await warnings(page)
      .getByText(`${macOf(11)} was told that it may use 10.0.0.11`)
      .waitFor()
    await page.locator('.cell[aria-label^="10.0.0.20 "]').click()
    await page.locator('.give-out').getByRole('button', { name: 'More' }).click()
    await page.locator('.give-out [name="mac_address"]').fill(macOf(20))
    await button(page, 'Reserve').click()
    await warnings(page).getByText('To serve the address by DHCP, allocate it.').waitFor()
    t.strictSame(await accessibilityViolations(page), [])
    await page.getByRole('navigation', { name: 'Pages' }).getByText('Overview').click()
    await page.locator('.overview').waitFor()
    t.equal(await warnings(page).count(), 3)
    await button(page, 'Dismiss').first().click()
    t.notMatch(await page.locator('.warnings').textContent(), 'reservation')
    await button(page, 'Dismiss all 2').click()
    t.equal(await page.locator('.warnings').count(), 0)
  })

  await t.test('a held address is refused with its MAC; only manage can force it', async t => {
    const scope = { vrf: 'default', cidr: '10.0.0.0/23' }
    await world.post('api/v1/grants', { user: 'anna', level: 'allocate', scope })
    await visit(pageOf(10))
    for (const each of [await world.openAs(t, 'anna', pageOf(10)), page]) {
      await each.locator('.panel dd').getByText(macOf(10)).waitFor()
      t.strictSame(await accessibilityViolations(each), [])
      await each.locator('.panel').getByRole('button', { name: 'Allocate' }).click()
      await each.getByLabel('Host name').fill('scanner')
      await each.keyboard.press('Enter')
      await each.getByText(new RegExp(`on hold until .+\\d:\\d\\d.*client ${macOf(10)}`)).waitFor()
      t.equal(await each.getByText('instead').count(), 0)
      t.equal(await button(each, 'The device is gone: allocate').count(), each === page ? 1 : 0)
    }
    t.strictSame(await accessibilityViolations(page), [])
    await button(page, 'The device is gone: allocate').click()
    await button(page, '10.0.0.10 used, scanner').waitFor()
  })

  await t.test('the address of a device that is gone is free at once', async t => {
    const path = await addPrinter(12)
    await visit(pageOf(12))
    await button(page, 'The device is gone').click()
    await page.getByText(`without holding it for ${macOf(12)}`).waitFor()
    t.strictSame(await accessibilityViolations(page), [])
    await page.getByRole('dialog').getByRole('button', { name: 'The device is gone' }).click()
    await button(page, '10.0.0.12 free').waitFor()
    t.has(await world.get(path), { status: 'released', held_until: null })
    t.equal(await warnings(page).count(), 0)
  })

  await t.test("a warning is worded in the console's language", async t => {
    await addPrinter(13)
    const german = await world.openAs(t, 'admin', pageOf(13), { locale: 'de-DE' })
    await german.route('**/dry-run/**', route => route.abort())
    await button(german, 'Freigeben').click()
    await german.getByRole('dialog').getByRole('button', { name: 'Freigeben' }).click()
    const sentence = /^10\.0\.0\.13 bleibt bis \d\d\.\d\d\.\d{4}, \d\d:\d\d gesperrt/
    await warnings(german).getByText(sentence).waitFor()
    t.strictSame(await accessibilityViolations(german), [])
  })

  await t.test("a dry run's warning stops the form, and stands only in its preview", async t => {
    const warning = { code: 'of-a-later-version', message: 'Mind the gap.' }
    await page.route(/dry_run=true/, async route => {
      const json = { ...(await (await route.fetch()).json()), warnings: [warning] }
      await route.fulfill({ json })
    })
    await visit('')
    await button(page, 'New network').click()
    await page.locator('.new-network [name="cidr"]').fill('10.7.0.0/24')
    await button(page, 'Create').click()
    await page.locator('.effects').getByText(warning.message).waitFor()
    t.strictSame(await accessibilityViolations(page), [])
    t.equal(await warnings(page).count(), 0)
    await button(page, 'Create').click()
    await page.locator('.tree-row').getByRole('link', { name: '10.7.0.0/24' }).waitFor()
  })

  await t.test('an answer without a body has its warnings in a header', async t => {
    const header = JSON.stringify([{ code: 'of-a-later-version', message: 'Mind the step.' }])
    await world.post('api/v1/zones', { name: 'old.example' })
    await page.route(`${harness.url}/api/v1/zones/old.example`, async route => {
      await route.fulfill({ response: await route.fetch(), headers: { 'IPAM-Warnings': header } })
    })
    await visit('dns/zones/old.example')
    await button(page, 'Edit').click()
    await button(page, 'Delete zone').click()
    await button(page, 'Delete zone').click()
    await warnings(page).getByText('Mind the step.').waitFor()
    t.equal(await warnings(page).count(), 1)
  })

  await t.test('Addresses filters leases, and every history calls a DECLINE so', async t => {
    const networkId = numberOf(lan.id)
    for (const host of [100, 101]) {
      const lease = { ip: `10.0.0.${host}`, hostname: `laptop-${host}`, ...clientOf(host) }
      gateway.apply({ type: 'dhcp.lease', networkId, ...lease })
    }
    await visit('addresses')
    await page.getByLabel('State').selectOption({ label: 'DHCP lease' })
    await page.getByRole('heading', { name: '2 addresses' }).waitFor()
    t.strictSame(await accessibilityViolations(page), [])
    const [lease] = (await world.get(`api/v1/networks/${lan.id}/dhcp/leases`)) as { id: string }[]
    const id = numberOf(lease?.id)
    const expiresMs = gateway.store.reads.allocation(id)?.expiresMs ?? 0
    gateway.apply({ type: 'dhcp.end', id, expiresMs, declined: true })
    await visit('history')
    await page.getByRole('row').filter({ hasText: 'declined DHCP lease 10.0.0.100' }).waitFor()
    await visit('overview')
    await page.getByText('declined DHCP lease 10.0.0.100').waitFor()
    await visit(pageOf(100))
    await page.getByText('declined it, as another device uses it').waitFor()
    t.equal(await page.locator('.panel').getByRole('button', { name: 'Allocate' }).count(), 0)
  })

  await t.test("a zone's serial is set", async t => {
    await world.post('api/v1/zones', { name: 'lab.example', networks: ['10.0.0.0/23'] })
    await visit('dns/zones/lab.example')
    await button(page, 'Edit').click()
    await page.locator('.panel summary').click()
    await page.getByLabel('Serial').fill('2030010100')
    t.strictSame(await accessibilityViolations(page), [])
    await button(page, 'Save').click()
    await page.locator('.panel').waitFor({ state: 'detached' })
    t.has(await world.get('api/v1/zones/lab.example'), { serial: 2_030_010_100 })
  })

  await t.test('a name that a member may not publish warns, and its panel says so', async t => {
    const anna = await world.openAs(t, 'anna', pageOf(30))
    await anna.getByLabel('Host name').fill('wpad')
    await anna.keyboard.press('Enter')
    await warnings(anna).getByText('is not published in DNS').waitFor()
    await visit(pageOf(30))
    await page.locator('.panel dd').getByText('Not published').waitFor()
    t.strictSame(await accessibilityViolations(page), [])
  })
})
