// A selection holds only the rows of the list, unless the user has chosen all matches.
import type { Page } from 'playwright-core'
import { t } from '../../support/tap.js'
import { BrowserFixture, noBrowser } from '../world.js'

const GROUPS = { web: 100, db: 30, desk: 300, phone: 270 }

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const bar = (page: Page) => page.getByRole('region', { name: 'Selection' })
const headerBox = (page: Page) => page.locator('.list-head').getByRole('checkbox')
const filter = (page: Page) => page.getByRole('textbox', { name: 'Filter' })
const row = (page: Page, name: string) => page.locator('.list-row').getByText(name, { exact: true })
const selected = async (page: Page) => (await page.locator('.many-bar > b').allInnerTexts()).join()

t.test("the selection in a network's list", { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const { id } = await world.post('api/v1/networks', { cidr: '10.0.0.0/22' })
  for (const [name, length] of Object.entries(GROUPS)) {
    const steps = Array.from({ length }, (_, n) => ({
      allocate: { network_id: id, hostname: `${name}-${n}` },
    }))
    await world.post('api/v1/allocations/bulk', { steps })
  }
  const list = `networks/${id}?view=list`

  await t.test('loses the rows that a filter hides', async t => {
    const page = await world.openAs(t, 'admin', `${list}&q=web`)
    await headerBox(page).check()
    await bar(page).getByText('100 addresses').waitFor()
    await filter(page).fill('web-99')
    await row(page, 'web-0').waitFor({ state: 'detached' })
    t.equal(await selected(page), 'One address')
    await filter(page).fill('db-')
    await row(page, 'db-0').waitFor()
    t.equal(await selected(page), '')
  })

  await t.test('looks complete only with all matches, and only for their filter', async t => {
    const page = await world.openAs(t, 'admin', list)
    await headerBox(page).click()
    await bar(page).getByText('500 addresses').waitFor()
    if (!t.notOk(await headerBox(page).isChecked())) return
    await button(page, 'Select all matches').click()
    await bar(page).getByText('700 addresses').waitFor()
    t.ok(await headerBox(page).isChecked())
    await page.getByRole('checkbox', { name: '10.0.0.1', exact: true }).uncheck()
    t.equal(await selected(page), '699 addresses')
    await filter(page).fill('db-')
    await row(page, 'web-0').waitFor({ state: 'detached' })
    t.equal(await selected(page), '30 addresses')
  })

  await t.test('survives Escape in a preview, and so does what was typed', async t => {
    const page = await world.openAs(t, 'admin', `${list}&q=db-`)
    await headerBox(page).check()
    await button(page, 'Edit').click()
    const owner = bar(page).getByLabel('Owner', { exact: true })
    await owner.fill('bob')
    await button(page, 'Preview').click()
    await bar(page).getByText('30 of 30 will be changed.').waitFor()
    await page.keyboard.press('Escape')
    if (!t.match(page.url(), list)) return
    await owner.waitFor()
    t.equal(await owner.inputValue(), 'bob')
    await page.keyboard.press('Escape')
    await owner.waitFor({ state: 'detached' })
    t.equal(await selected(page), '30 addresses')
    await page.keyboard.press('Escape')
    await bar(page).waitFor({ state: 'detached' })
    t.match(page.url(), list)
  })
})
