// Which tokens count as those of `ipam login`, and which changes of their user end them.

import type { Command, Outcome, Request } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { GENESIS, HOUR_MS, World } from '../../world.js'

type TokenFields = Partial<Extract<Command, { type: 'api-token.create' }>>
type UserUpdate = Command<'user.update'>

const ANNA = 2
/** What the CLI of 1.6.0 sends. */
const UNDECLARED: TokenFields = { description: 'ipam login on laptop', ttlMs: HOUR_MS }

function worldWithAnna(version?: number): World {
  const world = new World(true, version)
  const account = { email: 'a@b', passwordHash: 'first' }
  world.result({ type: 'user.bootstrap', username: 'admin', ...account })
  world.result({ type: 'user.create', username: 'anna', role: 'user', theme: 'light', ...account })
  return world
}

function addToken(world: World, hash: string, fields: TokenFields): void {
  const defaults = {
    userId: ANNA,
    description: null,
    hint: 'ipam_abcd',
    addresses: [],
    ttlMs: null,
  }
  world.result({ type: 'api-token.create', hash, ...defaults, ...fields })
}

function update(set: UserUpdate['set']): UserUpdate {
  return { type: 'user.update', id: ANNA, ifRevision: null, set }
}

function link(subject: string | null): Command {
  const identity = subject === null ? null : { issuer: 'ldap', subject }
  return { type: 'user.link', id: ANNA, identity }
}

function rehearse(world: World, request: Request): Outcome {
  return world.ledger.rehearse(request, { revision: world.revision + 1, timeMs: world.timeMs })
}

function hashesLeft(world: World): string[] {
  const identities = world.ledger.identities()
  return [1, ANNA].flatMap(id => identities.apiTokensOf(id)).map(({ hash }) => hash)
}

t.test('a login token ends exactly when the sessions of its user do', async t => {
  const cases: [name: string, commands: Command[], ends: boolean][] = [
    ['a new password', [update({ passwordHash: 'second' })], true],
    [
      'deactivation, even if undone',
      [update({ isActive: false }), update({ isActive: true })],
      true,
    ],
    ['unlinking', [link('a'), link(null)], true],
    ['another identity', [link('a'), link('b')], true],
    ['the first identity', [link('a')], false],
    ['another role and address', [update({ role: 'manager', email: 'c@d' })], false],
    [
      'a rehash',
      [{ type: 'login.record', userId: ANNA, failuresKey: 'k', renewedHash: 'x' }],
      false,
    ],
  ]
  for (const [name, commands, ends] of cases) {
    const world = worldWithAnna()
    addToken(world, 'of another user', { userId: 1, isLogin: true })
    addToken(world, 'api', {})
    addToken(world, 'login', { isLogin: true })
    for (const command of commands) world.result(command)
    t.strictSame(hashesLeft(world), ['of another user', 'api', ...(ends ? [] : ['login'])], name)
  }
})

t.test('an undeclared token is a login only if it has every mark of one', async t => {
  const world = worldWithAnna()
  const others: Record<string, TokenFields> = {
    declared: { isLogin: false },
    permanent: { ttlMs: null },
    restricted: { addresses: ['10.0.0.0/8'] },
    narrowed: { narrowing: { scopes: [], level: 'view' } },
    described: { description: 'ipam login on laptop, for backups' },
  }
  addToken(world, 'login', UNDECLARED)
  for (const [hash, fields] of Object.entries(others))
    addToken(world, hash, { ...UNDECLARED, ...fields })
  world.result(update({ passwordHash: 'second' }))
  t.strictSame(hashesLeft(world), Object.keys(others))
})

t.test('an upgrade marks earlier logins, and ends those of a former password', async t => {
  const world = worldWithAnna(20)
  addToken(world, 'of another user', { ...UNDECLARED, userId: 1 })
  addToken(world, 'api', {})
  addToken(world, 'stale', UNDECLARED)
  world.result(update({ passwordHash: 'second' }))
  addToken(world, 'current', UNDECLARED)
  t.strictSame(hashesLeft(world), ['of another user', 'api', 'stale', 'current'])
  t.equal(world.ledger.identities().apiTokenByHash('current')?.isLogin, false, 'schema 18 suffices')

  world.apply(world.request(GENESIS, { version: 21 }))
  t.strictSame(hashesLeft(world), ['of another user', 'api', 'current'])
  world.result(update({ passwordHash: 'third' }))
  t.strictSame(hashesLeft(world), ['of another user', 'api'])
})

t.test('a dry run or a refused transaction ends no login token', async t => {
  const world: World = worldWithAnna()
  addToken(world, 'login', { isLogin: true })
  const deactivation: UserUpdate = update({ isActive: false })
  t.ok(rehearse(world, world.request(deactivation)).ok)
  t.strictSame(hashesLeft(world), ['login'], 'after the dry run')
  world.refusal({ type: 'transaction', steps: [deactivation, { ...deactivation, id: 99 }] })
  t.ok(world.ledger.identities().apiTokenByHash('login'), 'after the refusal')

  world.result(deactivation)
  t.equal(world.reopened().identities().apiTokenByHash('login'), null, 'the real change ends it')
})

t.test('a dry run that would raise the command version adopts no login token', async t => {
  const world: World = worldWithAnna(20)
  addToken(world, 'stale', UNDECLARED)
  world.result(update({ passwordHash: 'second' }))
  addToken(world, 'current', UNDECLARED)
  t.ok(rehearse(world, world.request(update({ email: 'c@d' }), { version: 21 })).ok)
  t.strictSame(
    world.ledger.identities().apiTokensOf(ANNA),
    world.reopened().identities().apiTokensOf(ANNA),
  )
})

t.test('a dry run does not change the order in which expired tokens end', async t => {
  const world: World = worldWithAnna()
  addToken(world, 'login', { isLogin: true, ttlMs: HOUR_MS })
  addToken(world, 'api', { ttlMs: HOUR_MS })
  rehearse(world, world.request(update({ isActive: false })))
  world.timeMs += 2 * HOUR_MS
  world.result({ type: 'identity.tidy', rowsMax: 10, failuresBeforeMs: 0 })
  t.strictSame(
    world.lastChanges().map(({ entityId }) => entityId),
    [1, 2],
  )
})
