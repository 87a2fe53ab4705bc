// Tests correcting the cells of an import's preview, and the list of sources, in a real browser against a real node.
import type { Page } from 'playwright-core'
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { BrowserFixture, noBrowser } from './world.js'

const csv = [
  'Hostname,IP,Subnet,MAC,VLAN,Gateway',
  'mac,10.91.0.5,10.91.0.0/24,02:00:00:00:00:0g,10,10.91.0.1',
  'vlan,10.91.0.6,10.91.0.0/24,,1O,10.91.0.1',
  'gateway,10.91.0.7,10.91.0.0/24,,10,10.91.0.l',
  'outside,10.19.0.8,10.91.0.0/24,,,',
  'refused,10.91.0.300,10.91.0.0/24,,10,10.91.0.1',
].join('\n')

const upload = (page: Page, text: string) =>
  page
    .getByLabel('File', { exact: true })
    .setInputFiles({ name: 'plan.csv', mimeType: 'text/csv', buffer: Buffer.from(text) })
const cell = (page: Page, host: string, column: string) =>
  page
    .getByRole('row')
    .filter({ has: page.getByRole('button', { name: host, exact: true }) })
    .locator(`td[data-title="${column}"]`)
const faults = (page: Page) => page.locator('textarea[aria-invalid="true"]')

t.test('the cells of a preview', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const page = await world.openAs(t, 'admin', 'import', { viewport: { width: 1366, height: 768 } })
  const field = (host: string, column: string) => cell(page, host, column).getByRole('textbox')
  const included = (n: number) => page.getByText(`includes your ${n} corrections`).waitFor()

  await t.test('each faulty cell is marked, with its note under it', async t => {
    await upload(page, csv)
    await cell(page, 'mac', 'MAC').getByText('is not a MAC address; it is left out').waitFor()
    await cell(page, 'vlan', 'VLAN').getByText('is not a number').waitFor()
    await cell(page, 'gateway', 'Gateway').getByText('is left out').waitFor()
    await cell(page, 'outside', 'IP').getByText('it is not in its subnet').waitFor()
    await cell(page, 'refused', 'IP').getByText('octet 300').waitFor()
    t.equal(await faults(page).count(), 5)
    t.equal(await page.getByText('Check', { exact: true }).count(), 4)
    await page.getByText('or import the addresses without a network.').waitFor()
    t.notMatch(await page.locator('.sentence-main').textContent(), /--[a-z]/)
    t.strictSame(await accessibilityViolations(page), [])
  })

  await t.test('Tab applies a correction, and the next cell keeps what is typed', async t => {
    const replan = Promise.withResolvers<void>()
    await page.route('**/api/v1/imports', route => replan.promise.then(() => route.continue()))
    await field('mac', 'MAC').fill('02:00:00:00:00:0a')
    await page.keyboard.press('Tab')
    await page.keyboard.press('ControlOrMeta+a')
    await page.keyboard.type('1')
    replan.resolve()
    await field('mac', 'MAC').waitFor({ state: 'detached' })
    await page.keyboard.type('0')
    t.equal(await field('vlan', 'VLAN').inputValue(), '10')
    await field('gateway', 'Gateway').fill('10.91.0.1')
    await field('outside', 'IP').fill('10.91.0.8')
    await page.keyboard.press('Enter')
    await included(4)
    await field('outside', 'IP').waitFor({ state: 'detached' })
    t.equal(await faults(page).count(), 1)
  })

  await t.test('a sound cell is corrected again by keyboard, and Escape withdraws', async t => {
    await cell(page, 'mac', 'Subnet').getByRole('button').click()
    await page.keyboard.type('typo')
    await page.keyboard.press('Escape')
    await page.keyboard.press('ArrowRight')
    await page.keyboard.press('Enter')
    await page.keyboard.press('Backspace')
    await page.keyboard.type('b')
    await page.keyboard.press('Enter')
    await cell(page, 'mac', 'MAC').getByRole('button', { name: '02:00:00:00:00:0b' }).waitFor()
    await included(4)
    t.equal(await cell(page, 'mac', 'Subnet').textContent(), '10.91.0.0/24')
  })

  await t.test('a click on Import keeps the correction, and first shows its preview', async t => {
    await field('refused', 'IP').fill('10.91.0.30')
    await page.getByRole('button', { name: /^Import \d+ entries/ }).click()
    await included(5)
    await faults(page).waitFor({ state: 'detached' })
    t.strictSame(await world.get('api/v1/allocations'), [])
    await page.getByRole('button', { name: /^Import \d+ entries/ }).click()
    await page.getByRole('heading', { name: /changes were made/ }).waitFor()
    const hosts = (await world.get('api/v1/allocations')) as { ip: string; mac_address: string }[]
    t.strictSame(
      hosts.map(({ ip }) => ip).toSorted(),
      [30, 5, 6, 7, 8].map(n => `10.91.0.${n}`),
    )
    t.equal(hosts.find(({ ip }) => ip === '10.91.0.5')?.mac_address, '02:00:00:00:00:0b')
  })

  await t.test('a phone can fill in an empty cell, and one entry is not one of one', async t => {
    const viewport = { width: 390, height: 844 }
    const phone = await world.openAs(t, 'admin', 'import', { viewport, hasTouch: true })
    await upload(phone, 'Hostname,IP,MAC\none,10.91.0.40,\n')
    await phone.getByRole('heading', { name: /^One entry will make a change/ }).waitFor()
    await cell(phone, 'one', 'MAC').getByRole('button').tap()
    await phone.keyboard.type('2000000000')
    await phone.getByRole('heading', { level: 1 }).tap()
    await cell(phone, 'one', 'MAC').getByText('is not a MAC address').waitFor()
    t.equal(await phone.evaluate('document.documentElement.scrollWidth > innerWidth'), false)
  })

  await t.test('the sources are listed with their last runs', async t => {
    const response = await page.request.post(`${world.daemon.url}/api/v1/sources/cmdb/runs`, {
      headers: { 'content-type': 'text/csv' },
      data: 'IP,Hostname\n10.91.0.50,a\n10.91.0.51,b\n10.91.0.300,c\n',
    })
    t.ok(response.ok(), await response.text())
    const { import: run } = await response.json()
    await world.post(`api/v1/imports/${run.id}/apply`, {})
    await page.goto(`${world.daemon.url}/ui/import`)
    const sources = page.getByRole('table', { name: 'Import sources' })
    await sources.getByText('One row refused').waitFor()
    await sources.getByRole('cell', { name: '2', exact: true }).waitFor()
    t.strictSame(await accessibilityViolations(page), [])
    await sources.getByRole('link', { name: 'cmdb' }).click()
    await page.getByRole('heading', { name: /changes were made/ }).waitFor()
  })
})
