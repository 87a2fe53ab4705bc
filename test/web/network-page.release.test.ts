// Tests a network's page in a real browser: lists of the whole network, reservations, ranges and the past.
import type { Page } from 'playwright-core'
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name })
const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true })
const inDialog = (page: Page, name: string) =>
  page.getByRole('dialog').getByRole('button', { name, exact: true })
const inPanel = (page: Page, name: string) =>
  page.getByRole('complementary').getByRole('button', { name, exact: true })

t.test("a network's page", { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const create = async (cidr: string, fields = {}) =>
    (await world.post('api/v1/networks', { cidr, ...fields })).id
  const allocate = (network_id: unknown, ip: string, fields = {}) =>
    world.post('api/v1/allocations', { network_id, ip, ...fields })
  const allocationsOf = (id: unknown) => world.get(`api/v1/allocations?network_id=${id}`)

  await t.test('the filter finds a host in the upper half of a /23', async t => {
    const id = await create('10.1.32.0/23')
    await allocate(id, '10.1.32.5', { hostname: 'lower' })
    await allocate(id, '10.1.33.200', { hostname: 'upper', assigned_to: 'Facilities' })
    const page = await world.openAs(t, 'admin', `networks/${id}`)
    await link(page, '10.1.32.5').waitFor()
    await page.getByLabel('Filter').fill('facil')
    await link(page, '10.1.32.5').waitFor({ state: 'detached' })
    t.equal(await link(page, '10.1.33.200').count(), 1)
  })

  await t.test(
    'the node pages through taken and free addresses, and refuses bad input',
    async t => {
      const id = await create('10.2.0.0/24')
      for (const ip of ['10.2.0.2', '10.2.0.3']) await allocate(id, ip)
      await allocate(id, '10.2.0.9', { ttl_hours: 1, mac_address: 'aa:bb:cc:00:11:22' })
      const list = (query: string) => world.get(`api/v1/networks/${id}/address-list?${query}`)
      const first = { first: '10.2.0.1', last: '10.2.0.1' }
      t.match(await list('limit=2'), { taken: { length: 1 }, free: [first], next: '10.2.0.3' })
      t.match(await list('from=10.2.0.3'), {
        taken: { length: 2 },
        free: { length: 2 },
        next: null,
      })
      t.match(await list('state=free'), { taken: { length: 0 }, free: { length: 3 } })
      for (const query of ['state=soon', 'q=aabb.cc00.1122'])
        t.match(await list(query), { taken: { length: 1, 0: { ip: '10.2.0.9' } } }, query)
      t.match(JSON.stringify(await list('from=10.9.9.9')), /an address of this network/)
      const counts = { free: 251, used: 3, soon: 1, held: 0 }
      t.match(await world.get(`api/v1/networks/${id}/address-counts`), {
        counts,
        next_ip: '10.2.0.1',
      })
    },
  )

  await t.test(
    'a sparse /64 opens as a list, and "Used 3" shows three whole addresses',
    async t => {
      const id = await create('2001:db8:1234:5678::/64')
      const ips = [':1', 'a:b:c:d', 'aaaa:bbbb:cccc:dddd'].map(end => `2001:db8:1234:5678:${end}`)
      for (const ip of ips) await allocate(id, ip)
      const viewport = { width: 390, height: 800 }
      const page = await world.openAs(t, 'admin', `networks/${id}`, { viewport })
      await button(page, 'Used 3').click()
      await page.locator('.list-row.free').first().waitFor({ state: 'detached' })
      for (const ip of ips) await link(page, ip).waitFor()
      const isCut = `[...document.querySelectorAll('.list-address')].some(cell => cell.scrollWidth > cell.clientWidth)`
      t.equal(await page.evaluate(isCut), false)
    },
  )

  await t.test('an empty /16 offers subnets and hosts, and then shows both', async t => {
    const id = await create('10.3.0.0/16')
    const page = await world.openAs(t, 'admin', `networks/${id}`)
    await page.getByRole('region', { name: 'Map' }).getByRole('button').first().waitFor()
    await button(page, /Allocate\s10\.3\.0\.1/).click()
    await page.getByLabel('Host name').fill('first')
    await page.keyboard.press('Enter')
    await link(page, '10.3.0.1').waitFor()
    await create('10.3.8.0/24')
    await page.goto(`${world.daemon.url}/ui/networks/${id}`)
    await link(page, '10.3.0.1').waitFor()
    t.ok(await page.getByRole('link', { name: '10.3.8.0/24' }).count())
  })

  await t.test('a range is dragged, skipped by "next free", used, edited and deleted', async t => {
    const id = await create('10.4.0.0/24')
    const page = await world.openAs(t, 'admin', `networks/${id}`)
    await button(page, '10.4.0.1 free').dragTo(button(page, '10.4.0.20 free'))
    await button(page, 'Make a range').click()
    await page.getByLabel('Name', { exact: true }).fill('printers')
    await page.keyboard.press('Enter')
    await button(page, /Next free\s\.21/).waitFor()
    await button(page, '10.4.0.3 free, printers').focus()
    await page.keyboard.press('n')
    await button(page, '10.4.0.21 free').and(page.locator(':focus')).waitFor()
    const chips = page.getByRole('navigation', { name: 'Ranges' })
    await chips.getByText('0 of 20 used').click()
    await inPanel(page, 'Next free').click()
    await inDialog(page, 'Allocate').click()
    await chips.getByText('1 of 20 used').click()
    await inPanel(page, 'Edit').click()
    await page.getByLabel('Last address').fill('10.4.0.30')
    await inPanel(page, 'Save').click()
    await chips.getByText('1 of 30 used').waitFor()
    await inPanel(page, 'Delete').click()
    await inDialog(page, 'Delete').click()
    await chips.waitFor({ state: 'detached' })
    t.match(await allocationsOf(id), [{ ip: '10.4.0.1' }])
  })

  await t.test('a run is opened, the gateway named, and a duplicate MAC flagged', async t => {
    const id = await create('10.5.0.0/24', { gateway: '10.5.0.1' })
    await allocate(id, '10.5.0.100', { end_ip: '10.5.0.109', hostname: 'dhcp' })
    await allocate(id, '10.5.0.7', { mac_address: 'aa:bb:cc:00:11:22' })
    const page = await world.openAs(t, 'admin', `networks/${id}?a=10.5.0.100`)
    await inPanel(page, 'Convert to a range').click()
    await inDialog(page, 'Convert to a range').click()
    await button(page, '10.5.0.105 free, dhcp').waitFor()
    await button(page, '10.5.0.1 gateway').click()
    await inPanel(page, 'Give it a name').click()
    await page.getByLabel('Host name').fill('router')
    await inDialog(page, 'More').click()
    await page.getByRole('dialog').getByLabel('MAC').fill('aa:bb:cc:00:11:22')
    await page.keyboard.press('Enter')
    await page.getByText('Same MAC as 10.5.0.7.').waitFor()
    await button(page, '10.5.0.1 used, router').click()
    await page.getByRole('complementary').getByRole('link', { name: '10.5.0.7' }).waitFor()
    t.match(await world.get(`api/v1/networks/${id}`), { gateway_name: 'router' })
  })

  await t.test('addresses outside every network are listed', async t => {
    await world.post('api/ipam/ip-addresses/', { address: '198.51.100.7/24', dns_name: 'stray' })
    const [hidden] = (await world.get('api/v1/networks/outside')) as { id: string }[]
    const page = await world.openAs(t, 'admin', `networks/${hidden?.id}`)
    await link(page, '198.51.100.7').click()
    await inPanel(page, 'Release').waitFor()
    t.equal(await page.getByRole('heading', { level: 1 }).textContent(), 'Outside any network')
  })

  await t.test('the panel tells a reader who had the address then', async t => {
    const id = await create('10.6.0.0/24')
    await allocate(id, '10.6.0.7', { hostname: 'tenant' })
    const reader = { username: 'rita', email: 'rita@example.com', role: 'user', password: PASSWORD }
    await world.post('api/users', reader)
    const page = await world.openAs(t, 'rita', `networks/${id}?a=10.6.0.7`, { timezoneId: 'UTC' })
    await page.getByText('allocated it').waitFor()
    const field = page.getByLabel('Who had this address then?')
    await field.fill('2001-01-01T12:00')
    await page.getByText(/Unknown: the history starts/).waitFor()
    // The next full minute: the node allows a client's clock to be that far ahead.
    await field.fill(new Date(Date.now() + 60_000).toISOString().slice(0, 16))
    t.ok(await page.locator('.who-had').getByText('tenant').textContent())
  })

  await t.test('a reservation keeps its details until it is allocated', async t => {
    const field = { entity_type: 'ip', field_name: 'rack', field_type: 'text', is_required: true }
    await world.post('api/custom-fields', field)
    const id = await create('10.7.0.0/24')
    const page = await world.openAs(t, 'admin', `networks/${id}?a=10.7.0.9`, { timezoneId: 'UTC' })
    await page.getByLabel('rack').fill('A4')
    await inDialog(page, 'More').click()
    const typed = {
      'Host name': 'lb',
      MAC: 'aa:bb:cc:00:11:22',
      Owner: 'Ops',
      Description: 'New',
      Tags: 'web',
    }
    for (const [label, text] of Object.entries(typed))
      await page.getByRole('dialog').getByLabel(label).fill(text)
    await page.getByLabel('Until').selectOption('exact')
    await page.getByLabel('Expires on').fill('2099-03-01T15:00')
    await inDialog(page, 'Reserve').click()
    await button(page, '10.7.0.9 reserved, lb').click()
    t.match(await world.get('api/v1/reservations'), [{ expires_at: /^2099-03-01T15:00:00/ }])
    await inPanel(page, 'Release').click()
    await page.getByText('10.7.0.9 released.').waitFor()
    await page.getByRole('status').getByRole('button', { name: 'Undo' }).click()
    await inPanel(page, 'Extend').click()
    await page.getByRole('menuitem', { name: 'A date…' }).click()
    await page.getByLabel('Expires on').fill('2099-04-01T15:00')
    await inDialog(page, 'Extend').click()
    await page.locator('time[datetime^="2099-04-01T15:00:00"]').waitFor()
    await inPanel(page, 'Edit').click()
    await page.getByLabel('Host name').fill('lb-2')
    await inPanel(page, 'Save').click()
    await inPanel(page, 'Allocate').click()
    await page.getByLabel('rack').waitFor()
    await inPanel(page, 'Allocate').click()
    await button(page, '10.7.0.9 used, lb-2').waitFor()
    const kept = { mac_address: typed.MAC, assigned_to: 'Ops', description: 'New', tags: ['web'] }
    t.match(await allocationsOf(id), [{ ...kept, custom_fields: { rack: 'A4' } }])
  })
})
