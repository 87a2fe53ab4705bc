// API tokens, signing keys, revoked access tokens, and the permission check made when a command is applied.
// An access token carries its user's `epoch`, which a password change or deactivation raises to end all sessions.

import { type Command, commandVersionOf, type Principal } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { HOUR_MS, network, World } from '../../world.js'

const BOOTSTRAP: Command = {
  type: 'user.bootstrap',
  username: 'admin',
  email: 'a@b',
  passwordHash: 'first',
}
const token = (set: Partial<Extract<Command, { type: 'api-token.create' }>> = {}): Command => ({
  type: 'api-token.create',
  userId: 1,
  description: null,
  hash: 'hash-1',
  hint: 'ipam_abcd',
  addresses: [],
  ttlMs: null,
  ...set,
})
/** Deletes expired tokens, revocations and keys in batches. Its result, a `slice`, says whether `more` are left. */
const tidy = (rowsMax = 100, failuresBeforeMs = 0): Command => ({
  type: 'identity.tidy',
  failuresBeforeMs,
  rowsMax,
})
/** Adds a signing key; older keys still verify for `keepMs`. With `onlyFirst`, does nothing if a key exists. */
const rotate = (id: string, onlyFirst = false): Command => ({
  type: 'signing-key.rotate',
  id,
  secret: `secret of ${id}`,
  keepMs: HOUR_MS,
  onlyFirst,
})

function worldWithAdmin(): World {
  const world = new World()
  world.result(BOOTSTRAP)
  return world
}

t.test('an API token is made, found by its hash, and revoked', async t => {
  const world = worldWithAdmin()
  t.match(world.result(token({ addresses: ['10.0.0.0/8'], ttlMs: HOUR_MS })), {
    type: 'api-token',
    token: { id: 1, userId: 1, expiresMs: world.timeMs + HOUR_MS, addresses: ['10.0.0.0/8'] },
  })
  const identities = world.ledger.identities()
  t.equal(identities.apiTokenByHash('hash-1')?.id, 1)
  t.notMatch(JSON.stringify(world.rows.changes()), /hash-1/)
  t.strictSame(world.result({ type: 'api-token.revoke', id: 1 }), { type: 'none' })
  t.equal(identities.apiTokenByHash('hash-1'), null)
  t.strictSame(world.refusal({ type: 'api-token.revoke', id: 1 }), {
    code: 'api-token-not-found',
    id: 1,
  })
})

t.test('invalid API tokens are refused, and a user has at most 50', async t => {
  const world = worldWithAdmin()
  t.strictSame(world.refusal(token({ userId: 7 })), { code: 'user-not-found', id: 7 })
  t.match(world.refusal(token({ ttlMs: 0 })), { code: 'invalid', field: 'ttlMs' })
  t.match(world.refusal(token({ addresses: ['10.0.0.300/8'] })), { field: 'addresses' })
  t.match(world.refusal(token({ addresses: Array(33).fill('10.0.0.0/8') })), { field: 'addresses' })
  for (let n = 0; n < 50; n++) world.result(token({ hash: `h${n}` }))
  t.strictSame(world.refusal(token({ hash: 'one more' })), {
    code: 'too-many-api-tokens',
    userId: 1,
    max: 50,
  })
})

t.test('the newest key signs; the one before it verifies for a while', async t => {
  const world = worldWithAdmin()
  world.result(rotate('k1', true))
  world.result(rotate('k0', true))
  const keys = () =>
    world.ledger
      .identities()
      .signingKeys()
      .map(({ id, retiresMs }) => [id, retiresMs])
  t.strictSame(keys(), [['k1', null]], 'with onlyFirst, no second key is added')
  world.result(rotate('k0'))
  t.strictSame(keys(), [
    ['k1', world.timeMs + HOUR_MS],
    ['k0', null],
  ])
  world.result(rotate('k1'))
  t.equal(keys().at(-1)?.[0], 'k0', 'an existing key id is not added again')
  world.timeMs += HOUR_MS
  world.result(tidy())
  t.strictSame(keys(), [['k0', null]])
  t.notMatch(JSON.stringify(world.rows.changes()), /secret of/)
  for (let n = 2; n <= 16; n++) world.result(rotate(`n${n}`))
  t.match(world.refusal(rotate('one more')), { code: 'invalid', field: 'keys' })
  t.strictSame(world.reopened().identities().signingKeys(), world.ledger.identities().signingKeys())
})

t.test('expired entries are deleted in batches, in the same order on every node', async t => {
  const world = worldWithAdmin()
  const revoke = (tokenId: string, expiresMs: number): Command => ({
    type: 'access-token.revoke',
    tokenId,
    expiresMs,
  })
  for (const id of ['c', 'a', 'b']) world.result(revoke(id, world.timeMs + 10))
  world.result(revoke('late', world.timeMs + HOUR_MS))
  world.result(revoke('over', world.timeMs))
  t.notOk(
    world.ledger.identities().isRevoked('over'),
    'an already expired revocation is not stored',
  )
  world.result(token({ ttlMs: 10 }))
  world.timeMs += 10
  t.strictSame(world.result(tidy(2)), { type: 'slice', rows: 3, more: true })
  t.strictSame(
    ['a', 'b', 'c', 'late'].map(id => world.ledger.identities().isRevoked(id)),
    [false, false, true, true],
  )
  t.match(world.lastChanges(), [{ action: 'api-token.revoked', entityId: 1 }])
  t.strictSame(world.result(tidy(2)), { type: 'slice', rows: 1, more: false })
  t.match(world.refusal(tidy(251)), { code: 'invalid', field: 'rowsMax' })
})

t.test('permissions are checked again when the command is applied', async t => {
  const world = worldWithAdmin()
  world.result({
    ...BOOTSTRAP,
    type: 'user.create',
    username: 'm',
    role: 'manager',
    theme: 'dark',
  } as Command)
  world.result(token({ userId: 2, ttlMs: HOUR_MS }))
  const access: Principal = {
    kind: 'access',
    userId: 2,
    tokenId: 't1',
    epoch: 1,
    permission: 'update',
  }
  const api: Principal = { kind: 'api', userId: 2, apiTokenId: 1, permission: 'update' }
  let secondOctet = 0
  const createNetworkAs = (principal: Principal) =>
    world.apply(world.request(network(`10.${secondOctet++}.0.0/16`), { principal }))
  const allowed = (principal: Principal, why: string) => t.ok(createNetworkAs(principal).ok, why)
  const refused = (principal: Principal, code: string, why: string) =>
    t.match(createNetworkAs(principal), { ok: false, refusal: { code } }, why)

  allowed(access, 'a manager may update')
  t.equal(world.lastChanges()[0]?.origin.userId, 2, 'history records the user id')
  allowed(api, 'by API token too')
  refused({ ...access, permission: 'admin' }, 'not-permitted', 'not an admin')
  refused({ ...access, userId: 9 }, 'not-signed-in', 'nobody has that id')
  refused({ ...api, userId: 1 }, 'not-signed-in', 'the token belongs to another user')
  world.result({ type: 'access-token.revoke', tokenId: 't1', expiresMs: world.timeMs + 1 })
  refused(access, 'not-signed-in', 'logged out')
  const second = { ...access, tokenId: 't2' }
  allowed(second, 'another token of the user still works')
  world.result({ type: 'user.update', id: 2, ifRevision: null, set: { role: 'user' } })
  refused(second, 'not-permitted', 'demoted to read-only')
  world.result({ type: 'user.update', id: 2, ifRevision: null, set: { role: 'manager' } })
  world.result({ type: 'user.update', id: 2, ifRevision: null, set: { passwordHash: 'new' } })
  refused(second, 'not-signed-in', 'signed in with the old password')
  allowed({ ...second, epoch: 2 }, 'signed in with the new one')
  allowed(api, 'API tokens survive a password change')
  world.result({ type: 'user.update', id: 2, ifRevision: null, set: { isActive: false } })
  refused({ ...second, epoch: 3 }, 'not-signed-in', 'inactive')
  refused(api, 'not-signed-in', 'inactive')
  world.result({ type: 'user.update', id: 2, ifRevision: null, set: { isActive: true } })
  allowed(api, 'active again')
  world.timeMs += HOUR_MS
  refused(api, 'not-signed-in', 'expired')
})

t.test('a stored response is not replayed to a caller who has signed out', async t => {
  const world = worldWithAdmin()
  const principal: Principal = {
    kind: 'access',
    userId: 1,
    tokenId: 't1',
    epoch: 1,
    permission: 'update',
  }
  const idempotency = { scopeHash: 's', requestHash: 'r' }
  const createNetworkAs = () =>
    world.apply(world.request(network('10.0.0.0/8'), { principal, idempotency }))
  t.match(createNetworkAs(), { ok: true })
  t.match(createNetworkAs(), { ok: true, originalRevision: world.revision - 1 })
  world.result({ type: 'access-token.revoke', tokenId: 't1', expiresMs: world.timeMs + 1 })
  t.match(createNetworkAs(), { ok: false, refusal: { code: 'not-signed-in' } })
})

t.test('deleting a user deletes their API tokens', async t => {
  const world = worldWithAdmin()
  world.result({
    ...BOOTSTRAP,
    type: 'user.create',
    username: 'm',
    role: 'admin',
    theme: 'dark',
  } as Command)
  world.result(token({ userId: 2 }))
  world.result({ type: 'user.delete', id: 2, ifRevision: null })
  t.equal(world.ledger.identities().apiTokenByHash('hash-1'), null)
  t.strictSame(world.rows.identity().apiTokens, [])
})

t.test('a token expires at the requested time, however late the command is applied', t => {
  const world = worldWithAdmin()
  const expiresMs = Date.UTC(2027, 0, 1)
  const command = token({ ttlMs: expiresMs - world.timeMs - 700, expiresMs })
  t.match(world.result(command), { token: { expiresMs } })
  t.equal(commandVersionOf(command), 7, 'older releases cannot read it')
  t.match(world.refusal(token({ hash: 'b', ttlMs: 1, expiresMs: world.timeMs })), {
    code: 'invalid',
  })
  t.end()
})
