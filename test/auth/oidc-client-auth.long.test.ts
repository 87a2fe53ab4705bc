// How the client's secret reaches a real provider that holds the client to its registered method.

import { OidcProvider } from '../../src/auth/index.js'
import { CLIENT, TestProvider } from '../support/oidc-provider.js'
import { t } from '../support/tap.js'

const [BASIC, POST] = ['client_secret_basic', 'client_secret_post'] as const
const CALLBACK = 'https://ipam.example/api/v1/session/oidc/callback'
const provider = await TestProvider.start(new URL(CALLBACK).origin)
t.teardown(() => provider.stop())
provider.people.set('1', { preferred_username: 'anna', groups: ['staff'] })

function open(
  clientAuth: 'auto' | typeof BASIC | typeof POST,
  clientSecret = CLIENT.client_secret,
) {
  const claims = {
    usernameClaim: 'preferred_username',
    groupsClaim: 'groups',
    subjectClaim: 'sub',
    requiredClaims: {},
  }
  const client = {
    clientId: CLIENT.client_id,
    clientSecret: { value: clientSecret },
    clientAuth,
    scopes: 'openid profile',
  }
  return OidcProvider.open({
    ...claims,
    ...client,
    issuer: provider.issuer,
    label: '',
    timeoutMs: 20_000,
  })
}

/** Follows the provider's redirects as a browser does. @returns the name or the error, and the methods that were tried */
async function signIn(oidc: OidcProvider, code?: string): Promise<string[]> {
  const { url, checks } = await oidc.begin(CALLBACK)
  const cookies: string[] = []
  let next = new URL(url)
  while (next.origin === provider.issuer) {
    if (next.pathname.startsWith('/interaction/')) next.searchParams.set('login', '1')
    const { headers } = await fetch(next, {
      redirect: 'manual',
      headers: { cookie: cookies.join('; ') },
    })
    cookies.unshift(...headers.getSetCookie().map(line => line.replace(/;.*/, '')))
    next = new URL(headers.get('location') ?? CALLBACK, next)
  }
  if (code !== undefined) next.searchParams.set('code', code)
  const result = await oidc.finish(next, checks).then(
    ({ username }) => username,
    ({ message }: Error) => /invalid_\w+/.exec(message)?.[0] ?? message,
  )
  return [result, ...provider.secretMethods.splice(0)]
}

t.test('the registered method is found, remembered, and found again when it changes', async t => {
  const oidc = await open('auto')
  provider.registeredFor = BASIC
  t.same(await signIn(oidc), ['anna', POST, BASIC])
  t.same(await signIn(oidc), ['anna', BASIC])
  provider.registeredFor = POST
  t.same(await signIn(oidc), ['anna', BASIC, POST])
})

t.test('the option allows one method only', async t => {
  provider.registeredFor = BASIC
  t.same(await signIn(await open(BASIC)), ['anna', BASIC])
  t.same(await signIn(await open(POST)), ['invalid_client', POST])
})

t.test('only a refusal of the client is tried again', async t => {
  provider.registeredFor = null
  t.same(await signIn(await open('auto'), 'wrong'), ['invalid_grant', POST])
  t.same(await signIn(await open('auto', 'wrong')), ['invalid_client', POST, BASIC])
})
