// Signing in through a real OpenID Connect provider and a real directory, in Chromium, on three nodes behind HAProxy.
import { type BrowserContext, chromium, type Page } from 'playwright-core'
import { hasHaproxy } from '../support/haproxy.js'
import { TestProvider } from '../support/oidc-provider.js'
import { Daemon } from '../support/processes.js'
import { groupDn, noSlapd, passwordOf, personDn, startSlapd } from '../support/slapd.js'
import { t } from '../support/tap.js'
import { logOf, startCluster, temporaryDirectory } from '../system/cluster-of-three.js'
import { haproxyFor } from '../system/haproxy.js'
import { call } from '../system/http.js'
import { callAs, signIn } from '../system/signed-in.js'
import { until } from '../system/until.js'
import { accessibilityViolations } from './axe.js'
import { chromiumOptions, noBrowser } from './browser.js'

const ADMIN = { username: 'admin', password: 'the password of the first admin' }
const TIMEOUT_MS = 120_000
const skip = noBrowser || noSlapd || (!hasHaproxy() && 'HAProxy is not installed')

t.test('single sign-on', { skip, timeout: 600_000 }, async t => {
  const slapd = await startSlapd(t, temporaryDirectory(t))
  const { daemons, urls } = await startCluster(
    t,
    ({ options }) =>
      new Daemon({
        ...options,
        environment: { IPAM_ADMIN_PASSWORD: ADMIN.password, IPAM_AUTH_CORE: 'required' },
      }),
  )
  const url = await haproxyFor(t, urls)
  const provider = await TestProvider.start(url)
  t.teardown(() => provider.stop())
  const adminToken = await until('the admin signs in', () => signIn(url, ADMIN))
  const post = async (path: string, body: object) => {
    const answer = await callAs(adminToken, url, path, { method: 'POST', body })
    if (answer.status > 201) throw new Error(`${path}: ${JSON.stringify(answer.body)}`)
    return answer.body as { id: string }
  }
  const ours = await post('/api/v1/networks', { cidr: '10.1.2.0/24' })
  const theirs = await post('/api/v1/networks', { cidr: '10.2.0.0/24' })
  await post('/api/v1/teams', { name: 'server-team', groups: ['servers'] })
  await post('/api/v1/grants', {
    team: 'server-team',
    scope: { vrf: 'default', cidr: '10.1.0.0/16' },
    level: 'allocate',
  })
  for (const name of ['robin', 'otto'])
    await post('/api/users', {
      ...ADMIN,
      username: name,
      email: `${name}@example.com`,
      role: 'user',
    })
  t.equal((await call(url, '/api/v1/session/oidc')).status, 404, 'there is no provider yet')

  // The providers are added to the running cluster, as an operator would.
  for (const daemon of daemons) {
    await daemon.end('SIGTERM')
    Object.assign(daemon.options.environment as object, provider.environment, slapd.environment, {
      IPAM_AUTH_ROLES_ADMIN: 'bosses',
      IPAM_AUTH_ROLES_MANAGER: 'network',
      IPAM_AUTH_PASSWORD_USERS: 'admin',
    })
    daemon.start()
    await daemon.ready()
  }
  const browser = await chromium.launch(chromiumOptions())
  t.teardown(() => browser.close())

  const open = async (path = '') => {
    const context = await browser.newContext({ locale: 'en' })
    context.setDefaultTimeout(TIMEOUT_MS)
    const page = await context.newPage()
    await page.goto(`${url}/ui/${path}`)
    return page
  }
  const providerButton = (page: Page) =>
    page.getByRole('button', { name: 'Sign in with Example staff' })
  const userOf = async ({ request }: BrowserContext) =>
    (await (await request.get(`${url}/api/v1/session`)).json()).user
  const logged = (pattern: RegExp) =>
    until(`a node logs ${pattern}`, () => daemons.some(daemon => pattern.test(logOf(daemon))))
  /** Follows the redirects without a page, up to the callback. */
  const callbackFor = async (subject: string) => {
    const context = await browser.newContext()
    let next = `${url}/api/v1/session/oidc`
    while (!/\/callback|sign_in_error/.test(next)) {
      const target = next.includes('/interaction/') ? `${next}?login=${subject}` : next
      const response = await context.request.get(target, { maxRedirects: 0 })
      next = new URL(String(response.headers().location), next).href
    }
    return { context, callback: next }
  }
  /** @returns the reason of the failure, or null */
  const deliver = async ({ request }: BrowserContext, callback: string) => {
    const { location = '' } = (await request.get(callback, { maxRedirects: 0 })).headers()
    return new URL(location).searchParams.get('sign_in_error')
  }
  const viaProvider = async (subject: string, claims?: object) => {
    if (claims !== undefined) provider.people.set(subject, claims)
    const { context, callback } = await callbackFor(subject)
    return { context, reason: await deliver(context, callback), user: await userOf(context) }
  }
  const login = (username: string, password = passwordOf(username), path = '/api/auth/login') =>
    call(url, path, { method: 'POST', body: { username, password } })
  const reasonOf = ({ headers }: { headers: Headers }) => headers.get('ipam-reason')

  /** On the page of the team's network. */
  const worksInsideTheGrant = async (page: Page, ip: string) => {
    await page.getByRole('button', { name: `${ip} free` }).click()
    await page.getByLabel('Host name').fill('web')
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: `${ip} used, web` }).waitFor()
    await page.goto(`${url}/ui/`)
    await page.getByRole('link', { name: '10.1.2.0/24' }).waitFor()
    const other = await page.request.get(`${url}/api/v1/networks/${theirs.id}`)
    return [
      (await userOf(page.context())).role,
      await page.getByText('10.2.0.0').count(),
      other.status(),
    ]
  }

  await t.test('through the provider, anna lands in her team and sees only its part', async t => {
    provider.people.set('1', { preferred_username: 'anna', groups: ['servers', 'choir'] })
    const page = await open(`networks/${ours.id}?q=`)
    await providerButton(page).click()
    await page.getByLabel('Login').fill('1')
    await page.keyboard.press('Enter')
    await page.waitForURL(`${url}/ui/networks/${ours.id}?q=`)
    t.same(await worksInsideTheGrant(page, '10.1.2.7'), ['member', 0, 404])
    await page.goto(`${url}/ui/settings/you`)
    await page.getByText('10.1.0.0/16').or(page.getByText('10.1.2.0/24')).first().waitFor()
    t.equal(await page.locator('[name=new_password]').count(), 0, 'no password to change')
    await page.close()
  })

  await t.test('through the directory and nested groups, so does lena', async t => {
    const page = await open(`networks/${ours.id}`)
    await page.getByLabel('User name').fill('lena')
    await page.getByLabel('Password').fill(passwordOf('lena'))
    await page.keyboard.press('Enter')
    t.same(await worksInsideTheGrant(page, '10.1.2.8'), ['member', 0, 404])
    await page.close()
  })

  await t.test('the sign-in page says why somebody was turned away', async t => {
    provider.people.set('2', { preferred_username: 'bert', groups: ['choir'] })
    const page = await open()
    await providerButton(page).click()
    await page.getByLabel('Login').fill('2')
    await page.keyboard.press('Enter')
    await page.getByRole('alert').getByText('None of your groups gives access').waitFor()
    t.equal(page.url(), `${url}/ui/`)
    t.equal(await userOf(page.context()), null)
    t.same(await accessibilityViolations(page), [])
    await logged(/no-access.*bert/)
    await page.close()
  })

  await t.test('any node finishes a sign-in, but only once, and only for its browser', async t => {
    for (const node of urls) {
      const { context, callback } = await callbackFor('1')
      const cookies = await context.cookies()
      const stranger = await browser.newContext()
      t.equal(await deliver(stranger, callback), 'sign-in-expired', 'another browser')
      t.equal(await deliver(context, callback.replace('state=', 'state=x')), 'sign-in-expired')
      t.equal(await deliver(context, callback.replace(url, node)), null, node)
      t.equal((await userOf(context)).username, 'anna')
      t.equal(await deliver(context, callback), 'sign-in-expired', 'again')
      await stranger.addCookies(cookies)
      t.equal(await deliver(stranger, callback), 'provider-refused', 'again, with the old cookie')
      t.equal(await userOf(stranger), null)
    }
    await logged(/invalid_grant/)
    const { context, callback } = await callbackFor('1')
    const flow = { state: new URL(callback).searchParams.get('state'), returnUrl: url }
    const cookies = await context.cookies(url)
    await context.addCookies(cookies.map(cookie => ({ ...cookie, value: JSON.stringify(flow) })))
    t.equal(await deliver(context, callback), 'sign-in-expired', 'a cookie that is not sealed')
    t.match(await viaProvider('unknown'), { reason: 'provider-refused', user: null })
  })

  await t.test('the page to return to is a path of this server', async t => {
    const other = new URL(provider.issuer).host
    for (const path of [provider.issuer, `//${other}`, `/\\${other}`, `/\t/${other}`, 'ui/']) {
      const answer = await call(url, `/api/v1/session/oidc?return_to=${encodeURIComponent(path)}`)
      t.same([answer.status, reasonOf(answer)], [400, 'foreign-return-path'], path)
    }
    await logged(/foreign-return-path/)
  })

  await t.test("a provider's admin is not ours, and a new name is no new user", async t => {
    const { user } = await viaProvider('3', { preferred_username: 'admin', groups: 'servers' })
    t.match(user, { username: /^admin.+/, role: 'member' })
    t.same((await viaProvider('3', { preferred_username: 'x', groups: ['servers'] })).user, user)
    t.equal((await login('admin')).status, 401, "the password of the directory's admin")
    t.equal((await login(user.username, '')).status, 401)
  })

  await t.test("new keys work at once, and Entra's pointer is refused", async t => {
    for (const claimsIn of ['id-token', 'userinfo'] as const) {
      provider.renew(claimsIn)
      t.match(await viaProvider('1'), { reason: null, user: { username: 'anna' } }, claimsIn)
      const pointer = {
        _claim_names: { groups: 'a' },
        _claim_sources: { a: { endpoint: provider.issuer } },
      }
      for (const claims of [pointer, { hasgroups: true }])
        t.match(await viaProvider('4', claims), { reason: 'groups-left-out', user: null })
    }
    await logged(/groups-left-out/)
  })

  await t.test("a directory's password works wherever a password does", async t => {
    for (const path of ['/api/auth/login', '/api/v1/session', '/api/users/tokens/provision/'])
      t.ok((await login('mark', passwordOf('mark'), path)).status <= 201, path)
    const token = await signIn(url, { username: 'MARK', password: passwordOf('mark') })
    const body = { old_password: passwordOf('mark'), new_password: ADMIN.password }
    t.equal(
      reasonOf(await callAs(token, url, '/api/auth/password', { method: 'PUT', body })),
      'password-elsewhere',
    )
    for (const [name, password] of [
      ['lena', ''],
      ['*)(uid=lena', passwordOf('lena')],
      ['robin', ADMIN.password],
    ] as const)
      t.equal(reasonOf(await login(name, password)), 'invalid-credentials', name)
    await logged(/the directory does not accept the sign-in/)
    t.equal(reasonOf(await login('nora')), 'no-access')
    t.match((await login('otto')).body, { user: { username: /^otto.+/ } }, 'not the local otto')
  })

  await t.test('failed logins count for the entry, however its name is spelt', async t => {
    const statuses = []
    for (let blanks = 0; blanks <= 10; blanks++)
      statuses.push((await login(`otto${' '.repeat(blanks)}`, 'wrong')).status)
    t.same([statuses[0], statuses.at(-1)], [401, 429])
  })

  await t.test('who is removed from the group loses role, team and tokens', async t => {
    const session = await signIn(url, { username: 'mark', password: passwordOf('mark') })
    const made = await login('mark', passwordOf('mark'), '/api/users/tokens/provision/')
    const { key } = made.body as { key: string }
    const move = (how: string) =>
      slapd.modify(
        `dn: ${groupDn('network')}\nchangetype: modify\n${how}: member\nmember: ${personDn('mark')}\n`,
      )
    const read = async (token: string) =>
      (await callAs(token, url, `/api/v1/networks/${theirs.id}`)).status
    t.same([await read(session), await read(key)], [200, 200])
    move('delete')
    t.equal(reasonOf(await login('mark')), 'no-access')
    t.same([await read(session), await read(key)], [401, 401])
    move('add')
    await login('mark')
    t.equal(await read(key), 200, 'and has them again on return')
  })

  await t.test('with the providers down or silent, local users and sessions go on', async t => {
    const running = await viaProvider('1')
    for (const state of ['down', 'silent'] as const) {
      const { context, callback } = await callbackFor('1')
      provider.state = state
      const atTheEnd = deliver(context, callback)
      t.match((await callbackFor('1')).callback, 'sign_in_error=provider-unreachable', state)
      t.same([await atTheEnd, await userOf(context)], ['provider-unreachable', null])
      provider.state = 'up'
    }
    slapd.signal('SIGKILL')
    const answer = await login('lena')
    t.same([answer.status, reasonOf(answer)], [424, 'provider-unreachable'])
    await logged(/provider-unreachable/)
    t.ok(await signIn(url, ADMIN))
    t.equal((await userOf(running.context)).username, 'anna')
  })

  await t.test('a sign-in never demotes the last admin', async t => {
    const boss = await viaProvider('5', { preferred_username: 'boss', groups: ['bosses'] })
    t.equal((await boss.context.request.delete(`${url}/api/users/1`)).ok(), true)
    t.match((await viaProvider('5', { groups: ['servers'] })).user, { role: 'admin' })
    await logged(/the last admin keeps the role/)
    t.match(await viaProvider('5', { groups: [] }), { reason: 'no-access', user: null })
    t.equal(await userOf(boss.context), null, 'the session ends with the last group')
    t.match((await viaProvider('5', { groups: ['servers'] })).user, { role: 'admin' })
  })

  for (const secret of [
    passwordOf('lena'),
    provider.environment.IPAM_OIDC_CLIENT_SECRET,
    slapd.environment.IPAM_LDAP_BIND_PASSWORD,
  ])
    t.notOk(
      daemons.some(daemon => logOf(daemon).includes(String(secret))),
      'no secret is logged',
    )
})
