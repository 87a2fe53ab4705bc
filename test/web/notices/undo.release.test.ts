// The Undo of a notice takes back exactly what the click did, and never what somebody else has done since.

import type { Page } from 'playwright-core'
import { t } from '../../support/tap.js'
import { confirmUndo } from '../undo-response.js'
import { BrowserFixture, noBrowser } from '../world.js'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const undoButton = (page: Page) => page.locator('.notice').getByRole('button', { name: 'Undo' })

t.test('the Undo of a notice', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const page = await world.openAs(t, 'admin')
  const visit = (path: string) => page.goto(`${world.daemon.url}/ui/${path}`)
  const block = { prefix_length: 30, allocated_to: 'ben' }
  const blocks = () => world.get('api/v1/allocations?ip=10.99.0.0')
  const expectRefusedUndo = async (): Promise<void> => {
    await undoButton(page).click()
    await page.getByRole('dialog', { name: 'The undo has a conflict' }).waitFor()
    await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click()
  }

  await t.test('keeps a new pool from which somebody else has allocated', async t => {
    await visit('pools/new')
    await page.getByLabel('Name', { exact: true }).fill('links')
    await page.locator('[name=cidr]').fill('10.99.0.0/24')
    await page.keyboard.press('Enter')
    await undoButton(page).waitFor()
    await world.post('api/v1/ip-pools/links/allocate', block)
    await expectRefusedUndo()
    t.match(await blocks(), [{ status: 'allocated', assigned_to: 'ben' }])
  })

  await t.test('keeps a block that somebody else has taken again', async t => {
    const release = () =>
      world.post('api/v1/ip-pools/links/release', { allocated_cidr: '10.99.0.0/30' })
    await release()
    await visit('pools/ip/links')
    await page.getByLabel('Size').selectOption('30')
    await button(page, 'Take 10.99.0.0/30').first().click()
    await undoButton(page).waitFor()
    await release()
    await world.post('api/v1/ip-pools/links/allocate', block)
    await expectRefusedUndo()
    t.match(await blocks(), [{ status: 'allocated', assigned_to: 'ben' }])
  })

  await t.test('is not offered for a resize to the same size', async t => {
    const { id } = await world.post('api/v1/networks', { cidr: '10.1.0.0/24' })
    await world.patch(`api/v1/networks/${id}`, { description: 'An earlier edit' })
    await visit(`networks/${id}`)
    await button(page, 'Edit 10.1.0.0/24').click()
    await page.locator('summary', { hasText: 'Resize, split' }).click()
    await page.locator('.refit [name=into]').fill('10.1.0.0/24')
    await button(page, 'Preview').click()
    await button(page, 'Resize').click()
    await page.getByText('Nothing to change.').waitFor()
    t.equal(await undoButton(page).count(), 0)
  })

  await t.test("in an address's history, says that it covers other addresses too", async t => {
    const { id } = await world.post('api/v1/networks', { cidr: '10.3.0.0/24' })
    const steps = ['10.3.0.5', '10.3.0.6'].map(ip => ({ allocate: { network_id: id, ip } }))
    await world.post('api/v1/transactions', { steps })
    await visit(`networks/${id}?a=10.3.0.5`)
    await button(page, 'Undo the whole action (2 changes)').click()
    await confirmUndo(page)
    t.same(await world.get(`api/v1/allocations?network_id=${id}`), [])
  })

  await t.test('is not offered for requests that the node has not joined', async t => {
    const { id } = await world.post('api/v1/networks', { cidr: '10.2.0.0/22' })
    const steps = Array.from({ length: 201 }, () => ({
      allocate: { network_id: id, assigned_to: 'ann' },
    }))
    await world.post('api/v1/transactions', { steps })
    await world.post('api/v1/transactions', { steps })
    // Without the id, the requests stay apart, as they do after a pause of more than an hour.
    await page.route(/\/api\/v1\/transactions$/, route => {
      const { 'ipam-action-id': _, ...headers } = route.request().headers()
      return route.continue({ headers })
    })
    await visit('addresses?owner=ann')
    await page.getByRole('checkbox', { name: 'Select the loaded rows' }).click()
    await button(page, 'Select all 402 matches').click()
    await button(page, 'Release 402').click()
    let answerCount = 0
    const answered = page.waitForEvent(
      'requestfinished',
      request => /\/actions\/\d+$/.test(request.url()) && ++answerCount === 2,
    )
    await page.locator('form').getByRole('button', { name: 'Release' }).click()
    await answered
    await page.getByText('402 addresses released.').hover()
    t.equal(await undoButton(page).count(), 0)
  })
})
