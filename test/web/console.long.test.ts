// Tests the web console's basic flows in a real browser against a real node: sign-in, allocating, undo and permissions.
// In a page's URL, `?a=` selects an address.
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

t.test('the web console', { skip: noBrowser, timeout: 500_000 }, async t => {
  const fixture = await BrowserFixture.start(t)
  const { url } = fixture.daemon

  await t.test('a user signs in to an empty system and creates the first network', async t => {
    const page = await fixture.open(t)
    await page.goto(`${url}/ui/`)
    await page.getByLabel('User name').fill('admin')
    await page.getByLabel('Password').fill('wrong')
    await page.getByRole('button', { name: 'Sign in' }).click()
    await page.getByText('The user name or the password is wrong.').waitFor()
    await page.getByLabel('Password').fill(PASSWORD)
    await page.keyboard.press('Enter')

    await page.getByRole('link', { name: 'Import your data' }).waitFor()
    await page.getByLabel('Network', { exact: true }).fill('10.88.0.0/16')
    await page.keyboard.press('Enter')
    await page.getByRole('link', { name: '10.88.0.0/16' }).waitFor()
    t.match(await fixture.get('api/v1/networks'), [{ cidr: '10.88.0.0/16' }])
  })

  await t.test('a network is created from a free block in the tree, then opened', async t => {
    const page = await fixture.openAs(t, 'admin')
    await fixture.post('api/v1/networks', { cidr: '10.88.1.0/24' })
    await page.getByRole('button', { name: 'Take /24 10.88.0.0/24' }).click()
    await page.keyboard.type('Web')
    await page.keyboard.press('Enter')
    // Focus moves to the new network, which replaces the free block's row.
    await page.getByRole('link', { name: '10.88.0.0/24' }).and(page.locator(':focus')).waitFor()
    await page.keyboard.press('Enter')
    await page.getByRole('heading', { name: '10.88.0.0/24 Web' }).waitFor()
    t.match(page.url(), /\/ui\/networks\/net-\d+$/)
  })

  const networks = (await fixture.get('api/v1/networks?cidr=10.88.0.0/24')) as { id: string }[]
  const webId = networks[0]?.id ?? ''
  const [outer] = (await fixture.get('api/v1/networks?cidr=10.88.0.0/16')) as { id: string }[]
  const outerId = outer?.id ?? ''

  await t.test('clicking a free address and typing a name allocates and copies it', async t => {
    const page = await fixture.openAs(t, 'admin', `networks/${webId}`)
    await page.getByRole('button', { name: '10.88.0.77 free' }).click()
    t.equal(await page.locator(':focus').getAttribute('name'), 'hostname')
    await page.keyboard.type('web-1')
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: '10.88.0.77 used, web-1' }).waitFor()
    t.equal(await page.evaluate('navigator.clipboard.readText()'), '10.88.0.77')
    t.match(await fixture.get('api/v1/allocations?ip=10.88.0.77'), [{ hostname: 'web-1' }])
  })

  await t.test('on a phone, Help opens the manual for the current view', async t => {
    const viewport = { width: 360, height: 740 }
    const page = await fixture.openAs(t, 'admin', `networks/${webId}`, { viewport })
    await page.getByRole('button', { name: 'Seen' }).click()
    const [request] = await Promise.all([
      page.context().waitForEvent('request', each => each.isNavigationRequest()),
      page.getByRole('link', { name: 'Help' }).click(),
    ])
    t.equal(request.url(), `${url}/manual/use/discovery.html`)
  })

  await t.test('a released address can be restored or allocated again at once', async t => {
    const page = await fixture.openAs(t, 'admin', `networks/${webId}?a=10.88.0.77`)
    await page.getByRole('button', { name: 'Release' }).click()
    await page.getByRole('status').getByRole('button', { name: 'Undo' }).click()
    await page.getByRole('button', { name: '10.88.0.77 used, web-1' }).waitFor()
    await page.getByRole('button', { name: 'Release' }).click()
    await page.getByRole('button', { name: '10.88.0.77 free' }).click()
    await page.getByLabel('Host name').fill('web-1')
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: '10.88.0.77 used, web-1' }).waitFor()
  })

  await t.test('if someone else takes the address first, the next free one is offered', async t => {
    const page = await fixture.openAs(t, 'admin', `networks/${webId}?a=10.88.0.80`)
    await page.getByLabel('Host name').fill('mine')
    await fixture.post('api/v1/allocations', {
      network_id: webId,
      ip: '10.88.0.80',
      hostname: 'theirs',
    })
    await page.getByRole('button', { name: '10.88.0.80 used, theirs' }).waitFor()
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: 'Allocate 10.88.0.81 instead' }).waitFor()
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: '10.88.0.81 used, mine' }).waitFor()
  })

  await t.test('an address is found and allocated by keyboard alone', async t => {
    const page = await fixture.openAs(t, 'admin')
    await page.getByRole('link', { name: '10.88.0.0/24' }).waitFor()
    await page.keyboard.press('/')
    await page.keyboard.type('http://10.88.0.85:8080/status')
    await page.keyboard.press('Enter')
    await page.getByLabel('Host name').waitFor()
    await page.keyboard.type('by-keys')
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: '10.88.0.85 used, by-keys' }).waitFor()
    await page.keyboard.press('Control+k')
    await page.keyboard.type('by-ke')
    await page.getByRole('option', { name: '10.88.0.85 by-keys' }).waitFor()
  })

  await t.test('a form keeps its input when the session expires', async t => {
    const page = await fixture.openAs(t, 'admin', `networks/${webId}?a=10.88.0.90`)
    await page.getByLabel('Host name').fill('typed-before')
    await page.context().clearCookies()
    await page.keyboard.press('Enter')
    await page.getByLabel('Password').fill(PASSWORD)
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: '10.88.0.90 used, typed-before' }).waitFor()
  })

  await t.test('a write waits for a killed node to restart, and is applied once', async t => {
    const page = await fixture.openAs(t, 'admin', `networks/${webId}?a=10.88.0.100`)
    await page.getByLabel('Host name').fill('patient')
    await fixture.daemon.end('SIGKILL')
    await page.keyboard.press('Enter')
    await page.getByText('This node is not responding.').waitFor()
    fixture.daemon.start()
    await page.getByRole('button', { name: '10.88.0.100 used, patient' }).waitFor()
    await page.getByText('This node is not responding.').waitFor({ state: 'detached' })
    t.match(await fixture.get('api/v1/allocations?ip=10.88.0.100'), [{ hostname: 'patient' }])
  })

  await t.test('a read-only user sees no buttons that change anything', async t => {
    const reader = { username: 'rita', email: 'rita@example.com', role: 'user', password: PASSWORD }
    await fixture.post('api/users', reader)
    const page = await fixture.openAs(t, 'rita', `networks/${webId}?a=10.88.0.77`)
    await page.getByRole('complementary', { name: '10.88.0.77' }).waitFor()
    for (const name of ['Release', 'Edit', 'Renew', 'Set expiry', 'Next free'])
      t.equal(await page.getByRole('button', { name }).count(), 0, name)
    await page.getByRole('link', { name: 'ipam' }).click()
    await page.getByRole('link', { name: '10.88.0.0/24' }).waitFor()
    t.equal(await page.getByRole('button', { name: /Take|New network/ }).count(), 0)
    await page.getByRole('button', { name: 'rita' }).click()
    await page.getByRole('menuitem', { name: 'Sign out' }).click()
    await page.getByLabel('User name').waitFor()
    t.equal(await page.getByText('10.88.0.0/24').count(), 0)
  })

  await t.test('axe finds no serious violations on the main pages, light or dark', async t => {
    const paths = [
      '',
      `networks/${webId}?a=10.88.0.77`,
      `networks/${webId}?a=next`,
      `networks/${outerId}`,
      'overview',
    ]
    for (const colorScheme of ['light', 'dark']) {
      const page = await fixture.openAs(t, 'admin', '', { colorScheme })
      for (const path of paths) {
        await page.goto(`${url}/ui/${path}`)
        await page.getByRole('heading').first().waitFor()
        await page.locator('.loading').waitFor({ state: 'detached' })
        t.strictSame(await accessibilityViolations(page), [], `${path} ${colorScheme}`)
      }
    }
  })
})
