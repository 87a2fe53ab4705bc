// /api/v1/teams, grants, access, tokens, service-accounts and the link to an identity provider.

import { issueTestToken } from '../../auth/identities.js'
import { t } from '../../support/tap.js'
import type { Reply } from '../harness.js'
import { startIpam } from '../region/ipam.js'
import { PASSWORD } from '../subnet/office.js'
import { listed, startScoped } from './scoped.js'

const told = ({ status, json }: Reply) => `${status} ${json?.reason ?? json?.error?.code}`
const inSecond = { vrf: 'default', cidr: '10.2.0.0/24' }

t.test('a team is created, read by id or name, changed and deleted with its grants', async t => {
  const { admin, make } = await startScoped(t)
  const created = await admin('POST teams', { name: 'Zürich ops', users: ['ANNA', 'anna'] })
  t.equal(created.headers.get('location'), '/api/v1/teams/team-1')
  t.has(created.json, { id: 'team-1', description: null })
  t.strictSame([created.json.users, created.json.groups], [['anna'], []])
  t.strictSame((await admin('GET teams/Z%C3%BCrich%20ops')).json, created.json)
  t.strictSame((await admin('PATCH teams/team-1', created.json)).json, created.json, 'sent back')
  const ifMatch = { 'if-match': created.headers.get('etag') }
  const changed = await admin('PATCH teams/team-1', { name: 'ops', groups: ['g'] }, ifMatch)
  t.has(changed.json, { name: 'ops', users: ['anna'], groups: ['g'] })
  t.equal((await admin('PATCH teams/ops', { users: [] }, ifMatch)).status, 412)
  t.strictSame((await admin('GET teams')).json, [changed.json])

  await make('grants', { team: 'ops', scope: inSecond, level: 'view' })
  const key = { 'idempotency-key': 'k' }
  t.equal((await admin('DELETE teams/ops', undefined, key)).status, 204)
  t.equal((await admin('DELETE teams/ops', undefined, key)).status, 204, 'a retry')
  t.equal(told(await admin('GET teams/ops')), '404 team-not-found')
  t.strictSame(await listed(admin, 'grants', 'id'), ['grant-1'])
})

t.test('bad teams, grants and tokens are refused, in words that name the mistake', async t => {
  const { admin, make } = await startScoped(t)
  await make('teams', { name: 'ops' })
  const grant = { user: 'anna', scope: inSecond, level: 'allocate' }
  const cases: readonly [string, object, string, RegExp][] = [
    ['teams', { name: 'ops' }, '409 team-exists', /ops/],
    ['teams', { name: 'team-7' }, '400 invalid', /look like an id/],
    ['teams', { name: 'x', users: ['bob'] }, '404 user-not-found', /bob/],
    ['teams', { name: 'x', groups: [''] }, '400 invalid', /groups/],
    ['grants', { ...grant, team: 'ops' }, '400 invalid', /either a user or a team/],
    ['grants', { ...grant, user: null }, '400 invalid', /either a user or a team/],
    ['grants', { ...grant, scope: {} }, '400 invalid', /must name a vrf/],
    ['grants', { ...grant, scope: { ...inSecond, pool: 'p' } }, '400 invalid', /must name a vrf/],
    ['grants', { ...grant, scope: { cidr: '10.1.2.0/16' } }, '400 invalid', /10\.1\.0\.0\/16/],
    ['grants', { ...grant, scope: { vrf: 'lab' } }, '404 vrf-not-found', /lab/],
    ['grants', { ...grant, scope: { pool: 'vlans' } }, '404 pool-not-found', /vlans/],
    ['grants', { ...grant, scope: { cidr: '10.1.0.0/16' } }, '409 grant-exists', /grant-1/],
    ['grants', { ...grant, level: 'view', own_only: true }, '400 invalid', /no limits/],
    ['grants', { ...grant, prefix_length_min: 33 }, '400 invalid', /prefix_length_min.*0 to 32/],
    ['tokens', { scopes: [] }, '400 invalid', /scopes/],
    ['tokens', { user: 'anna' }, '400 invalid', /service account/],
    ['service-accounts', { name: 'Anna' }, '409 user-exists', /Anna/],
  ]
  for (const [path, body, expected, words] of cases) {
    const reply = await admin(`POST ${path}`, body)
    t.equal(told(reply), expected, JSON.stringify(body))
    t.match(reply.json.error, words)
  }
})

t.test('grants are found by holder and place, and /access says what follows', async t => {
  const { admin, anna, make } = await startScoped(t)
  await make('teams', { name: 'ops', users: ['anna'] })
  await make('number-pools', { name: 'vlans', kind: 'vlan', range_start: 1, range_end: 9 })
  await make('grants', { team: 'ops', scope: { vrf: 'default' }, level: 'view' })
  await make('grants', { user: 'reader', scope: { pool: 'vlans' }, level: 'allocate' })
  const sixth = await make('grants', {
    team: 'ops',
    scope: { cidr: '2001:DB8:0::/32' },
    level: 'manage',
    own_only: true,
  })
  t.strictSame(sixth.scope, { vrf: 'default', cidr: '2001:db8::/32' })
  t.notOk('warning' in sixth)
  t.strictSame((await admin('GET grants/grant-4')).json, sixth)
  for (const [query, numbers] of Object.entries({
    'user=anna': [1],
    'team=ops': [2, 4],
    'cidr=10.1.2.0/24': [1, 2],
    'cidr=10.0.0.0/8': [2],
    'vrf=default': [1, 2, 4],
    'pool=vlans': [3],
    'limit=2': [1, 2],
  }))
    t.strictSame(
      await listed(admin, `grants?${query}`, 'id'),
      numbers.map(n => `grant-${n}`),
      query,
    )

  const { json: here } = await anna('GET access?cidr=10.1.2.0/24')
  t.has(here, { user: 'anna', role: 'member', teams: ['ops'], level: 'allocate', role_level: null })
  t.match(here.grants, [{ user: 'anna' }, { team: 'ops' }])
  t.strictSame((await admin('GET access?user=anna&cidr=10.1.2.0/24')).json, here)
  t.has((await anna('GET access?user=Anna')).json, { level: 'manage' })
  t.has((await admin('GET access?user=reader&pool=vlans')).json, {
    level: 'allocate',
    role_level: 'view',
  })
  for (const name of ['admin', 'nobody'])
    t.equal(told(await anna(`GET access?user=${name}`)), '403 not-permitted', name)

  await admin('PATCH teams/ops', { users: [] })
  t.equal((await admin('DELETE grants/grant-1')).status, 204)
  t.has((await anna('GET access')).json, { level: null })
  t.equal(told(await admin('DELETE grants/grant-1')), '404 grant-not-found')
})

t.test('a narrowed token of an admin cannot get itself more, on any API', async t => {
  const { admin, asking, make } = await startScoped(t)
  const whole = await make('tokens', {})
  t.has(whole, { id: 'pt_1', user: 'admin', level: null })
  for (const narrowing of [{ level: 'view' }, { scopes: [inSecond] }]) {
    const { token, ...shown } = await make('tokens', narrowing)
    const narrowed = asking(token)
    t.strictSame((await narrowed('GET tokens')).json, [shown], 'it sees only itself')
    const passwords = { old_password: PASSWORD, new_password: `${PASSWORD}!` }
    for (const [request, body] of [
      ['POST tokens', {}],
      ['POST /api/auth/permanent-tokens', {}],
      ['POST /api/auth/refresh'],
      ['PUT /api/auth/profile', { email: 'x@example.com' }],
      ['PUT /api/auth/password', passwords],
      ['POST service-accounts', { name: 'mine', role: 'admin' }],
      ['PUT users/admin/identity', { issuer: 'i', subject: 's' }],
      ['POST grants', { user: 'admin', scope: inSecond, level: 'manage' }],
      ['GET tokens?user=anna'],
      ['DELETE tokens/pt_1'],
    ] as const)
      t.equal((await narrowed(request, body)).status, 403, request)
    t.equal((await narrowed(`DELETE tokens/${shown.id}`)).status, 204)
    t.equal((await narrowed('GET tokens')).status, 401)
  }
  t.equal(told(await asking(whole.token)('POST tokens', {})), '403 access-token-needed')
  t.strictSame(await listed(admin, 'tokens', 'id'), ['pt_1'])
})

t.test("a member's token has what the narrowing leaves of the grants", async t => {
  const { anna, asking, make } = await startScoped(t, 'manage')
  await make('tokens', {})
  const body = { scopes: [{ cidr: '10.1.2.0/24' }, inSecond], level: 'allocate' }
  const narrowed = asking((await anna('POST tokens', body)).json.token)
  t.match((await narrowed('GET access')).json.grants, [
    { id: 'grant-1', scope: { cidr: '10.1.2.0/24' }, level: 'allocate' },
  ])
  t.equal((await narrowed('POST allocations', { network_id: 'net-3' })).status, 201)
  t.equal((await narrowed('POST allocations', { network_id: 'net-4' })).status, 404)
  t.equal(told(await anna('DELETE tokens/pt_1')), '404 api-token-not-found', "the admin's")
})

t.test('a service account has tokens, and no way to a password', async t => {
  const { admin, anna, asking, make, office } = await startScoped(t)
  const account = await make('service-accounts', { name: 'ci' })
  t.has(account, { username: 'ci', email: '', role: 'member', is_service: true, identity: null })
  await make('grants', { user: 'ci', scope: inSecond, level: 'allocate' })
  const byScript = asking((await make('tokens', {})).token)
  const ci = asking((await byScript('POST tokens', { user: 'ci' })).json.token)
  t.equal((await ci('POST allocations', { network_id: 'net-4' })).status, 201)
  t.equal((await anna('POST tokens', { user: 'ci' })).status, 403)
  t.strictSame(await listed(admin, 'tokens?user=ci', 'user'), ['ci'])

  const path = `/api/users/${account.id}`
  t.equal((await admin(`PUT ${path}`, { password: PASSWORD })).status, 422)
  t.equal((await admin('PUT users/ci/identity', { issuer: 'i', subject: 's' })).status, 400)
  for (const password of ['', PASSWORD]) t.equal((await office.login('ci', password)).status, 401)
  t.equal((await admin(`PUT ${path}`, { ...account, is_active: false })).status, 200, 'sent back')
  t.equal((await ci('GET tokens')).status, 401)
})

t.test('an identity is linked to one user, and unlinking ends their sessions', async t => {
  const { admin, anna } = await startScoped(t)
  const identity = { issuer: 'https://login.example.com', subject: '42' }
  t.strictSame((await admin('PUT users/anna/identity', identity)).json.identity, identity)
  const taken = await admin('PUT users/reader/identity', identity)
  t.equal(told(taken), '409 identity-taken')
  t.match(taken.json.error, 'anna')
  t.equal((await anna('GET access')).status, 200)
  t.equal((await admin('DELETE users/anna/identity')).status, 204)
  t.equal((await anna('GET access')).status, 401)
  t.equal((await admin('PUT users/reader/identity', identity)).status, 200)
})

t.test("a provider's user cannot renew a sign-in beyond the end of their tokens", async t => {
  const { office, gateway, asking } = await startScoped(t)
  const vouched = {
    username: 'eva',
    email: '',
    role: 'user',
    groups: [],
    failuresKey: 'k',
  } as const
  const signIn = (tokensUntilMs: number) =>
    gateway.apply({
      type: 'provider.sign-in',
      identity: { issuer: 'i', subject: 's' },
      ...vouched,
      tokensUntilMs,
    })
  signIn(Date.UTC(2999, 0))
  const [key] = office.identities.signingKeys()
  const request = {
    user: office.user('eva'),
    clusterUuid: gateway.store.reads.cluster()?.clusterUuid ?? '',
    nowMs: office.user('admin').lastLoginMs ?? 0,
  }
  const eva = asking((await issueTestToken({ ...request, ...(key && { key }) })).text)
  const byToken = asking((await eva('POST tokens', {})).json.token)
  t.equal((await eva('POST /api/auth/refresh')).status, 200)
  t.equal((await byToken('GET networks')).status, 200)
  t.equal((await office.login('eva', '')).status, 401)
  signIn(1)
  t.equal((await eva('POST /api/auth/refresh')).status, 401)
  t.equal((await byToken('GET networks')).status, 401)
})

t.test('the session says whether the user is confined, and to what', async t => {
  const { office } = await startScoped(t)
  const signIn = async (username: string) =>
    (await office.harness.call('POST', '/api/v1/session', { username, password: PASSWORD })).json
  t.match(await signIn('anna'), { confined: true, grants: [{ scope: { cidr: '10.1.0.0/16' } }] })
  const { confined, grants } = await signIn('admin')
  t.strictSame([confined, grants], [false, []])
})

t.test('under auth.core: open these routes still go by the role, and a grant warns', async t => {
  const ipam = await startIpam(t, { auth: 'open' })
  const grant = { user: 'reader', scope: { vrf: 'default' }, level: 'view' }
  await ipam.callAs('admin', 'POST', '/api/v1/service-accounts', { name: 'root', role: 'admin' })
  for (const [method, path, body] of [
    ['POST', 'teams', { name: 'ops' }],
    ['POST', 'grants', grant],
    ['POST', 'tokens', { user: 'root' }],
    ['POST', 'service-accounts', { name: 'mine' }],
    ['PUT', 'users/admin/identity', { issuer: 'i', subject: 's' }],
  ] as const) {
    t.equal((await ipam.office.harness.call(method, `/api/v1/${path}`, body)).status, 401, path)
    t.equal((await ipam.callAs('manager', method, `/api/v1/${path}`, body)).status, 403, path)
  }
  t.match((await ipam.callAs('admin', 'POST', '/api/v1/grants', grant)).json.warning, 'auth.core')
})

t.test('only admins see teams and grants in history', async t => {
  const { admin, asking, make, office } = await startScoped(t)
  await make('teams', { name: 'secret-project' })
  const manager = asking(await office.token('manager'))
  t.match((await admin('GET /api/audit-logs')).text, /secret-project/)
  for (const path of ['/api/audit-logs', 'audit']) {
    const { status, text } = await manager(`GET ${path}`)
    t.equal(status, 200)
    t.notMatch(text, /secret-project|scope_cidr/)
  }
})
