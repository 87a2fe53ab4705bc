// Tests how the web console handles failures and unusual data, in a real browser against real nodes.

import { hasHaproxy, startHaproxy } from '../support/haproxy.js'
import { Daemon, makeCluster } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, leaderAmong, temporaryDirectory } from '../system/cluster-of-three.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

const DAY_MS = 86_400_000
const LONGEST_RETRY_MS = 3_000

t.test('failures and edge cases on a single node', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const { url } = world.daemon
  const { id } = await world.post('api/v1/networks', { cidr: '10.89.0.0/24', description: 'Web' })
  const allocate = (ip: string, fields: object) =>
    world.post('api/v1/allocations', { network_id: id, ip, ...fields })

  await t.test('a search waits while the search index is being built', async t => {
    const page = await world.openAs(t, 'admin')
    await page.getByRole('link', { name: '10.89.0.0/24' }).waitFor()
    let isIndexing = true
    await page.route('**/api/v1/search*', route =>
      isIndexing
        ? route.fulfill({ status: 503, json: { error: 'Not yet.', reason: 'search-not-ready' } })
        : route.continue(),
    )
    await page.keyboard.press('/')
    await page.keyboard.type('10.89.0.9')
    await page.getByText('The name index is being built.').waitFor()
    t.equal(await page.getByText('This node is not responding.').count(), 0)
    isIndexing = false
    await page.getByRole('option', { name: '10.89.0.9' }).waitFor()
  })

  await t.test('a form keeps its input when the session is ended elsewhere', async t => {
    const mara = { username: 'mara', email: 'mara@example.com', role: 'manager' }
    await world.post('api/users', { ...mara, password: PASSWORD })
    const page = await world.openAs(t, 'mara', `networks/${id}?a=10.89.0.30`)
    await page.getByLabel('Host name').fill('typed-before')
    await page.context().request.delete(`${url}/api/v1/session`)
    // At the next change the node closes the ended session's WebSocket, so the page asks the user to sign in.
    await allocate('10.89.0.31', { hostname: 'somebody-else' })
    await page.getByLabel('Password').fill(PASSWORD)
    await page.keyboard.press('Enter')
    await page.getByLabel('Password').waitFor({ state: 'detached' })
    await page.getByLabel('Host name').press('Enter')
    await page.getByRole('button', { name: '10.89.0.30 used, typed-before' }).waitFor()
  })

  await t.test('a form that is closed stops retrying, and says what is in doubt', async t => {
    const page = await world.open(t)
    await page.clock.install()
    await world.signIn(page.context(), 'admin')
    const button = (name: string) => page.getByRole('button', { name, exact: true })
    const doubt = page.getByText('the change had been sent and may still be applied')
    const refusedUnapplied = { status: 503, json: { reason: 'no-leader', outcome: 'known' } }
    const ways = [
      { close: () => button('Cancel').click(), isLost: true },
      { close: () => page.getByLabel('Name', { exact: true }).press('Escape'), isLost: true },
      { close: () => page.getByRole('link', { name: 'Pools' }).click(), isLost: false },
    ]
    // The write comes after a dry run, which is answered.
    const write = `${url}/api/v1/networks`
    for (const { close, isLost } of ways) {
      let attempts = 0
      await page.route(write, route => {
        attempts++
        return isLost ? route.abort() : route.fulfill(refusedUnapplied)
      })
      await page.goto(`${url}/ui/`)
      await button('New network').click()
      await page.getByLabel('Network', { exact: true }).fill('10.90.0.0/24')
      await button('Create').click()
      await page.locator('.silent').waitFor()
      await close()
      await page.getByRole('dialog').waitFor({ state: 'detached' })
      // A round trip, so that an attempt that was under way is counted.
      await page.evaluate('fetch(location.href).then(() => {})')
      const attemptsBefore = attempts
      await page.clock.runFor(LONGEST_RETRY_MS)
      await page.evaluate('fetch(location.href).then(() => {})')
      t.equal(attempts, attemptsBefore)
      t.equal(await doubt.count(), isLost ? 1 : 0)
      await page.locator('.silent').waitFor({ state: 'detached' })
      await page.unroute(write)
    }
  })

  await t.test('a page reloads automatically if its script failed to load', async t => {
    const page = await world.openAs(t, 'admin')
    await page.getByRole('link', { name: '10.89.0.0/24' }).waitFor()
    await page.route('**/assets/OverviewPage*', route => route.abort(), { times: 1 })
    await page.getByRole('link', { name: 'Overview' }).click()
    await page.getByRole('heading', { name: 'Today' }).waitFor()
  })

  await t.test('unusual names are shown literally and do not overflow the page', async t => {
    const names = {
      '10.89.0.10': '<script>document.title="taken over"</script>',
      '10.89.0.11': 'שרת-הדפסה خادم الطباعة',
      '10.89.0.12': 'x'.repeat(255),
    }
    for (const [ip, description] of Object.entries(names)) await allocate(ip, { description })
    for (const width of [1440, 390]) {
      const page = await world.openAs(t, 'admin', '', { viewport: { width, height: 844 } })
      for (const [ip, name] of Object.entries(names)) {
        await page.goto(`${url}/ui/networks/${id}?a=${ip}`)
        await page.getByRole('complementary', { name: ip }).getByText(name).first().waitFor()
        const overflowsHorizontally = 'document.documentElement.scrollWidth > innerWidth'
        t.equal(await page.evaluate(overflowsHorizontally), false, `${ip} at ${width}`)
      }
      t.match(await page.title(), /^10\.89\.0\.0\/24 Web/)
    }
  })

  await t.test('expiry is shown by the clock of the node, not that of the browser', async t => {
    await allocate('10.89.0.20', { hostname: 'for-a-week', ttl_hours: 7 * 24 })
    const page = await world.open(t)
    await page.clock.install({ time: Date.now() + 300 * DAY_MS })
    await world.signIn(page.context(), 'admin')
    await page.goto(`${url}/ui/networks/${id}?a=10.89.0.20`)
    const panel = page.getByRole('complementary', { name: '10.89.0.20' })
    await panel.getByText('in 7 days').first().waitFor()
    t.equal(await page.getByRole('button', { name: /for-a-week, expires soon/ }).count(), 0)
  })

  await t.test('the next free address of an IPv6 /64 can be allocated', async t => {
    const ipv6Network = await world.post('api/v1/networks', { cidr: '2001:db8::/64' })
    const request = { network_id: ipv6Network.id, ip: '2001:db8::ffff:1' }
    await world.post('api/v1/allocations', { ...request, hostname: 'far-away' })
    const page = await world.openAs(t, 'admin', `networks/${ipv6Network.id}?view=grid`)
    await page.getByRole('button', { name: /Next free/ }).click()
    await page.keyboard.type('first-of-many')
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: '2001:db8::1 used, first-of-many' }).waitFor()
    await page.getByLabel('Filter').fill('far')
    await page.getByRole('link', { name: '2001:db8::ffff:1' }).click()
    await page.getByRole('button', { name: '2001:db8::ffff:1 used, far-away' }).waitFor()
  })
})

const noBalancer = !hasHaproxy() && 'no HAProxy is installed (Debian: apt install haproxy)'

t.test(
  'behind a load balancer, a form still submits after the leader is killed',
  { skip: noBrowser || noBalancer },
  async t => {
    const directory = temporaryDirectory(t)
    const environment = { IPAM_ADMIN_PASSWORD: PASSWORD, IPAM_AUTH_CORE: 'required' }
    const daemons = await makeCluster({ directory, nodes: 3, environment })
    killOnTeardown(t, daemons)
    for (const daemon of daemons) daemon.start()
    await Promise.all(daemons.map(daemon => daemon.ready()))
    const balancer = await startHaproxy(daemons.map(({ url }) => url))
    t.teardown(balancer.stop)
    const [first] = daemons
    if (!first) throw new Error('there is no node')
    const world = await BrowserFixture.attachTo(
      t,
      new Daemon({ ...first.options, url: balancer.url }),
    )
    const { id } = await world.post('api/v1/networks', { cidr: '10.89.0.0/24' })
    const page = await world.openAs(t, 'admin', `networks/${id}?a=10.89.0.7`)
    await page.getByLabel('Host name').fill('patient')

    const { cookies } = await page.context().storageState()
    const cookie = cookies.map(({ name, value }) => `${name}=${value}`).join('; ')
    const leader = await leaderAmong(daemons, { headers: { cookie } })
    await leader.end('SIGKILL')
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: '10.89.0.7 used, patient' }).waitFor()

    await world.post('api/v1/allocations', { network_id: id, ip: '10.89.0.8', hostname: 'other' })
    await page.getByRole('button', { name: '10.89.0.8 used, other' }).waitFor()
    const allocations = await world.get('api/v1/allocations')
    t.match(
      allocations,
      [{ hostname: 'patient' }, { hostname: 'other' }],
      'each was allocated once',
    )
  },
)
