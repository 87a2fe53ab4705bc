// Part of the script for the golden log: teams, grants and their limits, narrowed tokens, service accounts and the
// users of identity providers (command version 11).
import type { Command, Scope } from '../../../src/ledger/index.js'
import { allocate, HOUR_MS, network, number, numberPool, release } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import type { ScriptUsers } from './identities.js'

const servers: Scope = { kind: 'cidr', id: 1, cidr: '100.80.0.0/16' }
const identity = { issuer: 'https://login.example.com', subject: '42' }

function grant(terms: Partial<Command<'grant.create'>>): Command {
  const limits = { ownOnly: false, addressesMax: null, prefixLengthMin: null }
  const holder = { userId: null, teamId: null }
  return { type: 'grant.create', ...holder, scope: servers, level: 'allocate', ...limits, ...terms }
}

function signIn(script: GoldenScript, groups: readonly string[]): number {
  const vouched = { username: 'admin', email: '', role: 'member', groups } as const
  const tokensUntilMs = script.timeMs + HOUR_MS
  return script.runAndGetId({
    type: 'provider.sign-in',
    identity,
    ...vouched,
    tokensUntilMs,
    failuresKey: 'k',
  })
}

export function access(script: GoldenScript, { admin, reader }: ScriptUsers): void {
  const asAdmin = script.signedIn(admin, 'admin')
  const team = {
    type: 'team.create',
    name: 'servers',
    description: null,
    userIds: [reader],
    groups: ['srv'],
  } as const
  const teamId = script.runAndGetId(team, asAdmin)
  script.expectRefusal('team-exists', team, asAdmin)
  script.run(grant({ teamId, level: 'manage', prefixLengthMin: 24 }), asAdmin)
  script.expectRefusal(
    'grant-exists',
    grant({ teamId, level: 'manage', prefixLengthMin: 24 }),
    asAdmin,
  )

  const member = signIn(script, ['srv'])
  const asMember = script.signedIn(member)
  const inside = script.runAndGetId(network('100.80.1.0/24'), asMember)
  const others = script.runAndGetId(allocate(inside), asMember)
  script.expectRefusal('grant-limit', network('100.80.16.0/20'), asMember)
  script.expectRefusal('not-granted', network('100.81.0.0/24'), asMember)
  script.expectRefusal('not-permitted', grant({ userId: member }), asMember)
  script.expectRefusal('identity-taken', { type: 'user.link', id: reader, identity }, asAdmin)

  const token = {
    type: 'api-token.create',
    userId: member,
    description: null,
    hash: 'narrow',
    hint: 'ipam_n',
    addresses: [],
    ttlMs: null,
  } as const
  const narrowing = { scopes: [{ ...servers, cidr: '100.80.1.0/24' }], level: 'allocate' } as const
  const apiTokenId = script.runAndGetId({ ...token, narrowing }, asMember)
  const byToken = {
    principal: { kind: 'api', apiTokenId, userId: member, permission: 'read' },
  } as const
  script.run(allocate(inside), byToken)
  script.expectRefusal('not-granted', network('100.80.2.0/24'), byToken)
  script.expectRefusal('token-limited', { ...token, hash: 'wide' }, byToken)

  const ci = script.runAndGetId(
    { type: 'service-account.create', username: 'ci', role: 'member' },
    asAdmin,
  )
  const limited = script.runAndGetId(grant({ userId: ci, ownOnly: true, addressesMax: 2 }), asAdmin)
  const expiresMs = script.timeMs + 3 * HOUR_MS
  const asPod = {
    principal: { kind: 'workload', userId: ci, expiresMs, permission: 'read' },
  } as const
  const own = script.runAndGetId(allocate(inside), asPod)
  script.restart()
  script.expectRefusal('grant-limit', allocate(inside, { count: 2 }), asPod)
  script.expectRefusal('grant-limit', release(others), asPod)
  script.run(release(own), asPod)
  script.run({ type: 'grant.delete', id: limited }, asAdmin)
  script.expectRefusal('network-not-found', allocate(inside), asPod)

  script.wait(HOUR_MS)
  script.expectRefusal('not-signed-in', allocate(inside), byToken)
  signIn(script, [])
  script.expectRefusal('network-not-found', allocate(inside), byToken)
  script.run(
    { type: 'team.update', id: teamId, ifRevision: null, set: { userIds: [member, ci] } },
    asAdmin,
  )
  script.run(allocate(inside), byToken)

  const vrfId = script.runAndGetId({ type: 'vrf.create', name: 'granted', description: null })
  script.run(grant({ userId: member, scope: { kind: 'vrf', id: vrfId, cidr: null } }), asAdmin)
  script.run({ type: 'vrf.delete', id: vrfId, ifRevision: null })
  const poolId = script.runAndGetId(numberPool('granted', { administrator: '64999' }))
  script.run(grant({ userId: ci, scope: { kind: 'number-pool', id: poolId, cidr: null } }), asAdmin)
  script.run(number('granted'), asPod)
  script.run({ type: 'user.delete', id: ci, ifRevision: null }, asAdmin)
  script.run({ type: 'user.link', id: member, identity: { ...identity, subject: '43' } }, asAdmin)
  const passing = script.runAndGetId({ ...team, name: 'passing' }, asAdmin)
  script.run(grant({ teamId: passing }), asAdmin)
  script.run({ type: 'team.delete', id: passing, ifRevision: null }, asAdmin)
}
