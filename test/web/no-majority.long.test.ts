// Tests the console on the last of three real nodes.
import t from 'tap'
import { makeCluster } from '../support/processes.js'
import { killOnTeardown, temporaryDirectory } from '../system/cluster-of-three.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

t.test('with two of three nodes dead', { skip: noBrowser }, async t => {
  const environment = { IPAM_ADMIN_PASSWORD: PASSWORD, IPAM_AUTH_CORE: 'required' }
  const daemons = await makeCluster({ directory: temporaryDirectory(t), nodes: 3, environment })
  killOnTeardown(t, daemons)
  for (const daemon of daemons) daemon.start()
  await Promise.all(daemons.map(daemon => daemon.ready()))
  const [survivor, ...others] = daemons
  if (!survivor) throw new Error('there is no node')
  const world = await BrowserFixture.attachTo(t, survivor)
  const { id } = await world.post('api/v1/networks', { cidr: '10.89.0.0/24' })
  await world.post('api/v1/allocations', { network_id: id, ip: '10.89.0.8', hostname: 'known' })
  const page = await world.openAs(t, 'admin', 'cluster')
  await page.getByRole('link', { name: 'Node 3' }).waitFor()
  await Promise.all(others.map(daemon => daemon.end('SIGKILL')))
  const banner = page.getByText('You see the last data that this node knows')

  await t.test('the dead are marked', async t => {
    await page.getByText('2 of 3 nodes missing').waitFor()
    await page.getByRole('heading', { name: 'Nodes 2, 3 are down. No leader' }).waitFor()
    t.equal(await page.locator('.node-name i.ill').count(), 2)
    t.equal(await page.locator('.node-name i.well').count(), 1)
    const attention = page.getByRole('list', { name: 'Needs attention' })
    await attention.getByText('Node 3 does not answer').waitFor()
    t.match(await attention.textContent(), 'ipam cluster recover')
  })

  await t.test('after a reload, each page shows the last known data as such', async t => {
    for (const path of ['', 'overview', 'history', 'pools', 'import', 'settings']) {
      await page.goto(`${survivor.url}/ui/${path}`)
      await banner.waitFor()
      await page.locator('main :is(h1, a)').first().waitFor()
      await page.locator('.loading').first().waitFor({ state: 'detached' })
      t.equal(await page.locator('main [role=alert]').count(), 0, path)
    }
    await page.goto(`${survivor.url}/ui/networks/${id}?a=10.89.0.7`)
    await page
      .getByText('known', { exact: true })
      .or(page.getByLabel(/used, known/))
      .first()
      .waitFor()
  })

  await t.test('a sign-in says that there is no majority, and can be tried again', async t => {
    const visitor = await world.open(t)
    // Shortens the node's wait for a leader.
    await visitor.setExtraHTTPHeaders({ 'Request-Timeout': '1' })
    await visitor.goto(`${survivor.url}/ui/`)
    await visitor.getByLabel('User name').fill('admin')
    await visitor.getByLabel('Password').fill(PASSWORD)
    await visitor.keyboard.press('Enter')
    await visitor.getByText('Nobody can sign in now: no majority').waitFor()
    t.ok(await visitor.getByRole('button', { name: 'Sign in' }).isEnabled())
  })

  await t.test('a write says that it cannot be decided, and works once a node is back', async t => {
    await page.getByLabel('Host name').fill('patient')
    await page.keyboard.press('Enter')
    await page.getByText('The cluster cannot decide this now').waitFor()
    others[0]?.start()
    await banner.waitFor({ state: 'detached' })
    await page.getByLabel('Host name').press('Enter')
    await page.getByText('10.89.0.7').and(page.locator('.notice *')).first().waitFor()
    t.match(await world.get('api/v1/allocations'), [{ hostname: 'known' }, { hostname: 'patient' }])
  })
})
