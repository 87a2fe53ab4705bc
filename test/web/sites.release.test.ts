// Sites and hosts with both families in the console, in a real browser against a real node.
import type { Page } from 'playwright-core'
import { dig, needs } from '../dns/dig.js'
import { startDnsNodes } from '../dns/nodes.js'
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { undoResponse } from './undo-response.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

t.test('two sites', { skip: noBrowser || needs('dig').skip }, async t => {
  const variables = { IPAM_ADMIN_PASSWORD: PASSWORD, IPAM_AUTH_CORE: 'required' }
  const [node] = await startDnsNodes(t, 1, variables)
  const world = await BrowserFixture.attachTo(t, node.daemon)
  const ids = new Map<string, unknown>()
  const add = async (cidr: string, fields: object) =>
    ids.set(cidr, (await world.post('api/v1/networks', { cidr, ...fields })).id)
  for (const [index, site] of ['berlin', 'munich'].entries()) {
    const n = index + 1
    const pool = { name: site, kind: 'vlan', range_start: 10, range_end: 99, admin_value: site }
    await world.post('api/v1/number-pools', pool)
    const { id: vlan } = await world.post(`api/v1/number-pools/${site}/allocate`, {
      name: 'office',
    })
    for (const cidr of [`10.${n}.0.0/16`, `2001:db8:${n}::/48`]) await add(cidr, { site })
    for (const cidr of [`10.${n}.10.0/24`, `2001:db8:${n}:10::/64`])
      await add(cidr, { description: 'Office', vlan })
  }
  await world.post('api/v1/zones', {
    name: 'corp.example',
    networks: ['10.0.0.0/8', '2001:db8::/32'],
  })
  const inBerlin = ['10.1.10.1', '2001:db8:1:10::1']
  for (const ip of inBerlin) await world.post('api/v1/allocations', { ip, hostname: 'web-1' })
  await world.post('api/v1/allocations', { ip: '10.2.10.9', hostname: 'kiosk' })

  const page = await world.openAs(t, 'admin')
  const visit = (path: string) => page.goto(`${node.url}/ui/${path}`)
  const form = page.locator('.give-out')
  const openHost = async (): Promise<void> => {
    const asked = page.waitForResponse(/other-family/)
    await visit(`networks/${ids.get('10.1.10.0/24')}?a=10.1.10.1`)
    await asked
  }
  const answers = async (name = 'web-1') => {
    const ask = async (type: string) => (await dig(node, `${name}.corp.example ${type}`)).answers
    return [...(await ask('A')), ...(await ask('AAAA'))].map(line => line.split(' ').at(-1))
  }
  const undo = async (): Promise<void> => {
    const undone = undoResponse(page)
    await page.locator('.notice').getByRole('button', { name: 'Undo' }).click()
    await undone
  }

  await t.test('the tree and the addresses are filtered by an inherited site', async t => {
    await page.getByLabel('Filter').fill('munich')
    await page.getByRole('link', { name: '10.1.10.0/24' }).waitFor({ state: 'hidden' })
    t.equal(await page.locator('.tree-row.network').count(), 4)
    await visit('addresses')
    await page.getByLabel('Site', { exact: true }).selectOption('munich')
    await page.getByText('web-1').first().waitFor({ state: 'hidden' })
    await page.getByText('kiosk').waitFor()
    t.match(page.url(), 'site=munich')
  })

  await t.test('a move offers the other family on the same VLAN', async t => {
    await openHost()
    await button(page, 'Move').click()
    const target = form.locator('[name="network_id"]')
    await target.locator('option').nth(1).waitFor({ state: 'attached' })
    t.same(await target.locator('option').allTextContents(), [
      '',
      '10.1.10.0/24 · Office · berlin',
      '10.2.10.0/24 · Office · munich',
    ])
    // The preset arrives after the first preview, which must then be renewed.
    const previewed = Promise.withResolvers<void>()
    await page.route(`**/networks/${ids.get('10.2.10.0/24')}/other-family`, async route => {
      await previewed.promise
      await route.continue()
    })
    await target.selectOption(String(ids.get('10.2.10.0/24')))
    await form.getByText('10.1.10.1 → 10.2.10.1').waitFor()
    previewed.resolve()
    const preset = form.locator('[name="other_network"] option:checked', { hasText: 'munich' })
    await preset.waitFor({ state: 'attached' })
    await form.getByText('2001:db8:1:10::1 → 2001:db8:2:10::1').waitFor()
    t.equal(await form.locator('.preview-warnings').count(), 0, 'no address stays behind')
    t.strictSame(await accessibilityViolations(page), [])
    await form.getByRole('button', { name: 'Move' }).click()
    await page.getByText('The host now has 10.2.10.1 and 2001:db8:2:10::1.').waitFor()
    t.same(await answers(), ['10.2.10.1', '2001:db8:2:10::1'])
    await page.locator('.notice').getByRole('button', { name: 'Undo' }).click()
    // This undo releases two addresses, so it asks first.
    const question = page.getByRole('dialog', { name: 'Undo this action?' })
    await Promise.all([undoResponse(page), question.getByRole('button', { name: 'Undo' }).click()])
    t.same(await answers(), inBerlin)
  })

  await t.test('the release of a selection offers the other family', async t => {
    const selectInList = async (): Promise<void> => {
      await visit('addresses')
      await page.getByRole('checkbox', { name: '10.1.10.1' }).check()
    }
    const selectInGrid = async (): Promise<void> => {
      await visit(`networks/${ids.get('10.1.10.0/24')}`)
      await page.getByRole('button', { name: '10.1.10.1 used' }).press('Shift+ArrowRight')
    }
    for (const select of [selectInList, selectInGrid]) {
      await select()
      await button(page, 'Release 1').click()
      await page.getByLabel(/Also release.*2001:db8:1:10::1/).check()
      await page.locator('form').getByRole('button', { name: 'Release' }).click()
      const undoButton = page.locator('.notice').getByRole('button', { name: 'Undo' })
      await undoButton.waitFor()
      t.same(await answers(), [])
      await Promise.all([undoResponse(page), undoButton.click()])
      t.same(await answers(), inBerlin)
    }
  })

  await t.test('an edit and a release take both, unless that is unticked', async t => {
    await openHost()
    await page.locator('.panel').getByRole('button', { name: 'Edit' }).click()
    await page.getByLabel('Also change its other address').waitFor()
    await page.locator('.panel [name="hostname"]').fill('www')
    await button(page, 'Save').click()
    await page.getByText('10.1.10.1 and 2001:db8:1:10::1 changed.').waitFor()
    t.same(await answers('www'), inBerlin)
    await undo()

    const askToRelease = async (): Promise<void> => {
      await openHost()
      await page.locator('.panel button[aria-expanded]', { hasText: 'Release' }).click()
    }
    await askToRelease()
    await form.getByRole('button', { name: 'Release' }).click()
    await page.getByText('10.1.10.1 and 2001:db8:1:10::1 released.').waitFor()
    t.same(await answers(), [])
    await undo()
    t.same(await answers(), inBerlin)

    await askToRelease()
    await form.getByLabel('Also release its other address').uncheck()
    await form.getByText('also has the address 2001:db8:1:10::1').waitFor()
    await form.getByRole('button', { name: 'Release' }).click()
    await page.getByText('10.1.10.1 released.').waitFor()
  })

  await t.test("a new network finds its site's VLAN by name", async t => {
    await visit('')
    await button(page, 'New network').click()
    const fields = { cidr: '10.2.11.0/24', vlan_id: 'office', gateway: 'last' }
    for (const [name, text] of Object.entries(fields))
      await page.locator(`.new-network [name="${name}"]`).fill(text)
    await button(page, 'Create').click()
    await page.getByRole('link', { name: fields.cidr }).waitFor()
    t.match(await world.get(`api/v1/networks?cidr=${fields.cidr}`), [
      { gateway: '10.2.11.254', vlan: { pool_name: 'munich' } },
    ])
  })

  await t.test("the list's URL has the filter", async t => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await visit('addresses?site=munich')
    await button(page, "Copy the list's URL").click()
    await page.getByText('A firewall authenticates with a token').waitFor()
    const copied = String(await page.evaluate('navigator.clipboard.readText()'))
    t.equal(copied, `${node.url}/api/v1/export?format=list&site=munich&empty=comment`)
  })

  await t.test('a grant offers the rest of the site', async t => {
    const anna = { username: 'anna', email: 'anna@example.com', role: 'member' }
    await world.post('api/users', { ...anna, password: PASSWORD })
    await visit('settings/grants/new?user=anna&cidr=10.1.0.0/16')
    await page.getByLabel('Also 2001:db8:1::/48').check()
    await page.getByLabel(/Also pool berlin/i).check()
    await button(page, 'Grant').click()
    await page.getByText('anna has access to').waitFor()
    t.match(await world.get('api/v1/grants'), [
      { scope: { cidr: '10.1.0.0/16' } },
      { scope: { cidr: '2001:db8:1::/48' } },
      { scope: { pool: 'berlin' } },
    ])
    const member = await world.openAs(t, 'anna', `networks/${ids.get('10.2.10.0/24')}`)
    await member.getByText('You see only what your grants cover.').waitFor()
  })
})
