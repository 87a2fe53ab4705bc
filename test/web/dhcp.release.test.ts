// Tests DHCP on a network's page, in a real browser. The server runs in this process, so that leases can be made by the
// ledger's command, without any DHCP traffic.
import type { Page } from 'playwright-core'
import { Harness } from '../http/harness.js'
import { rotateKey } from '../http/subnet/office.js'
import { StoreGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { testRules } from './dhcp-rules.js'
import { CalledEndpoints } from './endpoints.js'
import { keyboardAccessProblems } from './keyboard-access.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

const MINUTE_MS = 60_000

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const field = (page: Page, name: string) => page.locator(`.panel [name="${name}"]`)
const row = (page: Page, text: string) => page.getByRole('row').filter({ hasText: text })
const dhcpLink = (page: Page) => page.locator('.network-head').getByRole('link', { name: /^DHCP/ })
const wrongField = (page: Page, name: string) =>
  page.locator(`[name="${name}"][aria-invalid="true"]`)

t.test('DHCP in the console', { skip: noBrowser }, async t => {
  const gateway = await StoreGateway.open()
  t.teardown(() => gateway.store.close())
  gateway.timeMs = Date.now()
  const harness = await new Harness(gateway).start({ auth: 'required' })
  harness.raftStatus = { ...harness.raftStatus, role: 'leader', leaderId: 1 }
  rotateKey(harness)
  const passwordHash = await harness.hasher.hash(PASSWORD)
  const addUser = (username: string, role: 'admin' | 'member' | 'user') => {
    const email = `${username}@example.com`
    gateway.apply({ type: 'user.create', username, email, role, theme: 'light', passwordHash })
  }
  const world = await BrowserFixture.attachTo(t, { url: harness.url, ready: async () => {} })
  t.teardown(() => harness.server.close())
  addUser('admin', 'admin')
  addUser('anna', 'member')
  addUser('rita', 'user')

  const addNetwork = (body: object) => world.post('api/v1/networks', { ...body })
  const lan = await addNetwork({ cidr: '10.0.0.0/24', gateway: '10.0.0.1', description: 'Office' })
  const old = await addNetwork({ cidr: '10.0.1.0/24', description: 'Imported' })
  const six = await addNetwork({ cidr: '2001:db8::/64' })
  const span = { first: '10.0.0.100', last: '10.0.0.149' }
  const range = await world.post('api/v1/ranges', { network_id: lan.id, name: 'Laptops', ...span })
  const scopePath = `api/v1/networks/${lan.id}/dhcp`
  const lease = (host: number, hostname: string): void => {
    const mac = `02:00:00:00:00:${host.toString(16)}`
    const networkId = Number(String(lan.id).slice('net-'.length))
    const client = { key: `01${mac.replaceAll(':', '')}`, mac, hostname }
    gateway.apply({ type: 'dhcp.lease', networkId, ip: `10.0.0.${host}`, ...client })
  }

  const failures: string[] = []
  const endpoints = new CalledEndpoints()
  const openAs = async (username: string): Promise<Page> => {
    const page = await world.open(t)
    endpoints.recordRequests(page.context())
    page.on('response', response => {
      if (response.status() >= 400) failures.push(`${response.status()} ${response.url()}`)
    })
    await world.signIn(page.context(), username)
    await page.goto(`${harness.url}/ui/networks/${lan.id}`)
    return page
  }
  const page = await openAs('admin')
  const visit = (path: string) => page.goto(`${harness.url}/ui/${path}`)

  await t.test('Cancel withdraws a switching on that the node has not answered', async () => {
    const other = await openAs('admin')
    const write = `${harness.url}/${scopePath}`
    await dhcpLink(other).click()
    await other.getByLabel('10.0.0.100–149 Laptops').check()
    await other.route(write, () => {})
    await Promise.all([other.waitForRequest(write), button(other, 'Switch on').click()])
    await Promise.all([
      other.waitForEvent('requestfailed', request => request.url() === write),
      button(other, 'Cancel').click(),
    ])
    await other.close()
  })

  await t.test('it is switched on, after two wrong values', async t => {
    await dhcpLink(page).click()
    await page.getByText('Stop any other DHCP server').waitFor()
    await page.getByLabel('10.0.0.100–149 Laptops').check()
    await page.getByLabel('Lease time').selectOption({ label: '4 hours' })
    await field(page, 'dns_servers').fill('10.0.0.2, nowhere')
    await button(page, 'Switch on').click()
    await wrongField(page, 'dns_servers').waitFor()
    t.match(await page.locator('.panel').textContent(), 'nowhere')
    await field(page, 'dns_servers').fill('10.0.0.2, 10.0.0.3')
    for (const fold of await page.locator('.panel summary').all()) await fold.click()
    await field(page, 'routes').fill('10.9.0.0/16 via 10.0.0.2\n10.8.0.0/33 10.0.0.2')
    await field(page, 'options').fill('26 05dc\nwpad=http://a/b\n224:u8=1')
    await field(page, 'always_send').fill('wpad')
    await field(page, 'router').fill('10.0.0.9')
    await field(page, 'boot.file').fill('any.img')
    await field(page, 'boot.server').fill('10.0.0.4')
    await field(page, 'boot.uefi').fill('ipxe.efi')
    for (const fold of await page.locator('.panel summary').all()) await fold.click()
    await button(page, 'Switch on').click()
    await wrongField(page, 'routes').waitFor()
    t.strictSame(await accessibilityViolations(page), [])
    await field(page, 'routes').fill('10.9.0.0/16 via 10.0.0.2')
    await button(page, 'Switch on').click()
    await page.getByText('Not served. No node serves DHCP.').waitFor()
    t.equal(failures.splice(0).length, 2)
    t.has(await world.get(scopePath), { ping_check: true })
  })

  await t.test('an edit keeps the other settings', async t => {
    await page.locator('.panel').getByRole('button', { name: 'Edit' }).click()
    await field(page, 'domain').fill('lab.example')
    await page.getByLabel('Probe an address before offering it').uncheck()
    await button(page, 'Save').click()
    await page.locator('.panel dd').getByText('lab.example').waitFor()
    t.match(await world.get(scopePath), {
      ranges: [range.id],
      lease_time: 14_400,
      ping_check: false,
      dns_servers: ['10.0.0.2', '10.0.0.3'],
      routes: [{ cidr: '10.9.0.0/16', via: '10.0.0.2' }],
      options: [{ code: 26, hex: '05dc' }, { text: 'wpad=http://a/b' }, { code: 224, hex: '01' }],
      always_send: [252],
      router: '10.0.0.9',
      boot: { server: '10.0.0.4', uefi: 'ipxe.efi', file: 'any.img' },
    })
  })

  await t.test('leases appear as they come, and do not count as ending soon', async t => {
    lease(100, 'laptop')
    lease(101, 'printer')
    await button(page, '10.0.0.101 dhcp lease, printer, Laptops').waitFor()
    await page.locator('.panel').getByText('2 of 50 leased').waitFor()
    await button(page, 'DHCP lease 2').waitFor()
    t.notMatch(await page.locator('.legend').textContent(), 'Expires soon')
    t.strictSame(await accessibilityViolations(page), [])
    t.strictSame(await keyboardAccessProblems(page), [])
  })

  await t.test('a lease shows its expiry after a quiet renewal, and is made static', async t => {
    gateway.timeMs += MINUTE_MS
    lease(101, 'printer')
    const [, renewed] = (await world.get(`${scopePath}/leases`)) as Record<string, string>[]
    await page.locator('.cell[aria-label^="10.0.0.101 "]').click()
    await page.locator(`.panel dd time[datetime="${renewed?.expires_at}"]`).waitFor()
    await page.locator('.panel dd').getByText('02:00:00:00:00:65').waitFor()
    await button(page, 'Make static').click()
    await button(page, '10.0.0.101 used, printer, Laptops').waitFor()
    await page.getByText('made it static').waitFor()
    const kept = { dhcp: false, expires_at: null, mac_address: '02:00:00:00:00:65' }
    t.has(await world.get(`api/v1/allocations/${renewed?.id}`), kept)
  })

  await t.test('a new MAC address is saved once the former device is declared gone', async t => {
    const mac = '02:00:00:00:02:65'
    await page.locator('.panel').getByRole('button', { name: 'Edit', exact: true }).click()
    await field(page, 'mac_address').fill(mac)
    await button(page, 'Save').click()
    await page.getByText('The DHCP client 02:00:00:00:00:65 may use 10.0.0.101 until').waitFor()
    t.match(failures.pop(), /^409 /)
    await page.getByLabel('The device is gone').check()
    await button(page, 'Save').click()
    await page.locator('.panel dd').getByText(mac).first().waitFor()
  })

  await t.test('a static address gets its own settings, whose removal is undone', async t => {
    const section = page.getByRole('region', { name: 'DHCP settings of this host' })
    await button(page, 'Add settings or MACs').click()
    await field(page, 'other_macs').fill('wifi')
    await field(page, 'dns_servers').fill('none')
    await page.getByLabel('Lease time').selectOption({ label: '30 days' })
    await button(page, 'Save').click()
    await wrongField(page, 'other_macs').fill('02:00:00:00:01:65')
    t.match(failures.pop(), /^400 .*dhcp$/)
    await button(page, 'Save').click()
    await button(page, 'Remove all').click()
    await page
      .locator('.history li', { has: page.locator('del', { hasText: '30 days' }) })
      .getByText('Undo')
      .click()
    // The undo gives the address a further MAC, while the former device may still use it.
    const question = page.getByRole('dialog', { name: 'Undo this action?' })
    await question.getByText('was told that it may use 10.0.0.101').waitFor()
    await question.getByRole('button', { name: 'Undo' }).click()
    await section.getByText('02:00:00:00:01:65').waitFor()
    const own = { lease_time: 30 * 86_400, dns_servers: [], domain: null }
    t.hasStrict(await world.get(`${scopePath}/hosts`), [own])
  })

  await t.test('a member and a reader see it all, and no button', async t => {
    const scope = { vrf: 'default', cidr: '10.0.0.0/24' }
    await world.post('api/v1/grants', { user: 'anna', level: 'view', scope })
    for (const username of ['anna', 'rita']) {
      const other = await openAs(username)
      await dhcpLink(other).click()
      await other.locator('.panel').getByText('1 of 50 leased').waitFor()
      t.equal(await other.locator('.panel .buttons').count(), 0, username)
      await other.locator('.cell.lease[data-at]').click()
      await other.getByText('leased it').waitFor()
      t.equal(await other.locator('.panel .buttons').count(), 0, username)
      await other.locator('.cell[aria-label^="10.0.0.101 "]').click()
      await other.locator('.dhcp-host').getByText('30 days').waitFor()
      t.equal(await other.locator('.panel .buttons').count(), 0, username)
      await other.close()
    }
  })

  await t.test('an imported scope is taken over with its lease', async t => {
    const imported = { network_id: old.id, tags: ['status=dhcp'] }
    await world.post('api/v1/allocations', { ...imported, ip: '10.0.1.10', end_ip: '10.0.1.19' })
    const client = { ip: '10.0.1.20', mac_address: '02:00:00:00:01:14', ttl_hours: 5 }
    await world.post('api/v1/allocations', { ...imported, ...client })
    await visit('dhcp/explain')
    await page.getByLabel('MAC or host name').fill('0200.0000.0114')
    await button(page, 'Explain').click()
    await page.getByText('free, in the range 10.0.1.10-10.0.1.19').waitFor()
    await page.getByText('This applies after the cutover.').waitFor()
    t.match(await row(page, 'subnet-mask').textContent(), '255.255.255.0the network')
    t.strictSame(await accessibilityViolations(page), [])
    await visit(`networks/${old.id}?dhcp`)
    t.ok(await page.getByLabel('Take over the imported DHCP scope').isChecked())
    await page.getByText('Clients that get no router (1)').waitFor()
    await button(page, 'Switch on').click()
    await page.locator('.panel').getByText('0 of 10 leased · 1 outside the ranges').waitFor()
    await page.locator('.cell.lease[aria-label^="10.0.1.20 "]').waitFor()
  })

  await t.test('it is switched off; the table, History and Overview word it all', async t => {
    await visit(`networks/${lan.id}?dhcp`)
    const confirm = async (name: string) => {
      await page.locator('.panel').getByRole('button', { name }).click()
      await page.getByRole('dialog').getByRole('button', { name }).click()
      await page.getByRole('dialog').waitFor({ state: 'detached' })
    }
    await confirm('Switch off')
    await page.getByText('Switched off. Its settings are kept.').waitFor()
    await visit('networks')
    await page.locator('.scope-mark', { hasText: 'DHCP off' }).waitFor()
    await visit('dhcp')
    await page.getByText('One DHCP scope is switched off.').waitFor()
    await visit('history')
    await row(page, 'switched off DHCP in 10.0.0.0/24').getByText('Switched on').waitFor()
    await visit(`networks/${lan.id}?dhcp`)
    await confirm('Switch on')
    await button(page, 'Switch off').waitFor()
    await page.locator('.panel').getByText('lab.example').first().waitFor()
    await confirm('Delete')
    await page.locator('.panel').waitFor({ state: 'detached' })
    await visit('addresses')
    t.match(await row(page, 'laptop').textContent(), 'DHCP lease')
    await visit('history')
    await row(page, 'switched off DHCP in 10.0.0.0/24').getByText('Laptops').waitFor()
    await row(page, 'made static address 10.0.0.101').waitFor()
    await row(page, 'changed address 10.0.0.101').first().getByText('30 days').waitFor()
    await row(page, 'leased address 10.0.0.100').waitFor()
    t.match(await row(page, 'changed DHCP in 10.0.0.0/24').textContent(), /Domain +lab\.example/)
    await visit('overview')
    await page.getByText('switched off DHCP in 10.0.0.0/24').first().waitFor()
    await page
      .getByText(/leased address 10\.0\.0\.10[01]/)
      .first()
      .waitFor()
    t.equal(await page.locator('#leases').count(), 0)
  })

  await testRules(t, { world, page, failures })

  await t.test('IPv6 has no DHCP, and no request failed', async t => {
    await visit(`networks/${six.id}?dhcp`)
    await page.locator('.legend').waitFor()
    t.equal(await page.locator('main').getByText('DHCP').count(), 0)
    t.strictSame(failures, [])
    t.strictSame(endpoints.missingIn((await world.get('openapi.json')) as never), [])
  })
})
