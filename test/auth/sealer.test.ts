// Sealing (authenticated encryption): a sealed text opens only with the same secret and for the same purpose.

import { Sealer } from '../../src/auth/index.js'
import { isSealed } from '../../src/ledger/index.js'
import { t } from '../support/tap.js'
import { seededBytes } from './identities.js'

const SECRET = 'a secret for tests only'
const PURPOSE = 'smtp-password'
const sealer = new Sealer(SECRET, seededBytes(1))

t.test('every text round-trips, and the sealed form differs each time', t => {
  for (const text of [
    '',
    'hunter2',
    'ключ 🔑',
    '\u{1f511}'.repeat(512),
    sealer.seal('x', PURPOSE),
  ]) {
    const [first, second] = [sealer.seal(text, PURPOSE), sealer.seal(text, PURPOSE)]
    t.match(first, /^sealed\.1\.[\w-]{16}\.[\w-]{22,}$/)
    t.not(first, second)
    for (const sealed of [first, second]) {
      t.equal(isSealed(sealed), true)
      t.equal(new Sealer(SECRET, seededBytes(2)).open(sealed, PURPOSE), text)
    }
  }
  t.end()
})

t.test('a sealed text does not open with a wrong or missing secret or purpose', t => {
  const sealed = sealer.seal('hunter2', PURPOSE)
  for (const secret of ['another secret for tests', `${SECRET} `, null])
    t.equal(new Sealer(secret, seededBytes(1)).open(sealed, PURPOSE), null, String(secret))
  t.equal(sealer.open(sealed, 'signing-key k'), null)
  t.equal(sealer.open(sealed, ''), null)
  t.end()
})

t.test('a sealed text that is damaged anywhere opens to null, without throwing', t => {
  const sealed = sealer.seal('hunter2 and more', PURPOSE)
  for (let at = 'sealed.1.'.length; at < sealed.length; at++) {
    const other = sealed[at] === 'A' ? 'Q' : 'A'
    t.equal(sealer.open(sealed.slice(0, at) + other + sealed.slice(at + 1), PURPOSE), null, `${at}`)
    t.equal(sealer.open(sealed.slice(0, at), PURPOSE), null, `cut at ${at}`)
  }
  for (const text of ['sealed.1.', 'sealed.1..', `${sealed}.x`, `${sealed}\n`, `${sealed}AAAA`])
    t.equal(sealer.open(text, PURPOSE), null, text)
  t.end()
})

t.test('unsealed text passes through, and without a secret nothing is sealed', t => {
  const withoutSecret = new Sealer(null, seededBytes(1))
  t.equal(sealer.hasSecret, true)
  t.equal(withoutSecret.hasSecret, false)
  for (const text of ['', 'hunter2', 'sealed', 'sealed.2.x.y', 'Sealed.1.x.y']) {
    t.equal(sealer.open(text, PURPOSE), text)
    t.equal(withoutSecret.seal(text, PURPOSE), text)
    t.equal(withoutSecret.open(text, PURPOSE), text)
  }
  t.end()
})

t.test('the sealed format is pinned, so that stored values always open', t => {
  const nonce = Uint8Array.from({ length: 12 }, (_, at) => at)
  const sealed = new Sealer(SECRET, () => nonce).seal('hunter2', PURPOSE)
  t.equal(sealed, 'sealed.1.AAECAwQFBgcICQoL.CUYq8C7ZdNtV2VvX0E7vogSDjSTt-1s')
  t.equal(sealer.open(sealed, PURPOSE), 'hunter2')
  t.end()
})

t.test(
  'a previous secret still opens its texts, and they can be resealed with the current one',
  t => {
    const old = sealer.seal('hunter2', PURPOSE)
    const afterRotation = new Sealer('the secret of the cluster', seededBytes(3), [SECRET])
    t.equal(afterRotation.open(old, PURPOSE), 'hunter2')
    for (const text of [old, 'hunter2'])
      t.equal(
        new Sealer('the secret of the cluster', seededBytes(4)).open(
          afterRotation.reseal(text, PURPOSE) ?? '',
          PURPOSE,
        ),
        'hunter2',
      )
    t.equal(
      afterRotation.reseal(afterRotation.seal('hunter2', PURPOSE), PURPOSE),
      null,
      'already sealed with the current secret',
    )
    t.equal(
      afterRotation.reseal(old, 'another purpose'),
      null,
      'a text that cannot be opened is left alone',
    )
    t.end()
  },
)

t.test('a digest is the same on every node, and depends on the secret', t => {
  t.equal(new Sealer(SECRET, seededBytes(2)).digest('hunter2'), sealer.digest('hunter2'))
  t.not(new Sealer('another secret', seededBytes(1)).digest('hunter2'), sealer.digest('hunter2'))
  t.not(sealer.digest('hunter3'), sealer.digest('hunter2'))
  t.end()
})
