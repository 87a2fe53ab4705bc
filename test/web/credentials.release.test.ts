// The console and changing access: forms that others edit meanwhile, a sign-out that fails, and a change of user or role.
import type { Page } from 'playwright-core'
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

t.test('the console when access changes', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const addUser = async (username: string, role: string) => {
    const user = { username, email: `${username}@example.com`, password: PASSWORD, role }
    return `api/users/${(await world.post('api/users', user)).id}`
  }
  for (const name of ['anna', 'ben', 'carl']) await addUser(name, 'member')
  await world.post('api/v1/networks', { cidr: '10.77.0.0/24', description: 'only for admins' })

  await t.test(
    "a team's form and its Undo bring back nobody whom another admin removed",
    async t => {
      const team = { name: 'ops', users: ['anna', 'ben'], groups: ['a;b', 'former'] }
      const { id } = await world.post('api/v1/teams', team)
      const path = `api/v1/teams/${id}`
      const page = await world.openAs(t, 'admin', `settings/teams/${id}`)
      await page.getByLabel('Description').fill('Operations')
      await world.patch(path, { users: ['anna'], groups: ['a;b'] })
      await button(page, 'Save').click()
      await page.getByText('Someone changed this item after you opened').waitFor()
      await button(page, 'Save').click()
      await page.getByRole('cell', { name: 'Operations' }).waitFor()
      const stored = async () => {
        const { description, users, groups } = (await world.get(path)) as Record<string, unknown>
        return [description, users, groups]
      }
      t.strictSame(await stored(), ['Operations', ['anna'], ['a;b']])

      await page.getByRole('link', { name: 'ops' }).click()
      await page.getByRole('textbox', { name: 'Users' }).fill('anna, carl')
      await world.patch(path, { users: ['ben'], description: 'Renamed' })
      await button(page, 'Save').click()
      await page.getByText('Someone changed this item after you opened').waitFor()
      await button(page, 'Save').click()
      await page.getByRole('cell', { name: 'ben, carl' }).waitFor()
      t.strictSame(await stored(), ['Renamed', ['ben', 'carl'], ['a;b']], 'only carl was added')

      await world.patch(path, { users: ['carl'], groups: [] })
      await button(page, 'Undo').click()
      await page.getByText('The undo has a conflict').waitFor()
      t.strictSame(await stored(), ['Renamed', ['carl'], []], 'the undo has changed nothing')
    },
  )

  await t.test("a user's form and its Undo give back no role that another admin took", async t => {
    const path = await addUser('dora', 'admin')
    const page = await world.openAs(t, 'admin', path.replace('api', 'settings'))
    await page.getByLabel('Role').selectOption('manager')
    await button(page, 'Save').click()
    await button(page, 'Undo').waitFor()
    await page.getByRole('row', { name: /dora.*Manager/ }).waitFor()
    await world.put(path, { role: 'member' })
    await button(page, 'Undo').click()
    await page.getByText('The undo has a conflict').waitFor()
    await page.keyboard.press('Escape')
    await page.getByRole('row', { name: /dora.*Member/i }).waitFor()
    await page.locator('input[name=email]').fill('dora@example.org')
    await button(page, 'Save').click()
    await page.getByText('dora@example.org').waitFor()
    t.match(await world.get(path), { role: 'member' })
  })

  await t.test(
    "the next user sees nothing of the former, and sends none of the former's writes",
    async t => {
      const path = await addUser('erik', 'admin')
      await addUser('fritz', 'manager')
      const page = await world.openAs(t, 'erik', 'settings/users')
      await page.getByText('anna@example.com').waitFor()
      await page.getByRole('link', { name: 'Tags', exact: true }).click()
      await button(page, 'New tag').click()
      await page.getByRole('textbox', { name: 'Name' }).fill('of-erik')
      await page.context().clearCookies()
      await page.keyboard.press('Enter')
      const dialog = page.getByRole('dialog')
      await dialog.getByLabel('User name').fill('fritz')
      await dialog.getByLabel('Password').fill(PASSWORD)
      await Promise.all([page.waitForEvent('load'), page.keyboard.press('Enter')])
      await button(page, 'fritz').waitFor()
      await page.goBack()
      await page.goBack()
      await page.waitForURL('**/settings/users')
      t.notMatch(await page.locator('body').textContent(), 'anna@example.com')
      t.notMatch(JSON.stringify(await world.get('api/tags')), 'of-erik')
      await world.delete(path)
    },
  )

  await t.test('an admin who is lowered loses the list of users and its buttons', async t => {
    const path = await addUser('gina', 'admin')
    const page = await world.openAs(t, 'gina', 'settings/users')
    await page.getByText('anna@example.com').waitFor()
    await Promise.all([page.waitForEvent('load'), world.put(path, { role: 'user' })])
    await button(page, 'gina').waitFor()
    t.notMatch(await page.locator('body').textContent(), /anna@example.com|Invite/)
  })

  await t.test(
    'a sign-out that reaches no node hides the page, and is completed later',
    async t => {
      await addUser('hans', 'manager')
      const page = await world.openAs(t, 'hans')
      await page.getByText('10.77.0.0/24').first().waitFor()
      const cookies = await page.context().cookies()
      await page.route('**/api/v1/session', route => route.fulfill({ status: 502 }))
      await button(page, 'hans').click()
      await page.getByRole('menuitem', { name: 'Sign out' }).click()
      await page.getByText('Signing out').waitFor()
      t.notMatch(await page.locator('body').textContent(), '10.77.0.0')
      const context = page.context()
      await page.close()

      const later = await context.newPage()
      await later.goto(`${world.daemon.url}/ui/`)
      await later.getByLabel('User name').waitFor()
      t.equal(await later.getByText('could not revoke').count(), 0)
      await context.addCookies(cookies)
      const answer = await context.request.get(`${world.daemon.url}/api/v1/networks`)
      t.equal(answer.status(), 401, 'the session is revoked')
    },
  )
})
