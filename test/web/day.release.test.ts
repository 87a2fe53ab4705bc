// Tests typical administration tasks in the web console, in a real browser against a cluster of three real nodes.
import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { Daemon, freePorts, makeCluster } from '../support/processes.js'
import { t } from '../support/tap.js'
import { WebhookReceiver } from '../support/webhook-receiver.js'
import { killOnTeardown, temporaryDirectory } from '../system/cluster-of-three.js'
import { until } from '../system/until.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

const run = promisify(execFile)

t.test('administration tasks on a three-node cluster', { skip: noBrowser }, async t => {
  const directory = temporaryDirectory(t)
  const environment = { IPAM_ADMIN_PASSWORD: PASSWORD, IPAM_AUTH_CORE: 'required' }
  const daemons = await makeCluster({ directory, nodes: 3, environment })
  killOnTeardown(t, daemons)
  for (const daemon of daemons) daemon.start()
  await Promise.all(daemons.map(daemon => daemon.ready()))
  const [first] = daemons
  if (!first) throw new Error('there is no node')
  const fixture = await BrowserFixture.attachTo(t, first)
  const network = await fixture.post('api/v1/networks', {
    cidr: '10.91.0.0/24',
    description: 'Lab',
  })
  const steps = Array.from({ length: 40 }, (_, index) => ({
    allocate: { network_id: network.id, hostname: `host-${index + 1}`, location: 'old' },
  }))
  await fixture.post('api/v1/allocations/bulk', { steps })
  const page = await fixture.openAs(t, 'admin', 'cluster')

  await t.test('a node that is set up as the panel says becomes a voter', async () => {
    await page.getByRole('heading', { name: 'All nodes are up; one can fail.' }).waitFor()
    await page.getByRole('button', { name: 'Add a node' }).click()
    // Another loopback address stands for another machine.
    const [port] = await freePorts(1)
    await page.getByLabel('Peer address').fill(`127.0.0.4:${port}`)
    const shown = async (name: string): Promise<string> =>
      String(await page.getByRole('figure', { name }).locator('pre').textContent())
    const configFile = join(directory, 'cluster-4.yaml')
    const copied = readFileSync(join(directory, 'cluster.yaml'), 'utf8')
    writeFileSync(configFile, `${copied}${await shown('nodes')}\n`)
    const [, , ...args] = (await shown('ipam serve')).replace('cluster.yaml', configFile).split(' ')
    const joiner = new Daemon({
      url: first.url.replace('127.0.0.1', '127.0.0.4'),
      logFile: join(directory, 'node-4.log'),
      args: [...args, '--data-dir', join(directory, 'node-4')],
      environment,
    })
    killOnTeardown(t, [joiner])
    joiner.start()
    await page.keyboard.press('Enter')
    await page
      .locator('.nodes')
      .getByRole('row', { name: /Node 4.* Voter/ })
      .waitFor()
    await joiner.ready()
  })

  await t.test('a node is removed, after the page shows the remaining voters', async t => {
    const status = (await fixture.get('api/v1/cluster/status')) as { leader_id: number }
    const removedId = status.leader_id === 3 ? 2 : 3
    await page.getByRole('link', { name: `Node ${removedId}` }).click()
    await page.getByText('3 voters will remain; 1 can fail.').waitFor()
    await page.getByRole('button', { name: 'Remove node' }).click()
    await page.getByText('This cannot be undone').waitFor()
    await page.getByRole('button', { name: 'Remove node' }).click()
    await page
      .locator('.nodes')
      .getByRole('row', { name: `Node ${removedId}` })
      .waitFor({ state: 'detached' })
    const { members } = (await fixture.get('api/v1/cluster/status')) as { members: unknown[] }
    t.equal(members.length, 3)
  })

  await t.test('a token is created, and its curl example works', async t => {
    await page.getByRole('link', { name: 'Settings' }).click()
    await page.getByRole('link', { name: 'Tokens' }).click()
    await page.getByRole('button', { name: 'New token' }).click()
    await page.getByLabel('Purpose').fill('Nightly report')
    await page.keyboard.press('Enter')
    const button = page.getByRole('button', { name: 'Copy: curl' })
    await button.click()
    await button.getByText('✓').waitFor()
    const snippet = String(await page.evaluate('navigator.clipboard.readText()'))
    t.match((await run('sh', ['-c', snippet])).stdout, /"cidr":"10\.91\.0\.0\/24"/)
  })

  await t.test('a test event reaches a webhook', async t => {
    const receiver = await new WebhookReceiver().open()
    t.teardown(() => receiver.close())
    const body = { webhook_url: `${receiver.url}/day`, events: ['host.allocated'] }
    const webhook = await fixture.post('ipam/webhooks', body)
    receiver.secrets.set('/day', String(webhook.secret_key))
    await page.getByRole('link', { name: 'Webhooks' }).click()
    await page.getByRole('link', { name: `${receiver.url}/day` }).click()
    await page.getByRole('button', { name: 'Send a test' }).click()
    await page.getByText(/Delivered: 200/).waitFor()
    t.equal(receiver.received[0]?.signatureIsGood, true)
  })

  await t.test('forty addresses are edited at once, and the edit is undone', async t => {
    const locations = async () => {
      const path = `api/v1/allocations?network_id=${network.id}`
      const found = (await fixture.get(path)) as { location: string }[]
      return [...new Set(found.map(({ location }) => location))]
    }
    await page.goto(`${first.url}/ui/networks/${network.id}`)
    await page.getByRole('checkbox', { name: 'Addresses' }).check()
    await page.getByText('40 addresses').waitFor()
    await page.getByRole('button', { name: 'Edit' }).last().click()
    await page.getByLabel('Location', { exact: true }).fill('new')
    await page.getByRole('button', { name: 'Preview' }).click()
    await page.getByRole('button', { name: 'Change 40' }).click()
    await page.getByText('40 updated.').waitFor()
    t.same(await locations(), ['new'])
    await page.getByRole('button', { name: 'Undo' }).click()
    await until('all locations are restored', async () => (await locations()).join() === 'old')
  })
})
