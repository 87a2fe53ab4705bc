// The console of a node that has been removed says so, and does not report on a cluster that it no longer hears.
import { makeCluster } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, temporaryDirectory } from '../system/cluster-of-three.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

t.test('the node that serves the console is removed', { skip: noBrowser }, async t => {
  const environment = { IPAM_ADMIN_PASSWORD: PASSWORD, IPAM_AUTH_CORE: 'required' }
  const daemons = await makeCluster({ directory: temporaryDirectory(t), nodes: 3, environment })
  killOnTeardown(t, daemons)
  for (const daemon of daemons) daemon.start()
  await Promise.all(daemons.map(daemon => daemon.ready()))
  const [first, second] = daemons
  if (!first || !second) throw new Error('there is no node')
  const world = await BrowserFixture.attachTo(t, first)
  const page = await world.openAs(t, 'admin', 'cluster/1')
  await page.getByRole('button', { name: 'Remove node' }).click()
  await page.getByText('This cannot be undone').waitFor()
  const { members } = (await world.get('api/v1/cluster/status')) as { members: object[] }
  t.has(members, [{ node_id: 1, leaving: false }], 'the first click only asks')
  await page.getByRole('button', { name: 'Remove node' }).click()
  const link = page.getByRole('link', { name: new URL(second.url).host }).first()
  t.equal(await link.getAttribute('href'), `${second.url}/ui/cluster`)
  t.match(await page.getByRole('main').innerText(), 'Node 1 was removed from the cluster.')
  t.notMatch(await page.locator('body').innerText(), /quorum|missing/i)
  await page.getByRole('link', { name: 'Networks' }).click()
  await page.getByRole('alert').getByText('Node 1 was removed').waitFor()
  t.notMatch(await page.locator('body').innerText(), /quorum|missing/i, 'nor on other pages')
})
