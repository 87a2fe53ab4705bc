// A node's key ring decrypts ("opens") the encrypted ("sealed") signing keys once per change of the key list, and skips
// keys that its cluster secret cannot decrypt. The imported `key` is a plaintext signing key.

import {
  issueAccessToken,
  KeyRing,
  newestKey,
  Sealer,
  VerifiedTokens,
} from '../../src/auth/index.js'
import type { SigningKey } from '../../src/ledger/index.js'
import { t } from '../support/tap.js'
import {
  anna,
  CLUSTER_UUID,
  countCrypto,
  defaultSigningKey,
  NOW_MS,
  seededBytes,
} from './identities.js'

const SECRET = 'a secret for tests only'

function ringWith(secret: string | null, seed = 1): KeyRing {
  return new KeyRing(new Sealer(secret, seededBytes(seed)), seededBytes(seed + 100))
}

function newKeyFrom(ring: KeyRing, retiresMs: number | null = null): SigningKey {
  return { ...ring.make(), createdMs: NOW_MS, retiresMs }
}

t.test('a token that one node signs is valid on another with the same secret', async t => {
  const [one, other] = [ringWith(SECRET, 1), ringWith(SECRET, 2)]
  const keys = [defaultSigningKey, newKeyFrom(one)]
  t.match(keys[1]?.secret, /^sealed\.1\./)
  const signer = newestKey(one.decryptKeys(keys), NOW_MS)
  if (signer === null) throw new Error('there is a key')
  t.equal(signer.id, keys[1]?.id)
  const request = { user: anna, key: signer, clusterUuid: CLUSTER_UUID, nowMs: NOW_MS }
  const { text } = await issueAccessToken(request, seededBytes(3))
  const verifyWith = (ring: KeyRing) =>
    new VerifiedTokens().verify(
      text,
      { keys: ring.decryptKeys(keys), clusterUuid: CLUSTER_UUID },
      NOW_MS,
    )
  t.match(await verifyWith(other), { userId: anna.id })
  t.strictSame(await verifyWith(ringWith('another secret')), { ok: false, code: 'unknown-key' })
  t.strictSame(await verifyWith(ringWith(null)), { ok: false, code: 'unknown-key' })
})

t.test('a key that cannot be opened is skipped: the newest other key signs until it retires', t => {
  const [ours, theirs] = [ringWith(SECRET), ringWith('another secret', 2)]
  const old = newKeyFrom(ours, NOW_MS + 1)
  const opened = ours.decryptKeys([defaultSigningKey, old, newKeyFrom(theirs)])
  t.strictSame(
    opened.map(({ id }) => id),
    [defaultSigningKey.id, old.id],
  )
  t.equal(newestKey(opened, NOW_MS)?.id, old.id)
  t.equal(newestKey(opened, NOW_MS + 1), null)
  t.equal(newestKey(theirs.decryptKeys([old]), NOW_MS), null)
  t.end()
})

t.test('a sealed secret opens only under its own key id', t => {
  const ring = ringWith(SECRET)
  const [one, two] = [newKeyFrom(ring), newKeyFrom(ring)]
  t.equal(ring.canOpen({ ...one, secret: two.secret }), false)
  t.equal(
    ring.canOpen({ ...one, secret: new Sealer(SECRET, seededBytes(9)).seal('x', 'smtp-password') }),
    false,
  )
  t.equal(ring.canOpen(one), true)
  t.end()
})

t.test('a plaintext key opens on every node, and needs sealing where there is a secret', t => {
  for (const [secret, needsSealing] of [
    [SECRET, true],
    [null, false],
  ] as const) {
    const ring = ringWith(secret)
    t.equal(ring.canOpen(defaultSigningKey), true)
    t.equal(ring.needsSealing(defaultSigningKey), needsSealing)
    t.equal(ring.needsSealing(newKeyFrom(ring)), false)
    t.strictSame(ring.decryptKeys([defaultSigningKey]), [defaultSigningKey])
  }
  t.end()
})

t.test('keys are opened once for each list, not for each request', t => {
  const ring = ringWith(SECRET)
  const keys = [newKeyFrom(ring), newKeyFrom(ring)]
  const first = ring.decryptKeys(keys)
  const counter = countCrypto('createDecipheriv')
  t.teardown(counter.stop)
  for (let i = 0; i < 10; i++) t.equal(ring.decryptKeys(keys), first)
  t.equal(counter.count, 0)
  t.strictSame(ring.decryptKeys([...keys]), first)
  t.equal(counter.count, 2)
  t.end()
})
