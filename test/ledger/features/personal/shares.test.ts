// Shares: expiring links, identified by a secret token, to a country, a region (a 10.X.Y.0/24 network) or a host.

import {
  SHARE_TTL_MS_MAX,
  SHARE_VIEWS_PER_COMMAND_MAX,
  SHARES_MAX,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { asUser } from '../../office.js'
import {
  ADMIN,
  ANNA,
  BEN,
  refusalAsUser,
  region,
  resultAsUser,
  SHARE_TOKEN,
  share,
  worldOfUsers,
} from '../../user-data-commands.js'
import { allocate, block, pool, release, START_MS, type World } from '../../world.js'

const token = (n: number) => `${SHARE_TOKEN}${n}`

function createShare(world: World, userId: number, n = 0) {
  return resultAsUser(world, userId, share({ token: token(n) }), 'share').share
}

t.test('a share has an expiry, and its token is in neither the result nor history', async t => {
  const world = worldOfUsers()
  const { id: resourceId } = region(world, '10.5.23.0/24')
  const command = share({ resourceId, description: 'für “ü”' })
  const made = resultAsUser(world, ANNA, command, 'share').share
  t.strictSame(made, {
    id: 1,
    resourceType: 'region',
    resourceId,
    description: 'für “ü”',
    userId: ANNA,
    username: 'anna',
    viewCount: 0,
    lastViewedMs: null,
    createdMs: START_MS,
    expiresMs: START_MS + 60_000,
    revision: world.revision,
  })
  t.strictSame(world.rows.personal.shares.byToken(SHARE_TOKEN), { ...made, token: SHARE_TOKEN })
  const [change] = world.lastChanges()
  t.match(change, { action: 'share.created', entityId: 1, before: null, after: { id: 1 } })
  t.notMatch(JSON.stringify(world.rows.changes()), SHARE_TOKEN)
})

t.test('only existing countries, regions and hosts can be shared', async t => {
  const world = worldOfUsers()
  const { id: regionId } = region(world, '10.5.23.0/24')
  const plain = world.network('10.6.0.0/24')
  const outside = world.allocation(allocate(plain.id))
  const inner = world.network('10.5.23.128/25')
  const host = world.allocation(allocate(regionId))
  const innerHost = world.allocation(allocate(inner.id, { count: 3 }))
  const gone = world.allocation(allocate(regionId))
  world.result(release(gone.id))
  let tokenCount = 0
  const shareOf = (resourceType: 'country' | 'region' | 'host', resourceId: number) =>
    share({ resourceType, resourceId, token: token(++tokenCount) })
  for (const command of [shareOf('country', 1), shareOf('region', regionId)])
    t.ok(asUser(world, ANNA, command).ok)
  for (const { id } of [host, innerHost]) t.ok(asUser(world, ANNA, shareOf('host', id)).ok)
  for (const command of [
    shareOf('country', 16),
    shareOf('region', plain.id),
    shareOf('region', 99),
    shareOf('region', 0.5),
    shareOf('host', outside.id),
    shareOf('host', gone.id),
    shareOf('host', 99),
  ]) {
    const { resourceType, resourceId: id } = command
    t.strictSame(refusalAsUser(world, ANNA, command), {
      ...{ code: 'resource-not-found', resourceType, id },
    })
  }
})

t.test('a block cannot be shared as a host', async t => {
  const world = worldOfUsers()
  world.pool(pool('p', '10.5.23.0/24'))
  region(world, '10.5.23.0/24')
  world.block(block('p', 28))
  const command = share({ resourceType: 'host', resourceId: 1 })
  t.match(refusalAsUser(world, ANNA, command), { code: 'resource-not-found' })
})

t.test('tokens, times and descriptions out of bounds are refused', async t => {
  const world = worldOfUsers()
  region(world, '10.5.23.0/24')
  for (const [field, set] of [
    ['token', { token: 'short' }],
    ['token', { token: 'a'.repeat(101) }],
    ['token', { token: `${SHARE_TOKEN}/` }],
    ['token', { token: `${SHARE_TOKEN}\n` }],
    ['ttlMs', { ttlMs: 0 }],
    ['ttlMs', { ttlMs: 1.5 }],
    ['ttlMs', { ttlMs: SHARE_TTL_MS_MAX + 1 }],
    ['description', { description: 'x'.repeat(501) }],
  ] as const) {
    const refusal = refusalAsUser(world, ANNA, share(set))
    t.match(refusal, { code: 'invalid', field }, JSON.stringify(set))
    t.notMatch(JSON.stringify(refusal), SHARE_TOKEN)
  }
  t.equal(createShare(world, ANNA).id, 1, 'the refused commands created no share')
  t.match(refusalAsUser(world, BEN, share({ token: token(0) })), {
    code: 'invalid',
    field: 'token',
  })
  const longest = share({ token: token(1), ttlMs: SHARE_TTL_MS_MAX, description: 'x'.repeat(500) })
  t.ok(asUser(world, ANNA, longest).ok)
})

t.test('the number of shares per user is limited', async t => {
  const world = worldOfUsers()
  region(world, '10.5.23.0/24')
  for (let n = 0; n < SHARES_MAX; n += 1) createShare(world, ANNA, n)
  const more = share({ token: token(SHARES_MAX) })
  t.strictSame(refusalAsUser(world, ANNA, more), {
    ...{ code: 'too-many-personal', noun: 'shares', max: SHARES_MAX },
  })
  t.ok(asUser(world, BEN, more).ok)
})

t.test('only its owner or an admin can revoke a share; others get not-found', async t => {
  const world = worldOfUsers()
  region(world, '10.5.23.0/24')
  for (const n of [1, 2]) createShare(world, ANNA, n)
  const revoke = (id: number) => ({ type: 'share.revoke', id }) as const
  const notFound = (id: number) => ({ code: 'personal-not-found', noun: 'share', id })
  t.strictSame(refusalAsUser(world, BEN, revoke(1)), notFound(1))
  t.strictSame(refusalAsUser(world, ADMIN, revoke(9)), notFound(9))
  t.strictSame(world.refusal(revoke(1)), { code: 'not-signed-in' })
  t.strictSame(world.refusal(share()), { code: 'not-signed-in' })
  t.ok(asUser(world, ANNA, revoke(1)).ok)
  t.match(world.lastChanges(), [
    { action: 'share.revoked', entityId: 1, before: { id: 1 }, after: null },
  ])
  t.equal(world.rows.personal.shares.byToken(token(1)), null)
  t.ok(asUser(world, ADMIN, revoke(2)).ok)
  t.strictSame(refusalAsUser(world, ANNA, revoke(2)), notFound(2))
})

t.test('views are counted without history; unknown shares are ignored', async t => {
  const world = worldOfUsers()
  region(world, '10.5.23.0/24')
  const { revision } = createShare(world, ANNA)
  world.timeMs += 5
  const view = (id: number, count: number) => ({ id, count })
  const viewed = (views: { id: number; count: number }[]) =>
    ({ type: 'shares.viewed', views }) as const
  t.strictSame(world.result(viewed([view(1, 2), view(9, 1), view(1, 3)])), { type: 'none' })
  t.match(world.rows.personal.shares.byKey(1), {
    viewCount: 5,
    lastViewedMs: START_MS + 5,
    revision,
  })
  t.strictSame(world.lastChanges(), [])
  for (const count of [0, -1, 0.5, 2 ** 60])
    t.match(world.refusal(viewed([view(1, 1), view(1, count)])), { code: 'invalid' })
  t.equal(world.rows.personal.shares.byKey(1)?.viewCount, 5)
  world.result(viewed([view(1, Number.MAX_SAFE_INTEGER)]))
  t.equal(world.rows.personal.shares.byKey(1)?.viewCount, Number.MAX_SAFE_INTEGER)
  // One more entry than a single command may carry.
  const many = Array.from({ length: SHARE_VIEWS_PER_COMMAND_MAX + 1 }, () => view(9, 1))
  t.match(world.refusal(viewed(many)), {
    code: 'too-many-rows',
    rows: SHARE_VIEWS_PER_COMMAND_MAX + 1,
  })
})
