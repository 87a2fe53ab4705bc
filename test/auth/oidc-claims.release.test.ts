// The required claims and the subject claim, on a real node with a real provider.
import { TestProvider } from '../support/oidc-provider.js'
import { type Daemon, makeCluster } from '../support/processes.js'
import { t } from '../support/tap.js'
import { checkLogged, killOnTeardown, temporaryDirectory } from '../system/cluster-of-three.js'
import { call } from '../system/http.js'
import { callAs, signIn } from '../system/signed-in.js'
import { until } from '../system/until.js'

const ADMIN = { username: 'admin', password: 'the password of the first admin' }

t.test('claims decide who gets in, and as whom', { timeout: 300_000 }, async t => {
  const environment: Record<string, string> = {
    IPAM_ADMIN_PASSWORD: ADMIN.password,
    IPAM_AUTH_CORE: 'required',
    IPAM_AUTH_DEFAULT_ROLE: 'user',
    IPAM_AUTH_OIDC_REQUIRED_CLAIMS: '[{hd: example.com}]',
    IPAM_AUTH_PROVIDER_TIMEOUT: '60s',
    IPAM_LIMITS_ENABLED: 'false',
  }
  const daemons = await makeCluster({ directory: temporaryDirectory(t), nodes: 1, environment })
  killOnTeardown(t, daemons)
  const daemon = daemons[0] as Daemon
  const { url } = daemon
  const provider = await TestProvider.start(url)
  t.teardown(() => provider.stop())
  const restartWith = async (subjectClaim: string): Promise<void> => {
    await daemon.end('SIGTERM')
    Object.assign(environment, provider.environment, { IPAM_AUTH_OIDC_SUBJECT_CLAIM: subjectClaim })
    daemon.start()
    await daemon.ready()
  }
  await restartWith('sub')
  const admin = await until('the admin signs in', () => signIn(url, ADMIN))
  const link = (name: string, subject: string) =>
    callAs(admin, url, `/api/v1/users/${name}/identity`, {
      method: 'PUT',
      body: { issuer: provider.issuer, subject },
    })
  /** Follows the redirects as a browser does. @returns the name of the user or the reason of the refusal */
  const browse = async (sub: string, claims: object) => {
    provider.people.set(sub, { preferred_username: 'newcomer', hd: 'example.com', ...claims })
    const cookies = new Map<string, string>()
    const headers = () => ({ cookie: [...cookies.values()].join('; ') })
    let next = new URL('/api/v1/session/oidc', url)
    while (next.pathname !== '/ui/') {
      if (next.pathname.startsWith('/interaction/')) next.searchParams.set('login', sub)
      const response = await fetch(next, { redirect: 'manual', headers: headers() })
      for (const line of response.headers.getSetCookie())
        cookies.set(line.replace(/=.*/, ''), line.replace(/;.*/, ''))
      next = new URL(response.headers.get('location') ?? '/ui/', next)
    }
    const currentUser = async (): Promise<string | undefined> => {
      const { body } = await call(url, '/api/v1/session', { headers: headers() })
      return (body as { user?: { username: string } }).user?.username
    }
    return { outcome: next.searchParams.get('sign_in_error') ?? (await currentUser()), currentUser }
  }
  const outcomeOf = async (sub: string, claims: object) => (await browse(sub, claims)).outcome

  await t.test('a required claim outranks the default role', async t => {
    t.equal(await outcomeOf('0', { hd: undefined }), 'no-access')
    await checkLogged(t, daemon, /the required claim hd is missing/)
    const anna = await browse('1', { preferred_username: 'anna' })
    t.equal(anna.outcome, 'anna')
    t.equal(await outcomeOf('1', { hd: 'other.example' }), 'no-access')
    t.equal(await anna.currentUser(), undefined, 'her session ends with the claim')
  })

  await t.test('values that cannot be stored keep nobody out', async t => {
    const groups = [...Array.from({ length: 1200 }, (_, number) => `group ${number}`), '\ud800']
    const claims = {
      preferred_username: `odd\n\ud800${'x'.repeat(5000)}`,
      email: '\ud800@b',
      groups,
    }
    t.match(await outcomeOf('3', claims), /^odd--x+$/)
    await checkLogged(t, daemon, /"unusable":\{"count":1,.*"surplus":\{"count":200,/)
  })

  await t.test('with another subject claim, users stay who they are', async t => {
    t.equal(await outcomeOf('2', { preferred_username: 'ben' }), 'ben')
    await restartWith('oid')
    t.equal(await outcomeOf('1', {}), 'provider-refused')
    await checkLogged(t, daemon, /the claim oid, which auth.oidc.subject_claim names, is missing/)
    t.equal(await outcomeOf('1', { oid: '2' }), 'anna', "although her oid is ben's sub")
    t.equal(await outcomeOf('a new sub', { oid: '2' }), 'anna')
    t.equal(await outcomeOf('2', { oid: 'b' }), 'ben')
  })

  await t.test("a newcomer does not become the user whose sub is the newcomer's oid", async t => {
    t.equal(await outcomeOf('4', { oid: '3' }), 'no-access')
    await checkLogged(t, daemon, /the user odd--x+ is linked to the same value/)
  })

  await t.test('an admin links a user by the value of the subject claim', async t => {
    const body = { ...ADMIN, username: 'carl', email: 'carl@example.com', role: 'user' }
    await callAs(admin, url, '/api/users', { method: 'POST', body })
    t.equal((await link('carl', 'c')).status, 200)
    t.equal(await outcomeOf('5', { oid: 'c' }), 'carl')
  })

  await t.test('users also stay who they are on the way back to sub', async t => {
    await restartWith('sub')
    t.equal(await outcomeOf('2', { oid: 'b' }), 'ben')
    t.equal(await outcomeOf('1', { oid: '2' }), 'anna')
  })
})
