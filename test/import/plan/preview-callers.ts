// Those who import: an admin, members with grants and their limits, and tokens that are narrowed.
import type { Role, Scope } from '../../../src/ledger/index.js'
import type { Fields } from '../../export/properties/test-node.js'
import type { Chance } from './preview-chance.js'
import type { Desk } from './preview-desk.js'

export const callerKinds = ['admin', 'member', 'narrowed token'] as const
export type Caller = {
  readonly kind: (typeof callerKinds)[number]
  readonly token: string
  readonly scopes: readonly Scope[]
  /** For a failure's message. */
  readonly text: string
}

/** Where the samples lie. */
const wideCidrs = ['10.0.0.0/8', '192.168.0.0/16', '172.16.0.0/12', '2001:db8::/32']
/** In the walk's world. Whatever networks it has, some of these cut them. */
const narrowCidrs = ['10.1.0.0/24', '10.1.0.0/26', '10.1.0.0/27', '10.1.0.32/28', '2001:db8::/123']

export function addAdmin(desk: Desk): Caller {
  return {
    kind: 'admin',
    token: desk.addToken(desk.addUser('admin')),
    scopes: [],
    text: 'an admin',
  }
}

/** @param isWide whether a scope may be a whole VRF, or nearly so */
export function addMember(
  desk: Desk,
  entries: readonly Fields[],
  chance: Chance,
  isWide = true,
): Caller {
  const userId = desk.addUser('member')
  const drawn = drawScopes(desk, entries, chance, isWide).map((scope, at) => {
    const hasAddresses = scope.kind === 'cidr' || scope.kind === 'vrf'
    const lengths = scope.cidr?.includes(':') ? [124, 126] : [24, 28, 30]
    // Without `manage` somewhere, she may not even upload.
    const level = at === 0 ? 'manage' : chance.oneOf('view', 'allocate', 'allocate', 'manage')
    const isLimited = level !== 'view' && scope.kind !== 'zone'
    return {
      scope,
      level,
      ownOnly: isLimited && chance.is(0.25),
      addressesMax: isLimited && hasAddresses && chance.is(0.3) ? chance.integer(1, 8) : null,
      prefixLengthMin: isLimited && hasAddresses && chance.is(0.25) ? chance.among(lengths) : null,
    } as const
  })
  const { gateway } = desk.node
  const grants = drawn.filter(
    terms => gateway.apply({ type: 'grant.create', userId, teamId: null, ...terms }).ok,
  )
  const [scopes, text] = [
    grants.map(({ scope }) => scope),
    `a member with ${JSON.stringify(grants)}`,
  ]
  return { kind: 'member', token: desk.addToken(userId), scopes, text }
}

export function addManagingMember(desk: Desk, scope: Scope): Caller {
  const userId = desk.addUser('member')
  const noLimits = { ownOnly: false, addressesMax: null, prefixLengthMin: null }
  desk.node.run({ type: 'grant.create', userId, teamId: null, scope, level: 'manage', ...noLimits })
  const text = `a member who manages ${JSON.stringify(scope)}`
  return { kind: 'member', token: desk.addToken(userId), scopes: [scope], text }
}

export function addNarrowedToken(
  desk: Desk,
  entries: readonly Fields[],
  chance: Chance,
  isWide = true,
): Caller {
  const scopes = drawScopes(desk, entries, chance, isWide)
  return addTokenFor(desk, chance.oneOf('admin', 'manager'), scopes)
}

export function addTokenFor(desk: Desk, role: Role, scopes: readonly Scope[]): Caller {
  const narrowing = { scopes, level: 'manage' } as const
  const token = desk.addToken(desk.addUser(role), narrowing)
  return {
    kind: 'narrowed token',
    token,
    scopes,
    text: `a token with ${JSON.stringify(narrowing)}`,
  }
}

function drawScopes(
  desk: Desk,
  entries: readonly Fields[],
  chance: Chance,
  isWide: boolean,
): Scope[] {
  const { reads } = desk.node.gateway.store
  const cidrIn = (vrf: string, cidr: string): Scope[] => {
    const id = reads.vrfNamed(vrf)?.id
    return id === undefined ? [] : [{ kind: 'cidr', id, cidr }]
  }
  const wholes = (kind: Scope['kind'], things: readonly { readonly id: number }[]): Scope[] =>
    things.map(({ id }) => ({ kind, id, cidr: null }))
  const narrow = narrowCidrs.flatMap(cidr => cidrIn('default', cidr))
  const wide = [
    ...wideCidrs.flatMap(cidr => cidrIn('default', cidr)),
    ...wholes('vrf', reads.vrfs()),
  ]
  const networks = entries
    .filter(({ entry }) => entry === 'network')
    .flatMap(({ vrf, network }) => cidrIn(vrf, network))
  const others = [
    ...wholes('number-pool', reads.rows.numberPools.all()),
    ...wholes('zone', reads.zones().all()),
  ]
  const groups = [narrow, networks, others, ...(isWide ? [wide, wide] : [])].filter(
    group => group.length > 0,
  )
  const first = chance.among(isWide && chance.is(0.5) ? wide.slice(0, 1) : narrow)
  return [...new Set([first, ...chance.list(0, 4, () => chance.among(chance.among(groups)))])]
}
