// Authenticating a bearer token (access token or API token) against users, keys and revocations.
// A `IdentityOverrides` overrides parts of the state, which by default holds the user `anna` (id 7, epoch 3) and one signing `key`.
// A new password raises a user's `epoch`, which invalidates access tokens that carry the old one.
// `fakeIdentityView(world)` builds that state, and counts look-ups in `asked`. A failed authentication has a `code`.

import crypto from 'node:crypto'
import { inspect } from 'node:util'
import {
  authenticate,
  type Bearer,
  makeApiToken,
  systemRandom,
  VerifiedTokens,
} from '../../src/auth/index.js'
import type { ApiToken } from '../../src/ledger/index.js'
import { t } from '../support/tap.js'
import {
  anna,
  countCrypto,
  countVerifications,
  defaultSigningKey,
  fakeIdentityView,
  type IdentityOverrides,
  issueTestToken,
  NOW_MS,
  signingKey,
} from './identities.js'

/** The cache of access tokens whose signature has been verified. */
const verified = new VerifiedTokens()

function authenticateWith(
  text: string,
  world: IdentityOverrides = {},
  more: Partial<Bearer> & { nowMs?: number } = {},
) {
  const { clientAddress = '192.0.2.1', nowMs = NOW_MS } = more
  return authenticate({ text, clientAddress }, { state: fakeIdentityView(world), verified }, nowMs)
}

const newToken = makeApiToken(systemRandom)

function apiToken(overrides: Partial<ApiToken> = {}): ApiToken {
  return {
    id: 5,
    userId: anna.id,
    description: null,
    hash: newToken.hash,
    hint: newToken.hint,
    addresses: [],
    expiresMs: null,
    createdMs: NOW_MS,
    revision: 1,
    narrowing: null,
    isLogin: false,
    ...overrides,
  }
}

t.test('an access token yields its user, and the principal that the ledger re-checks', async t => {
  const { text, tokenId, expiresMs } = await issueTestToken()
  t.strictSame(await authenticateWith(text), {
    user: anna,
    principal: { kind: 'access', userId: 7, tokenId, epoch: 3 },
    expiresMs,
  })
})

t.test('an access token is refused after a revocation or a change to its key or user', async t => {
  const { text, tokenId, expiresMs } = await issueTestToken()
  const rows: readonly (readonly [IdentityOverrides, object, string])[] = [
    [{ revoked: [tokenId] }, { ok: false, code: 'token-revoked' }, 'logged out'],
    [{ users: [] }, { ok: false, code: 'token-revoked' }, 'the user is gone'],
    [{ users: [{ ...anna, epoch: 4 }] }, { ok: false, code: 'token-revoked' }, 'a new password'],
    [
      { users: [{ ...anna, isActive: false }] },
      { ok: false, code: 'user-inactive' },
      'deactivated',
    ],
    [
      { users: [{ ...anna, isActive: false, epoch: 4 }] },
      { ok: false, code: 'user-inactive' },
      'deactivated, with a new password',
    ],
    [{ keys: [] }, { ok: false, code: 'token-invalid', reason: 'unknown-key' }, 'no keys'],
    [
      { keys: [{ ...signingKey('other'), id: defaultSigningKey.id }] },
      { ok: false, code: 'token-invalid', reason: 'bad-signature' },
      'another secret',
    ],
    [
      { clusterUuid: 'b' },
      { ok: false, code: 'token-invalid', reason: 'other-cluster' },
      'another cluster',
    ],
  ]
  for (const [world, failure, what] of rows) {
    const fresh = { state: fakeIdentityView(world), verified: new VerifiedTokens() }
    const bearer = { text, clientAddress: null }
    t.strictSame(await authenticate(bearer, fresh, NOW_MS), failure, what)
    // The signature of a cached token is not verified again.
    if (what === 'another secret') continue
    t.notOk('code' in (await authenticateWith(text)), 'the token is valid before the change')
    t.strictSame(
      await authenticateWith(text, world),
      failure,
      `${what}, with the token already cached as valid`,
    )
  }
  t.strictSame(await authenticateWith(text, {}, { nowMs: expiresMs }), {
    ok: false,
    code: 'token-expired',
  })
})

t.test('a logout takes effect at once, even for a cached token', async t => {
  const { text, tokenId } = await issueTestToken({}, 9)
  const revoked: string[] = []
  t.notOk('code' in (await authenticateWith(text, { revoked })))
  revoked.push(tokenId)
  t.strictSame(await authenticateWith(text, { revoked }), { ok: false, code: 'token-revoked' })
})

t.test('text that is not a token is malformed', async t => {
  for (const text of ['', 'x', 'a.b.c', 'ipam_', 'ipam_abc', `${newToken.text}0`, 'Bearer x.y.z']) {
    t.strictSame(await authenticateWith(text), { ok: false, code: 'token-malformed' }, text)
  }
  const none = Buffer.from('{"alg":"none","typ":"JWT"}').toString('base64url')
  t.strictSame(await authenticateWith(`${none}.e30.`), {
    ok: false,
    code: 'token-invalid',
    reason: 'wrong-algorithm',
  })
})

t.test('a token of a megabyte is refused before anything is hashed or looked up', async t => {
  const state = fakeIdentityView()
  const digests = countCrypto('hash' in crypto ? 'hash' : 'createHash')
  const signatures = countVerifications()
  t.teardown(() => [digests.stop(), signatures.stop()])
  const { text } = await issueTestToken()
  const [header, , signature] = text.split('.')
  const megabyte = 'A'.repeat(1_000_000)
  for (const long of [megabyte, `ipam_${megabyte}`, `${header}.${megabyte}.${signature}`]) {
    const answer = await authenticate({ text: long, clientAddress: null }, { state, verified }, 0)
    t.strictSame(answer, { ok: false, code: 'token-malformed' })
  }
  t.equal(digests.count + signatures.count + state.asked, 0)
  await authenticateWith(text)
  t.ok(digests.count > 0, 'the counters do work')
})

t.test('an API token yields its user, with or without an expiry', async t => {
  const principal = { kind: 'api', userId: 7, apiTokenId: 5 }
  const world = { apiTokens: [apiToken()] }
  t.strictSame(await authenticateWith(newToken.text, world), {
    user: anna,
    principal,
    expiresMs: null,
  })
  const expiring = { apiTokens: [apiToken({ expiresMs: NOW_MS + 1 })] }
  t.strictSame(await authenticateWith(newToken.text, expiring), {
    user: anna,
    principal,
    expiresMs: NOW_MS + 1,
  })
  t.strictSame(await authenticateWith(newToken.text, expiring, { nowMs: NOW_MS + 1 }), {
    ok: false,
    code: 'token-expired',
  })
})

t.test('an API token is refused once it is revoked or its user is deleted or inactive', async t => {
  const apiTokens = [apiToken()]
  const rows: readonly (readonly [IdentityOverrides, object, string])[] = [
    [{}, { ok: false, code: 'token-invalid', reason: 'unknown-token' }, 'revoked or never made'],
    [{ apiTokens, users: [] }, { ok: false, code: 'token-revoked' }, 'the user is gone'],
    [
      { apiTokens, users: [{ ...anna, isActive: false }] },
      { ok: false, code: 'user-inactive' },
      'inactive',
    ],
  ]
  for (const [world, failure, what] of rows)
    t.strictSame(await authenticateWith(newToken.text, world), failure, what)
  const newPassword = { apiTokens, users: [{ ...anna, epoch: 9 }] }
  t.notOk(
    'code' in (await authenticateWith(newToken.text, newPassword)),
    'a new password leaves API tokens alone',
  )
})

t.test(
  'outside its allowed addresses an API token is refused, without revealing that it expired',
  async t => {
    const limits = { addresses: ['10.0.0.0/8'], expiresMs: NOW_MS + 1 }
    const world = { apiTokens: [apiToken(limits)] }
    for (const clientAddress of ['10.1.2.3', '::ffff:10.1.2.3']) {
      t.notOk(
        'code' in (await authenticateWith(newToken.text, world, { clientAddress })),
        clientAddress,
      )
    }
    for (const clientAddress of ['192.0.2.1', '::1']) {
      const elsewhere = { clientAddress, nowMs: NOW_MS + 1 }
      t.strictSame(await authenticateWith(newToken.text, world, elsewhere), {
        ok: false,
        code: 'address-not-allowed',
      })
    }
    const unknown = { text: newToken.text, clientAddress: null }
    t.strictSame(
      await authenticate(unknown, { state: fakeIdentityView(world), verified }, NOW_MS),
      {
        ok: false,
        code: 'address-not-allowed',
      },
    )
  },
)

t.test('a mistyped API token is detected without a look-up', async t => {
  const state = fakeIdentityView()
  const text = `${newToken.text.slice(0, -1)}${newToken.text.endsWith('0') ? '1' : '0'}`
  const answer = await authenticate({ text, clientAddress: null }, { state, verified }, NOW_MS)
  t.strictSame(answer, { ok: false, code: 'token-malformed' })
  t.equal(state.asked, 0)
})

t.test(
  'a token with a bad signature causes no user look-up, whether or not the user exists',
  async t => {
    for (const id of [anna.id, 4711]) {
      const state = fakeIdentityView()
      const { text } = await issueTestToken({
        user: { id, epoch: 3 },
        key: { ...signingKey('x'), id: defaultSigningKey.id },
      })
      const answer = await authenticate({ text, clientAddress: null }, { state, verified }, NOW_MS)
      t.strictSame(answer, { ok: false, code: 'token-invalid', reason: 'bad-signature' })
      t.equal(state.asked, 1, 'only the keys were looked up')
    }
  },
)

t.test('no failure shows the token, a key or a hash', async t => {
  const { text } = await issueTestToken()
  const worlds: readonly IdentityOverrides[] = [
    { users: [] },
    { keys: [] },
    { clusterUuid: 'b' },
    {},
  ]
  for (const bearer of [text, text.slice(0, -3), newToken.text, newToken.text.slice(0, -1)]) {
    for (const world of worlds) {
      const printed = inspect(
        await authenticateWith(bearer, world, { nowMs: NOW_MS + 4_000_000 }),
        { depth: 9 },
      )
      for (const secret of [bearer, defaultSigningKey.secret, newToken.hash, anna.passwordHash]) {
        t.notOk(printed.includes(secret.slice(0, 20)))
      }
    }
  }
})
