// Tests in a real browser that a confirmation shows the warnings or the refusal of its change first.
import type { Locator, Page, Route } from 'playwright-core'
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { waitForPreviews } from './wait-for-previews.js'
import { BrowserFixture, noBrowser } from './world.js'

const PREVIEWS = '**/dry-run/**'

const button = (within: Page | Locator, name: string) =>
  within.getByRole('button', { name, exact: true })

t.test('warnings before a confirmation', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const lan = await world.post('api/v1/networks', { cidr: '10.0.0.0/24', tags: ['site=bonn'] })
  await world.post('api/v1/zones', { name: 'corp.example', networks: ['10.0.0.0/24'] })
  const addRecord = (name: string, type: string, data: string) =>
    world.post('api/v1/zones/corp.example/records', { name, type, data })
  const addAlias = (name: string, host: number) =>
    addRecord(name, 'CNAME', `host-${host}.corp.example`)
  /** A host that the CNAME record `alias-N` points to. @returns a function that reads its status */
  const addHost = async (host: number, fields = {}): Promise<() => Promise<string>> => {
    const body = { network_id: lan.id, ip: `10.0.0.${host}`, hostname: `host-${host}`, ...fields }
    const { id } = await world.post('api/v1/allocations', body)
    await addAlias(`alias-${host}`, host)
    return async () => ((await world.get(`api/v1/allocations/${id}`)) as { status: string }).status
  }
  const page = await world.openAs(t, 'admin', '', { givesUpOnPreviews: true })
  const visit = (path: string) => page.goto(`${world.daemon.url}/ui/${path}`)
  const visitHost = (host: number) => visit(`networks/${lan.id}?a=10.0.0.${host}`)
  const dialog = page.getByRole('dialog')
  const panel = page.locator('.panel')
  const warningOf = (alias: string) =>
    page.locator('.preview-warnings').getByText(`${alias}.corp.example`)
  const afterwards = page.locator('.warnings p')
  const released = () => page.locator('.notice').getByText('released').waitFor()
  const askToReleaseRow = async (host: number): Promise<Locator> => {
    await visit('addresses')
    await page
      .getByRole('row')
      .filter({ hasText: `host-${host}` })
      .getByRole('checkbox')
      .check()
    await button(page, 'Release 1').click()
    return page.locator('.many-question')
  }
  t.afterEach(() => page.unrouteAll({ behavior: 'ignoreErrors' }))

  const failure = (status: number, reason?: string) => (route: Route) =>
    route.fulfill({
      status,
      headers: reason ? { 'IPAM-Reason': reason } : {},
      json: { reason, message: 'No preview.' },
    })
  const failures: Record<string, (route: Route) => unknown> = {
    'a route without a preview': failure(400, 'no-dry-run'),
    'a lost quorum': failure(503, 'no-leader'),
    'a proxy that refuses the path': failure(403),
    'a broken connection': route => route.abort(),
    'no answer': () => {},
  }
  for (const [index, [name, answer]] of Object.entries(failures).entries())
    await t.test(`${name} is reported, and stops nobody`, async t => {
      const status = await addHost(20 + index)
      await page.route(PREVIEWS, answer)
      const question = await askToReleaseRow(20 + index)
      await question.getByText('The node gave no preview of this change').waitFor()
      await button(question, 'Release').click()
      await afterwards.getByText(`alias-${20 + index}.corp.example`).waitFor()
      t.equal(await status(), 'released')
    })

  await waitForPreviews(page.context())

  await t.test('a button that acts at a click asks if the node warns', async t => {
    const status = await addHost(10)
    await visitHost(10)
    await button(page, 'Release').click()
    await warningOf('alias-10').waitFor()
    t.strictSame(await accessibilityViolations(page), [])
    await page.keyboard.press('Enter')
    await page.keyboard.press('Escape')
    await dialog.waitFor({ state: 'detached' })
    t.equal(await status(), 'allocated')
    await page.keyboard.press('Enter')
    await warningOf('alias-10').waitFor()
    await addAlias('late', 10)
    await button(dialog, 'Release').click()
    await released()
    await afterwards.getByText('late.corp.example').waitFor()
    t.equal(await afterwards.count(), 1, 'only the new warning is given afterwards')
  })

  await t.test('a confirmation that comes before the warnings is held back', async t => {
    const status = await addHost(11)
    const held = new Promise<Route>(resolve => void page.route(PREVIEWS, resolve))
    const question = await askToReleaseRow(11)
    await button(question, 'Release').click()
    await (await held).continue()
    await warningOf('alias-11').waitFor()
    await button(question, 'Release').click({ trial: true })
    t.equal(await status(), 'allocated')
    t.strictSame(await accessibilityViolations(page), [])
    await button(question, 'Release').click()
    await released()
    t.equal(await afterwards.count(), 0)
  })

  await t.test('a typed destination is previewed when it is submitted', async t => {
    await world.post('api/v1/networks', { cidr: '10.1.0.0/24' })
    const status = await addHost(12)
    await visitHost(12)
    await button(page, 'Move').click()
    await dialog.locator('[name="ip"]').fill('10.1.0.12')
    await page.keyboard.press('Enter')
    await warningOf('alias-12').waitFor()
    t.equal(await status(), 'allocated')
    await dialog.locator('[name="ip"]').fill('10.0.0.112')
    await warningOf('alias-12').waitFor({ state: 'detached' })
    await page.keyboard.press('Enter')
    await button(page, '10.0.0.112 used, host-12').waitFor()
  })

  await t.test('a refusal is shown at once, and does not outlast its cause', async t => {
    const vrf = await world.post('api/v1/vrfs', { name: 'lab' })
    const network = await world.post('api/v1/networks', { cidr: '10.2.0.0/24', vrf: 'lab' })
    await visit(`vrfs/${vrf.id}`)
    await button(page, 'Delete').click()
    await page.locator('form.final .wrong-word').waitFor()
    await world.delete(`api/v1/networks/${network.id}`)
    await button(page, 'Delete').click()
    await page.locator('.notice').getByText('deleted').waitFor()
    t.match(await world.get('api/v1/vrfs'), { length: 1 })
  })

  await t.test('the last holder, a record and an undo warn first', async t => {
    const status = await addHost(13, { holder: 'pod-13' })
    await visitHost(13)
    await page.locator('.holders').getByRole('button').click()
    await warningOf('alias-13').waitFor()
    await addRecord('host-14', 'A', '192.0.2.14')
    await addAlias('alias-14', 14)
    await visit('dns/zones/corp.example')
    await page.getByRole('button', { name: /^Delete host-14/ }).click()
    await warningOf('alias-14').waitFor()
    await addHost(15)
    await visit('history')
    await page.getByRole('row').filter({ hasText: '10.0.0.15' }).getByRole('link').first().click()
    await panel.getByRole('button', { name: /^Undo/ }).click()
    await warningOf('alias-15').waitFor()
    t.equal(await status(), 'allocated')
  })

  await t.test("a site's deletion warns in its preview, and not again", async t => {
    await visit('sites/bonn')
    await button(page, 'Delete').click()
    await warningOf('alias-12').waitFor()
    await panel.getByRole('checkbox').check()
    await panel.getByRole('textbox').fill('bonn')
    await button(panel, 'Delete').click()
    await page.locator('.notice').getByText('deleted').waitFor()
    t.equal(await afterwards.count(), 0)
  })
})
