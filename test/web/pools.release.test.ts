// Tests pools of VNIs and the growth of pools in the console, in a real browser against a real node.
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser } from './world.js'

t.test('a pool of VNIs is created, filled and enlarged', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const neighbour = { name: 'overlay', kind: 'vni', range_start: 20_000, range_end: 16_777_215 }
  await world.post('api/v1/number-pools', neighbour)
  const page = await world.openAs(t, 'admin', 'pools')
  const field = (label: string) => page.getByLabel(label, { exact: true })
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click()

  await page.getByText('New pool').click()
  await field('Type').selectOption('vni')
  await field('Name').fill('fabric')
  await field('Last').fill('10000')
  await press('Create')
  await page.getByText('fabric has 1 left.').waitFor()
  await field('Name').fill('servers')
  await field('Name').press('Enter')
  await page.getByText('fabric is full.').waitFor()

  await press('Edit')
  await field('Last').fill('20000')
  await press('Save')
  await page.getByRole('alert').getByText('cannot grow into pool overlay').waitFor()
  await field('Last').fill('10099')
  await press('Save')
  await page.getByText('fabric has 99 left.').waitFor()
  t.has(await world.get('api/v1/number-pools/fabric/allocations'), [
    { kind: 'vni', value: '10000', name: 'servers' },
  ])
})

t.test('a pool of addresses is enlarged', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  await world.post('api/v1/ip-pools', { name: 'links', pool_type: 'ipv4', cidr: '10.100.0.0/24' })
  const page = await world.openAs(t, 'admin', 'pools/ip/links')
  await page.getByRole('button', { name: 'Edit', exact: true }).click()
  await page.getByLabel('Network', { exact: true }).fill('10.100.0.0/23')
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await page.getByText('links has 512 left.').waitFor()
  t.has(await world.get('api/v1/ip-pools/links'), { cidr: '10.100.0.0/23' })
})
