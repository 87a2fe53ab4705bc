// What points to an address, and moving hosts, in a real browser against a real node.
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { BrowserFixture, noBrowser } from './world.js'

t.test('a host is allocated without a slip, and moved', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const add = (cidr: string) => world.post('api/v1/networks', { cidr })
  const [lan, far] = [await add('10.2.0.0/24'), await add('10.3.0.0/24'), await add('fd00::/64')]
  await world.post('api/v1/ranges', {
    network_id: far.id,
    first: '10.3.0.50',
    last: '10.3.0.59',
    name: 'servers',
  })
  await world.post('api/v1/zones', { name: 'corp.example', networks: ['10.0.0.0/8', 'fd00::/64'] })
  await world.post('api/v1/zones/corp.example/records', {
    name: 'vip',
    type: 'A',
    data: '10.2.0.9',
  })
  await world.post('api/v1/zones/corp.example/records', { name: 'www', type: 'CNAME', data: 'web' })
  await world.post('api/v1/allocations', { ip: 'fd00::9', hostname: 'web.corp.example' })
  await world.post('api/v1/allocations', { ip: '10.2.0.10', hostname: 'db' })
  const page = await world.openAs(t, 'admin', `networks/${lan.id}?a=10.2.0.9`)
  const form = page.locator('.give-out')
  const panel = (name: string) => page.getByRole('complementary', { name, exact: true })
  const click = (name: string, within = page.locator('body')) =>
    within.getByRole('button', { name, exact: true }).click()
  const otherAddressStays = () => form.locator('.preview-warnings').getByText('fd00::9').waitFor()
  const ips = async (hostname: string) =>
    ((await world.get(`api/v1/allocations?hostname=${hostname}`)) as { ip: string }[]).map(
      row => row.ip,
    )

  await form.getByText('DNS points here: vip.corp.example').waitFor()
  const refusal = { status: 409, json: { error: 'The name is taken.', reason: 'dns-name-taken' } }
  await page.route('**/api/v1/allocations', route => route.fulfill(refusal), { times: 1 })
  await form.locator('[name="hostname"]').fill('web')
  await page.keyboard.press('Enter')
  await form.locator('[aria-invalid="true"]').waitFor()
  await click('Allocate', form)
  await form.waitFor({ state: 'detached' })
  t.same(await ips('web'), ['10.2.0.9'], 'a refused name does not move on to the next address')
  await page.locator('.warnings').getByText('vip.corp.example points to 10.2.0.9').waitFor()

  const cell = (last: number) => page.locator(`.grid-scroll [data-at="${0x0a020000 + last}"]`)
  await cell(9).click()
  for (const name of ['vip.corp.example', 'www.corp.example', 'fd00::9'])
    await panel('10.2.0.9').getByRole('link', { name }).waitFor()
  await click('Move')
  await form.getByLabel('To the address').fill('10.2.0.10')
  await click('Move', form)
  await form.getByText(/\bdb\b/).waitFor()
  await form.getByLabel('To the address').fill('')
  await form.getByLabel('Or to the next free one in').selectOption(String(far.id))
  await form.getByLabel('Range').selectOption({ label: 'servers' })
  await otherAddressStays()
  t.strictSame(await accessibilityViolations(page), [])
  await click('Move', form)
  await panel('10.3.0.50').getByRole('link', { name: '10.2.0.9' }).waitFor()
  await click('Undo', page.locator('.notice'))
  await panel('10.2.0.9').getByRole('link', { name: '10.3.0.50' }).first().waitFor()
  t.same(await ips('web'), ['10.2.0.9'])

  await cell(10).dragTo(cell(9))
  await click('Move 2')
  await form.getByLabel('To the next free addresses in').selectOption(String(far.id))
  await otherAddressStays()
  await click('Move 2', form)
  await page.getByText('2 hosts moved.').waitFor()
  t.same([await ips('web'), await ips('db')], [['10.3.0.1'], ['10.3.0.2']])

  await page.goto(`${world.daemon.url}/ui/addresses?q=10.3.0.`)
  await page.getByRole('link', { name: '10.3.0.2' }).waitFor()
  await page.getByRole('checkbox', { name: 'Select the loaded rows' }).click()
  await click('Move 2')
  await form.getByLabel('To the next free addresses in').selectOption(String(lan.id))
  await otherAddressStays()
  await click('Move 2', form)
  await page.getByRole('link', { name: '10.3.0.2' }).waitFor({ state: 'detached' })
  await click('Undo', page.locator('.notice'))
  // This undo releases two addresses, so it asks first.
  await click('Undo', page.getByRole('dialog', { name: 'Undo this action?' }))
  await page.getByRole('link', { name: '10.3.0.2' }).waitFor()
  t.same(await ips('db'), ['10.3.0.2'])
})
