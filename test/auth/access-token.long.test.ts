// Access tokens (JWTs): what they contain, when they expire, and which ones verification rejects.
// `verificationContext` is what a token is verified against: the signing keys and the cluster's UUID. A result with a `code` is a
// rejection. Tokens are for `anna`, whose user id is 7 and whose epoch is 3. A user's epoch is a counter that is raised
// to invalidate all of their tokens.
import { generateKeyPairSync } from 'node:crypto'
import { decodeJwt, decodeProtectedHeader, SignJWT } from 'jose'
import {
  issueAccessToken,
  makeSigningKey,
  newestKey,
  verifyAccessToken,
} from '../../src/auth/index.js'
import { keyObject } from '../../src/auth/signing-key.js'
import { t } from '../support/tap.js'
import {
  anna,
  CLUSTER_UUID,
  defaultSigningKey,
  issueTestToken,
  NOW_MS,
  seededBytes,
  signingKey,
  verificationContext,
} from './identities.js'

const HOUR_MS = 3_600_000

/** A token built without `issueAccessToken`: valid, except for the claims, header fields or key passed in. */
function forged(
  claims: Record<string, unknown>,
  header: Record<string, unknown> = {},
  signer: Parameters<SignJWT['sign']>[0] = keyObject(defaultSigningKey),
) {
  const good = {
    iss: 'ipam',
    aud: CLUSTER_UUID,
    sub: '7',
    jti: 'id',
    epoch: 3,
    iat: NOW_MS / 1000,
    exp: NOW_MS / 1000 + 60,
  }
  return new SignJWT({ ...good, ...claims })
    .setProtectedHeader({ alg: 'HS256', typ: 'JWT', kid: defaultSigningKey.id, ...header })
    .sign(signer)
}

const unsigned = (header: object, payload: object) =>
  [header, payload].map(part => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.')

t.test('a token carries its user, cluster, key id and expiry', async t => {
  const { text, tokenId, expiresMs } = await issueTestToken({ nowMs: NOW_MS + 999 })
  t.strictSame(decodeProtectedHeader(text), { alg: 'HS256', typ: 'JWT', kid: 'key-1' })
  t.strictSame(decodeJwt(text), {
    epoch: 3,
    iss: 'ipam',
    aud: CLUSTER_UUID,
    sub: '7',
    jti: tokenId,
    iat: NOW_MS / 1000,
    exp: NOW_MS / 1000 + 3600,
  })
  t.match(tokenId, /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/)
  t.equal(expiresMs, NOW_MS + HOUR_MS)
  t.strictSame(await verifyAccessToken(text, verificationContext, NOW_MS), {
    userId: 7,
    tokenId,
    epoch: 3,
    issuedMs: NOW_MS,
    expiresMs,
    clusterUuid: CLUSTER_UUID,
    keyId: 'key-1',
  })
})

t.test('a token is valid until the millisecond it expires', async t => {
  const { text, expiresMs } = await issueTestToken({ ttlSeconds: 10 })
  t.notOk('code' in (await verifyAccessToken(text, verificationContext, expiresMs - 1)))
  t.strictSame(await verifyAccessToken(text, verificationContext, expiresMs), {
    ok: false,
    code: 'expired',
  })
})

t.test(
  'a token issued up to five minutes in the future is accepted, a later one is not',
  async t => {
    const { text } = await issueTestToken({ nowMs: NOW_MS + 300_000 })
    t.notOk('code' in (await verifyAccessToken(text, verificationContext, NOW_MS)))
    t.strictSame(await verifyAccessToken(text, verificationContext, NOW_MS - 1_000), {
      ok: false,
      code: 'from-the-future',
    })
  },
)

t.test('no character can be changed, dropped or doubled', async t => {
  const { text } = await issueTestToken()
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at)
    // Flip a low bit, swap the letter case, or leave ASCII.
    for (const other of [code ^ 1, code ^ 2, code ^ 4, code ^ 0x20, code | 0x80]) {
      const tampered = text.slice(0, at) + String.fromCharCode(other) + text.slice(at + 1)
      if (tampered === text) continue
      t.ok(
        'code' in (await verifyAccessToken(tampered, verificationContext, NOW_MS)),
        `${at}: ${other}`,
      )
    }
    const dropped = text.slice(0, at) + text.slice(at + 1)
    const doubled = text.slice(0, at) + text.charAt(at) + text.slice(at)
    for (const tampered of [dropped, doubled]) {
      t.ok(
        'code' in (await verifyAccessToken(tampered, verificationContext, NOW_MS)),
        `length at ${at}`,
      )
    }
  }
})

t.test('only the canonical base64url encoding of a signature is accepted', async t => {
  const { text } = await issueTestToken()
  const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'
  const accepted: string[] = []
  for (const last of digits) {
    const result = await verifyAccessToken(text.slice(0, -1) + last, verificationContext, NOW_MS)
    if (!('code' in result)) accepted.push(last)
  }
  t.strictSame(accepted, [text.slice(-1)])
})

t.test('a token of another cluster is refused, even one with the same keys', async t => {
  const otherUuid = '00000000-0000-4000-8000-000000000000'
  const { text } = await issueTestToken({ clusterUuid: otherUuid })
  t.strictSame(await verifyAccessToken(text, verificationContext, NOW_MS), {
    ok: false,
    code: 'other-cluster',
  })
  const stranger = await issueTestToken({ clusterUuid: otherUuid, key: signingKey('theirs') })
  t.strictSame(await verifyAccessToken(stranger.text, verificationContext, NOW_MS), {
    ok: false,
    code: 'unknown-key',
  })
})

t.test('an old key verifies until it retires, and the new one signs', async t => {
  const old = signingKey('old', NOW_MS + 5_000)
  const keys = [old, defaultSigningKey]
  t.equal(newestKey(keys, NOW_MS), defaultSigningKey)
  t.equal(newestKey([], NOW_MS), null)
  t.equal(newestKey([old], NOW_MS + 4_999), old, 'the old key signs when there is no newer one')
  t.equal(newestKey([old], NOW_MS + 5_000), null)
  const { text } = await issueTestToken({ key: signingKey('old') })
  const rotated = { keys, clusterUuid: CLUSTER_UUID }
  t.notOk('code' in (await verifyAccessToken(text, rotated, NOW_MS + 4_999)))
  t.strictSame(await verifyAccessToken(text, rotated, NOW_MS + 5_000), {
    ok: false,
    code: 'unknown-key',
  })
  t.notOk(
    'code' in (await verifyAccessToken((await issueTestToken()).text, rotated, NOW_MS + 5_000)),
  )
})

t.test('a key of the same id with another secret does not verify', async t => {
  const { text } = await issueTestToken({
    key: { ...defaultSigningKey, secret: signingKey('other').secret },
  })
  t.strictSame(await verifyAccessToken(text, verificationContext, NOW_MS), {
    ok: false,
    code: 'bad-signature',
  })
})

t.test('a token whose algorithm is not HS256 is refused', async t => {
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const none = unsigned({ alg: 'none', typ: 'JWT', kid: defaultSigningKey.id }, { sub: '7' })
  const longKey = Buffer.from(defaultSigningKey.secret.repeat(2)).subarray(0, 64)
  const rows: readonly (readonly [string, string])[] = [
    [`${none}.`, 'none without a signature'],
    [`${none}.${(await issueTestToken()).text.split('.')[2]}`, 'none with a signature'],
    [await forged({}, { alg: 'RS256' }, privateKey), 'RS256'],
    [await forged({}, { alg: 'HS512' }, longKey), 'HS512'],
    [`${unsigned({ typ: 'JWT', kid: defaultSigningKey.id }, {})}.x`, 'no algorithm'],
    [
      `${unsigned({ alg: 'hs256', typ: 'JWT', kid: defaultSigningKey.id }, {})}.x`,
      'the algorithm in lower case',
    ],
  ]
  for (const [text, what] of rows) {
    t.strictSame(
      await verifyAccessToken(text, verificationContext, NOW_MS),
      { ok: false, code: 'wrong-algorithm' },
      what,
    )
  }
})

t.test(
  'anything that is not one of our tokens is reported as malformed, without throwing',
  async t => {
    const { text } = await issueTestToken()
    const [header, payload, signature] = text.split('.') as [string, string, string]
    const crit = { crit: ['x'], x: 1 }
    const rows: readonly (readonly [string, string])[] = [
      ['', 'nothing'],
      ['..', 'only dots'],
      ['a.b.c', 'letters'],
      [`${header}.${payload}`, 'no signature'],
      [`${text}.${signature}`, 'four parts'],
      [` ${text}`, 'a space before'],
      [`${text}\n`, 'a line end after'],
      [`${text}=`, 'padding'],
      [`${header}..${signature}`, 'no payload'],
      ['x'.repeat(1_000_000), 'a megabyte'],
      [`${unsigned([], {})}.${signature}`, 'a header that is an array'],
      [await forged({}, { typ: 'at+jwt' }), 'another type of token'],
      [
        `${unsigned({ alg: 'HS256', typ: 'JWT', kid: defaultSigningKey.id, ...crit }, {})}.${signature}`,
        'a crit header',
      ],
      [await forged({ sub: 'anna' }), 'a subject that is not an id'],
      [await forged({ sub: '07' }), 'an id with a zero in front'],
      [await forged({ sub: 7 }), 'a subject that is not a string'],
      [await forged({ sub: '99999999999999999999' }), 'an id beyond exact integers'],
      [await forged({ jti: undefined }), 'no token id'],
      [await forged({ epoch: undefined }), 'no epoch'],
      [await forged({ epoch: -1 }), 'a negative epoch'],
      [await forged({ exp: undefined }), 'no expiry'],
      [await forged({ exp: 'never' }), 'an expiry that is not a number'],
      [await forged({ exp: 1e300 }), 'an expiry beyond safe integers'],
      [await forged({ iat: undefined }), 'no issue time'],
      [await forged({ aud: [CLUSTER_UUID] }), 'several audiences'],
      [await forged({ iss: 'other' }), 'another issuer'],
    ]
    for (const [token, what] of rows) {
      t.strictSame(
        await verifyAccessToken(token, verificationContext, NOW_MS),
        { ok: false, code: 'malformed' },
        what,
      )
    }
    t.notOk(
      'code' in (await verifyAccessToken(await forged({}), verificationContext, NOW_MS)),
      'a valid token',
    )
  },
)

t.test('keys are made of 32 random bytes, and shorter ones are not used', async t => {
  const made = makeSigningKey(seededBytes(1))
  t.equal(Buffer.from(made.secret, 'base64url').length, 32)
  t.match(made.id, /^[\w-]{11}$/)
  t.not(makeSigningKey(seededBytes(2)).id, made.id)
  const short = { ...defaultSigningKey, secret: 'c2hvcnQ' }
  const request = { user: anna, key: short, clusterUuid: CLUSTER_UUID, nowMs: NOW_MS }
  const error = await issueAccessToken(request, seededBytes(1)).catch(String)
  t.match(error, /32 bytes/)
  t.notMatch(error, /c2hvcnQ/)
})
