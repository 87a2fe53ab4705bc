// Tests what the console says of scopes and of clients, with three real nodes and real clients in a lab.
import type { Page } from 'playwright-core'
import { Client, PATIENT } from '../dhcp/clients.js'
import { type LabNode, needsLab, openLab, SERVING } from '../dhcp/lab.js'
import { createScope, smallNetwork } from '../dhcp/scopes.js'
import { create } from '../dns/nodes.js'
import { dataDirectoryOf, ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { keyboardAccessProblems } from './keyboard-access.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

const [LUCKY, LATE] = ['02:00:00:00:00:0a', '02:00:00:00:00:0b']

const headline = (page: Page) => page.getByRole('heading', { level: 1 })
const row = (page: Page, text: string) => page.getByRole('row').filter({ hasText: text })
const mark = (page: Page, cidr: string) =>
  page.locator('.tree-row.network').filter({ hasText: cidr }).locator('.scope-mark')

t.setTimeout(600_000)

t.test('the DHCP page', { skip: noBrowser || needsLab('busybox').skip }, async t => {
  const lab = await openLab(t)
  const [first, second, third] = (await lab.startNodes({
    ...SERVING,
    IPAM_ADMIN_PASSWORD: PASSWORD,
  })) as [LabNode, LabNode, LabNode]
  const { url, daemon } = first
  const world = await BrowserFixture.attachTo(t, daemon)
  const page = await world.open(t)
  const visit = (path: string) => page.goto(`${url}/ui/${path}`)

  await t.test('without a scope it says how to begin', async t => {
    await visit('dhcp')
    await page.getByText('choose DHCP at the top of its page').waitFor()
    t.equal(await headline(page).textContent(), 'DHCP is off in all networks.')
  })

  await create(url, 'networks', { cidr: '10.0.0.0/8', description: 'Company' })
  await create(url, 'networks', { cidr: '2001:db8::/48', description: 'Company' })
  await createScope(url, smallNetwork(3))
  await createScope(url, smallNetwork(9), { ping_check: false })
  const rules = [{ name: 'laptops', match: { hostname: ['laptop-*'] } }]
  const office = await createScope(url, { ...smallNetwork(1), last: '10.1.0.100' }, { rules })
  const lucky = (await Client.plug(lab, 'a', LUCKY)).udhcpc(PATIENT, '-x hostname:laptop-1')
  await lucky.bound()
  await lucky.stop()

  await t.test('an unserved and a full scope lead Overview, the tree and the list', async t => {
    await visit('overview')
    const troubles = 'One DHCP scope is not served. One DHCP scope is full.'
    await page
      .locator('#scopes')
      .getByText('No node has a working DHCP interface in 10.9.0.0/24')
      .waitFor()
    t.equal((await headline(page).textContent())?.slice(0, troubles.length), troubles)
    t.strictSame(await page.locator('#scopes li').allTextContents(), [
      '10.9.0.0/24',
      '10.1.0.0/24Full',
    ])
    t.strictSame(await accessibilityViolations(page), [])
    await visit('')
    t.equal(await mark(page, '10.1.0.0/24').textContent(), 'DHCP full')
    t.equal(await mark(page, '10.3.0.0/24').textContent(), 'DHCP')
    t.equal(await mark(page, '10.9.0.0/24').textContent(), 'DHCP not served')
    t.equal(await mark(page, '10.0.0.0/8').count(), 0)
    t.strictSame(await accessibilityViolations(page), [])
    await page
      .locator('.tree-row.network')
      .filter({ hasText: '10.0.0.0/8' })
      .locator('.twist')
      .click()
    t.equal(
      await mark(page, '10.0.0.0/8').textContent(),
      'DHCP not served',
      'also when it is folded away',
    )

    await page.getByRole('navigation', { name: 'Pages' }).getByText('DHCP').click()
    await row(page, '10.1.0.0/24').getByText('Served by nodes 1, 2, 3.').waitFor()
    await row(page, '10.3.0.0/24').getByText('Served through a relay').waitFor()
    await row(page, '10.9.0.0/24')
      .getByText(/Not served\. No node has .* no relay there/)
      .waitFor()
    t.equal(await headline(page).textContent(), troubles)
    t.match(await page.locator('tbody tr').allTextContents(), [
      /^10\.9\.0\.0\/24/,
      /^10\.1\.0\.0\/24Full1 of 1 leased/,
    ])
    t.strictSame(await accessibilityViolations(page), [])
    t.strictSame(await keyboardAccessProblems(page), [])
  })

  await t.test('it says why one more client gets nothing', async t => {
    await page.getByRole('link', { name: '10.1.0.0/24' }).click()
    await page.locator('.panel').getByText('Served by nodes 1, 2, 3.').waitFor()
    t.strictSame(await accessibilityViolations(page), [])
    await page.getByRole('link', { name: 'Why did a client get no address?' }).click()
    await row(page, LUCKY).getByText('ACK').first().waitFor()
    const late = (await Client.plug(lab, 'a', LATE)).udhcpc()
    await row(page, LATE).first().waitFor()
    await late.stop()
    t.strictSame(await accessibilityViolations(page), [])

    await page.getByRole('textbox', { name: 'MAC' }).fill('0200.0000')
    await page.getByText('A MAC has twelve hex digits').waitFor()
    await page.getByRole('textbox', { name: 'MAC' }).fill('0200.0000.00FF')
    await page.getByText('No decision about 02:00:00:00:00:ff').waitFor()
    await page.getByRole('textbox', { name: 'MAC' }).fill('02-00-00-00-00-0B')
    await row(page, LATE).getByText('ranges have no free address').first().waitFor()
    t.match(await row(page, LATE).first().textContent(), 'DISCOVER → no answer')
    t.equal(await row(page, LUCKY).count(), 0)

    t.match(await row(page, LATE).first().textContent(), /\d also received by \d, \d$/)

    const german = await world.open(t, { locale: 'de-DE' })
    await german.goto(page.url())
    await row(german, LATE).getByText('keine freie Adresse').first().waitFor()
    t.strictSame(await accessibilityViolations(german), [])
  })

  await t.test('a client is found by its name, and failures are listed alone', async t => {
    await visit('dhcp/why?mac=Laptop-1.example.com')
    await row(page, 'REQUEST → ACK').waitFor()
    t.match(await row(page, 'REQUEST').allTextContents(), [`${LUCKY}laptop-1`])
    t.match(await row(page, 'REQUEST').textContent(), 'Rule: laptops')
    t.equal(await row(page, 'no answer').count(), 0, 'the nodes that kept silent have no lines')
    t.equal(await row(page, LATE).count(), 0)
    await page.getByLabel('Only failures').check()
    await page.getByText('No failure is known.').waitFor()
    await page.getByLabel('MAC or host name').fill('')
    await row(page, LATE).first().waitFor()
    t.equal(await row(page, LUCKY).count(), 0)
  })

  await t.test("an address leads to its client's decisions; a dead node is named", async t => {
    await third.daemon.end('SIGKILL')
    await visit(`networks/${office}?a=10.1.0.100`)
    await page.getByRole('link', { name: 'Replies to this MAC' }).click()
    await page.getByText('Node 3 could not be reached').waitFor()
    t.equal(await page.getByRole('textbox', { name: 'MAC' }).inputValue(), LUCKY)
    t.strictSame(await accessibilityViolations(page), [])
  })

  await t.test('after a recovery the scopes are unsure, until they are resumed', async t => {
    for (const node of [first, second]) await node.daemon.end('SIGTERM')
    // On the node's own host, because it calls the other members at their addresses in the lab.
    const recover = ['cluster', 'recover', '--data-dir', dataDirectoryOf(daemon), '--yes']
    t.match(
      await first.host.run([process.execPath, ipamProgram(), ...recover]),
      'Node 1 is the only member of the new cluster',
    )
    daemon.start()
    await daemon.ready()
    await visit('overview')
    t.match(await headline(page).textContent(), '3 DHCP scopes may have lost leases.')
    t.strictSame(await accessibilityViolations(page), [])
    await visit('dhcp')
    await row(page, '10.3.0.0/24').getByRole('button', { name: 'Resume' }).click()
    t.strictSame(await accessibilityViolations(page), [])
    await page.getByRole('dialog').getByRole('button', { name: 'Resume' }).click()
    await headline(page).getByText('2 DHCP scopes may have lost leases').waitFor()
    t.notMatch(await row(page, '10.3.0.0/24').textContent(), 'may have lost leases')
    await page.getByRole('button', { name: 'Resume all 2' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Resume all 2' }).click()
    await headline(page).getByText('may have lost leases').waitFor({ state: 'detached' })
    await world.signIn(page.context(), 'admin')
    await visit('history')
    await row(page, 'resumed DHCP in 10.3.0.0/24').waitFor()
    await row(page, 'resumed DHCP in all networks').waitFor()
  })
})
