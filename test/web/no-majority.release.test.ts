// Tests the console on the last of three real nodes.
import { readFileSync } from 'node:fs'
import { makeCluster } from '../support/processes.js'
import { t } from '../support/tap.js'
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
  await world.put(`api/v1/networks/${id}/dhcp`, { ranges: [] })
  const anna = { username: 'anna', email: 'anna@example.com', role: 'member' }
  await world.post('api/users', { ...anna, password: PASSWORD })
  await world.post('api/users', { ...anna, username: 'ben', password: PASSWORD })
  await world.signIn((await world.open(t)).context(), 'ben')
  const scope = { vrf: 'default', cidr: '10.89.0.0/24' }
  await world.post('api/v1/grants', { user: 'anna', level: 'view', scope })
  const member = await world.openAs(t, 'anna', 'overview')
  await member.getByText('No node serves DHCP.').waitFor()
  // These nodes have no DHCP interface, so the tab is given a scope that is served, whenever it asks.
  const scopePath = `api/v1/networks/${id}/dhcp`
  const served = { served: true, served_by: [{ node_id: 3, via: 'relay' }] }
  const json = { ...((await world.get(scopePath)) as object), ...served }
  const tab = await world.openAs(t, 'admin')
  await tab.route(`**/${scopePath}*`, route => route.fulfill({ json }))
  await tab.goto(`${survivor.url}/ui/networks/${id}?dhcp`)
  await tab.getByText('Served through a relay by node 3.').waitFor()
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

  await t.test('DHCP has stopped, on a tab that was open and for a member too', async t => {
    for (const each of [tab, member]) {
      await each.getByRole('alert').getByText('DHCP has stopped').waitFor()
      await each.locator('main').getByText('Not served. This node cannot reach a quorum').waitFor()
      t.notMatch(await each.locator('main').textContent(), 'Served')
    }
    await member.reload()
    await member.getByRole('alert').getByText('DHCP has stopped').waitFor()
    await member.getByRole('heading', { name: 'One DHCP scope is not served.' }).waitFor()
    await tab.goto(`${survivor.url}/ui/overview`)
    await tab.locator('#cluster').getByText('Node 3 does not answer').waitFor()
    await tab.close()
  })

  await t.test("a backup fails with its reason, and this node's state is offered", async t => {
    await page.getByRole('button', { name: 'Download a backup' }).click()
    await page.getByText('No backup was saved. The cluster has no quorum.').waitFor()
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Download this node’s state' }).click(),
    ])
    t.ok(readFileSync(await file.path()).includes('SQLite format 3'))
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
    await visitor.getByText('Nobody can sign in now, because the cluster has no quorum').waitFor()
    t.ok(await visitor.getByRole('button', { name: 'Sign in' }).isEnabled())
  })

  await t.test(
    'a sign-out deletes the cookie, and says that the session is not revoked',
    async t => {
      const leaving = await world.openAs(t, 'ben', 'overview')
      await leaving.getByRole('button', { name: 'ben' }).click()
      await leaving.getByRole('menuitem', { name: 'Sign out' }).click()
      await leaving.getByText('the cluster could not revoke the session').waitFor()
      await leaving.getByLabel('User name').waitFor()
      t.strictSame(await leaving.context().cookies(), [])
    },
  )

  await t.test('a write says that it cannot be decided, and works once a node is back', async t => {
    await page.getByLabel('Host name').fill('patient')
    await page.keyboard.press('Enter')
    await page.getByText('so it cannot process this request').waitFor()
    others[0]?.start()
    await banner.waitFor({ state: 'detached' })
    await member.getByText('DHCP has stopped').first().waitFor({ state: 'detached' })
    await page.getByLabel('Host name').press('Enter')
    await page.getByText('10.89.0.7').and(page.locator('.notice *')).first().waitFor()
    t.match(await world.get('api/v1/allocations'), [{ hostname: 'known' }, { hostname: 'patient' }])
  })
})
