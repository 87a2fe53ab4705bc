// The table of addresses across networks.
import { readFileSync } from 'node:fs'
import type { Page } from 'playwright-core'
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser } from './world.js'

const V6 = '2001:db8:aaaa:bbbb:cccc:dddd:eeee:ffff'

const addressesOf = (page: Page) => page.locator('tbody td:first-child').allInnerTexts()
const counted = (page: Page, name: string) =>
  page.getByRole('heading', { name, exact: true }).waitFor()
const filter = (page: Page, label: string) => page.getByLabel(label, { exact: true })

t.test('the table of addresses', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  await world.post('api/v1/vrfs', { name: 'lab' })
  const { id } = await world.post('api/v1/networks', { cidr: '10.0.0.0/22' })
  await world.post('api/v1/networks', { cidr: '2001:db8:aaaa:bbbb::/64', vrf: 'lab' })
  const steps = Array.from({ length: 300 }, (_, n) => ({
    allocate: { network_id: id, hostname: `host-${n}` },
  }))
  await world.post('api/v1/transactions', { steps })
  const details = { hostname: 'api', assigned_to: 'Zoe', custom_fields: { rack: 'R1' } }
  await world.post('api/v1/allocations', { ip: V6, vrf: 'lab', ...details })
  await world.post('api/v1/reservations', { cidr: '10.0.3.7', assigned_to: 'zoe' })

  t.test('scrolls to its last row, and cuts no address on a phone', async t => {
    const page = await world.openAs(t, 'admin', 'addresses', {
      viewport: { width: 390, height: 800 },
    })
    await counted(page, '302 addresses')
    t.ok((await addressesOf(page)).length < 50, 'only the rows in view exist')
    for (const rows of [100, 200, 300, 302]) {
      await page.waitForSelector(`tbody[style*="height: ${rows * 44}px"]`)
      await page.locator('.table-scroll').evaluate(list => list.scrollTo(0, list.scrollHeight))
    }
    const link = page.getByRole('link', { name: V6 })
    const [text, cell] = [await link.boundingBox(), await link.locator('..').boundingBox()]
    t.ok(text && cell && text.x + text.width <= Math.min(390, cell.x + cell.width))
    await link.click()
    t.match(page.url(), `networks/net-2?a=${V6}`)
  })

  t.test('keeps filter, sort and columns in the URL, and exports that view', async t => {
    const page = await world.openAs(t, 'admin', 'addresses?columns=owner')
    await filter(page, 'Owner').fill('zoe')
    await counted(page, '2 addresses')
    await page.getByRole('button', { name: 'Owner' }).press('Enter')
    await page.waitForURL(/sort=owner/)
    await page.getByRole('button', { name: 'Owner' }).press('Enter')
    await page.getByRole('button', { name: 'Columns' }).click()
    await page.getByRole('menuitemcheckbox', { name: 'rack' }).click()
    await page.reload()
    await page.getByRole('cell', { name: 'R1' }).waitFor()
    t.same(await addressesOf(page), [V6, '10.0.3.7'])
    const download = page.waitForEvent('download')
    await page.getByRole('link', { name: 'Export as CSV' }).click()
    const file = readFileSync(await (await download).path(), 'utf8')
    const lines = ['ip,end_ip,owner,custom_fields.rack', `${V6},,Zoe,R1`, '10.0.3.7,,zoe,']
    t.same(file.trim().split('\r\n'), lines)
    await filter(page, 'Network').fill('10.0.0')
    t.match(await page.getByRole('alert').textContent(), '10.0.0')
  })

  t.test('edits many, asks before it releases, and shows what others change', async t => {
    const page = await world.openAs(t, 'admin', 'addresses?owner=zoe')
    const bar = page.getByRole('region', { name: 'Selection' })
    const selectAll = page.getByRole('checkbox', { name: 'Select the loaded rows' })
    await selectAll.click()
    await bar.getByRole('button', { name: 'Edit' }).click()
    await bar.getByRole('textbox', { name: 'Description' }).fill('moved')
    await bar.getByRole('button', { name: 'Preview' }).click()
    await bar.getByRole('button', { name: 'Change 2' }).click()
    await page.getByRole('cell', { name: 'moved' }).nth(1).waitFor()
    await world.post('api/v1/allocations', { network_id: id, assigned_to: 'Zoe' })
    await counted(page, '3 addresses')
    await selectAll.click()
    await bar.getByRole('button', { name: 'Release 2' }).click()
    await bar.getByText('Release these 2 addresses?').waitFor()
    t.match(await world.get('api/v1/addresses?owner=zoe'), { total: 3 })
    await bar.getByRole('button', { name: 'Release', exact: true }).click()
    await counted(page, 'One address')
    t.same(await addressesOf(page), ['10.0.3.7'], 'the reservation stays')
  })
})
