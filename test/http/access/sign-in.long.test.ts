// Signing in and out under `/api/auth`: the responses, lockouts, and that failures reveal nothing to a guesser.

import { argon2Defaults, nativeArgon2, TooBusyError } from '../../../src/auth/index.js'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness } from '../harness.js'
import { OfficeHarness, PASSWORD, rotateKey, startOffice, statusAndCode } from '../subnet/office.js'

const MINUTE = 60_000

t.test('a login returns an access token and the user', async t => {
  const office = await startOffice(t)
  const { status, json, headers } = await office.login('admin')
  t.equal(status, 200)
  t.strictSame(Object.keys(json), ['access_token', 'token_type', 'expires_in', 'user'])
  t.match(json, { token_type: 'bearer', expires_in: 3600 })
  t.strictSame(json.user, {
    id: 1,
    username: 'admin',
    email: 'admin@example.com',
    role: 'admin',
    theme: 'light',
  })
  t.match(headers.get('cache-control'), 'no-store')
  t.equal(office.user('admin').lastLoginMs, office.harness.gateway.timeMs)
  t.equal(
    office.harness.gateway.readsAsked[0]?.level,
    'linearizable',
    'the node catches up with the log first',
  )
  t.equal((await office.login('ADMIN')).status, 200, 'user names are case-insensitive')
})

t.test('a login ignores the Authorization header', async t => {
  const office = await startOffice(t)
  const staleHeader = { authorization: 'Bearer of old' }
  t.equal((await office.login('admin', PASSWORD, staleHeader)).status, 200)
})

t.test(
  'a wrong password, an unknown user and a deactivated one get the same response, and each costs one hash',
  async t => {
    const office = await startOffice(t)
    const gone = await office.addUser('gone', 'user')
    const command = { type: 'user.update', id: gone.id, ifRevision: null } as const
    office.harness.gateway.apply({ ...command, set: { isActive: false } })
    const answers = []
    for (const [name, password] of [
      ['admin', 'wrong password'],
      ['nobody', PASSWORD],
      ['gone', PASSWORD],
      ['', ''],
    ] as const) {
      const before = office.harness.passwordVerifications
      const { status, text, headers } = await office.login(name, password)
      answers.push(`${status} ${text} ${headers.get('www-authenticate')}`)
      t.equal(
        office.harness.passwordVerifications - before,
        1,
        `one password is verified for "${name}"`,
      )
    }
    t.equal(new Set(answers).size, 1)
    t.match(answers[0], /^401 .*INVALID_CREDENTIALS/)
  },
)

t.test('an overlong password is refused without hashing', async t => {
  const office = await startOffice(t)
  t.equal(statusAndCode(await office.login('admin', 'x'.repeat(513))), '422 INVALID_REQUEST')
  t.equal(office.harness.passwordVerifications, 0)
})

t.test(
  'after five failures in a minute a user name gets 429, even with the right password',
  async t => {
    const office = await startOffice(t)
    for (const name of ['manager', 'nobody']) {
      for (let n = 1; n <= 5; n++)
        t.equal(
          statusAndCode(await office.login(name, 'wrong one')),
          '401 INVALID_CREDENTIALS',
          `${n}`,
        )
      const before = office.harness.passwordVerifications
      const answer = await office.login(name)
      t.equal(statusAndCode(answer), '429 RATE_LIMITED')
      t.equal(answer.headers.get('retry-after'), '60')
      t.equal(office.harness.passwordVerifications, before, 'no password is verified')
    }
    t.equal((await office.login('admin')).status, 200, 'other names are unaffected')
    office.harness.gateway.timeMs += MINUTE + 1
    t.equal((await office.login('manager')).status, 200, 'a minute later')
  },
)

t.test('a successful login resets the failure count', async t => {
  const office = await startOffice(t)
  for (let round = 0; round < 3; round++) {
    for (let n = 0; n < 4; n++) await office.login('admin', 'wrong one')
    t.equal((await office.login('admin')).status, 200)
  }
})

t.test('parallel guesses cannot get past the limit', async t => {
  const office = await startOffice(t)
  const guesses = Array.from({ length: 20 }, (_, n) =>
    office.login('admin', n === 19 ? PASSWORD : 'no'),
  )
  const answers = (await Promise.all(guesses)).map(statusAndCode)
  t.equal(answers.filter(text => text === '401 INVALID_CREDENTIALS').length, 5)
  t.equal(answers.filter(text => text === '429 RATE_LIMITED').length, 15)
})

t.test(
  'ten failures in a row lock a name for 15 minutes, whether or not the user exists',
  async t => {
    const office = await startOffice(t)
    const texts = []
    for (const name of ['manager', 'nobody']) {
      const startMs = office.harness.gateway.timeMs
      for (let n = 0; n < 10; n++) {
        if (n === 5) office.harness.gateway.timeMs += MINUTE + 1
        t.equal(statusAndCode(await office.login(name, 'wrong one')), '401 INVALID_CREDENTIALS')
      }
      office.harness.gateway.timeMs += MINUTE + 1
      const locked = await office.login(name)
      t.equal(statusAndCode(locked), '429 RATE_LIMITED', 'locked even for the right password')
      texts.push(`${locked.text} ${locked.headers.get('retry-after')}`)
      office.harness.gateway.timeMs = startMs + 13 * MINUTE
      const later = await office.login(name)
      t.equal(statusAndCode(later), '429 RATE_LIMITED')
      const waits = [locked, later].map(({ headers }) => Number(headers.get('retry-after')) / 60)
      t.strictSame(waits, [14, 4], 'the minutes that the lock still lasts')
      office.harness.gateway.timeMs = startMs + 17 * MINUTE
    }
    t.equal(texts[0], texts[1])
    t.equal((await office.login('manager')).status, 200)
    t.equal(statusAndCode(await office.login('nobody')), '401 INVALID_CREDENTIALS')
  },
)

t.test('an admin unlocks a user by setting is_active', async t => {
  const office = await startOffice(t, {
    login: { failuresMax: 99, windowMs: MINUTE, lockAfter: 2, lockMs: MINUTE },
  })
  const token = await office.token('admin')
  for (let n = 0; n < 2; n++) await office.login('reader', 'wrong one')
  t.equal(statusAndCode(await office.login('reader')), '429 RATE_LIMITED')
  const path = `/api/users/${office.user('reader').id}`
  t.equal((await office.callWithToken(token, 'PUT', path, { is_active: true })).status, 200)
  t.equal((await office.login('reader')).status, 200)
})

t.test('a login waits until a signing key and a user exist', async t => {
  const office = new OfficeHarness(await new Harness(await openGateway(t)).start())
  t.teardown(() => office.harness.server.close())
  const shortTimeout = { 'request-timeout': '0.2' }
  const answer = await office.login('admin', PASSWORD, shortTimeout)
  t.equal(statusAndCode(answer), '503 NO_USERS_YET')
  t.ok(answer.headers.get('retry-after'))
  const waitingLogin = office.login('admin')
  // Creates the first signing key.
  rotateKey(office.harness)
  t.equal(statusAndCode(await office.login('admin', PASSWORD, shortTimeout)), '503 NO_USERS_YET')
  await office.addUser('admin', 'admin')
  t.equal((await waitingLogin).status, 200)
})

t.test('a hash with outdated parameters is replaced at the next login', async t => {
  const office = await startOffice(t)
  const old = await nativeArgon2.hash(PASSWORD, argon2Defaults)
  const user = { username: 'old', email: 'old@example.com', theme: 'light', role: 'user' } as const
  office.harness.gateway.apply({ type: 'user.create', ...user, passwordHash: old })
  t.equal((await office.login('old')).status, 200)
  const renewed = office.user('old').passwordHash
  t.not(renewed, old)
  const token = await office.token('old')
  t.equal(office.user('old').passwordHash, renewed, 'the next login does not replace it again')
  t.equal((await office.callWithToken(token, 'GET', '/api/auth/profile')).status, 200)
})

t.test('a login fails if the password is changed while it is in progress', async t => {
  const office = await startOffice(t)
  const { id } = office.user('admin')
  const passwordHash = await office.harness.hasher.hash('another password')
  const { submit } = office.harness.gateway
  office.harness.gateway.submit = async function (command, context) {
    if (command.type === 'login.record')
      this.apply({ type: 'user.update', id, ifRevision: null, set: { passwordHash } })
    return submit.call(this, command, context)
  }
  t.equal(statusAndCode(await office.login('admin')), '401 INVALID_CREDENTIALS')
})

t.test('when the password hasher is overloaded, a login is a 503 with Retry-After', async t => {
  const office = await startOffice(t)
  office.harness.hasher.verify = () => Promise.reject(new TooBusyError('queue-full', 64))
  const answer = await office.login('admin')
  t.equal(statusAndCode(answer), '503 OVERLOADED')
  t.equal(answer.headers.get('retry-after'), '1')
})

t.test('logging out revokes only the token that was used', async t => {
  const office = await startOffice(t)
  const [one, other] = [await office.token('admin'), await office.token('admin')]
  const answer = await office.callWithToken(one, 'POST', '/api/auth/logout', undefined, {
    'accept-language': 'zh',
  })
  t.match(answer, { status: 200, json: { message: '登出成功' } })
  t.equal(
    statusAndCode(await office.callWithToken(one, 'GET', '/api/auth/profile')),
    '401 TOKEN_REVOKED',
  )
  t.equal((await office.callWithToken(other, 'GET', '/api/auth/profile')).status, 200)
  const { token } = await office.createPermanentToken(other)
  t.equal(
    (await office.callWithToken(token, 'POST', '/api/auth/logout')).status,
    200,
    'an API token can log out too',
  )
  t.equal(
    statusAndCode(await office.callWithToken(token, 'GET', '/api/auth/profile')),
    '401 TOKEN_INVALID',
  )
})

t.test('a valid token can be refreshed, and stays valid itself', async t => {
  const office = await startOffice(t)
  const token = await office.token('reader')
  office.harness.gateway.timeMs += 30 * MINUTE
  const { status, json } = await office.callWithToken(token, 'POST', '/api/auth/refresh')
  t.equal(status, 200)
  t.strictSame(Object.keys(json), ['access_token', 'token_type', 'expires_in'])
  t.not(json.access_token, token)
  t.equal((await office.callWithToken(token, 'GET', '/api/auth/profile')).status, 200)
  office.harness.gateway.timeMs += 31 * MINUTE
  t.equal(
    statusAndCode(await office.callWithToken(token, 'GET', '/api/auth/profile')),
    '401 TOKEN_EXPIRED',
  )
  t.equal(
    statusAndCode(await office.callWithToken(token, 'POST', '/api/auth/refresh')),
    '401 TOKEN_EXPIRED',
  )
  t.equal((await office.callWithToken(json.access_token, 'GET', '/api/auth/profile')).status, 200)
  const { token: permanent } = await office.createPermanentToken(json.access_token)
  t.equal(
    statusAndCode(await office.callWithToken(permanent, 'POST', '/api/auth/refresh')),
    '403 ACCESS_TOKEN_NEEDED',
  )
})

t.test('the log entry of a failed login contains neither name nor password', async t => {
  const office = await startOffice(t)
  await office.login('secret-name', 'secret password')
  const { command, context } = office.harness.gateway.submitsAsked.at(-1) ?? {}
  t.equal(command?.type, 'login.fail')
  t.equal(context?.principal, null)
  t.equal(context?.idempotency, null)
  t.notMatch(JSON.stringify(command), 'secret')
})
