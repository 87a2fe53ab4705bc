// A served /24 with zones and a team becomes a /23 in a real browser, on a real node with a real client in a lab.
import type { Page } from 'playwright-core'
import { Client } from '../dhcp/clients.js'
import { needsLab, openLab, SERVING } from '../dhcp/lab.js'
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

const [SMALL, LARGE] = ['10.1.0.0/24', '10.1.0.0/23']

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const row = (page: Page, text: string) => page.getByRole('row').filter({ hasText: text })

async function preview(page: Page, cidr: string): Promise<void> {
  await page.getByRole('button', { name: /^Edit 10/ }).click()
  await page.locator('.refit summary').click()
  await page.getByLabel('Resize to').fill(cidr)
  await button(page, 'Preview').click()
}

/** The box is ticked once its preview has come. */
async function tick(page: Page, name: RegExp): Promise<void> {
  await page.getByRole('checkbox', { name }).click()
  await page.getByRole('checkbox', { name, checked: true }).waitFor()
}

/** The undo deletes the new reverse zone and the new grant, so it asks first. */
async function undo(page: Page): Promise<void> {
  await button(page, 'Undo').click()
  const question = page.getByRole('dialog', { name: 'Undo this action?' })
  await question.getByRole('button', { name: 'Undo', exact: true }).click()
}

t.setTimeout(600_000)

t.test('a living network grows', { skip: noBrowser || needsLab('busybox').skip }, async t => {
  const lab = await openLab(t)
  const environment = { ...SERVING, IPAM_ADMIN_PASSWORD: PASSWORD, IPAM_AUTH_CORE: 'required' }
  const [{ url, daemon }] = await lab.startNodes(environment, 1)
  const world = await BrowserFixture.attachTo(t, daemon)
  const site = await world.post('api/v1/networks', { cidr: '10.1.0.0/16', description: 'Site' })
  const { id } = await world.post('api/v1/networks', { cidr: SMALL, gateway: '10.1.0.1' })
  const span = { first: '10.1.0.100', last: '10.1.0.199' }
  const range = await world.post('api/v1/ranges', { network_id: id, name: 'clients', ...span })
  await world.put(`api/v1/networks/${id}/dhcp`, { ranges: [range.id], ping_check: false })
  await world.post('api/v1/zones', { name: 'office.example', networks: [SMALL], reverse: true })
  for (const [username, role] of Object.entries({ anna: 'member', mark: 'manager' }))
    await world.post('api/users', {
      username,
      role,
      email: `${username}@example.com`,
      password: PASSWORD,
    })
  await world.post('api/v1/teams', { name: 'office', users: ['anna'] })
  const scope = { vrf: 'default', cidr: SMALL }
  await world.post('api/v1/grants', { team: 'office', level: 'allocate', scope })
  const laptop = (await Client.plug(lab, 'a')).udhcpc('-x hostname:laptop')
  await laptop.bound()
  await laptop.stop()

  const page = await world.openAs(t, 'admin', `networks/${id}`)
  const visit = (path: string) => page.goto(`${url}/ui/${path}`)
  const effects = page.locator('.effects')
  const carryBoth = async (): Promise<void> => {
    await page.getByRole('checkbox', { name: /Also update \d+ DNS zones/, checked: true }).waitFor()
    await tick(page, /Also update the grant/)
  }
  const resize = async (): Promise<void> => {
    await button(page, 'Resize').click()
    await button(page, `Edit ${LARGE}`).waitFor()
  }
  const state = async () => ({
    zones: (
      (await world.get('api/v1/zones')) as { zones: { name: string; networks: string[] }[] }
    ).zones.map(({ name, networks }) => `${name} ${networks}`),
    grants: ((await world.get('api/v1/grants')) as { scope: object }[]).map(grant => grant.scope),
  })
  const before = await state()

  await t.test('a manager is told why the grant cannot follow', async t => {
    const manager = await world.openAs(t, 'mark', `networks/${id}`)
    await preview(manager, LARGE)
    await manager.getByText('Your role does not allow this.').waitFor()
    t.ok(await manager.getByLabel('Also update the grant').isDisabled())
  })

  await t.test('a member whose grant has ended reads that she has no access', async t => {
    await preview(page, LARGE)
    await resize()
    const member = await world.openAs(t, 'anna')
    await member.getByRole('heading', { name: 'You have no access to any network yet.' }).waitFor()
    const { revision } = (await world.get(`api/v1/networks/${id}`)) as { revision: number }
    await world.post(`api/v1/changes/${revision}/undo`, {})
    await page.reload()
    await button(page, `Edit ${SMALL}`).waitFor()
  })

  await t.test('the preview follows the boxes, and the notice undoes it all', async t => {
    await preview(page, LARGE)
    t.match(await effects.textContent(), /loses access\.anna.*one DHCP client changes\.laptop/)
    await carryBoth()
    t.notMatch(await effects.textContent(), 'loses access')
    t.equal(await page.locator('.reaches-others').count(), 0, 'she gains only free space')
    await resize()
    await undo(page)
    await button(page, `Edit ${SMALL}`).waitFor()
    await page.getByText('255.255.254.0').waitFor({ state: 'detached' })
    t.strictSame(await state(), before)
  })

  await t.test('History undoes it too', async t => {
    await preview(page, LARGE)
    await carryBoth()
    await resize()
    await visit('history')
    await page
      .getByRole('link', { name: `resized network ${SMALL}` })
      .first()
      .click()
    await page
      .locator('.deeds')
      .getByText(new RegExp(`^gave .+ on ${LARGE}`))
      .waitFor()
    await undo(page)
    await row(page, `undid “resized network ${SMALL}`).nth(2).waitFor()
    t.strictSame(await state(), before)
  })

  await t.test("access to another's address is never given unseen", async t => {
    await visit(`networks/${id}`)
    await preview(page, LARGE)
    await carryBoth()
    await world.post('api/v1/allocations', {
      network_id: site.id,
      ip: '10.1.1.5',
      hostname: 'vault',
    })
    await button(page, 'Resize').click()
    await page.getByText('The preview has changed.').waitFor()
    t.strictSame(await state(), before)
    t.match(await page.locator('.reaches-others').textContent(), /anna.*one address in use/)
    t.match(await effects.textContent(), 'vault.office.example')
    t.strictSame(await accessibilityViolations(page), [])
    await resize()
  })

  await t.test('every page shows the larger network, to the member too', async t => {
    for (const path of ['', 'dhcp', 'dns', 'settings/grants']) {
      await visit(path)
      await page.getByText(LARGE).first().waitFor()
    }
    const member = await world.openAs(t, 'anna')
    await member.getByText(LARGE).first().waitFor()
  })

  await t.test('History calls it a merge when the scope goes to the neighbour', async () => {
    const neighbour = await world.post('api/v1/networks', { cidr: '10.1.2.0/23' })
    await world.post(`api/v1/networks/${neighbour.id}/merge`, { with: [id] })
    await visit('history')
    await row(page, 'merged network 10.1.2.0/23').waitFor()
  })

  await t.test('a network made by mistake gives its address to the parent', async t => {
    const host = await world.post('api/v1/allocations', { network_id: site.id, ip: '10.1.9.5' })
    const inner = await world.post('api/v1/networks', { cidr: '10.1.9.0/24' })
    await visit(`networks/${inner.id}`)
    await button(page, 'Edit 10.1.9.0/24').click()
    await button(page, 'Delete').click()
    await tick(page, /Give its contents to 10.1.0.0\/16/)
    await effects.getByText('The remaining network receives one address.').waitFor()
    await page.getByLabel('to confirm deletion').fill('10.1.9.0/24')
    await button(page, 'Delete').click()
    await page.getByText('10.1.9.0/24 deleted.').waitFor()
    t.has(await world.get(`api/v1/allocations/${host.id}`), { network_id: site.id })
    await visit('history')
    await row(page, 'deleted network 10.1.9.0/24').waitFor()
  })
})
