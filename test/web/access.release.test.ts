// Tests the console for members and for the admins who give them grants, in a real browser against a real node.
import type { Page, Request } from 'playwright-core'
import type { Test } from 'tap'
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true })

t.test('teams and grants in the web console', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const ids = new Map<string, unknown>()
  for (const cidr of [
    '10.0.0.0/8',
    '10.1.0.0/16',
    '10.1.1.0/24',
    '10.2.1.0/24',
    '10.3.1.0/24',
    '10.9.1.0/24',
  ])
    ids.set(cidr, (await world.post('api/v1/networks', { cidr })).id)
  for (const cidr of ['10.1.1.0/24', '10.2.1.0/24', '10.3.1.0/24', '10.9.1.0/24'])
    await world.post('api/v1/allocations', {
      network_id: ids.get(cidr),
      hostname: `host-${cidr.split('.')[1]}`,
      ttl_hours: 5,
    })
  for (const [name, range_start] of [
    ['campus', 100],
    ['hidden', 300],
  ] as const) {
    await world.post('api/v1/number-pools', {
      name,
      kind: 'vlan',
      range_start,
      range_end: range_start + 99,
    })
    await world.post(`api/v1/number-pools/${name}/allocate`, { name: `${name}-1` })
  }
  for (const [username, role] of [
    ['anna', 'member'],
    ['nils', 'member'],
    ['rita', 'user'],
  ])
    await world.post('api/users', {
      username,
      role,
      email: `${username}@example.com`,
      password: PASSWORD,
    })
  const grant = (user: string, level: string, cidr: string, limits = {}) =>
    world.post('api/v1/grants', { user, level, scope: { vrf: 'default', cidr }, ...limits })
  await grant('anna', 'allocate', '10.2.0.0/16', { own_only: true })
  await grant('anna', 'view', '10.3.0.0/16')
  await grant('rita', 'allocate', '10.3.0.0/16')
  await world.post('api/v1/grants', { user: 'anna', level: 'allocate', scope: { pool: 'campus' } })
  const network = (cidr: string): string => `networks/${ids.get(cidr)}`

  /** `visit` returns when the page has all its answers. Any refused request fails the test. */
  async function browseAs(t: Test, username: string) {
    const page = await world.open(t)
    await world.signIn(page.context(), username)
    page.on('response', response => {
      if (response.status() >= 400) t.fail(`${response.status()} ${response.url()}`)
    })
    const pending = new Set<Request>()
    page.on('request', request => pending.add(request))
    const visit = async (path: string): Promise<void> => {
      await page.goto(`${world.daemon.url}/ui/${path}`, { waitUntil: 'commit' })
      pending.clear()
      await page.locator('main h1').waitFor({ state: 'attached' })
      // An answer may lead to more requests, once it has been drawn.
      do {
        const requests = [...pending]
        pending.clear()
        await Promise.all(requests.map(request => request.response()))
        await page.evaluate(
          'new Promise(done => requestAnimationFrame(() => requestIdleCallback(done)))',
        )
      } while (pending.size > 0)
    }
    return { page, visit }
  }

  await t.test('an admin makes a team and a grant, and sees who has access', async t => {
    const { page, visit } = await browseAs(t, 'admin')
    await visit('settings/teams/new')
    await page.getByLabel('Name', { exact: true }).fill('servers')
    await page.getByLabel('Users', { exact: true }).fill('anna')
    await button(page, 'Create').click()
    await page.getByRole('link', { name: 'servers' }).click()
    await page.getByRole('link', { name: 'New grant' }).click()
    await page.getByLabel('Only within').fill('10.1.0.0/16')
    await page.getByLabel('Level').selectOption('manage')
    await button(page, 'Grant').click()
    await button(page, 'Revoke Team servers 10.1.0.0/16').click()
    await page.getByRole('dialog').getByRole('button', { name: 'Revoke' }).click()
    await page.getByText('is revoked').waitFor()
    await button(page, /^Undo/).click()
    await page.getByRole('row', { name: 'Team servers 10.1.0.0/16 Manage' }).waitFor()

    await visit(network('10.1.1.0/24'))
    await button(page, 'Access').click()
    const lines = page.locator('.grant-lines li')
    await lines.first().waitFor()
    t.strictSame(await lines.allTextContents(), ['10.1.0.0/16ManageTeam servers'])

    await visit('settings/users')
    await page.getByRole('link', { name: 'anna' }).click()
    await lines.first().waitFor()
    t.strictSame((await lines.allTextContents()).sort(), [
      '10.1.0.0/16ManageTeam servers',
      '10.2.0.0/16Allocateown entries only',
      '10.3.0.0/16View',
      'Pool campusAllocate',
    ])
  })

  await t.test('an admin makes a service account and a narrowed token for it', async t => {
    const { page, visit } = await browseAs(t, 'admin')
    await visit('settings/users/new-service')
    await page.getByLabel('Name', { exact: true }).fill('pipeline')
    await page.getByLabel('Role').selectOption('manager')
    await button(page, 'Create').click()
    await page.getByRole('link', { name: 'Tokens of pipeline' }).click()
    await button(page, 'New token').click()
    await page.getByLabel('Part of the plan').selectOption({ label: 'VRF default' })
    await page.getByLabel('Only within').fill('10.2.0.0/16')
    await page.keyboard.press('Enter')
    await page.getByRole('cell', { name: 'Allocate: 10.2.0.0/16' }).waitFor()
    const token = await page.getByRole('figure', { name: 'Token' }).locator('pre').textContent()
    const headers = { Authorization: `Bearer ${token}` }
    const response = await fetch(`${world.daemon.url}/api/v1/networks`, { headers })
    t.match(await response.json(), { length: 1, 0: { cidr: '10.2.1.0/24' } })
  })

  await t.test(
    'a member visits every page, sees only their part, and no request fails',
    async t => {
      const { page, visit } = await browseAs(t, 'anna')
      const linksOf = (selector: string) =>
        page
          .locator(`${selector} a`)
          .evaluateAll(links => links.map(link => String(link.getAttribute('href'))))
      await visit('settings')
      const tabs = [...(await linksOf('.places')), ...(await linksOf('.sections'))]
      t.strictSame(tabs, [
        '.',
        'addresses',
        'vlans',
        'vrfs',
        'sites',
        'pools',
        'dhcp',
        'overview',
        'history',
        'import',
        'settings',
        'settings/tokens',
        'settings/webhooks',
        'settings/you',
      ])
      const details = [
        'pools/number/campus',
        'vlans/new',
        'settings/tokens/new',
        'settings/webhooks/new',
        network('10.1.0.0/16'),
        `${network('10.1.1.0/24')}?a=10.1.1.1`,
      ]
      for (const path of [...tabs, ...details, 'cluster', 'places', 'settings/users']) {
        await visit(path)
        t.notMatch(
          await page.locator('main').textContent(),
          /10\.9\.|host-9|hidden|10\.0\.0\.0\/8/,
          `/${path}`,
        )
      }
      await page.keyboard.press('/')
      await page.keyboard.type('host')
      await page.getByRole('option', { name: 'host-3' }).waitFor()
      t.equal(await page.getByRole('option', { name: 'host-9' }).count(), 0)
    },
  )

  await t.test('buttons follow the level, the place and the creator', async t => {
    const cases = [
      ['anna', '10.1.1.0/24', ['Next free', 'New range', 'Edit 10', 'Release']],
      ['anna', '10.2.1.0/24', ['Next free']],
      ['anna', '10.3.1.0/24', []],
      ['rita', '10.3.1.0/24', ['Next free', 'Release']],
      ['rita', '10.9.1.0/24', []],
    ] as const
    const browsers = { anna: await browseAs(t, 'anna'), rita: await browseAs(t, 'rita') }
    for (const [username, cidr, expected] of cases) {
      const { page, visit } = browsers[username]
      await visit(`${network(cidr)}?a=${cidr.replace('0/24', '1')}`)
      await page.getByRole('complementary').getByText('Since').waitFor()
      for (const name of expected) await page.getByRole('button', { name }).waitFor()
      const shown = []
      for (const name of ['Next free', 'New range', 'Edit 10', 'Release'])
        if (await page.getByRole('button', { name }).count()) shown.push(name)
      t.strictSame(shown, expected, `${username} in ${cidr}`)
      const boxes = page.getByRole('checkbox')
      if (shown.includes('Release')) await boxes.first().waitFor({ state: 'attached' })
      else t.equal(await boxes.count(), 0)
    }
  })

  await t.test('with own_only, a member allocates, releases and undoes their own', async t => {
    const { page, visit } = await browseAs(t, 'anna')
    const address = `${network('10.2.1.0/24')}?a=10.2.1.7`
    await visit(address)
    await page.getByLabel('Host name').fill('mine')
    await page.keyboard.press('Enter')
    await page.getByText('10.2.1.7 belongs to mine').waitFor()
    await visit(address)
    await button(page, 'Release').click()
    await page.getByText('10.2.1.7 released').waitFor()
    await visit('history')
    await page.locator('.row-link').first().click()
    await page.getByRole('complementary').getByRole('button', { name: 'Undo' }).click()
    await page.getByText('Undone.').waitFor()
    t.match(await world.get('api/v1/allocations?ip=10.2.1.7'), [{ status: 'allocated' }])
  })

  await t.test('a member without a grant is told so, until one is given', async t => {
    const { page, visit } = await browseAs(t, 'nils')
    await visit('')
    await page.getByRole('heading', { name: 'You have no access to any network yet.' }).waitFor()
    t.strictSame(await page.locator('.places a').allTextContents(), ['Settings'])
    t.equal(await page.locator('.page-group').count(), 1, 'groups without a page are left out')
    await grant('nils', 'view', '10.3.0.0/16')
    await page.getByRole('link', { name: '10.3.1.0/24' }).waitFor()
    t.equal(await button(page, 'New network').count(), 0)
  })
})
