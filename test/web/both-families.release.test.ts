// Allocates an IPv4 and an IPv6 address at once, in a real browser against a real node.

import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { confirmUndo } from './undo-response.js'
import { BrowserFixture, noBrowser } from './world.js'

t.test('a host gets both addresses or neither', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const add = (cidr: string, more = {}) => world.post('api/v1/networks', { cidr, ...more })
  const lan = await add('10.2.0.0/24', { vlan_id: 20 })
  const full = await add('2001:db8::1/128')
  await world.post('api/v1/allocations', { network_id: full.id })
  const lan6 = await add('2001:db8:2::/64', {
    vlan_id: 20,
    description: 'Servers',
    status: 'deprecated',
  })
  await world.post('api/v1/vrfs', { name: 'blue' })
  await add('2001:db8:3::/64', { vrf: 'blue' })
  const page = await world.openAs(t, 'admin', `networks/${lan.id}?a=10.2.0.9`)
  const form = page.locator('.give-out')
  const button = (name: string) => form.getByRole('button', { name, exact: true })
  const other = form.getByLabel('Also an IPv6 address from')
  const addresses = async () =>
    ((await world.get('api/v1/allocations?hostname=web-1')) as { ip: string }[]).map(row => row.ip)

  await form.locator('[name="hostname"]').fill('web-1')
  await button('More').click()
  await other.waitFor()
  const offered = ['No network', '2001:db8:2::/64 · Servers', '2001:db8::1/128']
  t.same(await other.locator('option').allTextContents(), offered, 'the same VLAN comes first')
  await other.selectOption(String(full.id))
  t.ok(await button('Reserve').isDisabled())
  await button('Allocate').click()
  await form.locator('.wrong-word').waitFor()
  t.same(await addresses(), [])
  t.strictSame(await accessibilityViolations(page), [])

  await other.selectOption(String(lan6.id))
  await form.locator('[name="mac_address"]').fill('nonsense')
  await button('Allocate').click()
  await form.locator('[name="mac_address"][aria-invalid="true"]').waitFor()
  await form.locator('[name="mac_address"]').fill('aa:bb:cc:00:00:01')
  await world.post('api/v1/allocations', { ip: '10.2.0.9' })
  await button('Allocate').click()
  await button('Allocate 10.2.0.10 instead').click()
  await page.getByText('10.2.0.10 and 2001:db8:2::1 allocated.').waitFor()
  t.same(await addresses(), ['10.2.0.10', '2001:db8:2::1'])
  await page.locator('.warnings').getByText('2001:db8:2::/64 is deprecated').waitFor()

  await page.getByRole('button', { name: 'Undo' }).last().click()
  await confirmUndo(page)
  t.same(await addresses(), [])
})
