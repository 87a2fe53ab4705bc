// The addresses that an import keeps, freed in the web console by a member whose rights have shrunk since.
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

const PLAN = 'Subnet,Core A\n10.1.0.0/24,10.1.0.1\n10.2.0.0/24,10.2.0.1\n'

t.test('the console says how many addresses stay kept', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  await world.post('api/users', {
    username: 'anna',
    email: 'anna@example.com',
    password: PASSWORD,
    role: 'member',
  })
  const grant = (level: string, cidr: string) =>
    world.post('api/v1/grants', { user: 'anna', level, scope: { vrf: 'default', cidr } })
  await grant('view', '10.0.0.0/8')
  await grant('manage', '10.1.0.0/16')
  const second = await grant('manage', '10.2.0.0/16')
  const page = await world.openAs(t, 'anna', 'import')
  const file = { name: 'plan.csv', mimeType: 'text/csv', buffer: Buffer.from(PLAN) }
  await page.getByLabel('File', { exact: true }).setInputFiles(file)
  await page.getByRole('button', { name: /^Import \d/ }).click()
  const free = page.getByRole('button', { name: 'Free these addresses' })
  await free.waitFor()
  await world.delete(`api/v1/grants/${second.id}`)

  await free.click()
  await page.getByText('One address was freed. One import reservation remains').waitFor()
  const left = await world.get('api/v1/reservations')
  t.match(left, { length: 1, 0: { ip: '10.2.0.1' } })

  const [network] = (await world.get('api/v1/networks?cidr=10.2.0.0/24')) as { id: string }[]
  await page.goto(`${world.daemon.url}/ui/networks/${network?.id}?view=grid`)
  await page.getByRole('button', { name: '10.2.0.1 import reservation' }).waitFor()
})

t.test('a mentioned range is one line of the preview', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const page = await world.openAs(t, 'admin', 'import')
  const buffer = Buffer.from('Subnet,Static,Core A\n10.1.0.0/24,10.1.0.2-150,10.1.0.200\n')
  await page
    .getByLabel('File', { exact: true })
    .setInputFiles({ name: 'plan.csv', mimeType: 'text/csv', buffer })
  const list = page.getByText('10.1.0.2-10.1.0.150 (149 addresses)')
  await list.waitFor()
  t.equal((await list.textContent())?.split('\n').length, 2)
})
