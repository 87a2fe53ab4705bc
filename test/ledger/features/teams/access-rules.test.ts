// The rules for teams, grants, service accounts and the users of identity providers.

import {
  type Command,
  commandVersionOf,
  type Principal,
  placeOfScope,
  refusePrincipal,
  type Scope,
  type User,
} from '../../../../src/ledger/index.js'
import { expectResult } from '../../../../src/service/index.js'
import { t } from '../../../support/tap.js'
import { worldOfUsers } from '../../users.js'
import { HOUR_MS, numberPool, START_MS, type World } from '../../world.js'

const [ROOT, ANN, JOE] = [1, 2, 4]
const scope: Scope = { kind: 'cidr', id: 1, cidr: '10.1.0.0/16' }
const identity = { issuer: 'https://login.example.com', subject: '42' }
const newTeam = {
  type: 'team.create',
  name: 'servers',
  description: null,
  userIds: [],
  groups: ['srv'],
} as const

function grant(terms: Partial<Command<'grant.create'>>): Command {
  const limits = { ownOnly: false, addressesMax: null, prefixLengthMin: null }
  return {
    type: 'grant.create',
    userId: null,
    teamId: null,
    scope,
    level: 'allocate',
    ...limits,
    ...terms,
  }
}

function signInCommand(fields: Partial<Command<'provider.sign-in'>> = {}): Command {
  const vouched = { username: 'eva', email: 'eva@x.y', role: 'member', groups: ['srv'] } as const
  const tokensUntilMs = START_MS + HOUR_MS
  return {
    type: 'provider.sign-in',
    identity,
    ...vouched,
    tokensUntilMs,
    failuresKey: 'k',
    ...fields,
  }
}

function signIn(world: World, fields: Partial<Command<'provider.sign-in'>> = {}): User {
  return expectResult(world.result(signInCommand(fields)), 'user').user
}

function token(userId: number, hash: string): Command<'api-token.create'> {
  return {
    type: 'api-token.create',
    userId,
    description: null,
    hash,
    hint: 'h',
    addresses: [],
    ttlMs: null,
  }
}

const update = (id: number, set: Command<'user.update'>['set']) =>
  ({ type: 'user.update', id, ifRevision: null, set }) as const

const mayAllocate = (world: World, userId: number, place = scope) =>
  world.ledger.identities().rightsOf(userId, null).allows('allocate', placeOfScope(place))

t.test('a user who was removed from a group loses its teams at the next sign-in', async t => {
  const world = worldOfUsers()
  world.result(newTeam)
  world.result(grant({ teamId: 1 }))
  const { id } = signIn(world)
  t.ok(mayAllocate(world, id))
  t.strictSame(world.reopened().identities().grantsOf(id), world.ledger.identities().grants())
  t.equal(signIn(world, { groups: ['SRV', 'other'], username: 'renamed' }).id, id)
  t.notOk(mayAllocate(world, id))
  world.result({ type: 'team.update', id: 1, ifRevision: null, set: { groups: ['other'] } })
  t.ok(mayAllocate(world, id))
  world.result(update(id, { isActive: false }))
  t.notOk(mayAllocate(world, id))
  t.equal(world.refusal(signInCommand()).code, 'not-signed-in')
})

t.test("a provider's user never becomes one of ours by name or address", async t => {
  const world = worldOfUsers()
  const root = world.ledger.identities().user(ROOT)
  const names = ['root', 'ROOT', 'system', '*)(', '', 'Eva Maria', '.x', 'é'.repeat(99), '\ud800']
  const users = names.map((username, n) =>
    signIn(world, { username, email: 'r@x.y', identity: { ...identity, subject: String(n) } }),
  )
  t.strictSame(
    users.map(({ username }) => username),
    ['root-2', 'ROOT-3', 'system-2', 'user', 'user-2', 'Eva-Maria', 'x', 'é'.repeat(58), 'user-3'],
  )
  t.equal(world.ledger.identities().user(ROOT), root)
  const elsewhere = signIn(world, { identity: { issuer: 'other', subject: '0' }, email: 'none' })
  t.has(elsewhere, { username: 'eva', email: '' })
  t.match(world.refusal(update(elsewhere.id, { passwordHash: 'h' })), { reason: /no password/ })
  t.equal(world.refusal(signInCommand({ identity: { ...identity, subject: '' } })).code, 'invalid')
})

t.test('the last admin who can sign in stays one', async t => {
  const world = worldOfUsers()
  world.result({ type: 'service-account.create', username: 'robot', role: 'admin' })
  t.equal(world.refusal(update(ROOT, { role: 'member' })).code, 'last-admin')
  const { id } = signIn(world, { role: 'admin' })
  world.result(update(ROOT, { role: 'member' }))
  t.has(signIn(world, { role: 'user', groups: ['other'] }), { role: 'admin', groups: ['other'] })
  t.equal(world.refusal({ type: 'user.link', id, identity: null }).code, 'last-admin')
  world.result(update(ROOT, { role: 'admin' }))
  t.equal(signIn(world, { role: 'user' }).role, 'user')
})

t.test(
  "the tokens of a provider's user end, unless the clock was wrong or they sign in",
  async t => {
    const world = worldOfUsers()
    const { id: userId } = signIn(world, { role: 'user' })
    world.result(token(userId, 'a'))
    const principal = { kind: 'api', apiTokenId: 1, userId, permission: 'read' } as const
    const worksAt = (ms: number) =>
      refusePrincipal(world.ledger.identities(), principal, START_MS + ms) === null
    t.strictSame([worksAt(HOUR_MS - 1), worksAt(HOUR_MS)], [true, false])
    const correct = (corrections: number) =>
      world.result({ type: 'clock.set', how: 'clocks', byMs: 5 * HOUR_MS, corrections })
    correct(0)
    world.result({ type: 'clock.move', rowsMax: 10 })
    t.strictSame([worksAt(6 * HOUR_MS - 1), worksAt(6 * HOUR_MS)], [true, false])
    correct(1)
    signIn(world, { role: 'user', tokensUntilMs: START_MS + 20 * HOUR_MS })
    world.result({ type: 'clock.move', rowsMax: 10 })
    t.strictSame([worksAt(20 * HOUR_MS - 1), worksAt(20 * HOUR_MS)], [true, false], 'not shifted')
  },
)

t.test('grants go with their user, team, VRF or pool, and come back with a rollback', async t => {
  const world = worldOfUsers()
  const inLab: Scope = { ...scope, id: 2 }
  world.result({ type: 'vrf.create', name: 'lab', description: null })
  world.result(numberPool('targets'))
  world.result({ ...newTeam, userIds: [ANN, JOE] })
  for (const terms of [
    { userId: JOE, scope: inLab },
    { userId: JOE, scope: { kind: 'number-pool', id: 1, cidr: null } },
    { userId: ANN },
    { teamId: 1 },
  ] as const)
    world.result(grant(terms))
  const left = () => {
    const grants = world.ledger.identities().grants()
    t.strictSame(world.reopened().identities().grants(), grants)
    return grants.map(({ id }) => id)
  }
  const steps = [
    { type: 'vrf.delete', id: 2, ifRevision: null },
    { type: 'number-pool.delete', name: 'targets', ifRevision: null },
  ] as const
  world.refusal({ type: 'transaction', steps: [...steps, ...steps] })
  t.strictSame(left(), [1, 2, 3, 4])
  t.ok(mayAllocate(world, JOE, inLab))
  world.result({ type: 'transaction', steps })
  t.strictSame(left(), [3, 4])
  t.notOk(mayAllocate(world, JOE, inLab))
  world.result({ type: 'user.delete', id: ANN, ifRevision: null })
  t.strictSame([left(), world.ledger.identities().team(1)?.userIds], [[4], [JOE]])
  world.result({ type: 'team.delete', id: 1, ifRevision: null })
  t.strictSame(left(), [])
  t.notOk(mayAllocate(world, JOE))
})

t.test('no route lets a narrowed or workload token make tokens, not even an open one', async t => {
  const world = worldOfUsers()
  world.result({ ...token(ROOT, 'a'), narrowing: { scopes: [], level: 'manage' } })
  world.result({ type: 'service-account.create', username: 'ci', role: 'manager' })
  const answerTo = (principal: Principal, command: Command) => {
    const outcome = world.apply(world.request(command, { principal }))
    return outcome.ok ? 'ok' : outcome.refusal.code
  }
  for (const permission of ['read', 'open'] as const) {
    const narrowed = { kind: 'api', apiTokenId: 1, userId: ROOT, permission } as const
    for (const command of [token(ROOT, 'b'), update(ROOT, { passwordHash: 'new' })])
      t.equal(answerTo(narrowed, command), 'token-limited')
    const workload = { kind: 'workload', userId: 5, expiresMs: START_MS + 1, permission } as const
    t.equal(answerTo(workload, token(5, 'b')), 'token-limited')
    const create = numberPool(permission, { administrator: String(65_000 + world.revision) })
    t.equal(answerTo({ ...workload, expiresMs: START_MS }, create), 'not-signed-in')
    t.equal(
      answerTo({ ...workload, userId: ANN }, create),
      'not-signed-in',
      'not a service account',
    )
    t.equal(answerTo(workload, create), 'ok')
  }
  t.equal(world.refusal(token(ANN, 'a')).code, 'invalid', "another token's hash")
  const login = { type: 'login.record', userId: 5, failuresKey: 'k', renewedHash: 'h' } as const
  t.equal(world.refusal(login).code, 'not-signed-in')
})

t.test('what earlier releases cannot read waits for command version 11', async t => {
  const workload = { kind: 'workload', userId: 5, expiresMs: 1, permission: 'read' } as const
  const narrowed = { ...token(ANN, 'a'), narrowing: { scopes: [], level: 'view' } } as const
  for (const command of [narrowed, update(ANN, { role: 'member' }), newTeam])
    t.equal(commandVersionOf(command), 11, command.type)
  t.equal(commandVersionOf(numberPool('p'), workload), 11)
  t.equal(commandVersionOf(token(ANN, 'a')), 4)
})
