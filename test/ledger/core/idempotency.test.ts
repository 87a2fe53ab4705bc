// Idempotency keys: a repeated request gets the stored response. `scopeHash` identifies the key, `requestHash` the
// body.
// world.figures() returns 'total allocated reserved available'.
import { t } from '../../support/tap.js'
import { allocate, network, release, World } from '../world.js'

const key = (requestHash: string, scopeHash = 'scope') => ({ scopeHash, requestHash })

t.test('the same key and body return the first result, with its original revision', async t => {
  const world = new World()
  world.network('10.0.0.0/24')
  const first = world.run(allocate(1), key('body'))
  t.match(first, { ok: true, revision: 3, originalRevision: 3 })
  world.timeMs += 5000
  world.run(release(1))
  const again = world.run(allocate(1), key('body'))
  t.strictSame(again, { ...first, revision: 5 })
  t.strictSame(world.lastChanges(), [])
  t.strictSame(world.run(allocate(1), key('body')), { ...first, revision: 6 })
  t.equal(world.figures(1), '254 0 0 254')
})

t.test('reusing a key with another body is refused', async t => {
  const world = new World()
  world.network('10.0.0.0/24')
  const first = world.run(allocate(1), key('body'))
  const refused = world.run(allocate(1, { count: 2 }), key('other'))
  const refusal = { code: 'idempotency-key-reused' } as const
  t.strictSame(refused, { revision: 4, originalRevision: 4, ok: false, refusal })
  t.equal(world.figures(1), '254 1 0 253')
  t.strictSame(
    world.run(allocate(1), key('body')),
    { ...first, revision: 5 },
    'the key still replays the first result',
  )
  t.match(world.run(allocate(1), key('other', 'another scope')), { ok: true })
})

t.test('a refusal is replayed too, even if the request would now succeed', async t => {
  const world = new World()
  const missing = world.run(allocate(1), key('body'))
  t.match(missing, { ok: false, revision: 2, refusal: { code: 'network-not-found' } })
  world.network('10.0.0.0/24')
  t.strictSame(world.run(allocate(1), key('body')), { ...missing, revision: 4 })
  t.match(world.run(allocate(1), key('body', 'new key')), { ok: true })
})

t.test(
  'a resent request keeps its revision; a new request with the same key gets a new one',
  async t => {
    const world = new World()
    world.network('10.0.0.0/24')
    const request = world.request(network('10.1.0.0/24'), { idempotency: key('body') })
    const first = world.apply(request)
    t.strictSame(world.apply(request), first, 'the resent request gets the stored outcome')
    const replay = world.request(network('10.1.0.0/24'), { idempotency: key('body') })
    const replayed = world.apply(replay)
    t.match(replayed, { ok: true, revision: 5, originalRevision: 3 })
    t.strictSame(world.apply(replay), replayed)
  },
)

t.test('a stale request stores nothing under its key', async t => {
  const world = new World()
  world.network('10.0.0.0/24')
  // Sequence number 0 is below those that the session still waits for, which makes the request stale.
  const staleRequest = world.request(allocate(1), { sequence: 0, idempotency: key('body') })
  t.match(world.apply(staleRequest), { ok: false, refusal: { code: 'stale-request' } })
  t.equal(world.rows.idempotencyRecord('scope'), null)
  t.match(world.run(allocate(1), key('body')), { ok: true })
})
