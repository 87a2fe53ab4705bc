// Tests the web console's settings pages, in a real browser against a real node.
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import type { Test } from 'tap'
import { t } from '../support/tap.js'
import { WebhookReceiver } from '../support/webhook-receiver.js'
import { BrowserFixture, noBrowser } from './world.js'

const run = promisify(execFile)

t.test('the settings in the web console', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const open = (t: Test, path: string) => world.openAs(t, 'admin', path)
  await world.post('api/v1/networks', { cidr: '10.90.0.0/24', description: 'Lab' })

  await t.test('an invited user can sign in and change the generated password', async t => {
    const page = await open(t, 'settings/users/new')
    await page.getByLabel('User name').fill('olga')
    await page.getByLabel('E-mail').fill('olga@example.com')
    await page.keyboard.press('Enter')
    const invitation = String(await page.getByRole('figure', { name: 'Invitation' }).textContent())
    const password = /Password: (\S+)/.exec(invitation)?.[1] ?? ''
    const guest = await world.open(t)
    await guest.goto(/^\S+/.exec(invitation)?.[0] ?? '')
    await guest.getByLabel('User name').fill('olga')
    await guest.getByLabel('Password').fill(password)
    await guest.keyboard.press('Enter')
    await guest.getByRole('link', { name: '10.90.0.0/24' }).waitFor()
    t.equal(
      await guest.getByRole('link', { name: 'Import, export' }).count(),
      0,
      'a read-only user has no link to the import',
    )

    await guest.goto(`${world.daemon.url}/ui/settings/you`)
    const newPassword = 'a password of my own choice'
    await guest.getByLabel('Old password').fill(password)
    await guest.getByLabel('New password').fill(newPassword)
    await guest.getByLabel('Confirm').fill(newPassword)
    await guest.keyboard.press('Enter')
    await guest.getByText('Password changed.').waitFor()
    await guest.getByRole('link', { name: 'Networks' }).click()
    await guest.getByRole('link', { name: '10.90.0.0/24' }).waitFor()
    t.equal(await guest.getByLabel('Password').count(), 0, 'the user stays signed in')
  })

  await t.test('a validation error from the node is shown at its field', async t => {
    const page = await open(t, 'settings/users/new')
    await page.getByLabel('User name').fill('not a name')
    await page.getByLabel('E-mail').fill('olga@example.com')
    await page.keyboard.press('Enter')
    const field = page.getByLabel('User name')
    await page.locator('[aria-invalid]').first().waitFor()
    t.equal(await field.getAttribute('aria-invalid'), 'true')
    t.equal(await field.inputValue(), 'not a name', 'the input is kept')
  })

  await t.test('the snippets of a new token run as copied', async t => {
    const page = await open(t, 'settings/tokens/new')
    await page.getByLabel('Purpose').fill('Ansible')
    await page.keyboard.press('Enter')
    const snippet = async (name: string) => {
      const button = page.getByRole('button', { name: `Copy: ${name}` })
      await button.click()
      await button.getByText('✓').waitFor()
      return String(await page.evaluate('navigator.clipboard.readText()'))
    }
    t.match((await run('sh', ['-c', await snippet('curl')])).stdout, /"cidr":"10\.90\.0\.0\/24"/)
    const { stdout } = await run('python3', ['-c', await snippet('Python')])
    t.match(stdout, /net-\d+ 10\.90\.0\.0\/24 Lab/)
  })

  await t.test('a deleted tag is restored by Undo', async t => {
    const page = await open(t, 'settings/tags/new')
    await page.getByLabel('Name', { exact: true }).fill('production')
    await page.keyboard.press('Enter')
    await page.getByRole('link', { name: 'production' }).click()
    await page.getByRole('button', { name: 'Delete' }).click()
    await page.getByText('Networks and addresses keep the tag.').waitFor()
    await page.getByRole('button', { name: 'Delete' }).click()
    await page.getByText('production deleted.').waitFor()
    t.match(await world.get('api/tags'), { data: { length: 0 } })
    await page.getByRole('button', { name: 'Undo' }).click()
    await page.getByRole('link', { name: 'production' }).waitFor()
  })

  await t.test('an edit of a custom field is taken back by Undo', async t => {
    const field = { entity_type: 'ip', field_name: 'rack', field_type: 'text' }
    await world.post('api/custom-fields', field)
    const page = await open(t, 'settings/fields')
    await page.getByRole('link', { name: 'rack' }).click()
    await page.getByLabel('Name', { exact: true }).fill('shelf')
    await page.keyboard.press('Enter')
    await page.getByRole('link', { name: 'shelf' }).waitFor()
    await page.getByRole('button', { name: 'Undo' }).click()
    await page.getByRole('link', { name: 'rack' }).waitFor()
    t.match(await world.get('api/custom-fields'), { data: [field] })
  })

  await t.test('a webhook is created and receives a test event', async t => {
    const receiver = await new WebhookReceiver().open()
    t.teardown(() => receiver.close())
    const page = await open(t, 'settings/webhooks/new-for-regions')
    await page.getByRole('textbox', { name: 'URL' }).fill(`${receiver.url}/hook`)
    await page.getByRole('button', { name: 'Create' }).click()
    receiver.secrets.set(
      '/hook',
      String(await page.getByRole('figure', { name: 'Key' }).textContent()).trim(),
    )
    await page.getByRole('button', { name: 'Done' }).click()
    await page.getByRole('button', { name: 'Send a test' }).click()
    await page.getByText(/Delivered: 200/).waitFor()
    t.match(receiver.received, [{ event: 'test', signatureIsGood: true }])
  })

  await t.test('all pages of a paginated list are shown', async t => {
    const page = await open(t, 'settings/webhooks')
    const [hook] = ((await world.get('ipam/webhooks')) as { webhooks: object[] }).webhooks
    // A user may create only 20 webhooks an hour, so mock the pages instead.
    await page.route('**/ipam/webhooks?all=true*', route => {
      const pageNumber = Number(new URL(route.request().url()).searchParams.get('page'))
      const webhooks = [
        { ...hook, webhook_id: `${pageNumber}`, webhook_url: `http://page-${pageNumber}/` },
      ]
      return route.fulfill({ json: { webhooks, pagination: { has_next: pageNumber < 3 } } })
    })
    await page.reload()
    await page.getByText('page-3').waitFor()
    t.equal(await page.getByText(/page-\d/).count(), 3)
  })
})
