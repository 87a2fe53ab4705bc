// Closing a site that has a lease and another site's DNS server, in a real browser. The server runs in this process, so
// that the lease can be made by the ledger's command, without any DHCP traffic.

import { lease } from '../http/dhcp/dhcp-leases.js'
import { Harness } from '../http/harness.js'
import { rotateKey } from '../http/subnet/office.js'
import { entriesOfExport } from '../support/export-entries.js'
import { StoreGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

t.test(
  'a site with a lease is closed and restored',
  { skip: noBrowser, timeout: 300_000 },
  async t => {
    const gateway = await StoreGateway.open()
    t.teardown(() => gateway.store.close())
    gateway.timeMs = Date.now()
    const harness = await new Harness(gateway).start({ auth: 'required' })
    harness.raftStatus = { ...harness.raftStatus, role: 'leader', leaderId: 1 }
    rotateKey(harness)
    const passwordHash = await harness.hasher.hash(PASSWORD)
    const admin = { username: 'admin', email: 'admin@example.com', role: 'admin' } as const
    gateway.apply({ type: 'user.create', ...admin, theme: 'light', passwordHash })
    const world = await BrowserFixture.attachTo(t, { url: harness.url, ready: async () => {} })
    t.teardown(() => harness.server.close())

    for (const [index, site] of ['Berlin', 'Munich'].entries()) {
      const prefix = `10.${index + 1}.0`
      const { id } = await world.post('api/v1/networks', { cidr: `${prefix}.0/24`, site })
      const span = { first: `${prefix}.100`, last: `${prefix}.149` }
      const range = await world.post('api/v1/ranges', { network_id: id, ...span })
      await world.put(`api/v1/networks/${id}/dhcp`, {
        ranges: [range.id],
        dns_servers: ['10.1.0.53'],
      })
    }
    await world.post('api/v1/allocations', { ip: '10.1.0.53', hostname: 'ns1' })
    lease(gateway, 1, '10.1.0.100', 'laptop')

    const page = await world.openAs(t, 'admin', 'sites/berlin')
    const button = (name: string) => page.getByRole('button', { name, exact: true }).last()
    const form = page.locator('form.new-network')
    const refusal = form.locator('p[role="alert"]')
    const devicesGone = form.getByLabel('The devices are gone')
    const openDialog = async (): Promise<void> => {
      await page.goto(`${harness.url}/ui/sites/berlin`)
      await button('Delete').click()
      await form.getByRole('listitem').getByText('10.1.0.100 · laptop').waitFor()
    }
    const exported = async (): Promise<string> => {
      const entries = entriesOfExport(JSON.stringify(await world.get('api/v1/export?format=json')))
      return JSON.stringify(entries, null, 1)
    }

    await t.test('force is refused while its scope is enabled', async t => {
      await openDialog()
      t.match(await refusal.textContent(), 'Disable DHCP in 10.1.0.0/24. Then wait')
      t.strictSame(await accessibilityViolations(page), [])
      await devicesGone.check()
      await refusal.getByText('Disable DHCP in 10.1.0.0/24 first.').waitFor()
    })

    await world.patch('api/v1/networks/net-1/dhcp', { enabled: false })
    const before = await exported()
    const leasesBefore = await world.get('api/v1/networks/net-1/dhcp/leases')

    await t.test('it is closed once the devices are declared gone', async t => {
      await openDialog()
      t.notMatch(await refusal.textContent(), 'Disable')
      await devicesGone.check()
      await form.getByLabel('Also delete what is in use').check()
      const effects = form.locator('.effects')
      await effects
        .getByText(/10\.1\.0\.53.*10\.2\.0\.0\/24|10\.2\.0\.0\/24.*10\.1\.0\.53/)
        .waitFor()
      await effects.getByText(/DHCP clients may use until .*10\.1\.0\.100/).waitFor()
      t.equal(
        await exported(),
        before,
        "the dialog names Munich's scope before anything is deleted",
      )
      await form.getByLabel('Type Berlin').fill('Berlin')
      await button('Delete').click()
      await page.getByRole('heading', { name: 'One site.' }).waitFor()
      t.notMatch(await exported(), /laptop|ns1/)
    })

    await t.test('the undo restores the lease, which protects the site again', async t => {
      await button('Undo').click()
      await page.getByRole('link', { name: 'Berlin', exact: true }).waitFor()
      t.equal(await exported(), before)
      const [{ id, expires_at }] = leasesBefore as [{ id: string; expires_at: string }]
      t.has(await world.get('api/v1/networks/net-1/dhcp/leases'), [{ id, expires_at }])
      await openDialog()
    })

    await t.test("a network's dialog offers the same", async t => {
      await page.goto(`${harness.url}/ui/networks/net-1`)
      await button('Edit 10.1.0.0/24').click()
      await button('Delete').click()
      await page.getByLabel('Also delete its addresses').check()
      await devicesGone.check()
      await page.locator('.effects').waitFor()
      await page.getByLabel('Type 10.1.0.0/24').fill('10.1.0.0/24')
      await button('Delete').click()
      await button('Undo').waitFor()
      t.notMatch(await exported(), 'laptop')
    })
  },
)
