// Tests a scope's rules and its shared wire in the console. It is a part of dhcp.release.test.ts, whose browser it uses.
import type { Page } from 'playwright-core'
import type { Test } from 'tap'
import type { Api } from '../../src/client/index.js'
import { fieldsOfRules } from '../../src/ledger/index.js'
import { accessibilityViolations } from './axe.js'
import type { BrowserFixture } from './world.js'

const HTML = '<img src=x onerror=alert(1)>'

type Given = {
  readonly world: BrowserFixture<{ url: string; ready(): Promise<void> }>
  readonly page: Page
  /** The requests that were refused. */
  readonly failures: string[]
}

export async function testRules(t: Test, { world, page, failures }: Given): Promise<void> {
  const visit = (path: string) => page.goto(`${world.daemon.url}/ui/${path}`)
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const field = (name: string) => page.locator(`.panel [name="${name}"]`)
  const press = (rule: string, name: string) =>
    page.getByRole('group', { name: rule }).getByRole('button', { name }).click()
  const save = async (): Promise<void> => {
    await button('Save').click()
    await button('Add a rule').waitFor()
  }

  // Long enough for two pieces, and with values that no text field gives back as they were.
  const macs = Array.from({ length: 60 }, (_, at) => `02:00:00:00:05:${10 + at}`)
  const phones = {
    name: 'phones',
    match: { vendor_class: ['Acme, Inc. ', 'IP phone*'], not_mac: macs, static: false },
    settings: { domain: 'none', ntp_servers: [], options: [{ code: 224, hex: '2000' }] },
    ranges: ['10.0.5.20-10.0.5.27'],
    deny: false,
  }
  const fields = { ...fieldsOfRules([phones]), dhcp_shares_wire_with: '10.0.1.0/24' }
  const { id } = await world.post('api/v1/networks', { cidr: '10.0.5.0/24', custom_fields: fields })
  const addRange = (first: string, last: string, more: object) =>
    world.post('api/v1/ranges', { network_id: id, first, last, ...more })
  const ofPhones = await addRange('10.0.5.20', '10.0.5.27', {})
  await addRange('10.0.5.100', '10.0.5.149', { name: 'DHCP', tags: ['status=dhcp'] })
  const path = `api/v1/networks/${id}/dhcp`
  const scope = async () => (await world.get(path)) as Api.DhcpScope
  const names = async () => (await scope()).rules.map(({ name }) => name)

  await t.test(
    'imported rules are shown by name, and outlast an edit and the take-over',
    async t => {
      await visit(`networks/${id}?dhcp`)
      await page.locator('.network-head').getByText('dhcp_rules phones').waitFor()
      await button('Edit 10.0.5.0/24').click()
      await page.getByLabel('dhcp_shares_wire_with').waitFor()
      t.equal(await page.getByLabel('dhcp_rules').count(), 0)
      await page.getByLabel('Name', { exact: true }).fill('Voice')
      await button('Save').click()
      await page.getByRole('heading', { name: 'Voice' }).waitFor()
      await page.getByText('Used by a rule.').waitFor()
      // That scope is served already, so it is joined only by name.
      const leftOut = page.getByText('10.0.5.0/24 will not share a segment with 10.0.1.0/24')
      await leftOut.waitFor()
      await field('shares_wire_with').fill('10.0.1.0/24')
      await leftOut.waitFor({ state: 'detached' })
      await button('Switch on').click()
      await page.locator('.panel').getByRole('link', { name: '10.0.1.0/24' }).waitFor()
      t.hasStrict((await scope()).rules, [{ ...phones, ranges: [ofPhones.id] }])
    },
  )

  await t.test('a rule is added with a new range, after a refusal at its field', async t => {
    await button('Add a rule').click()
    await field('name').fill(HTML)
    await button('Add a condition').click()
    await page.getByRole('menuitem', { name: 'Circuit ID is', exact: true }).click()
    await page.locator('[name="circuit_id"]:focus').fill('port*7')
    await field('first').fill('10.0.5.30')
    await field('last').fill('10.0.5.39')
    await field('domain').fill('port.example')
    await button('Save').click()
    await page.locator('[name="circuit_id"][aria-invalid="true"]').waitFor()
    t.strictSame(await accessibilityViolations(page), [])
    await field('circuit_id').fill('port 7, left\nport8')
    await save()
    t.equal(failures.splice(0).length, 1)
    await page.locator('.dhcp-rules').getByText('10.0.5.30–39').waitFor()
    t.equal(await page.locator('.dhcp-rules h4').last().textContent(), `2 ${HTML}`)
    const { match, settings } = (await scope()).rules[1] ?? {}
    t.strictSame(match, { circuit_id: ['port 7, left', 'port8'] })
    t.strictSame(settings, { domain: 'port.example' })
    t.strictSame(await accessibilityViolations(page), [])
  })

  await t.test('edits keep what was not touched, and what others changed', async t => {
    const { rules, ranges } = await scope()
    await press('phones', 'Edit')
    await page.getByLabel('Lease time').selectOption({ label: '1 hour' })
    await save()
    await page.locator('.panel > .buttons').getByRole('button', { name: 'Edit' }).click()
    await field('shares_wire_with').fill('10.0.1.0/24, 10.0.9.1')
    await save()
    await page.locator('.panel').getByText('10.0.9.1/32').waitFor()
    const after = await scope()
    const changed = { ...rules[0], settings: { ...rules[0]?.settings, lease_time: 3600 } }
    t.strictSame(after.rules, [changed, rules[1]])
    t.strictSame(after.ranges.toSorted(), ranges.toSorted())

    await press('phones', 'Edit')
    await world.patch(path, { rules: [...after.rules, { name: 'rest', deny: true }] })
    await page.getByLabel('Lease time').selectOption({ label: '4 hours' })
    await button('Save').click()
    await page.locator('.panel').getByRole('alert').waitFor()
    t.match(failures.splice(0), [/^412 /])
    await button('Cancel').click()
  })

  await t.test('a rule is moved and deleted, and History brings it back', async t => {
    await page.getByRole('group', { name: 'rest' }).waitFor()
    await press(HTML, 'Move up')
    await page.getByText('is now rule 1.').waitFor()
    await press('phones', 'Delete')
    await page.getByText('Its ranges become open to everybody: 10.0.5.20–27.').waitFor()
    await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click()
    await page.getByText('phones deleted.').waitFor()
    t.strictSame(await names(), [HTML, 'rest'])
    await visit('history')
    const row = (text: string) => page.getByRole('row').filter({ hasText: text }).first()
    await row(`Order of the rules phones, ${HTML}, rest ${HTML}, phones, rest`).waitFor()
    await row('Shares its segment with').getByText('10.0.9.1/32').waitFor()
    await row('02:00:00:00:05:15 and 54 more;').waitFor()
    t.match(await row('Rule phones: Lease time').textContent(), /Lease time 1 hour$/)
    await row('Ranges 10.0.5.20–10.0.5.27').getByRole('link').first().click()
    await page.locator('.panel').getByRole('button', { name: /^Undo/ }).click()
    await page.locator('ins', { hasText: 'Lease time 1 hour; Domain' }).first().waitFor()
    t.strictSame(await names(), [HTML, 'phones', 'rest'])
  })

  await t.test('Explain names the rules, and the list names the one that is full', async t => {
    await visit('dhcp/explain')
    await page.getByLabel('MAC or host name').fill('02:00:00:00:06:01')
    await page.getByLabel('Network', { exact: true }).selectOption(String(id))
    await page.getByText('What the client sends').click()
    await page.getByLabel('Circuit ID').fill('port8')
    await button('Explain').click()
    await page.getByText(`Rules: ${HTML} (decides), rest`).waitFor()
    const domain = page.getByRole('row').filter({ hasText: 'port.example' })
    t.match(await domain.textContent(), `the rule ${HTML}`)
    await world.post('api/v1/allocations', { network_id: id, ip: '10.0.5.20', end_ip: '10.0.5.27' })
    await visit('dhcp')
    await page.getByText('Full for the rule phones').waitFor()
  })

  await t.test('both forms offer every range, and ask before the last open one goes', async t => {
    const office = await world.post('api/v1/networks', { cidr: '10.0.6.0/24' })
    const printers = { network_id: office.id, first: '10.0.6.20', last: '10.0.6.29' }
    await world.post('api/v1/ranges', { ...printers, name: 'printers' })
    const officeScope = async () =>
      (await world.get(`api/v1/networks/${office.id}/dhcp`)) as Api.DhcpScope
    const question = page.getByText('This takes the last range that is open to everybody.')
    const leftOut = page.getByText('Nothing is left for other clients')
    await visit(`networks/${office.id}?dhcp`)
    await field('first').fill('10.0.6.100')
    await field('last').fill('10.0.6.199')
    await button('Switch on').click()
    await button('Add a rule').click()
    await field('name').fill('printers')
    await button('Add a condition').click()
    await page.getByRole('menuitem', { name: 'Circuit ID is', exact: true }).click()
    await field('circuit_id').fill('port9')
    await page.getByLabel('10.0.6.20–29 printers').check()
    // The ends of a range that exists stand for it.
    await field('first').fill(printers.first)
    await field('last').fill(printers.last)
    await save()
    t.match(await officeScope(), { size: 110, rules: [{ ranges: { length: 1 } }] })
    t.equal(await leftOut.count(), 0)

    await page.locator('.panel > .buttons').getByRole('button', { name: 'Edit' }).click()
    await page.getByLabel('10.0.6.100–199').uncheck()
    await button('Save').click()
    await question.waitFor()
    await button('Cancel').click()

    await press('printers', 'Edit')
    await page.getByLabel('10.0.6.100–199').check()
    await button('Save').click()
    await question.and(page.locator(':focus')).waitFor()
    t.match(await officeScope(), { size: 110, rules: [{ ranges: { length: 1 } }] })
    await button('Save anyway').click()
    await leftOut.waitFor()
    await page.getByText('110 left · none for other clients').waitFor()
    await world.delete(`api/v1/networks/${office.id}/dhcp`)
  })
}
