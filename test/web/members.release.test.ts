// Tests leadership transfer, node replacement and forced removal in the web console, in a real browser against three
// real nodes.

import { makeCluster } from '../support/processes.js'
import { t } from '../support/tap.js'
import {
  killOnTeardown,
  prepareJoiningNode,
  temporaryDirectory,
} from '../system/cluster-of-three.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

t.test('cluster membership in the web console', { skip: noBrowser }, async t => {
  const directory = temporaryDirectory(t)
  const environment = { IPAM_ADMIN_PASSWORD: PASSWORD, IPAM_AUTH_CORE: 'required' }
  const daemons = await makeCluster({ directory, nodes: 3, environment })
  killOnTeardown(t, daemons)
  for (const daemon of daemons) daemon.start()
  await Promise.all(daemons.map(daemon => daemon.ready()))
  const [first] = daemons
  if (!first) throw new Error('there is no node')
  const world = await BrowserFixture.attachTo(t, first)
  const { daemon: joiner, peerAddress } = await prepareJoiningNode({ directory, daemons }, 4)
  killOnTeardown(t, [joiner])
  joiner.start()
  const page = await world.openAs(t, 'admin', 'cluster')
  const row = (node: number, text = '') =>
    page.locator('.nodes').getByRole('row', { name: new RegExp(`Node ${node}\\b.*${text}`) })
  const memberIds = async () => {
    const status = await world.get('api/v1/cluster/status')
    return (status as { members: { node_id: number }[] }).members.map(({ node_id: id }) => id)
  }

  await t.test('leadership is transferred', async t => {
    const { leader_id } = (await world.get('api/v1/cluster/status')) as { leader_id: number }
    const newLeader = leader_id === 1 ? 2 : 1
    await page.getByRole('link', { name: `Node ${newLeader}` }).click()
    await page.getByRole('button', { name: 'Make leader' }).click()
    await row(newLeader, 'Leader').waitFor()
    // The page is served by node 1, which must be the leader for the following tests.
    if (newLeader !== 1) {
      await page.getByRole('link', { name: 'Node 1' }).click()
      await page.getByRole('button', { name: 'Make leader' }).click()
    }
    await row(1, 'Leader').waitFor()
    t.match(await world.get('api/v1/cluster/status'), { leader_id: 1 })
  })

  await t.test('only the last node with the upgrade hold has a warning', async t => {
    const status = (await world.get('api/v1/cluster/status')) as object
    const json = { ...status, upgrade: { held_by: [3], held_since: null, back_to: '1.4.0' } }
    await page.route('**/api/v1/cluster/status', route => route.fulfill({ json }))
    const warning = page.getByText('no node is known to have the upgrade hold')
    await page.getByRole('link', { name: 'Node 3' }).click()
    t.match(await warning.textContent(), /^Without node 3,/)
    await page.getByRole('link', { name: 'Node 2' }).click()
    await warning.waitFor({ state: 'detached' })
    await page.unrouteAll()
  })

  await t.test('a node is replaced by another one', async t => {
    await page.getByRole('link', { name: 'Node 3' }).click()
    await page.getByRole('button', { name: 'Replace' }).click()
    await page.getByLabel('Peer address').fill(peerAddress)
    await page.keyboard.press('Enter')
    await row(4, 'Voter').waitFor()
    await row(3).waitFor({ state: 'detached' })
    t.same(await memberIds(), [1, 2, 4])
  })

  await t.test('a dead voter has no lag, and is offered for replacement', async t => {
    await joiner.end('SIGKILL')
    await world.post('api/v1/networks', { cidr: '10.89.0.0/24' })
    await row(4, 'unreachable').waitFor()
    const [, role, lag, heard] = await row(4).getByRole('cell').allTextContents()
    t.strictSame([role, lag], ['Voter', '–'])
    t.match(heard, /^\d+ secs?\.? ago$/)
    await page.getByRole('button', { name: 'Add a node' }).click()
    const choices = page.locator('.panel .buttons button')
    await choices.first().waitFor()
    t.strictSame(await choices.allTextContents(), ['Replace node 4', 'Add a node anyway'])
    await choices.first().click()
    await page.getByText('It replaces node 4 as soon as it has caught up.').waitFor()
  })

  await t.test('removing a node needed for quorum takes force and typing its name', async t => {
    await page.getByRole('link', { name: 'Node 2' }).click()
    await page.getByText('Too few voters would be working for a quorum: 1 of 2.').waitFor()
    await page.getByRole('button', { name: 'Remove node' }).click()
    await page.getByRole('alert').getByText('too few of the remaining voters').waitFor()
    await page.getByRole('button', { name: 'Remove node' }).click()
    await page.getByRole('button', { name: 'Force removal' }).waitFor()
    t.same(await memberIds(), [1, 2, 4])
    await page.getByRole('button', { name: 'Force removal' }).click()
    const field = page.getByLabel('Type Node 2')
    await field.fill('Node 4')
    await field.press('Enter')
    await page.getByText('Must match Node 2.').waitFor()
    await field.fill('Node 2')
    await field.press('Enter')
    // Two voters remain and one of them is down, so there is no quorum until it restarts.
    joiner.start()
    await row(2).waitFor({ state: 'detached' })
    t.same(await memberIds(), [1, 4])
  })
})
