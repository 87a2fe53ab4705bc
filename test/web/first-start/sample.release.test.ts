// The sample data and the History page, in a real browser on a new node without authentication.
import { join } from 'node:path'
import { Daemon, freePorts, projectRoot } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { temporaryDirectory } from '../../system/cluster-of-three.js'
import { bashBlocks } from '../../system/doc-code-blocks.js'
import { runBash } from '../../system/workflow.js'
import { accessibilityViolations } from '../axe.js'
import { BrowserFixture, noBrowser, PASSWORD } from '../world.js'

const LISTS = [
  'networks',
  'allocations',
  'reservations',
  'ranges',
  'sites',
  'vlans',
  'vrfs',
  'zones',
  'ip-pools',
  'number-pools',
  'dhcp/scopes',
  'networks/outside',
  'networks/labels',
]

t.test('the sample data', { skip: noBrowser, timeout: 500_000 }, async t => {
  const directory = temporaryDirectory(t)
  // Browsers block some ports outside this range.
  const [port] = await freePorts(1, { first: 22_000, last: 22_999 })
  const url = `http://127.0.0.1:${port}`
  const daemon = new Daemon({
    url,
    logFile: join(directory, 'log'),
    args: ['--listen', `127.0.0.1:${port}`, '--data-dir', join(directory, 'data')],
    environment: { IPAM_ADMIN_PASSWORD: PASSWORD },
  })
  t.teardown(() => daemon.end('SIGKILL'))
  daemon.start()
  const world = await BrowserFixture.attachTo(t, daemon)
  const page = await world.open(t)
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const get = (path: string) => world.get(`api/v1/${path}`)
  const post = (path: string, body: Record<string, unknown>) => world.post(`api/v1/${path}`, body)
  const readAll = () => Promise.all([...LISTS.map(get), world.get('api/tags')])
  const click = async (name: string): Promise<void> => {
    await page.goto(`${url}/ui/`)
    await button(name).click()
  }
  const add = async (): Promise<void> => {
    await click('Add sample data')
    await button('Remove sample data').waitFor()
  }
  const confirmRemoval = async (): Promise<void> => {
    await button('Remove').click()
    await page.getByText('Sample data removed.').waitFor()
  }
  const runReadme = async (): Promise<string> => {
    const block = bashBlocks('README.md').find(text => text.includes('curl')) ?? ''
    const script = block.replaceAll('http://localhost:8080', url)
    return (await runBash(script, { directory: projectRoot() })).printed
  }
  const empty = await readAll()

  await t.test('has both families, DNS, and a DHCP scope that was never enabled', async t => {
    await add()
    t.match(await get('sites'), [{ name: 'Demo Hamburg' }, { name: 'Demo Shanghai' }])
    t.match(await get('allocations?hostname=ham-web-1'), [
      { ip: '198.18.16.10', fqdn: 'ham-web-1.sample.example' },
      { ip: '2001:db8:5a01:1::11', fqdn: 'ham-web-1.sample.example' },
    ])
    t.match(await get('zones/sample.example'), { record_count: 5 })
    const [scope] = (await get('dhcp/scopes')) as { enabled: boolean; revision: number }[]
    t.equal(scope?.enabled, false)
    const { data } = (await get('changes?entity_type=subnet&network=198.18.18.0/24')) as {
      data: { action: string; revision: number }[]
    }
    const updates = data.filter(({ action }) => action === 'UPDATE').map(each => each.revision)
    t.same(updates, [scope?.revision], 'one change made the scope')
  })

  await t.test('History shows it without a sign-in, and undoes a change', async t => {
    await page.goto(`${url}/ui/history`)
    await page.getByRole('link', { name: /released.*198\.18\.16\.16/ }).click()
    t.same(await accessibilityViolations(page), [])
    await page.getByRole('button', { name: /^Undo/ }).click()
    await page
      .getByRole('link', { name: /undid “released.*198\.18\.16\.16/ })
      .waitFor({ state: 'attached' })
    t.equal(await page.getByRole('dialog', { name: /Sign in/ }).count(), 0)
  })

  await t.test("is not removed while the user's own data depends on it", async t => {
    const host = await post('allocations', { ip: '198.18.16.200', hostname: 'my-db' })
    const record = await post('zones/sample.example/records', {
      name: 'mine',
      type: 'TXT',
      data: 'x',
    })
    await world.patch('api/v1/networks/198.18.18.0%2F24/dhcp', { enabled: true })
    const before = await readAll()
    await click('Remove sample data')
    await button('Check again').click()
    t.same(await page.getByRole('dialog').getByRole('link').allTextContents(), [
      'mine.sample.example TXT x',
      'DHCP 198.18.18.0/24',
      '198.18.16.200 my-db',
    ])
    await button('Check again').and(page.locator(':enabled')).waitFor()
    t.same(await accessibilityViolations(page), [])
    t.same(await readAll(), before)
    await post('transactions', { steps: [{ release: { id: host.id } }] })
    await world.delete(`api/v1/zones/sample.example/records/${record.id}`)
    await world.patch('api/v1/networks/198.18.18.0%2F24/dhcp', { enabled: false })
    await button('Check again').click()
  })

  await t.test('leaves nothing behind, even if the first attempt fails halfway', async t => {
    const json = { error: 'Refused once.' }
    await page.route('**/api/v1/reservations/*', route => route.fulfill({ status: 409, json }), {
      times: 1,
    })
    await button('Remove').click()
    await page.getByRole('dialog').getByText(json.error).waitFor()
    await click('Remove sample data')
    await confirmRemoval()
    t.same(await readAll(), empty)
  })

  await t.test("works before and after the README's requests", async t => {
    await add()
    t.match(await runReadme(), '"ip":"10.0.0.1"')
    await click('Remove sample data')
    await confirmRemoval()
    t.match(await get('allocations'), { length: 1, 0: { ip: '10.0.0.1', hostname: 'web-1' } })
    const own = await readAll()
    await add()
    const nested = await post('networks', { cidr: '198.18.20.0/24' })
    await click('Remove sample data')
    await confirmRemoval()
    await world.delete(`api/v1/networks/${nested.id}`)
    t.same(await readAll(), own)
  })
})
