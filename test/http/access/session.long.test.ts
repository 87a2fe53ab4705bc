// Browser sessions: an HttpOnly cookie that is renewed while in use, and that pages of other sites cannot use.
import { t } from '../../support/tap.js'
import type { Reply } from '../harness.js'
import { PASSWORD, startOffice } from '../subnet/office.js'

/** The name=value part of Set-Cookie, as a browser would send it back; '' if there is none. */
function cookieOf({ headers }: Reply): string {
  return (headers.get('set-cookie') ?? '').split(';', 1)[0] ?? ''
}

t.test('a browser signs in, works, stays signed in and signs out', async t => {
  const { harness } = await startOffice(t)
  const anonymous = await harness.call('GET', '/api/v1/session')
  // `open`: networks and addresses can be used without signing in.
  t.match(anonymous.json, { user: null, open: true, local_only: true })

  const wrong = await harness.call('POST', '/api/v1/session', {
    username: 'admin',
    password: 'wrong',
  })
  t.equal(wrong.status, 401)
  const signedIn = await harness.call('POST', '/api/v1/session', {
    username: 'admin',
    password: PASSWORD,
  })
  t.match(signedIn.json, { user: { username: 'admin', role: 'admin' } })
  const setCookie = signedIn.headers.get('set-cookie') ?? ''
  t.match(setCookie, /^ipam_[\w-]+=[^;]+; Path=\/; Max-Age=3600; HttpOnly; SameSite=Strict$/)
  const headers = { cookie: `other=1; ${setCookie.split(';', 1)[0]}` }

  t.match((await harness.call('GET', '/api/v1/session', undefined, headers)).json, {
    user: { username: 'admin' },
  })
  t.equal((await harness.call('GET', '/api/users', undefined, headers)).status, 200)
  t.equal((await harness.call('GET', '/api/users')).status, 401, 'nothing without the cookie')
  const crossSite = { ...headers, origin: 'https://evil.example', 'sec-fetch-site': 'cross-site' }
  const network = { cidr: '10.0.0.0/24' }
  t.match(await harness.call('POST', '/api/v1/networks', network, crossSite), {
    status: 403,
    json: { reason: 'foreign-page' },
  })
  const created = await harness.call('POST', '/api/v1/networks', network, headers)
  t.equal(created.status, 201)

  const signedOut = await harness.call('DELETE', '/api/v1/session', undefined, headers)
  t.match(signedOut.headers.get('set-cookie'), /^ipam_[\w-]+=; Path=\/; Max-Age=0;/)
  t.match((await harness.call('GET', '/api/v1/session', undefined, headers)).json, { user: null })
  t.equal((await harness.call('GET', '/api/users', undefined, headers)).status, 401)
})

t.test('an active session is renewed, and an idle one expires', async t => {
  const { harness } = await startOffice(t)
  const signedIn = await harness.call('POST', '/api/v1/session', {
    username: 'admin',
    password: PASSWORD,
  })
  const firstCookie = cookieOf(signedIn)
  // A session lasts 60 minutes.
  harness.gateway.timeMs += 29 * 60_000
  t.equal(
    cookieOf(await harness.call('GET', '/api/v1/networks', undefined, { cookie: firstCookie })),
    '',
  )
  harness.gateway.timeMs += 2 * 60_000
  const background = { cookie: firstCookie, 'ipam-background': 'true' }
  const polled = await harness.call('GET', '/api/v1/networks', undefined, background)
  t.equal(cookieOf(polled), '', 'background polling does not renew the session')
  const later = await harness.call('GET', '/api/v1/networks', undefined, { cookie: firstCookie })
  const renewedCookie = cookieOf(later)
  t.match(renewedCookie, /^ipam_/, 'renewed in the second half of its lifetime')
  harness.gateway.timeMs += 40 * 60_000
  t.equal((await harness.call('GET', '/api/users', undefined, { cookie: firstCookie })).status, 401)
  t.equal(
    (await harness.call('GET', '/api/users', undefined, { cookie: renewedCookie })).status,
    200,
  )
})

t.test('the cookie is Secure if a trusted proxy says that the browser uses HTTPS', async t => {
  for (const [trustedProxies, protocol, isSecure] of [
    [['127.0.0.1'], 'https', true],
    [['127.0.0.1'], 'http', false],
    [[], 'https', false],
  ] as const) {
    const { harness } = await startOffice(t, { trustedProxies })
    const login = { username: 'admin', password: PASSWORD }
    const forwarded = { 'x-forwarded-proto': protocol }
    const { headers } = await harness.call('POST', '/api/v1/session', login, forwarded)
    t.equal(
      headers.get('set-cookie')?.endsWith('; Secure'),
      isSecure,
      `[${trustedProxies}] ${protocol}`,
    )
  }
})
