// Tests the web console's history, filters and pools, in a real browser against a real node.
import type { Test } from 'tap'
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser } from './world.js'

t.test('history and pools in the web console', { skip: noBrowser }, async t => {
  const fixture = await BrowserFixture.start(t)
  const open = (t: Test, path: string) => fixture.openAs(t, 'admin', path)
  const network = await fixture.post('api/v1/networks', {
    cidr: '10.90.0.0/24',
    description: 'Lab',
  })
  const target = { network_id: network.id, ip: '10.90.0.7' }
  const allocation = await fixture.post('api/v1/allocations', { ...target, hostname: 'first-name' })

  await t.test('the history shows a change live, and can undo it', async t => {
    const page = await open(t, 'history?kind=ip')
    await page.getByRole('link', { name: 'allocated address 10.90.0.7' }).waitFor()
    await fixture.patch(`api/v1/allocations/${allocation.id}`, { hostname: 'second-name' })
    await page.getByRole('link', { name: 'changed address 10.90.0.7' }).click()
    const panel = page.getByRole('complementary', { name: '10.90.0.7' })
    await panel.getByText('first-name').waitFor()
    await panel.getByText('second-name').waitFor()
    await panel.getByRole('button', { name: 'Undo' }).click()
    await page.getByText('Undone. Reverted 1 address.').waitFor()
    t.match(await fixture.get(`api/v1/allocations/${allocation.id}`), { hostname: 'first-name' })
  })

  await t.test('undo is refused if the address has changed since', async t => {
    const path = `api/v1/allocations/${allocation.id}`
    await fixture.patch(path, { hostname: 'third-name' })
    const page = await open(t, 'history?kind=ip')
    await page.getByRole('link', { name: 'changed address 10.90.0.7' }).first().click()
    const panel = page.getByRole('complementary', { name: '10.90.0.7' })
    await panel.getByText('third-name').waitFor()
    await fixture.patch(path, { hostname: 'fourth-name' })
    await panel.getByRole('button', { name: 'Undo' }).click()
    await page.getByRole('dialog', { name: 'The undo has a conflict' }).waitFor()
    t.match(await fixture.get(path), { hostname: 'fourth-name' })
  })

  await t.test('Enter opens a history entry, and Escape returns to its row', async t => {
    const page = await open(t, 'history?kind=ip')
    const row = page.getByRole('link', { name: 'allocated address 10.90.0.7' })
    await row.focus()
    await page.keyboard.press('Enter')
    await page.getByRole('complementary', { name: '10.90.0.7' }).waitFor()
    await page.keyboard.press('Escape')
    await page.getByRole('complementary').waitFor({ state: 'detached' })
    t.match(await page.locator(':focus').textContent(), /allocated address/)
  })

  await t.test('the filter is kept in the URL, so Back restores it', async t => {
    const page = await open(t, '')
    await page.getByLabel('Filter').fill('lab')
    await page.getByRole('link', { name: '10.90.0.0/24' }).click()
    await page.getByRole('heading', { name: '10.90.0.0/24 Lab' }).waitFor()
    await page.goBack()
    await page.getByRole('link', { name: '10.90.0.0/24' }).waitFor()
    t.equal(await page.getByLabel('Filter').inputValue(), 'lab')
    t.match(page.url(), /\?q=lab$/)
  })

  await t.test('the next VLAN id is allocated with Enter, released and restored', async t => {
    const page = await open(t, 'pools/new')
    await page.getByLabel('Type').selectOption('vlan')
    await page.getByLabel('Name', { exact: true }).fill('vlan-lab')
    await page.getByLabel('First').fill('100')
    await page.keyboard.press('Enter')
    const allocateButton = page.getByRole('button', { name: 'Take 100' }).first()
    await allocateButton.waitFor()
    await page.getByLabel('Owner').fill('Cameras')
    await page.keyboard.press('Enter')
    await page.getByRole('cell', { name: '100', exact: true }).waitFor()
    t.equal(await page.evaluate('navigator.clipboard.readText()'), '100')
    t.match(await fixture.get('api/v1/number-pools/vlan-lab/allocations'), [
      { value: '100', allocated_to: 'Cameras' },
    ])
    await page.getByRole('button', { name: 'Release 100' }).click()
    await allocateButton.waitFor()
    await page.getByRole('button', { name: 'Undo' }).click()
    await page.getByRole('cell', { name: '100', exact: true }).waitFor()
  })

  await t.test(
    'a specific number is allocated, and the free ranges around it are offered',
    async t => {
      const page = await open(t, 'pools/number/vlan-lab')
      await page.getByLabel('Number').fill('150')
      await page.getByLabel('Owner').fill('Doors')
      await page.keyboard.press('Enter')
      await page.getByRole('cell', { name: '101–149' }).waitFor()
      await page.getByRole('button', { name: 'Take 151' }).click()
      t.equal(await page.getByLabel('Number').inputValue(), '151')
      await page.getByLabel('Owner').fill('Lifts')
      await page.keyboard.press('Enter')
      await page.getByRole('cell', { name: '151', exact: true }).waitFor()
      const found = await fixture.get('api/v1/number-pools/vlan-lab/allocations')
      t.match(found, [{}, { value: '150', allocated_to: 'Doors' }, { value: '151' }])
    },
  )

  await t.test('a missing pool is named, and the other pages still open', async t => {
    const page = await open(t, 'pools/number/none')
    await page.getByRole('heading', { name: 'The pool “none” does not exist' }).waitFor()
    await page.getByRole('navigation', { name: 'Pages' }).getByText('Pools').click()
    await page.getByRole('link', { name: 'vlan-lab' }).waitFor()
  })

  await t.test('a block is leased according to the strategy of its pool', async t => {
    await fixture.post('api/v1/ip-pools', {
      name: 'links',
      pool_type: 'ipv4',
      cidr: '10.99.0.0/24',
    })
    const page = await open(t, 'pools/ip/links')
    await page.getByRole('button', { name: 'Edit' }).click()
    await page.getByLabel('Strategy').selectOption('last')
    await page.getByRole('button', { name: 'Save' }).click()
    await page.getByLabel('Size').selectOption('30')
    await page.getByLabel('Until').selectOption('24')
    await page.getByRole('button', { name: 'Take 10.99.0.252/30' }).click()
    await page.getByRole('cell', { name: '10.99.0.252/30', exact: true }).waitFor()
    await page.getByRole('columnheader', { name: 'Until' }).waitFor()
    const [block] = (await fixture.get('api/v1/allocations?ip=10.99.0.252')) as [object]
    t.match(block, { allocated_cidr: '10.99.0.252/30', expires_at: String })
  })

  await t.test('a small IPv6 pool suggests a /127', async t => {
    await fixture.post('api/v1/ip-pools', {
      name: 'six',
      pool_type: 'ipv6',
      cidr: '2001:db8:6::/64',
    })
    const page = await open(t, 'pools/ip/six')
    await page.getByRole('button', { name: 'Take 2001:db8:6::/127' }).waitFor()
    t.equal(await page.getByLabel('Size').locator('option').count(), 64)
  })

  await t.test('the history of a network includes only its own VRF', async t => {
    await fixture.post('api/v1/vrfs', { name: 'bench' })
    const other = { cidr: '10.90.0.0/24', vrf: 'bench' }
    const { id } = await fixture.post('api/v1/networks', other)
    await fixture.post('api/v1/allocations', { network_id: id, ip: '10.90.0.8', hostname: 'probe' })
    const page = await open(t, 'history?network=10.90.0.0/24')
    await page.getByRole('link', { name: 'allocated address 10.90.0.7' }).waitFor()
    t.equal(await page.getByRole('link', { name: '10.90.0.8' }).count(), 0)
    await page.getByLabel('VRF').selectOption('bench')
    await page.getByRole('link', { name: 'allocated address 10.90.0.8' }).waitFor()
    t.equal(await page.getByRole('link', { name: '10.90.0.7' }).count(), 0)
  })

  await t.test("a site's deletion is one row, which opens to its parts", async t => {
    const { id } = await fixture.post('api/v1/networks', {
      cidr: '10.10.0.0/16',
      tags: ['site=Berlin'],
    })
    const steps = Array.from({ length: 250 }, () => ({ allocate: { network_id: id } }))
    await fixture.post('api/v1/transactions', { steps })
    await fixture.delete('api/v1/sites/Berlin?with_contents=true')
    const overview = await open(t, 'overview')
    await overview.getByText('admin deleted site Berlin', { exact: true }).waitFor()
    await overview.getByText('admin created network 10.10.0.0/16').waitFor()
    const page = await open(t, 'history')
    await page.getByRole('link', { name: 'allocated 250 addresses' }).waitFor()
    await page.getByRole('link', { name: 'deleted site Berlin', exact: true }).click()
    const panel = page.getByRole('complementary', { name: 'Berlin' })
    await panel.getByRole('button', { name: 'Show more' }).click()
    await panel.getByText('and 151 more').waitFor()
    t.equal(await panel.getByRole('listitem').count(), 100)
    await panel.getByRole('button', { name: 'Undo' }).click()
    await page.getByText(/^Undone\. Restored .*250 addresses/).waitFor()
    await page.getByRole('link', { name: 'undid “deleted site Berlin”' }).waitFor()
  })
})
