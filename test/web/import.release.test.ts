// Tests the web console's import (upload, preview, correct, apply, undo), in a real browser against a real node.
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { BrowserFixture, noBrowser } from './world.js'

/** German headers: host name, owner, room number. One address is invalid, and the last exists under another name. */
const csv = [
  'IP;Rechner;Wer;Raum Nr',
  '10.91.0.5;web-1;Ann;R1',
  '10.91.0.300;web-2;Ben;R2',
  '10.91.0.7;web-3;;',
  '10.91.0.9;neu;;',
].join('\n')

t.test('a file is imported in the web console', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const { id } = await world.post('api/v1/networks', { cidr: '10.91.0.0/24', description: 'Lab' })
  await world.post('api/v1/allocations', { network_id: id, ip: '10.91.0.9', hostname: 'alt' })
  const page = await world.openAs(t, 'admin', 'import')
  const hostnames = async () => {
    const all = (await world.get(`api/v1/allocations?network_id=${id}`)) as { hostname: string }[]
    return all.map(({ hostname }) => hostname).sort()
  }
  const row = (ip: string) => page.getByRole('row').filter({ hasText: ip })

  await t.test('the preview shows the changes without applying them', async t => {
    await page.getByLabel('File', { exact: true }).setInputFiles({
      ...{ name: 'plan.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) },
    })
    await page.getByRole('heading', { name: /^2 of 4 entries will make changes/ }).waitFor()
    t.same(await hostnames(), ['alt'])
    await row('10.91.0.9').getByText('hostname is alt here and neu in the file').waitFor()
  })

  await t.test('a refused row is corrected in place', async () => {
    const field = page.getByLabel('Fix IP')
    await page.getByText('octet 300 is above 255').waitFor()
    await field.fill('10.91.0.30')
    await field.press('Enter')
    await page.getByRole('heading', { name: /^3 of 4 entries/ }).waitFor()
  })

  await t.test('the user can map a column and choose to overwrite', async () => {
    await page.getByLabel('Field for Raum Nr').selectOption('Location')
    await page.getByLabel('Existing entries').selectOption('Overwrite')
    await page.getByRole('heading', { name: /^4 of 4 entries/ }).waitFor()
    await row('10.91.0.9').locator('del', { hasText: 'alt' }).waitFor()
  })

  await t.test('the import is applied and undone', async t => {
    await page.getByRole('button', { name: 'Import 4 entries' }).click()
    await page.getByRole('heading', { name: '4 changes were made.' }).waitFor()
    t.same(await hostnames(), ['neu', 'web-1', 'web-2', 'web-3'])
    await page.getByRole('button', { name: 'Undo' }).click()
    await page.getByRole('button', { name: 'Undo the import' }).click()
    await page.getByRole('heading', { name: 'The import was undone.' }).waitFor()
    t.same(await hostnames(), ['alt'])
    await page.getByRole('link', { name: 'Another file' }).click()
    await page.getByRole('link', { name: 'plan.csv' }).first().waitFor()
  })

  await t.test('a line that was not read is shown', async t => {
    const text = 'subnet 10.92.0.0 netmask 255.255.255.0 {\n  novel 10.92.0.9;\n}\n'
    const other = await world.openAs(t, 'admin', 'import')
    await other.getByLabel('File', { exact: true }).setInputFiles({
      ...{ name: 'dhcpd.conf', mimeType: 'text/plain', buffer: Buffer.from(text) },
    })
    await other.getByText('1 line or cell was not imported').waitFor()
    await other.getByText('2 novel 10.92.0.9;').waitFor()
  })

  await t.test('the heading counts refused rows, and a column can be a site', async t => {
    const text = 'IP,Hostname,Campus,Old IP\n10.91.0.9,alt,Lund,10.93.0.9\n10.91.0.300,b,,'
    const other = await world.openAs(t, 'admin', 'import')
    await other
      .getByLabel('File', { exact: true })
      .setInputFiles({ name: 'again.csv', mimeType: 'text/csv', buffer: Buffer.from(text) })
    await other.getByRole('heading', { name: /^Nothing will change. Refused rows: 1/ }).waitFor()
    await other.getByText('the cell Old IP: 10.93.0.9').waitFor()
    await other.getByLabel('Field for Campus').selectOption('Site')
    await other.getByText('site=lund').first().waitFor()
  })

  await t.test('columns can be mapped on a phone too', async t => {
    const viewport = { width: 390, height: 844 }
    const phone = await world.openAs(t, 'admin', 'import', { viewport, hasTouch: true })
    await phone.getByLabel('File', { exact: true }).setInputFiles({
      ...{ name: 'plan.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) },
    })
    await phone.getByText('Columns', { exact: true }).tap()
    await phone.getByLabel('Field for Raum Nr').selectOption('Location')
    await phone.getByLabel('Existing entries').selectOption('Overwrite')
    await phone.getByRole('heading', { name: /^3 of 4 entries/ }).waitFor()
    t.equal(await phone.evaluate('document.documentElement.scrollWidth > innerWidth'), false)
  })

  await t.test('empty cells of our own format clear on request', async t => {
    const other = await world.openAs(t, 'admin', 'import')
    const own = 'entry,vrf,address,hostname\naddress,default,10.91.0.9,\n'
    await other
      .getByLabel('File', { exact: true })
      .setInputFiles({ name: 'own.csv', mimeType: 'text/csv', buffer: Buffer.from(own) })
    await other.getByLabel('Existing entries').selectOption('Overwrite')
    await other.getByText('that stays unless you choose to clear').waitFor()
    await other.getByLabel('Empty cells').selectOption('Clear the field')
    await other.getByText(/: empty instead of alt/).waitFor()
    t.equal(await other.getByText('that stays unless').count(), 0)
  })

  await t.test('an unsupported file is refused with an explanation', async () => {
    await page.getByLabel('File', { exact: true }).setInputFiles({
      ...{ name: 'plan.xlsx', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.7') },
    })
    await page.getByRole('alert').getByText('This is a PDF').waitFor()
  })

  await t.test("a dnsmasq file takes the old server's addresses", async t => {
    const page = await world.openAs(t, 'admin', 'import')
    const buffer = Buffer.from('dhcp-range=10.92.0.100,10.92.0.199\n')
    await page
      .getByLabel('File', { exact: true })
      .setInputFiles({ name: 'dnsmasq.conf', mimeType: 'text/plain', buffer })
    const field = page.getByLabel('Addresses of the old server')
    await field.fill('10.92.0.1/23')
    await field.press('Enter')
    await page.getByRole('row').filter({ hasText: '10.92.0.0/23' }).first().waitFor()
  })

  await t.test(
    "a DHCP server's file says what is lost, and so does the take-over of all",
    async t => {
      const subnets = [92, 93].map(
        n => `subnet 10.${n}.0.0 netmask 255.255.255.0 { range 10.${n}.0.10 10.${n}.0.19; }`,
      )
      // No rule can spare this host, so the restriction is lost.
      const odd = 'host odd { hardware infiniband 1:2:3; }'
      const wire = ['shared-network wire {', ...subnets, '}']
      const buffer = Buffer.from(['deny unknown-clients;', odd, ...wire].join('\n'))
      const page = await world.openAs(t, 'admin', 'import')
      const restriction = page.locator('.left-behind.restriction').getByText('deny unknown').first()
      await page
        .getByLabel('File', { exact: true })
        .setInputFiles({ name: 'dhcpd.conf', mimeType: 'text/plain', buffer })
      await restriction.waitFor()
      await page.getByRole('button', { name: 'Import 4 entries' }).click()
      await page.getByRole('heading', { name: '4 changes were made.' }).waitFor()
      await page.goto(new URL('/ui/dhcp', page.url()).href)
      await page.getByRole('button', { name: 'Review the cutover' }).click()
      await restriction.waitFor()
      await page.getByText('10.93.0.0/24 will also answer the clients of 10.92.0.0/24.').waitFor()
      t.same(await accessibilityViolations(page), [])

      // Cancelled while the node does not answer, it must not go on when the node is back.
      const write = /\/dhcp\?listed/
      let isDown = true
      await page.route(write, route => (isDown ? route.abort() : route.continue()))
      await Promise.all([
        page.waitForEvent('requestfailed', request => write.test(request.url())),
        page.getByRole('button', { name: 'Take over all' }).click(),
      ])
      const ended = page.waitForResponse(/dhcp\/take-over/)
      await page.getByRole('button', { name: 'Cancel' }).click()
      isDown = false
      await ended
      t.same(await world.get('api/v1/dhcp/scopes'), [])

      await page.getByRole('button', { name: 'Review the cutover' }).click()
      await page.getByRole('button', { name: 'Take over all' }).click()
      await page.getByText('Networks taken over: 2.').waitFor()
      await page.getByRole('link', { name: '10.93.0.0/24' }).waitFor()
      await page.locator('.dhcp-take-over').waitFor({ state: 'detached' })
      t.has(await world.get('api/v1/dhcp/scopes'), [{ wire: { length: 1 } }])
    },
  )
})
