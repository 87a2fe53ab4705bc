// `/api/users`: user management by admins, and what other users may see.

import { t } from '../../support/tap.js'
import { taggedRevision } from '../tagged-revision.js'
import { PASSWORD, startOffice, statusAndCode } from './office.js'

const USERS = '/api/users'
const newcomer = {
  username: 'newuser',
  email: 'newuser@example.com',
  password: 'password123',
  role: 'user',
}

t.test('a user is created, read, updated and deleted', async t => {
  const office = await startOffice(t)
  const admin = await office.token('admin')
  const created = await office.callWithToken(admin, 'POST', USERS, newcomer)
  t.equal(created.status, 201)
  t.strictSame(created.json, {
    id: 4,
    username: 'newuser',
    email: 'newuser@example.com',
    role: 'user',
    theme: 'light',
    created_at: '2024-01-15T10:30:00Z',
    updated_at: '2024-01-15T10:30:00Z',
    is_active: true,
    last_login: null,
    is_service: false,
    identity: null,
    groups: [],
    tokens_until: null,
    locked_until: null,
    ...taggedRevision(created),
  })
  t.equal(created.headers.get('location'), `${USERS}/4`)
  t.equal((await office.login('newuser', 'password123')).status, 200)
  const read = await office.callWithToken(admin, 'GET', `${USERS}/4`)
  t.equal(read.json.last_login, '2024-01-15T10:30:00Z')
  const etag = String(read.headers.get('etag'))
  const update = { email: 'other@example.com', theme: 'dark', role: 'manager' }
  t.match(await office.callWithToken(admin, 'PUT', `${USERS}/4`, update, { 'if-match': etag }), {
    status: 200,
    json: update,
  })
  for (const method of ['PUT', 'DELETE']) {
    const body = method === 'PUT' ? update : undefined
    const answer = await office.callWithToken(admin, method, `${USERS}/4`, body, {
      'if-match': etag,
    })
    t.equal(statusAndCode(answer), '412 REVISION_MISMATCH')
  }
  t.match((await office.callWithToken(admin, 'PUT', `${USERS}/4/role`, { role: 'user' })).json, {
    role: 'user',
  })
  const names = (await office.callWithToken(admin, 'GET', USERS)).json.data.map(
    ({ username }: { username: string }) => username,
  )
  t.strictSame(names, ['admin', 'manager', 'reader', 'newuser'])
  const gone = await office.callWithToken(admin, 'DELETE', `${USERS}/4`)
  t.match(gone, { status: 200, json: { message: 'The user was deleted.' } })
  t.equal(
    statusAndCode(await office.callWithToken(admin, 'GET', `${USERS}/4`)),
    '404 RESOURCE_NOT_FOUND',
  )
})

t.test('invalid fields are refused and named', async t => {
  const office = await startOffice(t)
  const admin = await office.token('admin')
  for (const [override, field] of [
    [{ username: '-x' }, 'username'],
    [{ username: 'system' }, 'username'],
    [{ email: 'nowhere' }, 'email'],
    [{ role: 'owner' }, 'role'],
    [{ password: 'short' }, 'password'],
    [{ password: 'NEWUSERX', username: 'newuserx' }, 'password'],
    [{ is_active: true }, 'is_active'],
  ] as const) {
    const answer = await office.callWithToken(admin, 'POST', USERS, { ...newcomer, ...override })
    t.equal(statusAndCode(answer), '422 INVALID_REQUEST', JSON.stringify(override))
    t.equal(answer.json.error.details.field, field)
  }
  const twice = await office.callWithToken(admin, 'POST', USERS, {
    ...newcomer,
    username: 'Manager',
  })
  t.equal(statusAndCode(twice), '422 USER_EXISTS')
  t.equal(twice.json.error.details.existing_id, 2)
  for (const id of ['99', '0', 'x', 'user-1'])
    for (const [method, suffix, body] of [
      ['GET', '', undefined],
      ['PUT', '', { theme: 'dark' }],
      ['PUT', '', { password: 'long enough' }],
      ['PUT', '/role', { role: 'user' }],
      ['GET', '/permissions', undefined],
      ['DELETE', '', undefined],
    ] as const) {
      const answer = await office.callWithToken(admin, method, `${USERS}/${id}${suffix}`, body)
      t.equal(statusAndCode(answer), '404 RESOURCE_NOT_FOUND', `${method} ${id}${suffix}`)
    }
})

t.test(
  'admins cannot delete or deactivate themselves, and the last admin keeps the role',
  async t => {
    const office = await startOffice(t)
    const admin = await office.token('admin')
    t.equal(
      statusAndCode(await office.callWithToken(admin, 'DELETE', `${USERS}/1`)),
      '409 OWN_ACCOUNT',
    )
    const off = { is_active: false }
    t.equal(
      statusAndCode(await office.callWithToken(admin, 'PUT', `${USERS}/1`, off)),
      '409 OWN_ACCOUNT',
    )
    const role = { role: 'user' }
    t.equal(
      statusAndCode(await office.callWithToken(admin, 'PUT', `${USERS}/1/role`, role)),
      '409 LAST_ADMIN',
    )
  },
)

t.test('a new password or a deactivation invalidates existing tokens', async t => {
  const office = await startOffice(t)
  const admin = await office.token('admin')
  const path = `${USERS}/3`
  const oldToken = await office.token('reader')
  t.equal(
    (await office.callWithToken(admin, 'PUT', path, { password: 'a new password' })).status,
    200,
  )
  t.equal(statusAndCode(await office.callWithToken(oldToken, 'GET', path)), '401 TOKEN_REVOKED')
  const { json } = await office.login('reader', 'a new password')
  t.equal(
    (await office.callWithToken(admin, 'PUT', path, { is_active: false })).json.is_active,
    false,
  )
  t.equal(
    statusAndCode(await office.callWithToken(json.access_token, 'GET', path)),
    '401 USER_INACTIVE',
  )
  t.equal(statusAndCode(await office.login('reader', 'a new password')), '401 INVALID_CREDENTIALS')
})

t.test('a non-admin can read only their own account and permissions', async t => {
  const office = await startOffice(t)
  const reader = await office.token('reader')
  t.match((await office.callWithToken(reader, 'GET', `${USERS}/3`)).json, { username: 'reader' })
  t.strictSame((await office.callWithToken(reader, 'GET', `${USERS}/3/permissions`)).json, {
    user_id: 3,
    username: 'reader',
    role: 'user',
    functions: {
      view_ips: true,
      allocate_ips: false,
      release_ips: false,
      manage_subnets: false,
      user_management: false,
      system_configuration: false,
      view_reports: true,
      export_data: false,
    },
    permissions: ['ipam:read'],
  })
  for (const path of [USERS, `${USERS}/1`, `${USERS}/1/permissions`, `${USERS}/99`]) {
    const answer = await office.callWithToken(reader, 'GET', path)
    t.equal(statusAndCode(answer), '403 INSUFFICIENT_PERMISSIONS', path)
    t.equal(
      answer.headers.get('www-authenticate'),
      'Bearer realm="ipam", error="insufficient_scope", scope="ipam:admin"',
    )
  }
})

t.test(
  'a retry gets the same response, and the stored request hash excludes the password',
  async t => {
    const office = await startOffice(t)
    const admin = await office.token('admin')
    const key = { 'idempotency-key': 'k-1' }
    const first = await office.callWithToken(admin, 'POST', USERS, newcomer, key)
    const again = await office.callWithToken(admin, 'POST', USERS, newcomer, key)
    t.equal(again.text, first.text)
    t.ok(again.headers.get('ipam-original-revision'))
    const another = { ...newcomer, email: 'another@example.com' }
    const reused = await office.callWithToken(admin, 'POST', USERS, another, key)
    t.equal(statusAndCode(reused), '422 IDEMPOTENCY_KEY_REUSED')
    // `submitsAsked` lists the commands submitted to the gateway; the last three are the requests above.
    const hashes = office.harness.gateway.submitsAsked
      .slice(-3)
      .map(({ context }) => context.idempotency?.requestHash)
    const withOtherPassword = { ...newcomer, password: 'another password' }
    await office.callWithToken(admin, 'POST', USERS, withOtherPassword, {
      'idempotency-key': 'k-2',
    })
    const { idempotency } = office.harness.gateway.submitsAsked.at(-1)?.context ?? {}
    t.equal(idempotency?.requestHash, hashes[0], 'it is the same whatever the password')
    t.not(hashes[2], hashes[0])
  },
)

t.test('idempotency keys are scoped to the user', async t => {
  const office = await startOffice(t)
  const key = { 'idempotency-key': 'k-1' }
  for (const name of ['admin', 'manager']) {
    const token = await office.token(name)
    const answer = await office.callWithToken(
      token,
      'PUT',
      '/api/auth/profile',
      { theme: 'dark' },
      key,
    )
    t.match(answer, { status: 200, json: { username: name } })
  }
  const secondToken = await office.token('admin')
  const answer = await office.callWithToken(
    secondToken,
    'PUT',
    '/api/auth/profile',
    { theme: 'dark' },
    key,
  )
  t.ok(answer.headers.get('ipam-original-revision'), 'also with another token of the same user')
})

t.test('passwords, tokens and hashes never appear in logs, history or responses', async t => {
  const office = await startOffice(t)
  const admin = await office.token('admin')
  const texts: string[] = []
  const recordResponse = async (token: string, method: string, path: string, body?: unknown) => {
    texts.push((await office.callWithToken(token, method, path, body)).text)
  }
  const permanent = await office.createPermanentToken(admin, { description: 'x' })
  await office.login('admin', 'a wrong password')
  await recordResponse(admin, 'POST', USERS, newcomer)
  await recordResponse(admin, 'PUT', `${USERS}/4`, { password: 'a second password' })
  await recordResponse(admin, 'PUT', `${USERS}/4`, { password: 'short!' })
  await recordResponse(permanent.token, 'GET', '/api/auth/permanent-tokens')
  await recordResponse(`${permanent.token.slice(0, -1)}_`, 'GET', USERS)
  await recordResponse(admin, 'GET', USERS)
  await recordResponse(admin, 'GET', '/api/v1/audit')
  // From here on every read and write throws, so that the error log is checked too.
  office.harness.gateway.failure = new Error('broken')
  await recordResponse(admin, 'PUT', '/api/auth/password', {
    old_password: PASSWORD,
    new_password: 'third one!',
  })
  await office.login('admin')
  const changes = office.harness.gateway.changes()
  t.ok(office.harness.logged.some(({ level }) => level === 'error'))
  const allOutput = [
    ...texts,
    JSON.stringify(changes),
    JSON.stringify(office.harness.logged, (_, value) =>
      value instanceof Error ? `${value.stack}` : value,
    ),
  ].join('\n')
  const key = office.identities.signingKeys()[0]
  for (const secret of [
    PASSWORD,
    'a wrong password',
    'password123',
    'a second password',
    'short!',
    'third one!',
    admin,
    permanent.token,
    key?.secret ?? '',
    ...office.identities.users().map(user => user.passwordHash),
    ...office.identities.apiTokensOf(1).map(token => token.hash),
    'argon2',
  ])
    t.notOk(allOutput.includes(secret), `${secret.slice(0, 12)} …`)
})
