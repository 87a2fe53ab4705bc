// Generators of the commands for teams, grants, service accounts and the users of identity providers.
import { levels, type Narrowing, roles, type Scope } from '../../../src/ledger/index.js'
import { HOUR_MS } from '../world.js'
import type { Draw, Generators } from './draw.js'

export const accessGenerators = {
  'team.create': teamFields,
  'team.update': draw => ({ ...draw.target(teams(draw)), set: draw.some(teamFields(draw)) }),
  'team.delete': draw => draw.target(teams(draw)),
  'grant.create': draw => ({
    ...(teams(draw).length > 0 && draw.chance(0.4)
      ? { userId: null, teamId: draw.id(teams(draw)) }
      : { userId: draw.id(draw.users()), teamId: null }),
    scope: scope(draw),
    level: draw.oneOf(...levels.names),
    ownOnly: draw.chance(0.2),
    addressesMax: draw.chance(0.2) ? draw.integer(0, 8) : null,
    prefixLengthMin: draw.chance(0.2) ? draw.oneOf(28, 30, 126) : null,
  }),
  'grant.delete': draw => ({ id: draw.id(draw.reads.identities().grants()) }),
  'service-account.create': draw => ({ username: draw.name(), role: draw.oneOf(...roles.names) }),
  'user.link': draw => ({ id: draw.id(draw.users()), identity: draw.oneOf(null, identity(draw)) }),
  'access.review': draw => ({
    linkedUserIds: [draw.id(draw.users()), draw.id(draw.users())],
    providerTtlMs: draw.oneOf(0, 60_000, 86_400_000),
    stoppedWebhookIds: draw.reads.webhooks
      .allWebhooks()
      .filter(() => draw.chance(0.5))
      .map(({ id }) => id),
  }),
  'provider.sign-in': draw => ({
    identity: identity(draw),
    username: draw.oneOf(draw.name(), 'admin', 'system', '*)('),
    email: draw.oneOf('', 'someone@example.com'),
    role: draw.oneOf(...roles.names),
    groups: groups(draw),
    tokensUntilMs: draw.nowMs + HOUR_MS,
    failuresKey: draw.name(),
  }),
} satisfies Partial<Generators>

export function narrowing(draw: Draw): Narrowing {
  return { scopes: draw.list(0, 2, () => scope(draw)), level: draw.oneOf(...levels.names) }
}

function scope(draw: Draw): Scope {
  const pools = draw.reads.rows.numberPools.all()
  if (pools.length > 0 && draw.chance(0.3))
    return { kind: 'number-pool', id: draw.id(pools), cidr: null }
  const zones = draw.reads.zones().all()
  if (zones.length > 0 && draw.chance(0.3)) return { kind: 'zone', id: draw.id(zones), cidr: null }
  const id = draw.id(draw.reads.vrfs())
  return draw.chance(0.3)
    ? { kind: 'vrf', id, cidr: null }
    : { kind: 'cidr', id, cidr: draw.cidr() }
}

function teams(draw: Draw) {
  return draw.reads.identities().teams()
}

function teamFields(draw: Draw) {
  const userIds = draw.list(0, 3, () => draw.id(draw.users()))
  return { name: draw.name(), description: draw.text(), userIds, groups: groups(draw) }
}

function groups(draw: Draw): readonly string[] {
  return draw.list(0, 2, () => draw.rarely('', draw.oneOf('servers', 'network')))
}

function identity(draw: Draw) {
  return { issuer: 'https://id.example', subject: draw.rarely('', draw.oneOf('one', 'two')) }
}
