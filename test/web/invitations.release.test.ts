// Grows a single node to three with the lines that the console shows, in a real browser against real nodes.
import { execFile } from 'node:child_process'
import { globSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { dataDirectoryOf } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { pasteLine } from '../system/pasted-line.js'
import { BrowserFixture, noBrowser } from './world.js'

const run = promisify(execFile)

t.test('from one node to three in the console', { skip: noBrowser }, async whole => {
  const directory = temporaryDirectory(whole)
  const world = await BrowserFixture.start(whole)
  await world.post('api/v1/networks', { cidr: '10.92.0.0/24' })
  const page = await world.openAs(whole, 'admin', 'cluster', { ignoreHTTPSErrors: true })
  const lines = page.locator('.panel .snippet pre')
  const openInvitations = page.getByRole('table', { name: 'Open invitations' }).locator('tbody tr')
  const row = (node: number, text: string) =>
    page.locator('.nodes').getByRole('row', { name: new RegExp(`^Node ${node}\\b.*${text}`) })
  let url = ''

  await whole.test('a single node shows the line that makes it a cluster', async () => {
    await page.getByRole('button', { name: 'Add a node' }).click()
    const line = `${await lines.textContent()} --yes --data-dir ${dataDirectoryOf(world.daemon)}`
    await world.daemon.end('SIGTERM')
    url = (await pasteLine(whole, line, join(directory, '1'))).daemon.url
    await page.goto(`${url}/ui/cluster`)
    await row(1, 'Leader').waitFor()
  })

  await whole.test('it invites two machines, and the first waits for the second', async t => {
    await page.getByRole('button', { name: 'Add a node' }).click()
    await page.getByText('Of 3 voters, 1 can fail.').waitFor()
    await page.getByRole('button', { name: 'Create 2 invitations' }).click()
    await lines.nth(1).waitFor()
    t.equal(await openInvitations.count(), 2)
    const [second = '', third = ''] = await lines.allTextContents()
    await pasteLine(whole, second, join(directory, '2'))
    await page.getByText('Used by node 2.').waitFor()
    t.same(await lines.allTextContents(), [third])
    await page.getByText('once a third node has joined with the open invitation').waitFor()
    t.equal(
      await page.getByRole('heading', { level: 1 }).textContent(),
      '2 nodes, of which one is still joining; no redundancy.',
    )
    t.notMatch(await page.locator('main').textContent(), 'ipam cluster invite')
    await pasteLine(whole, third, join(directory, '3'))
    await page.getByRole('heading', { name: 'All nodes are up; one can fail.' }).waitFor()
    await openInvitations.first().waitFor({ state: 'detached' })
  })

  await whole.test('an invitation to replace a node is listed, and revoked', async t => {
    await page.getByRole('link', { name: 'Node 3' }).click()
    await page.getByRole('button', { name: 'Replace' }).click()
    await page.getByRole('button', { name: 'Create an invitation' }).click()
    await lines.waitFor()
    t.match(await openInvitations.textContent(), /^inv_\w+ replaces node 3admin/)
    await openInvitations.getByRole('button', { name: 'Revoke' }).click()
    await page.getByText('This invitation has expired or was revoked.').waitFor()
    t.equal(await lines.count(), 0)
    const listed = await page.request.get(`${url}/api/v1/cluster/invitations`)
    t.match(await listed.json(), [{ state: 'used' }, { state: 'used' }, { state: 'revoked' }])
  })

  await whole.test('the history names each invitation', async () => {
    await page.getByRole('link', { name: 'History' }).click()
    for (const verb of ['created', 'used', 'revoked'])
      await page
        .getByText(new RegExp(`${verb} invitation inv_\\w{8}`))
        .first()
        .waitFor()
  })

  await whole.test("a new token's curl example names the cluster's CA", async t => {
    await page.goto(`${url}/ui/settings/tokens/new`)
    await page.getByRole('button', { name: 'Create', exact: true }).click()
    const line = String(await lines.filter({ hasText: '--cacert' }).textContent())
    const [caFile = ''] = globSync(join(directory, '1', '**', 'ca.pem'))
    const { stdout } = await run('sh', ['-c', line.replace('/etc/ipam/ca.pem', caFile)])
    t.match(stdout, '10.92.0.0/24')
  })
})
