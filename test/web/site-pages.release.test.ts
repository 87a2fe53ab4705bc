// The list of sites and a site's page, in a real browser against a real node.
import { entriesOfExport } from '../support/export-entries.js'
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { undoResponse } from './undo-response.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

t.test('the life of a site', { skip: noBrowser, timeout: 500_000 }, async t => {
  const world = await BrowserFixture.start(t)
  const add = (cidr: string, more = {}) => world.post('api/v1/networks', { cidr, ...more })
  await world.post('api/v1/number-pools', {
    name: 'berlin',
    kind: 'vlan',
    range_start: 10,
    range_end: 99,
    admin_value: 'berlin',
  })
  await add('10.0.0.0/8', { status: 'container' })
  for (const cidr of ['10.0.0.0/16', '2001:db8:3::/48'])
    await add(cidr, { site: 'Berlin', status: 'container' })
  for (const [index, description] of ['Office', 'Servers'].entries()) {
    const { id: vlan } = await world.post('api/v1/number-pools/berlin/allocate', {
      name: description,
    })
    for (const cidr of [`10.0.1${index}.0/24`, `2001:db8:3:1${index}::/64`])
      await add(cidr, { description, vlan, gateway: 'first' })
  }
  const wifi = await add('10.0.20.0/24', { description: 'Wi-Fi', gateway: 'first' })
  const range = await world.post('api/v1/ranges', {
    network_id: wifi.id,
    first: '10.0.20.50',
    last: '10.0.20.200',
  })
  await world.put(`api/v1/networks/${wifi.id}/dhcp`, { ranges: [range.id] })
  const page = await world.openAs(t, 'admin', 'sites')
  const visit = (path: string) => page.goto(`${world.daemon.url}/ui/${path}`)
  const button = (name: string) => page.getByRole('button', { name, exact: true }).last()
  const link = (name: string) => page.getByRole('link', { name, exact: true }).first()
  const heading = (name: string) => page.getByRole('heading', { name, exact: true })
  const exported = async (): Promise<string> => {
    const entries = entriesOfExport(JSON.stringify(await world.get('api/v1/export?format=json')))
    return JSON.stringify(entries, null, 1)
  }
  const undoInHistory = async (sentence: RegExp): Promise<void> => {
    await visit('history')
    await page.locator('tbody tr', { hasText: sentence }).first().locator('.row-link').click()
    const undone = undoResponse(page)
    await page.getByRole('button', { name: /^Undo/ }).click()
    const response = await undone
    if (!response.ok()) throw new Error(await response.text())
  }

  await t.test('it is copied from its page', async t => {
    await link('Berlin').click()
    await link('not served').waitFor()
    await button('Copy').click()
    await page.getByText('the next free /16 in 10.0.0.0/8').waitFor()
    await page.getByLabel('Copy 2001:db8:3::/48 to').fill('2001:db8:4::/48')
    await page.getByLabel('New site').fill('München Süd')
    await button('Preview').click()
    await page.getByText('from 10.0.10.0/24').waitFor()
    await button('Copy').click()
    await button('Undo').waitFor()
    await visit('')
    await link('München Süd').click()
    await heading('München Süd').waitFor()
    t.equal(await page.locator('tbody tr').count(), 7)
    t.match(await page.locator('.site-items li').allTextContents(), ['10 Office', '11 Servers'])
    t.strictSame(await accessibilityViolations(page), [])
  })

  await t.test('it gets dual-stack hosts', async t => {
    await link('10.1.10.0/24').click()
    const network = page.url()
    for (const n of [5, 6]) {
      await page.goto(`${network}?a=10.1.10.${n}`)
      await page.locator('[name="hostname"]').fill(`web-${n}`)
      await button('More').click()
      const other = page.getByLabel('Also an IPv6 address from')
      const warning = page.getByText('is on a different VLAN or site')
      await other.selectOption('2001:db8:4:11::/64 · Servers · München Süd')
      await warning.waitFor()
      await other.selectOption({ index: 1 })
      await warning.waitFor({ state: 'detached' })
      await button('Allocate').click()
      await page.getByText(`10.1.10.${n} and 2001:db8:4:10::`).waitFor()
    }
    t.has(await world.get('api/v1/sites/münchen-süd'), { allocation_count: 4 })
  })

  await t.test('it is renamed, which the notice and the history can undo', async t => {
    const rename = async (): Promise<void> => {
      await page.getByLabel('New name').fill('Köln')
      await button('Preview').click()
      await page.getByText(/Firewall URLs .* “münchen-süd”/).waitFor()
      await button('Rename').click()
      await heading('Köln').waitFor()
    }
    await link('München Süd').click()
    await button('Rename').click()
    await page.getByLabel('New name').fill('Berlin')
    await button('Preview').click()
    await page.getByText('already exists').waitFor()
    await rename()
    await button('Undo').click()
    await heading('München Süd').waitFor()
    await button('Rename').click()
    await rename()
    await undoInHistory(/renamed site München Süd to Köln/)
    await visit('sites/münchen-süd')
    await button('Rename').click()
    await rename()
    t.match(await world.get('api/v1/sites'), [{ name: 'Berlin' }, { name: 'Köln' }])
  })

  await t.test('it is closed, and an undo restores everything', async t => {
    const confirm = async (): Promise<void> => {
      await visit('sites/köln')
      await button('Delete').click()
      await page.getByText(/These VLANs will be released: 10 Office/).waitFor()
      await page.getByLabel('Type Köln').fill('Köln')
      t.ok(await button('Delete').isDisabled())
      await page.getByLabel('Also delete what is in use').check()
    }
    await confirm()
    t.strictSame(await accessibilityViolations(page), [])
    await world.post('api/v1/allocations', { ip: '10.1.11.9', hostname: 'late' })
    const before = await exported()
    t.match(before, 'web-5')
    await button('Delete').click()
    await page.getByText('This also deletes 5 addresses').waitFor()
    t.equal(await exported(), before, 'a preview that is out of date deletes nothing')
    await button('Delete').click()
    await heading('One site.').waitFor()
    t.notMatch(await exported(), /web-5|10\.1\.0\.0/)
    await button('Undo').click()
    await link('Köln').waitFor()
    t.equal(await exported(), before)

    await confirm()
    await button('Delete').click()
    await heading('One site.').waitFor()
    await undoInHistory(/deleted site Köln/)
    await page.getByText('Undone. Restored').waitFor()
    await page.locator('tbody tr', { hasText: 'undid “deleted site Köln”' }).first().waitFor()
    t.equal(await exported(), before)
  })

  await t.test('a network is deleted, with or without contents, and restored', async t => {
    const before = await exported()
    for (const [cidr, hasHosts] of [
      ['10.1.10.0/24', true],
      ['2001:db8:4:11::/64', false],
    ] as const) {
      await visit('sites/köln')
      await link(cidr).click()
      await button(`Edit ${cidr}`).click()
      await button('Delete').click()
      if (hasHosts) await page.getByLabel('Also delete its addresses').check()
      t.notMatch(await page.locator('.effects').textContent(), 'cannot be undone')
      await page.getByLabel(`Type ${cidr}`).fill(cidr)
      await button('Delete').click()
      await button('Undo').waitFor()
      t.notMatch(await exported(), cidr)
      await button('Undo').click()
      await link(cidr).waitFor()
      t.equal(await exported(), before)
    }
  })

  await t.test('a member sees the granted part, and no buttons', async t => {
    await world.post('api/users', {
      username: 'mia',
      email: 'mia@example.com',
      password: PASSWORD,
      role: 'member',
    })
    await world.post('api/v1/teams', { name: 'helpdesk', users: ['mia'] })
    await world.post('api/v1/grants', {
      team: 'helpdesk',
      level: 'allocate',
      scope: { vrf: 'default', cidr: '10.1.10.0/24' },
    })
    const own = await world.openAs(t, 'mia', 'sites')
    await own.getByRole('heading', { name: 'One site.' }).waitFor()
    await own.getByRole('link', { name: 'Köln' }).click()
    await own.getByText('helpdesk').waitFor()
    t.equal(await own.locator('tbody tr').count(), 1)
    t.equal(await own.locator('main button').count(), 0)
  })

  await t.test('a free block is taken for a new site, whose name stays as typed', async t => {
    await visit('')
    await page.getByRole('button', { name: 'Take /16' }).click()
    await page.locator('.take-form').getByLabel('Site').fill('São Paulo')
    await page.keyboard.press('Enter')
    await link('São Paulo').click()
    await heading('São Paulo').waitFor()
    await link('10.2.0.0/16').click()
    await button('Edit 10.2.0.0/16').click()
    t.equal(await page.getByLabel('Site', { exact: true }).inputValue(), 'São Paulo')
  })

  await t.test('500 sites are paged and searched', async t => {
    const steps = Array.from({ length: 497 }, (_, n) => ({
      create_network: { cidr: `172.${16 + (n >> 8)}.${n & 255}.0/24`, tags: [`site=Shop ${n}`] },
    }))
    while (steps.length > 0)
      await world.post('api/v1/transactions', { steps: steps.splice(0, 100) })
    await visit('sites')
    await heading('500 sites.').waitFor()
    const rows = page.locator('tbody tr')
    t.equal(await rows.count(), 100)
    t.match(await rows.nth(5).textContent(), /^Shop 2 /, 'numbers are sorted by value')
    await button('Show more').click()
    await rows.nth(199).waitFor()
    await page.getByLabel('Filter').fill('shop 496')
    await link('Shop 496').waitFor()
    t.equal(await rows.count(), 1)
  })
})
