// The LRU cache of access tokens whose signature has already been verified. `verificationContext` is what a token is verified
// against: the signing keys and the cluster's UUID.

import { VerifiedTokens, verifyAccessToken } from '../../src/auth/index.js'
import { t } from '../support/tap.js'
import {
  CLUSTER_UUID,
  countVerifications,
  issueTestToken,
  NOW_MS,
  signingKey,
  verificationContext,
} from './identities.js'

t.test('a token is verified once, and served from the cache the second time', async t => {
  const verified = new VerifiedTokens()
  const { text } = await issueTestToken()
  const counter = countVerifications()
  t.teardown(counter.stop)
  const first = await verified.verify(text, verificationContext, NOW_MS)
  const second = await verified.verify(text, verificationContext, NOW_MS)
  t.equal(counter.count, 1)
  t.strictSame(second, first)
  t.strictSame(second, await verifyAccessToken(text, verificationContext, NOW_MS))
})

t.test('a cached token expires on time, and is evicted', async t => {
  const verified = new VerifiedTokens()
  const { text, expiresMs } = await issueTestToken()
  t.notOk('code' in (await verified.verify(text, verificationContext, expiresMs - 1)))
  t.strictSame(await verified.verify(text, verificationContext, expiresMs), {
    ok: false,
    code: 'expired',
  })
  t.equal(verified.size, 0)
})

t.test(
  'a cached token becomes invalid when its key is retired or deleted, or the cluster UUID changes',
  async t => {
    const verified = new VerifiedTokens()
    const { text } = await issueTestToken()
    const keyRetiring = { keys: [signingKey('key-1', NOW_MS + 10)], clusterUuid: CLUSTER_UUID }
    await verified.verify(text, verificationContext, NOW_MS)
    t.notOk('code' in (await verified.verify(text, keyRetiring, NOW_MS + 9)))
    t.strictSame(await verified.verify(text, keyRetiring, NOW_MS + 10), {
      ok: false,
      code: 'unknown-key',
    })
    await verified.verify(text, verificationContext, NOW_MS)
    const noKeys = { keys: [], clusterUuid: CLUSTER_UUID }
    t.strictSame(await verified.verify(text, noKeys, NOW_MS), { ok: false, code: 'unknown-key' })
    await verified.verify(text, verificationContext, NOW_MS)
    const otherCluster = { ...verificationContext, clusterUuid: 'other' }
    t.strictSame(await verified.verify(text, otherCluster, NOW_MS), {
      ok: false,
      code: 'other-cluster',
    })
  },
)

t.test('an invalid token is not cached, and evicts nothing', async t => {
  const verified = new VerifiedTokens({ entriesMax: 1 })
  const { text } = await issueTestToken()
  await verified.verify(text, verificationContext, NOW_MS)
  const counter = countVerifications()
  t.teardown(counter.stop)
  const bad = `${text.slice(0, -2)}${text.endsWith('AA') ? 'BA' : 'AA'}`
  for (let i = 0; i < 3; i++) {
    t.strictSame(await verified.verify(bad, verificationContext, NOW_MS), {
      ok: false,
      code: 'bad-signature',
    })
  }
  await verified.verify(text, verificationContext, NOW_MS)
  t.equal(verified.size, 1)
  t.equal(counter.count, 3, 'one each for the bad ones, none for the good one')
})

t.test('a full cache evicts the least recently used token', async t => {
  const verified = new VerifiedTokens({ entriesMax: 3 })
  const texts = await Promise.all(
    [1, 2, 3, 4].map(async seed => (await issueTestToken({}, seed)).text),
  )
  const [a, b, c, d] = texts as [string, string, string, string]
  for (const text of [a, b, c, a, d]) await verified.verify(text, verificationContext, NOW_MS)
  t.equal(verified.size, 3)
  const counter = countVerifications()
  t.teardown(counter.stop)
  for (const text of [a, c, d]) await verified.verify(text, verificationContext, NOW_MS)
  t.equal(counter.count, 0)
  await verified.verify(b, verificationContext, NOW_MS)
  t.equal(counter.count, 1)
  t.equal(verified.size, 3)
})
