// Tests in a real browser the rules that every page gets from the shared parts of the console.
import type { Locator, Page } from 'playwright-core'
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

/** Longer than the first three pauses between retries together. */
const RETRIES_MS = 3_000

const button = (within: Page | Locator, name: string) =>
  within.getByRole('button', { name, exact: true })

t.test('the rules of every page', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const lan = await world.post('api/v1/networks', { cidr: '10.0.0.0/24' })
  const allocate = (host: number, hostname: string) =>
    world.post('api/v1/allocations', { network_id: lan.id, ip: `10.0.0.${host}`, hostname })
  const openHost = (t: Parameters<typeof world.open>[0], host: number, options = {}) =>
    world.openAs(t, 'admin', `networks/${lan.id}?a=10.0.0.${host}`, options)
  const addUser = (username: string, role: string) =>
    world.post('api/users', {
      username,
      email: `${username}@example.com`,
      role,
      password: PASSWORD,
    })

  await t.test('a conflict keeps the input, and a second save applies it', async t => {
    const path = `api/v1/allocations/${(await allocate(10, 'printer')).id}`
    const page = await openHost(t, 10)
    const panel = page.locator('.panel')
    await button(panel, 'Edit').click()
    await panel.getByLabel('Description').fill('mine')
    await world.patch(path, { description: 'theirs', hostname: 'scanner' })
    // Live refreshing has now brought the new revision, which the form must not use.
    await button(page, '10.0.0.10 used, scanner').waitFor()
    await button(panel, 'Save').click()
    await panel.getByText('Someone changed this item after you opened the form').waitFor()
    t.match(await world.get(path), { description: 'theirs' })
    t.equal(await panel.getByLabel('Description').inputValue(), 'mine')
    await button(panel, 'Save').click()
    await button(panel, 'Edit').waitFor()
    t.match(await world.get(path), { description: 'mine', hostname: 'scanner' })
  })

  await t.test('a button asks first if its preview fails', async t => {
    const path = `api/v1/allocations/${(await allocate(11, 'camera')).id}`
    const page = await openHost(t, 11)
    await page.route('**/dry-run/**', route => route.abort())
    await button(page, 'Release').click()
    const dialog = page.getByRole('dialog')
    await dialog.getByText('The node gave no preview of this change').waitFor()
    t.match(await world.get(path), { status: 'allocated' })
    await button(dialog, 'Release').click()
    await page.locator('.notice').getByText('released').waitFor()
  })

  await t.test('only an unavailable cluster is retried, while the page is open', async t => {
    await allocate(12, 'phone')
    const page = await openHost(t, 12)
    let reason = 'version-gate'
    let attempts = 0
    await page.route(`${world.daemon.url}/api/v1/allocations/*/release`, route => {
      attempts++
      const json = { error: 'Not now.', reason, outcome: 'known' }
      return route.fulfill({ status: 503, headers: { 'IPAM-Reason': reason }, json })
    })
    await button(page, 'Release').click()
    await page.locator('.notice').getByText('only when every node is running').waitFor()
    t.equal(attempts, 1)

    reason = 'no-leader'
    await button(page, 'Release').click()
    await page.locator('.silent').waitFor()
    await page.getByRole('navigation', { name: 'Pages' }).getByText('Overview').click()
    await page.locator('.notice').getByText('your last request was not carried out').waitFor()
    const attemptsBefore = attempts
    await page.waitForTimeout(RETRIES_MS)
    t.equal(attempts, attemptsBefore)
    await page.locator('.silent').waitFor({ state: 'detached' })
  })

  await t.test('a failure that no code awaits is shown', async t => {
    const page = await world.openAs(t, 'admin')
    await button(page, 'admin').waitFor()
    page.removeAllListeners('pageerror')
    await page.evaluate('setTimeout(() => { Promise.reject(new Error("out of paper")) })')
    await page.locator('.notice').getByText('Something failed unexpectedly: out of paper').waitFor()
  })

  await t.test('a member who loses a grant sees nothing of it, even on a slow link', async t => {
    await addUser('mia', 'member')
    const other = await world.post('api/v1/networks', { cidr: '10.1.0.0/24' })
    const grant = ({ cidr }: typeof lan) =>
      world.post('api/v1/grants', { user: 'mia', level: 'view', scope: { vrf: 'default', cidr } })
    const { id } = await grant(lan)
    await grant(other)
    const page = await world.openAs(t, 'mia')
    const lost = page.getByText('10.0.0.0/24').first()
    await lost.waitFor()
    await page.route(/\/api\/v1\/(?!session)/, () => {})
    await world.delete(`api/v1/grants/${id}`)
    await lost.waitFor({ state: 'detached' })
    await page.unrouteAll({ behavior: 'ignoreErrors' })
  })

  await t.test("a refusal names the field's label", async t => {
    const page = await world.openAs(t, 'admin', 'settings/you')
    await page.locator('[name=old_password]').fill('not the password')
    for (const name of ['new_password', 'again'])
      await page.locator(`[name=${name}]`).fill('another long password')
    await page.keyboard.press('Enter')
    t.match(await page.getByRole('alert').textContent(), /^Invalid value for \w+ password:/)
  })

  await t.test('a warning goes when its cause does', async t => {
    const zone = 'api/v1/zones/corp.example'
    await world.post('api/v1/zones', { name: 'corp.example', networks: ['10.0.0.0/24'] })
    const record = await world.post(`${zone}/records`, {
      name: 'old',
      type: 'A',
      data: '10.0.0.30',
    })
    const page = await openHost(t, 30)
    await page.getByLabel('Host name').fill('new')
    await page.keyboard.press('Enter')
    const warning = page.locator('.warnings').getByText('old.corp.example')
    await warning.waitFor()
    await world.delete(`${zone}/records/${record.id}`)
    await warning.waitFor({ state: 'detached' })
  })

  await t.test('the first tab stop skips the top bar', async t => {
    const page = await world.openAs(t, 'admin', 'overview')
    await page.locator('.overview').waitFor()
    await page.keyboard.press('Tab')
    await page.locator('a:focus').getByText('Skip to the content').waitFor()
    await page.keyboard.press('Enter')
    await page.keyboard.press('Tab')
    t.equal(await page.locator('main :focus').count(), 1)
    t.match(page.url(), /overview$/)
  })

  await t.test('the sign-in dialog says why it appeared', async t => {
    await addUser('noah', 'manager')
    const page = await world.openAs(t, 'noah')
    await button(page, 'noah').waitFor()
    await page.context().clearCookies()
    await page.getByRole('dialog').getByText('Your session has ended').waitFor()
  })
})
