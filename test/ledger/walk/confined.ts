// Episodes in which most requests come from members and narrowed tokens, whose grants come and go.
import { type Command, formatCidr, type Scope } from '../../../src/ledger/index.js'
import type { Draw } from './draw.js'
import type { Wish } from './mix.js'

const MEMBERS = ['mia', 'max']
const GRANTS_MAX = 9

/** What an admin does next, if anything. Grants are revoked more often while an import runs. */
export function administration(draw: Draw): Command | null {
  const identities = draw.reads.identities()
  if (draw.users().length === 0) return null
  const username = MEMBERS.find(name => identities.userNamed(name) === null)
  if (username !== undefined) return { type: 'service-account.create', username, role: 'member' }
  const grants = identities.grants()
  const isImporting = draw.reads.imports.running(1).length > 0
  if (grants.length > GRANTS_MAX || (grants.length > 0 && draw.chance(isImporting ? 0.15 : 0.01)))
    return { type: 'grant.delete', id: draw.id(grants) }
  const userId = draw.id(draw.users())
  if (draw.chance(0.02))
    return narrowedToken(
      draw,
      userId,
      draw.list(1, 2, () => scope(draw)),
    )
  if (!draw.chance(grants.length < 6 ? 0.4 : 0.05)) return null
  const where = scope(draw)
  const isLimited = (rate: number) => /vrf|cidr/.test(where.kind) && draw.chance(rate)
  return {
    type: 'grant.create',
    userId: identities.userNamed(draw.oneOf(...MEMBERS))?.id ?? userId,
    teamId: null,
    scope: where,
    level: level(draw),
    ownOnly: draw.chance(0.3),
    addressesMax: isLimited(0.25) ? draw.integer(1, 8) : null,
    prefixLengthMin: isLimited(0.15) ? draw.oneOf(28, 30) : null,
  }
}

export function narrowedToken(draw: Draw, userId: number, scopes: readonly Scope[]): Command {
  const narrowing = { scopes, level: level(draw) }
  const facts = { description: null, hash: draw.uid(), hint: 'ipam_1', addresses: [], ttlMs: null }
  return { type: 'api-token.create', userId, ...facts, narrowing }
}

export function confinedCaller(draw: Draw): Pick<Wish, 'origin' | 'principal'> | null {
  const identities = draw.reads.identities()
  const token = draw.chance(0.25) ? draw.pick(draw.reads.rows.apiTokens.all()) : undefined
  const user = token ? identities.user(token.userId) : identities.userNamed(draw.oneOf(...MEMBERS))
  if (user === null) return null
  const proof = token
    ? ({ kind: 'api', apiTokenId: token.id } as const)
    : ({ kind: 'access', tokenId: 'token', epoch: user.epoch } as const)
  return {
    origin: { actor: user.username, clientAddress: null, userAgent: null },
    principal: { ...proof, userId: user.id, permission: 'read' },
  }
}

function level(draw: Draw) {
  return draw.oneOf('view', 'allocate', 'manage', 'manage', 'manage')
}

/** Mostly at, around or inside a network, so that commands meet its edges. */
function scope(draw: Draw): Scope {
  const pool = draw.chance(0.3) ? draw.pick(draw.reads.rows.numberPools.all()) : undefined
  if (pool !== undefined) return { kind: 'number-pool', id: pool.id, cidr: null }
  const zone = draw.chance(0.25) ? draw.pick(draw.reads.zones().all()) : undefined
  if (zone !== undefined) return { kind: 'zone', id: zone.id, cidr: null }
  const network = draw.chance(0.7) ? draw.existing(draw.networks()) : undefined
  if (network === undefined) return { kind: 'vrf', id: draw.id(draw.reads.vrfs()), cidr: null }
  const id = draw.chance(0.7) ? network.vrfId : draw.id(draw.reads.vrfs())
  return { kind: 'cidr', id, cidr: formatCidr(draw.oneOf(network, draw.near(network))) }
}
