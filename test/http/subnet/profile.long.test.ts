// What users can read and change about themselves under `/api/auth`: profile, password and permanent (API) tokens.
// `office` is a test server for `/api`; `office.as(token, ...)` sends a request with that token.

import { t } from '../../support/tap.js'
import { taggedRevision } from '../tagged-revision.js'
import { PASSWORD, startOffice, statusAndCode } from './office.js'

const PROFILE = '/api/auth/profile'
const TOKENS = '/api/auth/permanent-tokens'

t.test('a profile is read, and updated with If-Match', async t => {
  const office = await startOffice(t)
  const token = await office.token('reader')
  const read = await office.callWithToken(token, 'GET', PROFILE)
  t.strictSame(read.json, {
    id: 3,
    username: 'reader',
    email: 'reader@example.com',
    role: 'user',
    theme: 'light',
    created_at: '2024-01-15T10:30:00Z',
    updated_at: '2024-01-15T10:30:00Z',
    ...taggedRevision(read),
  })
  const etag = String(read.headers.get('etag'))
  t.equal(
    (await office.callWithToken(token, 'GET', PROFILE, undefined, { 'if-none-match': etag }))
      .status,
    304,
  )
  const update = { email: 'new@example.com', theme: 'dark' }
  const changed = await office.callWithToken(token, 'PUT', PROFILE, update, { 'if-match': etag })
  t.match(changed, { status: 200, json: { ...update, username: 'reader' } })
  t.equal(
    statusAndCode(await office.callWithToken(token, 'PUT', PROFILE, update, { 'if-match': etag })),
    '412 REVISION_MISMATCH',
  )
  t.match((await office.callWithToken(token, 'PUT', PROFILE, { theme: 'light' })).json, {
    email: 'new@example.com',
  })
  const [change] = office.harness.gateway.changes().slice(-1)
  t.match(change?.origin, { actor: 'reader', userId: 3 })
})

t.test('an invalid profile update is refused, naming the field', async t => {
  const office = await startOffice(t)
  const token = await office.token('reader')
  for (const [body, field] of [
    [{ email: 'nowhere' }, 'email'],
    [{ theme: 'blue' }, 'theme'],
    [{ role: 'admin' }, 'role'],
    [{}, undefined],
  ] as const) {
    const answer = await office.callWithToken(token, 'PUT', PROFILE, body)
    t.equal(statusAndCode(answer), '422 INVALID_REQUEST', JSON.stringify(body))
    t.equal(answer.json.error.details.field, field ?? 'body')
  }
  t.equal(office.user('reader').role, 'user')
})

t.test('a password change revokes all access tokens and returns a new one', async t => {
  const office = await startOffice(t)
  const [one, other] = [await office.token('reader'), await office.token('reader')]
  const { token: permanent } = await office.createPermanentToken(one)
  const body = { old_password: PASSWORD, new_password: 'a new password' }
  const answer = await office.callWithToken(one, 'PUT', '/api/auth/password', body)
  t.match(answer, {
    status: 200,
    json: { message: 'The password was changed.', token_type: 'bearer' },
  })
  for (const token of [one, other])
    t.equal(statusAndCode(await office.callWithToken(token, 'GET', PROFILE)), '401 TOKEN_REVOKED')
  for (const token of [answer.json.access_token, permanent])
    t.equal((await office.callWithToken(token, 'GET', PROFILE)).status, 200)
  t.equal(statusAndCode(await office.login('reader')), '401 INVALID_CREDENTIALS')
  t.equal((await office.login('reader', 'a new password')).status, 200)
})

t.test('wrong old passwords are rate-limited like failed logins', async t => {
  const office = await startOffice(t)
  const token = await office.token('reader')
  const change = (old_password: string, new_password = 'a new password') =>
    office.callWithToken(token, 'PUT', '/api/auth/password', { old_password, new_password })
  for (let n = 0; n < 5; n++) {
    const answer = await change('wrong')
    t.equal(statusAndCode(answer), '422 INVALID_REQUEST')
    t.strictSame(answer.json.error.details, { field: 'old_password', reason: 'it is wrong' })
  }
  t.equal(statusAndCode(await change(PASSWORD)), '429 RATE_LIMITED')
  t.equal(
    statusAndCode(await office.login('reader')),
    '429 RATE_LIMITED',
    'both share one failure count',
  )
})

t.test('an invalid new password is refused with the reason, and never echoed', async t => {
  const office = await startOffice(t)
  const token = await office.token('reader')
  for (const [new_password, reason] of [
    ['short', 'a password has at least 8 characters'],
    ['x'.repeat(200), 'a password has at most 128 characters'],
    ['aaaaaaaaaa', 'a password is not one character repeated'],
    ['x'.repeat(600), 'it must have at most 512 characters'],
    [12345678, 'it must be string'],
  ] as const) {
    const answer = await office.callWithToken(token, 'PUT', '/api/auth/password', {
      old_password: PASSWORD,
      new_password,
    })
    t.equal(statusAndCode(answer), '422 INVALID_REQUEST')
    t.strictSame(answer.json.error.details, { field: 'new_password', reason })
    t.notOk(answer.text.includes(String(new_password)), 'it is not echoed')
  }
})

t.test('a permanent token is shown once, listed, and revoked', async t => {
  const office = await startOffice(t)
  const access = await office.token('manager')
  const request = {
    description: 'backup job',
    ip_restrictions: ['127.0.0.1', '10.0.0.0/8', '::1'],
    expires_at: '2024-01-16T10:30:00.000Z',
  }
  const created = await office.callWithToken(access, 'POST', TOKENS, request)
  t.equal(created.status, 201)
  const { token, ...metadata } = created.json
  t.match(token, /^ipam_[0-9A-Za-z]{49}$/)
  t.strictSame(metadata, {
    token_id: 'pt_1',
    hint: token.slice(0, 9),
    description: 'backup job',
    expires_at: '2024-01-16T10:30:00Z',
    ip_restrictions: ['127.0.0.1/32', '10.0.0.0/8', '::1/128'],
    created_at: '2024-01-15T10:30:00Z',
    is_revoked: false,
  })
  t.equal(created.headers.get('location'), `${TOKENS}/pt_1`)
  for (const expires_at of ['2027-02-30T00:00:00Z', '2024-01-15T10:30:00Z']) {
    const refused = await office.callWithToken(access, 'POST', TOKENS, { expires_at })
    t.match(refused.json.error, { details: { field: 'expires_at' } }, expires_at)
  }
  t.match(created.headers.get('cache-control'), 'no-store')
  t.strictSame((await office.callWithToken(token, 'GET', TOKENS)).json, { data: [metadata] })
  t.equal((await office.callWithToken(access, 'DELETE', `${TOKENS}/pt_1`)).status, 200)
  t.equal(statusAndCode(await office.callWithToken(token, 'GET', TOKENS)), '401 TOKEN_INVALID')
  t.strictSame((await office.callWithToken(access, 'GET', TOKENS)).json, { data: [] })
  t.equal(
    statusAndCode(await office.callWithToken(access, 'DELETE', `${TOKENS}/pt_1`)),
    '404 RESOURCE_NOT_FOUND',
  )
})

t.test(
  'a permanent token expires, can be limited to addresses, and cannot create tokens',
  async t => {
    const office = await startOffice(t)
    const access = await office.token('manager')
    const { token } = await office.createPermanentToken(access, {
      expires_at: '2024-01-15T11:00:00+00:00',
    })
    t.equal(
      statusAndCode(await office.callWithToken(token, 'POST', TOKENS, {})),
      '403 ACCESS_TOKEN_NEEDED',
    )
    office.harness.gateway.timeMs += 30 * 60_000 + 1
    t.equal(statusAndCode(await office.callWithToken(token, 'GET', TOKENS)), '401 TOKEN_EXPIRED')
    const restricted = await office.createPermanentToken(access, {
      ip_restrictions: ['10.0.0.0/8'],
    })
    t.equal(
      statusAndCode(await office.callWithToken(restricted.token, 'GET', TOKENS)),
      '403 ADDRESS_NOT_ALLOWED',
    )
  },
)

t.test('an invalid token request is refused, naming the field', async t => {
  const office = await startOffice(t)
  const access = await office.token('manager')
  for (const [body, field] of [
    [{ ip_restrictions: ['everywhere'] }, 'ip_restrictions'],
    [{ ip_restrictions: Array(33).fill('10.0.0.1') }, 'ip_restrictions'],
    [{ expires_at: '2024-01-15T10:29:59Z' }, 'expires_at'],
    [{ expires_at: '2024-99-99T10:30:00Z' }, 'expires_at'],
    [{ expires_at: 'tomorrow' }, 'expires_at'],
    [{ description: 'a\u0000b' }, 'description'],
  ] as const) {
    const answer = await office.callWithToken(access, 'POST', TOKENS, body)
    t.equal(statusAndCode(answer), '422 INVALID_REQUEST', JSON.stringify(body))
    t.equal(answer.json.error.details.field, field)
  }
})

t.test('only admins can list or revoke the permanent tokens of others', async t => {
  const office = await startOffice(t)
  const [admin, manager, reader] = [
    await office.token('admin'),
    await office.token('manager'),
    await office.token('reader'),
  ]
  const { token_id } = await office.createPermanentToken(manager)
  const path = `${TOKENS}?user_id=${office.user('manager').id}`
  t.equal((await office.callWithToken(admin, 'GET', path)).json.data[0].token_id, token_id)
  t.equal(
    (await office.callWithToken(manager, 'GET', path)).status,
    200,
    'users may pass their own id',
  )
  t.equal(
    statusAndCode(await office.callWithToken(reader, 'GET', path)),
    '403 INSUFFICIENT_PERMISSIONS',
  )
  t.equal(
    statusAndCode(await office.callWithToken(admin, 'GET', `${TOKENS}?user_id=99`)),
    '404 RESOURCE_NOT_FOUND',
  )
  const tokenPath = `${TOKENS}/${token_id}`
  t.equal(
    statusAndCode(await office.callWithToken(reader, 'DELETE', tokenPath)),
    '404 RESOURCE_NOT_FOUND',
  )
  t.equal((await office.callWithToken(admin, 'DELETE', tokenPath)).status, 200)
  for (const text of ['1', 'pt_0', 'pt_x', 'alloc-1'])
    t.equal(
      statusAndCode(await office.callWithToken(admin, 'DELETE', `${TOKENS}/${text}`)),
      '404 RESOURCE_NOT_FOUND',
    )
})

t.test('a retried request does not reveal the token a second time', async t => {
  const office = await startOffice(t)
  const access = await office.token('manager')
  const key = { 'idempotency-key': 'k-1' }
  const first = await office.callWithToken(access, 'POST', TOKENS, { description: 'x' }, key)
  t.equal(first.status, 201)
  const again = await office.callWithToken(access, 'POST', TOKENS, { description: 'x' }, key)
  t.equal(statusAndCode(again), '409 TOKEN_SHOWN_BEFORE')
  t.equal(again.json.error.details.token_id, first.json.token_id)
  t.equal((await office.callWithToken(access, 'GET', TOKENS)).json.data.length, 1)
})
