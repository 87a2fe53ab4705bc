// The ledger derives the permission from the command, whatever the principal names.

import type { Command, Principal, Request } from '../../../src/ledger/index.js'
import { decodeRequest, encodeRequest } from '../../../src/store/index.js'
import { t } from '../../support/tap.js'
import { needOfType } from '../model-permissions.js'
import { worldOfUsers } from '../users.js'
import { commandTypes } from '../walk/generators.js'
import { allocate, expire, network, release, World } from '../world.js'

const [ROOT, ANN, JOE] = [1, 2, 4]

function principalOf(userId: number, permission: Principal['permission'] = 'read'): Principal {
  return { kind: 'access', tokenId: `token-${userId}`, epoch: 1, userId, permission }
}

/** The permission that the refusal names; null if the command reached its rule. */
function missing(
  world: World,
  command: Command,
  principal: Principal,
  overrides: Partial<Request> = {},
): string | null {
  const outcome = world.apply(world.request(command, { principal, ...overrides }))
  return !outcome.ok && outcome.refusal.code === 'not-permitted' ? outcome.refusal.permission : null
}

function createToken(userId: number): Command {
  const secret = { hash: `hash-${userId}`, hint: 'ipam_' }
  return {
    type: 'api-token.create',
    userId,
    description: null,
    ...secret,
    addresses: [],
    ttlMs: null,
  }
}

t.test('a principal that names a weak permission is refused what needs more', async t => {
  const world = worldOfUsers()
  world.result(createToken(ROOT))
  // A refused command reaches no rule, so it needs only the fields that name its target.
  const target = { id: 1, userId: ROOT, tokenId: 'other', set: {}, steps: [release(1)] }
  const needOf = (type: Command['type']) =>
    type === 'bulk' || type === 'transaction' ? 'release' : needOfType(type)
  for (const type of commandTypes.filter(type => needOf(type) !== 'read')) {
    const [command, need] = [{ type, ...target } as Command, needOf(type)]
    const refused = (principal: Principal) =>
      world.apply({ ...world.request(expire(), { principal }), command })
    const principals = [principalOf(JOE)]
    if (need === 'admin' || need === 'cluster') principals.push(principalOf(ANN, 'update'))
    if (need === 'cluster') principals.push(principalOf(ROOT, 'admin'), principalOf(ROOT, 'open'))
    for (const principal of principals) {
      const refusal = { code: 'not-permitted', permission: need, userId: principal.userId }
      t.has(refused(principal), { refusal }, `${type} as user ${principal.userId}`)
    }
  }
})

t.test('every step is checked, and the first that is not permitted is named', async t => {
  const world = worldOfUsers()
  const { id } = world.network('10.0.0.0/24')
  for (const type of ['bulk', 'transaction'] as const) {
    t.equal(
      missing(world, { type, steps: [allocate(id), release(1)] }, principalOf(JOE)),
      'allocate',
    )
    t.equal(missing(world, { type, steps: [allocate(id), release(1)] }, principalOf(ANN)), null)
  }
})

t.test('users may change their own profile and tokens, but not their role', async t => {
  const world = worldOfUsers()
  const edit = (set: Command<'user.update'>['set']) =>
    ({ type: 'user.update', id: JOE, ifRevision: null, set }) as const
  const cases: readonly (readonly [Command, string | null])[] = [
    [edit({ email: 'j@x.y', theme: 'dark' }), null],
    [edit({ role: 'admin' }), 'admin'],
    [edit({ isActive: true }), 'admin'],
    [createToken(JOE), null],
    [{ type: 'api-token.revoke', id: 1 }, null],
    [{ type: 'api-token.revoke', id: 99 }, null],
    [{ type: 'access-token.revoke', tokenId: `token-${JOE}`, expiresMs: 0 }, null],
    [edit({ passwordHash: 'new' }), null],
  ]
  for (const [command, need] of cases)
    t.equal(missing(world, command, principalOf(JOE)), need, JSON.stringify(command))
  t.equal(world.ledger.identities().user(JOE)?.passwordHash, 'new')
})

t.test('the permission that the principal names is checked too, and first', async t => {
  const command = network('10.0.0.0/24')
  t.equal(missing(worldOfUsers(), command, principalOf(ANN, 'admin')), 'admin')
  t.equal(missing(worldOfUsers(), command, principalOf(JOE, 'allocate')), 'allocate')
})

t.test('a stored outcome is not replayed to a user who has lost the permission', async t => {
  const world = worldOfUsers()
  const keyed = { idempotency: { scopeHash: 'scope', requestHash: 'request' } }
  const send = () => missing(world, network('10.0.0.0/24'), principalOf(ANN), keyed)
  const giveRole = (role: 'user' | 'manager') =>
    world.result({ type: 'user.update', id: ANN, ifRevision: null, set: { role } })
  t.equal(send(), null)
  giveRole('user')
  t.equal(send(), 'update')
  giveRole('manager')
  t.equal(send(), null)
})

t.test('on an open route the role does not count, but the user must be signed in', async t => {
  const world = worldOfUsers()
  const principal = principalOf(JOE, 'open')
  const request = world.request(network('10.0.0.0/24'), { principal, version: 9 })
  t.strictSame(decodeRequest(encodeRequest(request)), request)
  t.ok(world.apply(request).ok)
  world.result({ type: 'user.update', id: JOE, ifRevision: null, set: { isActive: false } })
  const late = world.apply(world.request(network('10.0.1.0/24'), { principal, version: 9 }))
  t.has(late, { refusal: { code: 'not-signed-in' } })
})

t.test('until version 9 is in force, only the named permission is checked', async t => {
  const world = new World(true, 8)
  const facts = { email: 'j@x.y', role: 'user', theme: 'light', passwordHash: 'h' } as const
  world.result({ type: 'user.create', username: 'joe', ...facts })
  t.equal(missing(world, network('10.0.0.0/24'), principalOf(1)), null)
  t.equal(missing(world, network('10.0.1.0/24'), principalOf(1), { version: 9 }), 'update')
  world.apply(world.request(expire(), { version: 9 }))
  t.equal(missing(world, network('10.0.1.0/24'), principalOf(1)), 'update')
})
