// A site is copied in a real browser: the form, the preview, and applying it.
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser } from './world.js'

t.test('a site is copied with both families', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  await world.post('api/v1/networks', { cidr: '10.0.0.0/8' })
  const { id } = await world.post('api/v1/networks', { cidr: '10.0.0.0/16', site: 'berlin' })
  await world.post('api/v1/networks', { cidr: '2001:db8:3::/48', site: 'berlin' })
  await world.post('api/v1/networks', {
    cidr: '10.0.10.0/24',
    gateway: 'first',
    custom_fields: { dhcp_dns_servers: '10.0.10.5' },
  })
  await world.post('api/v1/allocations', { ip: '10.0.10.5' })
  const cidrs = async () =>
    ((await world.get('api/v1/networks')) as { cidr: string }[]).map(({ cidr }) => cidr)
  const before = await cidrs()
  const page = await world.openAs(t, 'admin', `networks/${id}`)
  await page.getByRole('button', { name: 'Copy 10.0.0.0/16' }).click()
  await page.getByLabel('Copy 2001:db8:3::/48 to').fill('2001:db8:4::/64')
  await page.getByLabel('New site').fill('cologne')
  await page.getByRole('button', { name: 'Preview' }).click()
  await page.getByText(/must be an IPv6 \/48/).waitFor()
  await page.getByLabel('Copy 2001:db8:3::/48 to').fill('2001:db8:4::/48')
  await page.getByRole('button', { name: 'Preview' }).click()
  await page.getByText('gateway names are not copied (1 in the source).').waitFor()
  await page.getByText(/name 10\.1\.10\.5 as a router or server/).waitFor()
  await page.getByText('from 10.0.10.0/24').waitFor()
  t.same(await cidrs(), before, 'the preview changes nothing')

  await page.getByRole('button', { name: 'Copy', exact: true }).click()
  await page.getByText(/3 changes/).waitFor()
  const made = (await cidrs()).filter(cidr => !before.includes(cidr))
  t.same(made.sort(), ['10.1.0.0/16', '10.1.10.0/24', '2001:db8:4::/48'])

  await world.post('api/v1/allocations', { ip: '10.1.10.5' })
  await page.getByRole('button', { name: 'Undo', exact: true }).click()
  await page.getByText('10.1.0.0/16: it contains a subnet that stays').waitFor()
  t.match(await page.locator('.undo-import').textContent(), /\?2 entries stay:.*Everything else/)
})
