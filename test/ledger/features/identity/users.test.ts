// Users: creation, updates, the last-admin rule, and lockout after failed logins. Raising a user's `epoch` ends their
// sessions.

import type { Command, User } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { HOUR_MS, START_MS, World } from '../../world.js'

type Creation = Extract<Command, { type: 'user.create' }>
type Update = Extract<Command, { type: 'user.update' }>

const creation = (username: string, set: Partial<Creation> = {}): Creation => ({
  type: 'user.create',
  username,
  email: `${username}@example.com`,
  role: 'user',
  theme: 'light',
  passwordHash: 'hash',
  ...set,
})
const update = (id: number, set: Update['set'], ifRevision: number | null = null): Update => ({
  type: 'user.update',
  id,
  ifRevision,
  set,
})
const deletion = (id: number, ifRevision: number | null = null): Command => ({
  type: 'user.delete',
  id,
  ifRevision,
})
const BOOTSTRAP: Command = {
  type: 'user.bootstrap',
  username: 'admin',
  email: 'admin@localhost.localdomain',
  passwordHash: 'first',
}
/** A failed login. Failures are counted per `key`, which stands for a username and a client address. */
const failedLogin = (userId: number | null, key = 'k'): Command => ({
  type: 'login.fail',
  userId,
  failuresKey: key,
  windowMs: 60_000,
  lockAfter: 3,
  lockMs: 15 * 60_000,
})

function runForUser(world: World, command: Command): User {
  const result = world.result(command)
  if (result.type !== 'user') throw new Error(`a ${result.type} is no user`)
  return result.user
}

t.test('the first admin is created only once', async t => {
  const world = new World()
  t.match(runForUser(world, BOOTSTRAP), { id: 1, username: 'admin', role: 'admin', isActive: true })
  t.strictSame(world.result({ ...BOOTSTRAP, username: 'other' } as Command), { type: 'none' })
  t.equal(world.ledger.identities().users().length, 1)
})

t.test('a user is created, updated and deleted; history holds no password', async t => {
  const world = new World()
  world.result(BOOTSTRAP)
  const anna = runForUser(world, creation('Anna', { role: 'manager' }))
  t.match(anna, { id: 2, epoch: 1, createdMs: START_MS, failedLogins: 0, lockedUntilMs: null })
  world.timeMs += 1000
  const changed = runForUser(world, update(2, { email: 'a@b.c', theme: 'dark' }, anna.revision))
  t.match(changed, { email: 'a@b.c', theme: 'dark', epoch: 1, role: 'manager' })
  t.match(world.lastChanges(), [{ action: 'user.updated', entity: 'user', entityId: 2 }])
  t.equal(world.lastChanges()[0]?.before?.email, 'Anna@example.com')
  runForUser(world, update(2, { passwordHash: 'secret-hash' }))
  t.match(world.lastChanges(), [{ action: 'user.password-changed' }])
  t.strictSame(world.result(deletion(2)), { type: 'none' })
  t.equal(world.ledger.identities().userNamed('anna'), null)
  t.notMatch(JSON.stringify(world.rows.changes()), /secret-hash|"first"/)
  t.equal(runForUser(world, creation('anna')).id, 3, 'the name is free again, the id is not')
})

t.test(
  'usernames are unique ignoring ASCII case; invalid names and emails are refused',
  async t => {
    const world = new World()
    runForUser(world, creation('Anna'))
    t.strictSame(world.refusal(creation('aNNa')), { code: 'user-exists', username: 'aNNa', id: 1 })
    runForUser(world, creation('张三', { email: 'z@example.com' }))
    t.equal(world.ledger.identities().userNamed('张三')?.id, 2)
    for (const name of ['', '-a', 'a b', 'system', 'SYSTEM', 'a'.repeat(65), 'a/b', '\ud800'])
      t.match(
        world.refusal(creation(name, { email: 'x@y' })),
        { code: 'invalid', field: 'username' },
        JSON.stringify(name),
      )
    for (const email of ['', 'x', '@y', 'x@', 'a b@c', `${'x'.repeat(65)}@y`])
      t.match(
        world.refusal(creation('carl', { email })),
        { code: 'invalid', field: 'email' },
        email,
      )
  },
)

t.test('the last active admin cannot be deactivated, demoted or deleted', async t => {
  const world = new World()
  world.result(BOOTSTRAP)
  runForUser(world, creation('m', { role: 'manager' }))
  for (const command of [
    update(1, { isActive: false }),
    update(1, { role: 'user' }),
    deletion(1),
  ] as const)
    t.strictSame(world.refusal(command), { code: 'last-admin', id: 1 })
  runForUser(world, update(2, { role: 'admin' }))
  runForUser(world, update(1, { role: 'user' }))
  t.strictSame(world.refusal(update(2, { isActive: false })), { code: 'last-admin', id: 2 })
  runForUser(world, update(1, { isActive: false }))
})

t.test('a stale revision or an unknown id is refused', async t => {
  const world = new World()
  world.result(BOOTSTRAP)
  t.match(world.refusal(update(1, { theme: 'dark' }, 999)), { code: 'revision-mismatch' })
  t.match(world.refusal(deletion(1, 999)), { code: 'revision-mismatch' })
  t.strictSame(world.refusal(update(9, {})), { code: 'user-not-found', id: 9 })
  t.strictSame(world.refusal(deletion(9)), { code: 'user-not-found', id: 9 })
})

t.test('failed logins lock the account for a while; a success resets the count', async t => {
  const world = new World()
  runForUser(world, BOOTSTRAP)
  t.strictSame(world.result(failedLogin(1)), { type: 'login', failures: 1, lockedUntilMs: null })
  t.strictSame(world.result(failedLogin(1)), { type: 'login', failures: 2, lockedUntilMs: null })
  t.equal(world.ledger.identities().user(1)?.failedLogins, 2)
  const login = { type: 'login.record', userId: 1, failuresKey: 'k', renewedHash: null } as const
  t.match(runForUser(world, login), { failedLogins: 0, lastLoginMs: world.timeMs })
  t.equal(world.ledger.identities().loginFailures('k'), null)
  for (const _ of [1, 2]) world.result(failedLogin(1))
  const lockedUntilMs = world.timeMs + 15 * 60_000
  t.strictSame(world.result(failedLogin(1)), { type: 'login', failures: 3, lockedUntilMs })
  world.timeMs += 60_000
  t.match(
    world.result(failedLogin(1)),
    { lockedUntilMs },
    'further attempts do not extend the lock',
  )
  world.timeMs = lockedUntilMs
  t.match(world.result(failedLogin(1)), { failures: 1, lockedUntilMs: null }, 'counting restarts')
  t.match(runForUser(world, update(1, { isActive: true })), {
    failedLogins: 0,
    lockedUntilMs: null,
  })
})

t.test('failures are counted per key in a time window, also for unknown users', async t => {
  const world = new World()
  t.strictSame(world.result(failedLogin(null, 'a')), {
    type: 'login',
    failures: 1,
    lockedUntilMs: null,
  })
  world.timeMs += 59_999
  t.match(world.result(failedLogin(null, 'a')), { failures: 2 })
  world.timeMs += 1
  t.match(
    world.result(failedLogin(null, 'a')),
    { failures: 1 },
    'the window starts at the first failure',
  )
  t.strictSame(world.lastChanges(), [], 'an unknown user leaves no history')
  world.timeMs += 1
  for (let n = 0; n < 10_000; n++) world.result(failedLogin(null, `n${n}`))
  t.equal(world.ledger.identities().loginFailures('a'), null, 'the oldest was forgotten')
  t.equal(world.rows.identity().loginFailures.length, 10_000)
})

t.test('a login of an unknown or inactive user is refused', async t => {
  const world = new World()
  world.result(BOOTSTRAP)
  runForUser(world, creation('m'))
  runForUser(world, update(2, { isActive: false }))
  const login = (userId: number) =>
    ({ type: 'login.record', userId, failuresKey: 'k', renewedHash: null }) as const
  t.strictSame(world.refusal(login(2)), { code: 'not-signed-in' })
  t.strictSame(world.refusal(login(9)), { code: 'user-not-found', id: 9 })
})

t.test('users and login failures are the same after a restart', async t => {
  const world = new World()
  world.result(BOOTSTRAP)
  runForUser(world, creation('m'))
  world.result(failedLogin(2))
  world.timeMs += HOUR_MS
  const again = world.reopened().identities()
  t.strictSame(again.users(), world.ledger.identities().users())
  t.strictSame(again.loginFailures('k'), world.ledger.identities().loginFailures('k'))
  t.equal(again.userNamed('M')?.id, 2)
})

t.test('rehashing the password at login does not end sessions', async t => {
  const world = new World()
  const { epoch } = runForUser(world, BOOTSTRAP)
  const login = { type: 'login.record', userId: 1, failuresKey: 'k', renewedHash: 'of today' }
  t.match(runForUser(world, login as Command), { passwordHash: 'of today', epoch })
  t.match(world.lastChanges(), [{ action: 'user.logged-in' }])
  t.notMatch(JSON.stringify(world.lastChanges()), /of today/)
})
