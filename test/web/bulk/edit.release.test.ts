// Bulk editing of all matches, in the address table and in the network tree.
import type { Page, Route } from 'playwright-core'
import { t } from '../../support/tap.js'
import { accessibilityViolations } from '../axe.js'
import { BrowserFixture, noBrowser, PASSWORD } from '../world.js'

const HOSTS = 420
const WRITES = /\d\/api\/v1\/transactions$/

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const bar = (page: Page) => page.getByRole('region', { name: 'Selection' })
const field = (page: Page, name: string) => bar(page).getByLabel(name, { exact: true })
const says = (page: Page, text: string) => bar(page).getByText(text).waitFor()

async function selectAllAddresses(page: Page, count: number): Promise<void> {
  await page.getByRole('checkbox', { name: 'Select the loaded rows' }).click()
  await button(page, `Select all ${count} matches`).click()
}

async function previewOwner(page: Page, owner: string): Promise<void> {
  await button(page, 'Edit').click()
  await field(page, 'Owner').fill(owner)
  await button(page, 'Preview').click()
  await says(page, 'will be changed')
}

t.test('bulk editing', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const { id } = await world.post('api/v1/networks', { cidr: '10.0.0.0/22' })
  const steps = Array.from({ length: HOSTS / 2 }, () => ({
    allocate: { network_id: id, assigned_to: 'ann' },
  }))
  await world.post('api/v1/transactions', { steps })
  await world.post('api/v1/transactions', { steps })
  const ownedBy = async (owner: string) =>
    ((await world.get(`api/v1/addresses?owner=${owner}&limit=1`)) as { total: number }).total

  await t.test('covers all matches, and skips a row that somebody else changed', async t => {
    const page = await world.openAs(t, 'admin', 'addresses?owner=ann')
    await selectAllAddresses(page, HOSTS)
    await says(page, `${HOSTS} addresses`)
    await previewOwner(page, 'bob')
    t.match(await bar(page).getByRole('listitem').first().textContent(), 'Owner: ann → bob')
    t.equal(await ownedBy('bob'), 0)
    t.same(await accessibilityViolations(page), [])
    await world.patch('api/v1/allocations/alloc-7', { description: 'edited' })
    await button(page, `Change ${HOSTS}`).click()
    await says(page, 'in the meantime: 1')
    t.same([await ownedBy('ann'), await ownedBy('bob')], [1, HOSTS - 1])
    t.same(await accessibilityViolations(page), [])
    await bar(page).getByRole('button', { name: 'Undo' }).click()
    await page.getByText(`Reverted ${HOSTS - 1} addresses.`).waitFor()
    t.equal(await ownedBy('ann'), HOSTS)
  })

  await t.test('states what is known after a refusal or a lost answer', async t => {
    const page = await world.openAs(t, 'admin', 'addresses')
    const refuse = (status: number, reason: string) => (route: Route) =>
      route.fulfill({ status, json: { reason, error: 'Refused.' } })
    const pass = (route: Route) => route.continue()
    const lose = (route: Route) => route.fetch().then(() => route.abort())
    const answers = [refuse(409, 'too-many-bytes'), pass, refuse(403, 'other'), lose]
    await page.route(WRITES, route => (answers.shift() ?? (() => route.abort()))(route))
    await selectAllAddresses(page, HOSTS)
    await says(page, `${HOSTS} addresses`)
    await previewOwner(page, 'cy')
    await button(page, `Change ${HOSTS}`).click()
    await says(page, 'Stopped before the end. Refused.')
    const outcomes = bar(page).locator('summary')
    t.same(await outcomes.allInnerTexts(), ['Changed: 200', 'Not changed: 220'])
    t.equal(await ownedBy('cy'), 200)

    await bar(page).getByRole('button', { name: 'Close' }).click()
    await previewOwner(page, 'cy')
    await says(page, '200 already have these values.')
    const lost = page.waitForEvent('requestfailed', request => WRITES.test(request.url()))
    await button(page, 'Change 220').click()
    await lost
    await says(page, 'Changing: 0 of 220')
    await button(page, 'Stop').click()
    await says(page, 'Stopped before the end.')
    t.match(await outcomes.allInnerTexts(), ['Changed: 0', /^Not confirmed.*: 220$/])
    t.equal(await ownedBy('cy'), HOSTS)
  })

  await t.test('refuses more matches than its limit', async t => {
    const page = await world.openAs(t, 'admin', 'addresses')
    await page.route(/addresses\?.*limit=1000/, route =>
      route.fulfill({ json: { total: 5001, addresses: [] } }),
    )
    await selectAllAddresses(page, HOSTS)
    await says(page, 'At most 5,000 rows')
    t.ok(await bar(page).getByText('100 addresses').isVisible())
  })

  const parent = { cidr: '10.8.0.0/15', description: 'campus' }
  const branches = Array.from({ length: 104 }, (_, n) => ({
    cidr: `10.${8 + (n % 2)}.${n}.0/24`,
    description: 'branch',
    site: 'Old Town',
    tenant: 'acme',
    role: 'voice',
  }))
  const { results } = await world.post('api/v1/transactions', {
    steps: [parent, ...branches].map(network => ({ create_network: network })),
  })
  const networks = (results as { id: string }[]).map(({ id }) => `api/v1/networks/${id}`)
  const labelsOf = async (index: number) => {
    const network = await world.get(networks.at(index) as string)
    const { site, tenant, role, status } = network as Record<string, unknown>
    return [site, tenant, role, status].join()
  }

  await t.test('sets, clears and keeps the labels of all matching networks', async t => {
    const page = await world.openAs(t, 'admin', 'networks?q=branch')
    await button(page, 'Select all 104 matches').click()
    await button(page, 'Edit').click()
    // The selection no longer depends on the filter.
    await page.getByRole('textbox', { name: 'Filter' }).fill('')
    await field(page, 'VLAN').fill('9999')
    await button(page, 'Preview').click()
    t.match(await bar(page).getByRole('alert').textContent(), / for VLAN: .*4094/)
    await field(page, 'Change VLAN').uncheck()
    await field(page, 'Site').fill('Berlin')
    await field(page, 'Change Tenant').check()
    await field(page, 'Status').selectOption('reserved')
    t.same(await accessibilityViolations(page), [])
    await button(page, 'Preview').click()
    await button(page, 'Change 104').click()
    await page.getByText('104 updated.').waitFor()
    t.same([await labelsOf(0), await labelsOf(-1)], [',,,', 'berlin,,voice,reserved'])
    await button(page, 'Undo').click()
    await page.getByText('Reverted 104 networks.').waitFor()
    t.equal(await labelsOf(-1), 'old-town,acme,voice,')
  })

  await t.test('leaves out what a member may not change', async t => {
    const user = 'anna'
    await world.post('api/users', {
      username: user,
      role: 'member',
      password: PASSWORD,
      email: 'anna@example.com',
    })
    for (const [level, cidr] of [
      ['view', parent.cidr],
      ['manage', '10.9.0.0/16'],
    ])
      await world.post('api/v1/grants', { user, level, scope: { vrf: 'default', cidr } })
    const page = await world.openAs(t, user, 'networks?q=branch')
    await button(page, 'Select all 104 matches').click()
    await says(page, '52 matches are left out')
    await button(page, 'Edit').click()
    await field(page, 'Status').selectOption('deprecated')
    await button(page, 'Preview').click()
    await button(page, 'Change 52').click()
    await page.getByText('52 updated.').waitFor()
    t.match(await labelsOf(-1), /deprecated/)
    t.notMatch(await labelsOf(-2), /deprecated/)
  })
})
