// Crosses the work that the leader does for a person with each way of losing access, under the rules of the last
// release and of this one. The other half of the table is test/system/lost-access.long.test.ts.

import { COMMAND_VERSION, type Command } from '../../src/ledger/index.js'
import { t } from '../support/tap.js'
import { asUser } from './office.js'
import { region, rule } from './user-data-commands.js'
import { HOUR_MS, World } from './world.js'

const ANN = 2
const uid = '5f0c1a2b3c4d'
const update = (set: Command<'user.update'>['set']): Command[] => [
  { type: 'user.update', id: ANN, ifRevision: null, set },
]
const identity = { issuer: 'ldap', subject: 'ann' }
const link: Command = { type: 'user.link', id: ANN, identity }
const signIn: Command = {
  ...{ type: 'provider.sign-in', identity, username: 'ann', email: '', role: 'manager' },
  ...{ groups: [], tokensUntilMs: 1, failuresKey: 'k' },
}
const review: Command = {
  ...{ type: 'access.review', linkedUserIds: [ANN], providerTtlMs: 60_000, stoppedWebhookIds: [] },
}
const terms = {
  scope: { kind: 'vrf', id: 1, cidr: null },
  level: 'manage',
  ownOnly: false,
} as const
const limits = { addressesMax: null, prefixLengthMin: null }
const granted: Command[] = [
  ...update({ role: 'member' }),
  { type: 'team.create', name: 'a', description: null, userIds: [ANN], groups: [] },
  { type: 'grant.create', userId: null, teamId: 1, ...terms, ...limits },
]

/** Whether an import, a tag job and a rule go on (y) or end (n): now, and under command version 12. */
const ways: readonly (readonly [string, readonly Command[], now: string, before: string])[] = [
  ['nothing', [], 'yyy', 'yyy'],
  ['deleted', [{ type: 'user.delete', id: ANN, ifRevision: null }], 'nnn', 'nnn'],
  ['deactivated', update({ isActive: false }), 'nnn', 'nny'],
  ['role user', update({ role: 'user' }), 'nny', 'nny'],
  ['role member', update({ role: 'member' }), 'nnn', 'nny'],
  ['only a grant', granted, 'ynn', 'yny'],
  ['grant revoked', [...granted, { type: 'grant.delete', id: 1 }], 'nnn', 'nny'],
  [
    'left the team',
    [...granted, { type: 'team.update', id: 1, ifRevision: null, set: { userIds: [] } }],
    'nnn',
    'nny',
  ],
  ['token revoked', [{ type: 'api-token.revoke', id: 1 }], 'nyy', 'yyy'],
  ['new password', update({ passwordHash: 'new' }), 'yyy', 'yyy'],
  ['time over', [link, signIn], 'nnn', 'yyy'],
  ['time over, never at the provider', [link, review], 'nnn', 'yyy'],
]

function withToken(world: World, command: Command): void {
  const principal = { kind: 'api', userId: ANN, apiTokenId: 1, permission: 'read' } as const
  const outcome = world.apply(world.request(command, { principal }))
  if (!outcome.ok) throw new Error(JSON.stringify(outcome))
}

function lose(version: number, commands: readonly Command[]) {
  const world = new World(true, version)
  const password = { passwordHash: 'h' }
  world.result({ type: 'user.bootstrap', username: 'root', email: 'r@x.y', ...password })
  const ann = { username: 'ann', email: 'a@x.y', role: 'manager', theme: 'light' } as const
  world.result({ type: 'user.create', ...ann, ...password })
  const token = { description: null, hash: 'h', hint: 'h', addresses: [], ttlMs: null }
  world.result({ type: 'api-token.create', userId: ANN, ...token })
  const { id } = region(world, '10.1.0.0/24')
  const file = { name: 'plan.csv', about: '{}', rows: '', steps: '[]', partCount: 1, stepCount: 0 }
  asUser(world, ANN, { type: 'import.create', uid, ...file })
  withToken(world, { type: 'import.apply', uid })
  const tags = { resourceType: 'region', operation: 'add', tags: ['a'] } as const
  withToken(world, { type: 'job.create', items: [{ key: 'k', id }], ...tags })
  withToken(world, rule({ threshold: 0 }))
  for (const command of commands)
    if (command !== review || version === COMMAND_VERSION) world.result(command)
  world.timeMs += HOUR_MS
  world.result({ type: 'job.advance', id: 1, from: 0, count: 1 })
  const crossings = [{ ruleId: 1, resourceType: 'region', resourceId: id }] as const
  world.result({ type: 'rules.review', crossings })
  const goesOn = [
    isApplied(world),
    world.rows.jobs.byKey(1)?.outcomes[0] === null,
    world.rows.personal.notifications.byKey(1) !== null,
  ]
  return { world, letters: goesOn.map(yes => (yes ? 'y' : 'n')).join('') }
}

function isApplied(world: World): boolean {
  world.result({ type: 'import.advance', uid, part: 0, step: 0 })
  return world.rows.imports.imports.byKey(uid)?.state === 'applied'
}

t.test('imports, tag jobs and rules end with the access of their person', async t => {
  for (const [way, commands, now, before] of ways) {
    t.equal(lose(COMMAND_VERSION, commands).letters, now, way)
    t.equal(lose(12, commands).letters, before, `${way}, version 12`)
  }
})

t.test('an import that its token stopped can be resumed', async t => {
  const { world } = lose(COMMAND_VERSION, [{ type: 'api-token.revoke', id: 1 }])
  asUser(world, ANN, { type: 'import.apply', uid })
  t.ok(isApplied(world))
})
