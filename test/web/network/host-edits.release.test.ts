// The panel in which a host is edited, and the network's page on small screens.
import type { Page } from 'playwright-core'
import { t } from '../../support/tap.js'
import { BrowserFixture, noBrowser } from '../world.js'

const panel = (page: Page) => page.locator('.panel')
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const field = (page: Page, name: string) => panel(page).getByLabel(name, { exact: true })

t.test("a network's page", { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const { id } = await world.post('api/v1/networks', { cidr: '10.0.0.0/24', gateway: '10.0.0.1' })
  const allocate = (ip: string, fields: object) =>
    world.post('api/v1/allocations', { ip, ...fields })

  await t.test('a corrected MAC address is no conflict, nor is its undo', async t => {
    const [wrong, right] = ['02:00:00:00:00:01', '02:00:00:00:00:02']
    const host = await allocate('10.0.0.5', { mac_address: wrong })
    const conflicts = () => world.get('api/v1/allocations?conflict=true')
    const stored = () => world.get(`api/v1/allocations/${host.id}`)
    const page = await world.openAs(t, 'admin', `networks/${id}?a=10.0.0.5`)
    await panel(page).getByRole('button', { name: 'Edit' }).click()
    await field(page, 'MAC').fill('02:00')
    await button(page, 'Save').click()
    t.notMatch(await panel(page).getByRole('alert').textContent(), /steps|mac_address/)
    await field(page, 'MAC').fill(right)
    await button(page, 'Save').click()
    const undo = page.locator('.notice').getByRole('button', { name: 'Undo' })
    await undo.waitFor()
    t.match(await stored(), { mac_address: right })
    t.same(await conflicts(), [])
    await panel(page).locator('.history ins').getByText(right).waitFor()
    t.equal(await panel(page).getByText('changed it').count(), 1)
    await undo.click()
    await page.locator('.notice').getByText('Reverted').waitFor()
    t.match(await stored(), { mac_address: wrong })
    t.same(await conflicts(), [])
  })

  await t.test('the form keeps its input when another host takes the address', async t => {
    const old = await allocate('10.0.0.6', { hostname: 'old' })
    const page = await world.openAs(t, 'admin', `networks/${id}?a=10.0.0.6`)
    await panel(page).getByRole('button', { name: 'Edit' }).click()
    await field(page, 'Description').fill('typed')
    await world.delete(`api/v1/allocations/${old.id}`)
    const next = await allocate('10.0.0.6', { hostname: 'next' })
    await page.locator('.list-row').getByText('next', { exact: true }).waitFor()
    await panel(page).getByText('This host was released').waitFor()
    t.equal(await field(page, 'Description').inputValue(), 'typed')
    await button(page, 'Save').click()
    await button(page, 'Cancel').click()
    await panel(page).locator('.panel-name').getByText('next').waitFor()
    t.match(await world.get(`api/v1/allocations/${next.id}`), { description: null })
  })

  await t.test('no German label breaks within a word', async t => {
    await allocate('10.0.0.7', { hostname: 'printer', description: 'Second floor' })
    const options = { locale: 'de-DE', viewport: { width: 1366, height: 768 } }
    const page = await world.openAs(t, 'admin', `networks/${id}?a=10.0.0.7`, options)
    const heightOf = async (label: string) =>
      (await panel(page).locator('dt').getByText(label).boundingBox())?.height
    t.equal(await heightOf('Beschreibung'), await heightOf('Zustand'))
  })

  await t.test('the grid has room on a low screen', async t => {
    for (const viewport of [
      { width: 844, height: 390 },
      { width: 320, height: 568 },
    ]) {
      const page = await world.openAs(t, 'admin', `networks/${id}?view=grid`, { viewport })
      await page.locator('.grid-scroll .cell').first().waitFor()
      await page.locator('.network-head').hover()
      await page.mouse.wheel(0, viewport.height)
      await page.waitForFunction("document.querySelector('.network-page').scrollTop > 0")
      const legend = page.locator('.legend')
      const needed = await legend.evaluate(one => one.scrollHeight)
      t.ok(needed <= ((await legend.boundingBox())?.height ?? 0) + 1, 'the legend keeps its height')
      const box = await page.locator('.grid-half').boundingBox()
      t.ok((box?.height ?? 0) >= 250, `${viewport.width}: ${box?.height}`)
    }
  })
})
