// The settings pages show locks, owners and deliveries, and never overwrite what another admin has changed.
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import type { Test } from 'tap'
import { Daemon, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { WebhookReceiver } from '../support/webhook-receiver.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

/** Browsers block some ports outside this range. */
const PORTS = { first: 22_000, last: 22_999 }
const CONFLICT = 'Someone changed this item after you opened the form, so nothing was saved'
const click = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click()

t.test('administration in the web console', { skip: noBrowser }, async t => {
  const [port] = await freePorts(1, PORTS)
  const directory = mkdtempSync(join(tmpdir(), 'ipam-web-'))
  t.teardown(() => rmSync(directory, { recursive: true, force: true }))
  const daemon = new Daemon({
    url: `http://127.0.0.1:${port}`,
    logFile: join(directory, 'log'),
    args: ['--listen', `127.0.0.1:${port}`, '--data-dir', join(directory, 'data')],
    environment: {
      IPAM_ADMIN_PASSWORD: PASSWORD,
      IPAM_AUTH_CORE: 'required',
      IPAM_AUTH_LOCK_AFTER: '2',
    },
  })
  t.teardown(() => daemon.end('SIGKILL'))
  daemon.start()
  const world = await BrowserFixture.attachTo(t, daemon)
  const { url } = world.daemon
  const open = (t: Test, path: string): Promise<Page> =>
    world.openAs(t, 'admin', `settings/${path}`)
  const addUser = (username: string) =>
    world.post('api/users', {
      username,
      email: `${username}@example.com`,
      password: PASSWORD,
      role: 'manager',
    })
  const [anna, ben] = [await addUser('anna'), await addUser('ben')]

  await t.test(
    'saving a team does not bring back a member whom another admin has removed',
    async t => {
      await world.post('api/v1/teams', { name: 'ops', users: ['anna', 'ben'] })
      const page = await open(t, 'teams/team-1')
      await page.getByLabel('Description').fill('On call')
      await world.patch('api/v1/teams/ops', { users: ['anna'] })
      await click(page, 'Save')
      await page.getByText(CONFLICT).waitFor()
      await click(page, 'Save')
      await page.locator('.panel').waitFor({ state: 'detached' })
      t.has(await world.get('api/v1/teams/ops'), { description: 'On call' })
      t.strictSame(((await world.get('api/v1/teams/ops')) as { users: string[] }).users, ['anna'])
    },
  )

  await t.test('an unknown user of a new team is named at the field', async t => {
    const page = await open(t, 'teams/new')
    await page.getByLabel('Name', { exact: true }).fill('dev')
    await page.locator('[name=users]').fill('anna, carl')
    await click(page, 'Create')
    await page.getByText('There is no user named carl.').waitFor()
    t.equal(await page.locator('[name=users]').getAttribute('aria-invalid'), 'true')
  })

  await t.test('an admin sees a lock, and lifts it', async t => {
    const page = await open(t, `users/${anna.id}`)
    const { request } = (await world.open(t)).context()
    const signIn = async (password: string) =>
      (
        await request.post(`${url}/api/v1/session`, { data: { username: 'anna', password } })
      ).status()
    for (const password of ['wrong', 'wrong again']) await signIn(password)
    t.equal(await signIn(PASSWORD), 429)
    await page.getByRole('row', { name: /anna.*locked: wrong passwords/ }).waitFor()
    await click(page, 'Lift the lock')
    await page.getByRole('button', { name: 'Lift the lock' }).waitFor({ state: 'detached' })
    t.equal(await signIn(PASSWORD), 200)
  })

  await t.test('a test to a receiver that never answers is one attempt with a result', async t => {
    let requestCount = 0
    const silent = createServer(() => requestCount++).listen(0, '127.0.0.1')
    t.teardown(() => silent.close().closeAllConnections())
    await once(silent, 'listening')
    const target = `http://127.0.0.1:${(silent.address() as AddressInfo).port}/`
    const { id } = await world.post('api/v1/webhooks', { url: target, actions: ['vrf.*'] })
    const page = await open(t, `webhooks/${id}`)
    await click(page, 'Send a test')
    const row = page.locator('.deliveries li')
    t.match(await row.textContent(), /^Test.*no whole answer within 10 s/)
    t.equal(requestCount, 1)
  })

  await t.test(
    "a webhook's panel follows its deliveries, and notices another admin's edit",
    async t => {
      const receiver = await new WebhookReceiver().open()
      t.teardown(() => receiver.close())
      receiver.statusOf = nth => (nth === 0 ? 500 : 200)
      const { id } = await world.post('api/v1/webhooks', { url: receiver.url })
      const page = await open(t, `webhooks/${id}`)
      await page.getByText('No deliveries yet.').waitFor()
      await page.getByLabel('Description').fill('Mine')
      await world.post('api/v1/networks', { cidr: '10.1.0.0/24' })
      const rows = page.locator('.deliveries li')
      await rows.nth(1).waitFor()
      t.match(await rows.allTextContents(), [/^network_created.*attempt 2.*200/, /attempt 1.*500/])
      await world.patch(`api/v1/webhooks/${id}`, { description: 'Theirs' })
      await click(page, 'Save')
      await page.getByText(CONFLICT).waitFor()
      t.has(await world.get(`api/v1/webhooks/${id}`), { description: 'Theirs' })
    },
  )

  await t.test(
    "a user's tokens and webhooks can be reached, and her deletion names the webhooks",
    async t => {
      const { request } = (await world.openAs(t, 'ben')).context()
      const target = 'http://127.0.0.1:9/of-ben'
      await request.post(`${url}/api/v1/webhooks`, { data: { url: target, actions: ['vrf.*'] } })
      await request.post(`${url}/api/v1/tokens`, { data: { description: 'Script of Ben' } })
      const page = await open(t, `users/${ben.id}`)
      await page.getByRole('link', { name: 'Tokens of ben' }).click()
      await page.getByRole('link', { name: 'Script of Ben' }).click()
      await click(page, 'Revoke token')
      await page.getByLabel('Type Script of Ben').fill('Script of Ben')
      await page.keyboard.press('Enter')
      await page.getByText('ben has no API tokens.').waitFor()
      await page.goto(`${url}/ui/settings/users/${ben.id}`)
      await page.getByRole('link', { name: 'Webhooks of ben' }).click()
      await page.getByRole('row', { name: /of-ben.* ben$/ }).waitFor()
      await page.goBack()
      await click(page, 'Delete user')
      await page.getByText(`also deletes 1 webhook: ${target}`).waitFor()
      await page.getByLabel('Type ben').fill('ben')
      await click(page, 'Delete user')
      await page.locator('.panel').waitFor({ state: 'detached' })
      t.notMatch(JSON.stringify(await world.get('api/v1/webhooks')), /of-ben/)
    },
  )
})
