// Adds, promotes, demotes and loses a non-voting node in the web console, in a real browser against real nodes.

import { COMMAND_VERSION } from '../../src/ledger/index.js'
import { makeCluster } from '../support/processes.js'
import { t } from '../support/tap.js'
import {
  killOnTeardown,
  prepareJoiningNode,
  temporaryDirectory,
} from '../system/cluster-of-three.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

t.test('non-voting nodes in the web console', { skip: noBrowser }, async t => {
  const directory = temporaryDirectory(t)
  const environment = { IPAM_ADMIN_PASSWORD: PASSWORD }
  const daemons = await makeCluster({ directory, nodes: 3, environment })
  killOnTeardown(t, daemons)
  for (const daemon of daemons) daemon.start()
  await Promise.all(daemons.map(daemon => daemon.ready()))
  const [first] = daemons
  if (!first) throw new Error('there is no node')
  const world = await BrowserFixture.attachTo(t, first)
  const { daemon: branch, peerAddress } = await prepareJoiningNode({ directory, daemons }, 4)
  killOnTeardown(t, [branch])
  branch.start()
  const page = await world.openAs(t, 'admin', 'cluster/add')
  const branchShows = (text: string) =>
    page
      .locator('.nodes')
      .getByRole('row', { name: new RegExp(`Node 4\\b.*${text}`) })
      .waitFor()
  const click = (name: string) => page.getByRole('button', { name }).click()
  const status = () => world.get('api/v1/cluster/status')

  await t.test('a non-voter is added, and is not shown as joining', async t => {
    await page.getByLabel('Non-voting node').check()
    await page.getByLabel('Peer address').fill(peerAddress)
    await click('Add node 4')
    await page.getByLabel('Peer address').waitFor({ state: 'detached' })
    await branch.ready()
    await branchShows('Non-voter')
    t.equal(await page.getByText(/joining/i).count(), 0)
  })

  await t.test('it is promoted and demoted, each after a confirmation', async t => {
    await page.getByRole('link', { name: 'Node 4' }).click()
    await click('Promote to voter')
    await page.getByText('Of 4 voters, 1 can fail.').waitFor()
    await click('Promote to voter')
    await branchShows('Voter')
    await click('Demote to non-voter')
    await page.getByText('will no longer vote or lead').waitFor()
    await click('Demote to non-voter')
    await branchShows('Non-voter')
    t.has(await status(), { change: null })
  })

  await t.test('its absence is a warning, and prevents its promotion', async t => {
    await branch.end('SIGKILL')
    await page.getByText('1 non-voter unreachable').waitFor()
    await page.getByText('All voters are up').waitFor()
    t.match(await status(), {
      failures_tolerated: 1,
      attention: [{ code: 'non-voter-unreachable' }],
    })
    await click('Promote to voter')
    await click('Promote to voter')
    await page.getByText('Promote it once it is reachable again.').waitFor()
  })

  await t.test('voters that restart in its absence keep the newest features', async t => {
    await Promise.all(daemons.map(daemon => daemon.end('SIGKILL')))
    for (const daemon of daemons) daemon.start()
    await Promise.all(daemons.map(daemon => daemon.ready()))
    t.has(await status(), { command_version: COMMAND_VERSION, upgrade: null })
    await page.getByRole('link', { name: 'Node 3' }).click()
    await click('Demote to non-voter')
    await page.getByText('Two voters tolerate no failure').waitFor()
    await click('Demote to non-voter')
    await page.getByText('Node 3 is now a non-voter.').waitFor()
  })
})
