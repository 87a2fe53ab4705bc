// Bulk actions show what the node would do before they are confirmed.
import type { Locator, Page } from 'playwright-core'
import { t } from '../../support/tap.js'
import { accessibilityViolations } from '../axe.js'
import { BrowserFixture, noBrowser } from '../world.js'

const button = (within: Page | Locator, name: string) =>
  within.getByRole('button', { name, exact: true })
const bar = (page: Page) => page.getByRole('region', { name: 'Selection' })
const field = (page: Page, name: string) => bar(page).getByLabel(name, { exact: true })
const cell = (page: Page, last: number) =>
  page.locator(`.grid-scroll [data-at="${0x0a000000 + last}"]`)
const firstChange = (page: Page) => bar(page).getByRole('listitem').first().textContent()

t.test('previews of bulk actions', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const lan = await world.post('api/v1/networks', { cidr: '10.0.0.0/24', site: 'Old Town' })
  await world.post('api/v1/zones', { name: 'corp.example', networks: ['10.0.0.0/24'] })
  for (const hostname of ['web', 'db', 'mail'])
    await world.post('api/v1/allocations', { network_id: lan.id, hostname })
  const record = { name: 'www', type: 'CNAME', data: 'web.corp.example' }
  await world.post('api/v1/zones/corp.example/records', record)

  await t.test('a release in the grid warns of a record first', async t => {
    const page = await world.openAs(t, 'admin', `networks/${lan.id}?view=grid`)
    await cell(page, 1).dragTo(cell(page, 3))
    await button(page, 'Release 3').click()
    await page.locator('.preview-warnings').getByText('www.corp.example').waitFor()
    t.match(await world.get('api/v1/allocations/alloc-1'), { status: 'allocated' })
  })

  await t.test('a release names its hosts, and a move its targets', async t => {
    const page = await world.openAs(t, 'admin', `networks/${lan.id}?view=list`)
    await page.locator('.list-head').getByRole('checkbox').check()
    await button(page, 'Release 3').click()
    await bar(page).getByText('10.0.0.1 (web), 10.0.0.2 (db), 10.0.0.3 (mail)').waitFor()
    await button(page, 'Cancel').click()
    await button(page, 'Move 3').click()
    const form = page.getByRole('dialog')
    await form.getByLabel('To the next free addresses in').selectOption(String(lan.id))
    await form.getByText('10.0.0.3 → 10.0.0.6').waitFor()
    t.same(await accessibilityViolations(page), [])
    await button(form, 'Move 3').click()
    await page.getByText('3 hosts moved.').waitFor()
    const hosts = await world.get('api/v1/allocations')
    t.match(hosts, [{ ip: '10.0.0.4' }, { ip: '10.0.0.5' }, { ip: '10.0.0.6' }])
  })

  await t.test('an edit reads pages, and sets and clears custom fields', async t => {
    const definitions = [
      { field_name: 'rack', field_type: 'number' },
      { field_name: 'managed', field_type: 'boolean' },
      { field_name: 'note', field_type: 'text' },
      { field_name: 'other', field_type: 'text' },
    ]
    for (const definition of definitions)
      await world.post('api/custom-fields', { ...definition, entity_type: 'ip' })
    const { id } = await world.post('api/v1/networks', { cidr: '10.1.0.0/23' })
    const allocate = { network_id: id, custom_fields: { note: 'old', other: 'kept' } }
    await world.post('api/v1/allocations/bulk', { steps: Array(250).fill({ allocate }) })
    const page = await world.openAs(t, 'admin', `networks/${id}?view=list`)
    const reads: string[] = []
    page.on('request', request => reads.push(request.url()))
    await page.locator('.list-head').getByRole('checkbox').check()
    await button(page, 'Edit').click()
    await field(page, 'rack').fill('7')
    await field(page, 'managed').selectOption('false')
    await field(page, 'Change note').check()
    await button(page, 'Preview').click()
    t.match(await firstChange(page), /managed: empty → no/i)
    t.equal(reads.filter(url => url.includes('/allocations')).length, 2)
    await button(page, 'Change 250').click()
    await page.getByText('250 updated.').waitFor()
    const [host] = (await world.get('api/v1/allocations?ip=10.1.0.250')) as {
      custom_fields: object
    }[]
    t.strictSame(host?.custom_fields, { rack: 7, managed: false, other: 'kept' })
  })

  await t.test('an edit of networks shows names, and no tags of labels', async t => {
    await world.post('api/v1/networks', { cidr: '10.2.0.0/24', site: 'New Town' })
    const page = await world.openAs(t, 'admin', 'networks')
    await page.getByRole('checkbox', { name: '10.0.0.0/24' }).check()
    await button(page, 'Edit').click()
    await field(page, 'Site').fill('new-town')
    await field(page, 'Add tags').fill('dmz')
    await button(page, 'Preview').click()
    t.equal(await firstChange(page), '10.0.0.0/24Site: Old Town → New TownTags: empty → dmz')
    await bar(page).getByRole('button', { name: 'Change' }).click()
    await page.getByText('updated.').waitFor()
    t.match(await world.get(`api/v1/networks/${lan.id}`), { site: 'new-town' })
  })
})
