// Tests holders in the console as a member, in a real browser against a real node.
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

const POD = `cni/node-3/${'9f2c'.repeat(16)}/eth0`

t.test('a member sees, finds, adds and lets go of holders', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const parent = await world.post('api/v1/networks', { cidr: '10.2.0.0/16' })
  const lan = await world.post('api/v1/networks', {
    ...{ parent: parent.id, prefix_length: 24, holder: 'prod/lan' },
  })
  await world.post('api/v1/allocations', { network_id: lan.id, ip: '10.2.0.5', holder: POD })
  const pool = { name: 'campus', kind: 'vlan', range_start: 10, range_end: 99 }
  await world.post('api/v1/number-pools', pool)
  const user = { username: 'anna', role: 'member', email: 'anna@example.com', password: PASSWORD }
  await world.post('api/users', user)
  for (const scope of [{ vrf: 'default', cidr: parent.cidr }, { pool: 'campus' }])
    await world.post('api/v1/grants', { user: 'anna', level: 'manage', scope })
  const page = await world.openAs(t, 'anna', `networks/${lan.id}?a=10.2.0.9`)
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const item = (name: string) => page.locator('.holders li', { hasText: name })
  const letGo = async (name: string, question: string): Promise<void> => {
    await item(name).getByRole('button', { name: 'Remove holder' }).click()
    await item(name).getByText(question).waitFor()
    await item(name).getByRole('button', { name: 'Remove holder' }).click()
    await item(name).waitFor({ state: 'detached' })
  }
  const find = async (text: string): Promise<void> => {
    await page.locator('.search-button').click()
    await page.locator('.search input').fill(text)
    await page.getByRole('option', { name: text }).click()
  }
  const held = async () => {
    const { holders } = (await world.get('api/v1/holders')) as { holders: Record<string, string>[] }
    return holders.map(({ name, value }) => `${name} ${value}`)
  }

  await item('prod/lan').waitFor()
  await button('More').click()
  await page.getByLabel('Holder', { exact: true }).fill('fw-1')
  await page.getByLabel('Shared by several holders').check()
  await page.getByLabel('Holder', { exact: true }).press('Enter')
  await page.getByText('10.2.0.9 belongs to fw-1').waitFor()
  await find('fw-1')
  await button('Add holder').click()
  await page.getByLabel('Holder', { exact: true }).fill('fw-2')
  await page.keyboard.press('Enter')
  await item('fw-2').waitFor()
  await letGo('fw-1', '10.2.0.9 stays allocated to the other holders')
  t.strictSame(await held(), [`${POD} 10.2.0.5`, 'fw-2 10.2.0.9', 'prod/lan 10.2.0.0/24'])

  await find('cni/node-3/')
  await letGo(POD, 'releases 10.2.0.5')

  await page.goto(`${world.daemon.url}/ui/pools/number/campus`)
  await page.getByLabel('Holder', { exact: true }).fill('prod/vlan')
  await page.keyboard.press('Enter')
  await letGo('prod/vlan', 'releases 10')
  t.strictSame(await held(), ['fw-2 10.2.0.9', 'prod/lan 10.2.0.0/24'])
})
