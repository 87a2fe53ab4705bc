// Tests that a row of History is what its Undo button undoes, and that the console reports what the node did.
import type { Page } from 'playwright-core'
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { BrowserFixture, noBrowser } from './world.js'

const UNDO = /(?<!\/dry-run)\/api\/v1\/actions\/\d+\/undo$/

t.test('undoing an action in History', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  for (const octet of [1, 2, 3, 4, 5, 6])
    await world.post('api/v1/networks', { cidr: `10.${octet}.0.0/24` })
  const page: Page = await world.openAs(t, 'admin')
  const panel = page.getByRole('complementary')
  const dialog = page.getByRole('dialog')
  const notice = page.locator('.notice')

  /** Sends one request, which joins the others with the same `actionId`. */
  const allocate = async (ip: string, hostname: string, actionId?: string): Promise<string> => {
    const response = await page.request.post(`${world.daemon.url}/api/v1/allocations`, {
      data: { ip, hostname },
      headers: actionId === undefined ? {} : { 'IPAM-Action-Id': actionId },
    })
    return (await response.json()).id
  }
  const hostsIn = async (cidr: string): Promise<string[]> => {
    const found = await world.get(`api/v1/allocations?network_id=${cidr}`)
    return (found as { hostname: string }[]).map(({ hostname }) => hostname).sort()
  }
  const openRow = async (name: string, query = ''): Promise<void> => {
    await page.goto(`${world.daemon.url}/ui/history${query}`)
    await page.locator('.row-link', { hasText: name }).first().click()
  }
  const clickUndo = (): Promise<void> => panel.getByRole('button', { name: 'Undo' }).click()

  await t.test('requests that follow each other at once are undone separately', async t => {
    await allocate('10.1.0.1', 'mistake')
    await allocate('10.1.0.2', 'prod-db')
    await allocate('10.1.0.3', 'prod-fw')
    await openRow('mistake')
    await clickUndo()
    await notice.getByText('Undone. Released 1 address.').waitFor()
    t.strictSame(await hostsIn('10.1.0.0/24'), ['prod-db', 'prod-fw'])
    await panel.getByRole('button', { name: 'Undo' }).waitFor({ state: 'detached' })
  })

  await t.test('a conflict undoes nothing, until the user chooses the rest', async t => {
    const first = await allocate('10.2.0.1', 'vm-1', 'pipeline-1')
    await allocate('10.2.0.2', 'vm-2', 'pipeline-1')
    await allocate('10.2.0.3', 'vm-3', 'pipeline-1')
    await world.patch(`api/v1/allocations/${first}`, { assigned_to: 'ops' })
    await openRow('allocated 3 addresses')
    await clickUndo()
    await dialog.getByText('This releases 2 addresses.').waitFor()
    t.match(await dialog.getByRole('listitem').allInnerTexts(), [/^10\.2\.0\.1: .*changed/])
    t.strictSame(await accessibilityViolations(page), [])
    await page.keyboard.press('Escape')
    await dialog.waitFor({ state: 'hidden' })
    t.strictSame(await hostsIn('10.2.0.0/24'), ['vm-1', 'vm-2', 'vm-3'])
    await clickUndo()
    await dialog.getByRole('button', { name: 'Undo the rest' }).click()
    await notice.getByText('Undone. Released 2 addresses. One object was skipped.').waitFor()
    t.strictSame(await hostsIn('10.2.0.0/24'), ['vm-1'])
  })

  await t.test('a filtered row shows and counts its whole import, and leads to it', async t => {
    const rows = Array.from({ length: 20 }, (_, index) => `10.4.0.${index + 1},prod-${index}`)
    const buffer = Buffer.from(['IP Address,Hostname', '10.3.0.5,lab-test', ...rows].join('\n'))
    const planned = await page.request.post(`${world.daemon.url}/api/v1/imports`, {
      multipart: { file: { name: 'hosts.csv', mimeType: 'text/csv', buffer } },
    })
    const { id } = await planned.json()
    await world.post(`api/v1/imports/${id}/apply`, {})
    await page.goto(`${world.daemon.url}/ui/overview`)
    await page.getByRole('link', { name: 'hosts.csv' }).click()
    await page.getByRole('button', { name: 'Undo' }).waitFor()
    t.match(page.url(), `import/${id}`)
    await openRow('imported hosts.csv (21 rows)', '?network=10.3.0.0/24')
    await panel.getByRole('link', { name: '10.4.0.20' }).waitFor()
    await panel.getByRole('link', { name: 'Open the import' }).waitFor()
    await clickUndo()
    await dialog.getByText('This releases 21 addresses.').waitFor()
    t.equal((await hostsIn('10.4.0.0/24')).length, 20)
    await dialog.getByRole('button', { name: 'Undo' }).click()
    await page.getByText('The import was undone.').waitFor()
    t.strictSame(await hostsIn('10.4.0.0/24'), [])
  })

  await t.test('an action grows in its row and its panel, below a newer one', async t => {
    await allocate('10.5.0.1', 'slow-1', 'pipeline-2')
    await allocate('10.5.0.9', 'between')
    await openRow('slow-1')
    await allocate('10.5.0.2', 'slow-2', 'pipeline-2')
    await panel.getByRole('link', { name: '10.5.0.2' }).waitFor()
    t.match(await page.locator('.row-link').allInnerTexts(), [/between/, 'allocated 2 addresses'])
  })

  await t.test('a lost answer is reported as an unknown outcome', async t => {
    await allocate('10.6.0.1', 'lost')
    await page.route(UNDO, async route => {
      await route.fetch()
      await route.abort()
    })
    await openRow('lost')
    await clickUndo()
    await dialog.getByText('The action is being undone').waitFor()
    await dialog.getByRole('button', { name: 'Close' }).click()
    await notice.getByText('It may have been applied').waitFor()
    await page.unrouteAll({ behavior: 'wait' })
    t.strictSame(await hostsIn('10.6.0.0/24'), [])
  })

  await t.test('an interrupted undo says what it did, and is continued', async t => {
    await allocate('10.6.0.2', 'last')
    const json = {
      state: 'interrupted',
      counts: { released: { allocation: 200 }, restored: {}, reverted: {}, deleted: {} },
      remaining_count: 1,
    }
    await page.route(UNDO, route => route.fulfill({ json }), { times: 1 })
    await openRow('last')
    await clickUndo()
    await dialog.getByText('Released 200 addresses.').waitFor()
    await dialog.getByText('The change to one object remains to be undone.').waitFor()
    await dialog.getByRole('button', { name: 'Continue' }).click()
    await notice.getByText('Undone. Released 201 addresses.').waitFor()
    t.strictSame(await hostsIn('10.6.0.0/24'), [])
  })

  await t.test('older pages load on scrolling, and a link opens an unloaded action', async t => {
    for (let octet = 10; octet < 70; octet++) await allocate(`10.6.0.${octet}`, `many-${octet}`)
    await openRow('many-69')
    await page.locator('.list-end').scrollIntoViewIfNeeded()
    const oldest = page.locator('.row-link', { hasText: 'created network 10.1.0.0/24' })
    const link = String(await oldest.getAttribute('href'))
    t.equal(await page.locator('.row-link', { hasText: 'many-' }).count(), 60)
    await page.goto(`${world.daemon.url}/ui/history${link.slice(link.indexOf('?'))}`)
    await page.getByRole('complementary', { name: '10.1.0.0/24' }).waitFor()
  })
})
