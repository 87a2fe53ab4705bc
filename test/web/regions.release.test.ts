// Tests countries, regions (a country's /24 networks) and public links in the console, with a real browser and node.
import type { Test } from 'tap'
import { t } from '../support/tap.js'
import { until } from '../system/until.js'
import { BrowserFixture, noBrowser } from './world.js'

t.test('countries and regions in the web console', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const open = (t: Test, path: string) => world.openAs(t, 'admin', path)
  await t.test('a country gets its part of 10.0.0.0/8', async t => {
    const page = await open(t, 'places/new')
    await page.getByLabel('Code').fill('de')
    await page.getByLabel('Name', { exact: true }).fill('Germany')
    // X is the second octet in 10.X.Y.0/24. The first attempt overlaps other countries, so it is refused.
    await page.getByLabel('First X').fill('1')
    await page.getByLabel('Last X').fill('239')
    await page.keyboard.press('Enter')
    await page.locator('.panel .wrong-word, .panel [aria-invalid=true]').first().waitFor()
    await page.getByLabel('First X').fill('228')
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: 'Take 10.228.0.0/24' }).waitFor()
  })

  const region = { country_code: 'DE', region_name: 'Frankfurt' }
  const { region_id: id, cidr } = await world.post('ipam/regions', region)

  await t.test('a region is reserved, and created later', async t => {
    const page = await open(t, 'places/DE')
    await page.getByLabel('Name of the next region').fill('Hamburg')
    await page.getByRole('button', { name: 'Reserve' }).click()
    await page.getByRole('button', { name: 'Create region' }).click()
    await page.getByLabel('Name', { exact: true }).press('Enter')
    await page.getByRole('heading', { name: 'Reserved' }).waitFor({ state: 'detached' })
    const found = await world.get('ipam/regions?country_code=DE&region_name=Hamburg')
    t.match(found, { results: [{ region_name: 'Hamburg' }] })
  })

  await t.test('a comment is added and saved', async t => {
    const page = await open(t, `places/DE/${id}`)
    await page.getByLabel('New comment').fill('Rack A4 moves on Friday.')
    await page.keyboard.press('Enter')
    const comments = page.getByRole('region', { name: 'Comments' })
    await comments.getByText('Rack A4 moves on Friday.').waitFor()
    t.match(await world.get(`ipam/regions/${id}/comments`), {
      results: [{ created_by: 'admin' }],
    })
  })

  await t.test('a subscribed user is notified when a region fills up', async t => {
    const page = await open(t, `places/DE/${id}`)
    await page.getByRole('button', { name: 'Set usage alert' }).click()
    await page.getByLabel('Usage threshold').fill('1')
    await page.keyboard.press('Enter')
    await page.getByText('You get an alert at 1 % usage.').waitFor()
    for (let n = 1; n <= 4; n++)
      await world.post('ipam/hosts', { region_id: id, hostname: `web-${n}` })
    const unreadPath = 'ipam/notifications/unread'
    await until('the notification arrives', async () => {
      return ((await world.get(unreadPath)) as { unread_count: number }).unread_count > 0
    })
    await page.goto(`${world.daemon.url}/ui/overview`)
    const notifications = page.getByRole('region', { name: 'For you' })
    await notifications.getByText(String(cidr)).waitFor()
    await notifications.getByRole('button', { name: 'Seen' }).click()
    await notifications.waitFor({ state: 'detached' })
  })

  await t.test('a public link shows a region without a sign-in, until it is revoked', async t => {
    const page = await open(t, `places/DE/${id}`)
    await page.getByRole('button', { name: 'Create public link' }).click()
    const link = String(await page.getByRole('figure', { name: 'Link' }).textContent()).trim()
    const guest = await world.open(t)
    await guest.goto(link)
    await guest.getByRole('heading', { name: 'Frankfurt' }).waitFor()
    await guest.getByText(String(cidr)).waitFor()
    t.equal(await guest.getByLabel('Password').count(), 0)

    await page.goto(`${world.daemon.url}/ui/settings/links`)
    await page.getByRole('link', { name: 'Frankfurt' }).click()
    await page.getByRole('button', { name: 'Revoke' }).click()
    await page.getByText('The link stops working').waitFor()
    await page.getByRole('button', { name: 'Revoke' }).click()
    await page.getByText('No public links.').waitFor()
    await guest.reload()
    await guest.getByText('This link has expired or was revoked.').waitFor()
  })

  await t.test('a region is renamed, and retiring it requires typing its name', async t => {
    const page = await open(t, `places/DE/${id}`)
    const panel = page.getByRole('complementary')
    await panel.getByRole('button', { name: 'Edit' }).click()
    await panel.getByLabel('Name', { exact: true }).fill('Frankfurt West')
    await panel.getByLabel('Owner').fill('Mara')
    await page.keyboard.press('Enter')
    await page.getByRole('complementary', { name: 'Frankfurt West' }).waitFor()
    const path = `ipam/regions/${id}`
    t.match(await world.get(path), { region_name: 'Frankfurt West', owner: 'Mara' })

    await panel.getByRole('button', { name: 'Edit' }).click()
    await panel.getByRole('button', { name: 'Retire region and addresses' }).click()
    const field = panel.getByLabel('Type Frankfurt West')
    await panel.getByLabel('Why').fill('The data centre closes.')
    await field.fill('Frankfurt')
    await field.press('Enter')
    await panel.getByText('Must match Frankfurt West.').waitFor()
    t.match(await world.get(path), { region_name: 'Frankfurt West' })
    await field.fill('Frankfurt West')
    await field.press('Enter')
    await page.getByText(`${cidr} deleted.`).waitFor()
    t.match(await world.get('ipam/regions?country_code=DE'), { results: { length: 1 } })
  })
})
