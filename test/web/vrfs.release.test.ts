// Tests the route distinguishers and targets of VRFs in the console, in a real browser against a real node.
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser } from './world.js'

t.test('a VRF gets typed values and values of pools', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const range = { format_type: 0, admin_value: '65000', range_start: 1, range_end: 99 }
  for (const kind of ['rd', 'rt'])
    await world.post('api/v1/number-pools', { name: `${kind}s`, kind, ...range })
  const page = await world.openAs(t, 'admin', 'vrfs/new')
  const field = (label: string) => page.getByLabel(label, { exact: true })
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
  const cell = (name: string) => page.getByRole('cell', { name, exact: true }).waitFor()

  await field('Name').fill('bank')
  await field('Import targets').fill('hub')
  await field('Or take the next free one from').selectOption('rds')
  await field('Add the next free route target from').selectOption('rts')
  await press('Create')
  await page.getByRole('alert').getByText('a colon and a number').waitFor()
  await field('Import targets').fill('064512:7')
  await press('Create')
  await cell('64512:7, 65000:1')

  await page.getByRole('link', { name: 'bank' }).click()
  await field('Add the next free route target from').selectOption('rts')
  await field('Add it to').selectOption('export')
  await press('Save')
  await cell('65000:1, 65000:2')
  await press('Undo')
  await page.getByText('65000:1, 65000:2').waitFor({ state: 'detached' })
  t.match(await world.get('api/v1/vrfs/vrf-2'), { rd: '65000:1', export_targets: { length: 1 } })
  t.match(await world.get('api/v1/number-pools/rts'), { allocated_count: 1 })

  await page.getByRole('link', { name: 'Pools', exact: true }).click()
  await page.getByRole('link', { name: 'rts', exact: true }).click()
  await page.getByRole('link', { name: 'bank' }).click()
  t.equal(await field('Route distinguisher').inputValue(), '65000:1')
})
