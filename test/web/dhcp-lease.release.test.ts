// Follows one scope through the console: it is switched on, serves a real client in a lab, is edited and is deleted.
import { Client, PATIENT } from '../dhcp/clients.js'
import { needsLab, openLab, SERVING } from '../dhcp/lab.js'
import { createScope, smallNetwork } from '../dhcp/scopes.js'
import { create } from '../dns/nodes.js'
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser } from './world.js'

const MAC = '02:00:00:00:00:0a'

t.setTimeout(600_000)

t.test('a scope that serves', { skip: noBrowser || needsLab('busybox').skip }, async t => {
  const lab = await openLab(t)
  const [{ url, daemon }] = await lab.startNodes(SERVING, 1)
  const world = await BrowserFixture.attachTo(t, daemon)
  const page = await world.open(t, { viewport: { width: 1366, height: 768 } })
  const { id } = await create(url, 'networks', { cidr: '10.1.0.0/24', gateway: '10.1.0.1' })
  const visit = (path: string) => page.goto(`${url}/ui/${path}`)
  const panel = page.locator('.panel')
  const press = (name: string) => panel.getByRole('button', { name, exact: true }).first().click()
  const dhcpLink = page.locator('a.other-view', { hasText: /^DHCP/ })

  await t.test('it is switched on, and shows its text option as text', async () => {
    await visit(`networks/${id}?dhcp`)
    await panel.locator('[name=first]').fill('10.1.0.100')
    await panel.locator('[name=last]').fill('10.1.0.109')
    await panel.locator('summary').first().click()
    await panel.locator('[name=options]').fill('224:text=hello')
    await press('Switch on')
    await panel.getByText('Served by node 1.').waitFor()
    await panel.getByText('224:text=hello').waitFor()
  })

  await t.test('the lease of a real client appears, and so does the reason for it', async t => {
    const client = (await Client.plug(lab, 'a', MAC)).udhcpc(PATIENT, '-x hostname:laptop')
    const { ip } = await client.bound()
    await client.stop()
    await dhcpLink.getByText('1 of 10 leased').waitFor()
    await visit(`networks/${id}?a=${ip}`)
    await panel.getByText(MAC).first().waitFor()
    t.match(await panel.textContent(), 'DHCP lease')
    t.match(await panel.textContent(), 'laptop')
    await page.getByRole('link', { name: 'Replies to this MAC' }).click()
    const answer = page.getByRole('row').filter({ hasText: 'REQUEST → ACK' }).first()
    // The reason appears only when the texts have loaded.
    await answer.getByText('The address was free.').waitFor()
    t.match(await answer.textContent(), ip)
    t.match(await answer.textContent(), MAC)
  })

  await t.test('an edit sends only what was changed, and the form leads to the range', async t => {
    await visit(`networks/${id}?dhcp`)
    await press('Edit')
    await panel.locator('[name=domain]').fill('lab.example')
    const [request] = await Promise.all([
      page.waitForRequest(one => one.method() !== 'GET'),
      press('Save'),
    ])
    t.strictSame(request.postDataJSON(), { domain: 'lab.example' })
    t.ok(request.headers()['if-match'])
    await panel.locator('dd', { hasText: 'lab.example' }).waitFor()
    await press('Edit')
    await panel.getByText('To resize a range').getByRole('link').click()
    await page.waitForURL(/range=/)
    await press('Edit')
    await panel.locator('[name=last]').fill('10.1.0.119')
    await press('Save')
    await dhcpLink.getByText('1 of 20 leased').waitFor()
  })

  await t.test('the head of a network tells that no node serves its scope', async t => {
    await visit(`networks/${await createScope(url, smallNetwork(9))}`)
    await dhcpLink.getByText('not served').waitFor()
    t.notMatch(await dhcpLink.textContent(), 'leased')
  })

  await t.test('deleting a scope says so', async () => {
    await dhcpLink.click()
    await press('Delete')
    await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click()
    await page.getByText('The DHCP scope of 10.9.0.0/24 was deleted.').waitFor()
  })
})
