// A caller's effective rights: their role and grants, restricted to the scopes and level of their token. The rights are
// indexed by place, so a check costs one lookup for each prefix length in use, however many grants there are.

import { valueAt } from '../../../lib/index.js'
import { levels } from '../../declarations/names.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { type Cidr, hostBits, lastAddress } from '../../space/address/range.js'
import { type Grant, isAtLeast, type Level, type Narrowing, type Scope } from './entities.js'
import { type Permission, type Role, rolePermissions } from './identity.js'
import { cidrOfScope, type Place, placeCovers, placeOfScope } from './places.js'

/** A level of access in one scope, which comes from the caller's role or from one of their grants. */
export type Allowance = {
  /**
   * null if the allowance comes from the role, which has no limits. A grant's limits are measured over the whole of
   * `grant.scope`, even if the token restricts the allowance to a smaller scope.
   */
  readonly grant: Grant | null
  /** null if the allowance applies everywhere. */
  readonly scope: Scope | null
  readonly level: Level
}

export type Visible = {
  /** Whole VRFs. */
  readonly vrfIds: ReadonlySet<number>
  /** For each other VRF, the outermost CIDRs by family and address. */
  readonly cidrs: ReadonlyMap<number, readonly Cidr[]>
  readonly poolIds: ReadonlySet<number>
  readonly zoneIds: ReadonlySet<number>
  /** A cache key, which is the same for two values with the same contents. */
  readonly key: string
}

/** `place` is the scope, parsed. */
type Entry = Allowance & { readonly place: Place | null }

const roleLevels: { readonly [R in Role]: Level | null } = {
  admin: 'manage',
  manager: 'manage',
  user: 'view',
  member: null,
}

export class Rights {
  /** True if the caller has the `member` role or uses a narrowed token. */
  readonly isConfined: boolean
  /** The highest level that the caller has anywhere. */
  readonly levelMax: Level | null
  readonly #role: Role
  readonly #entries: readonly Entry[]
  readonly #everywhere: Entry[] = []
  readonly #byVrf = new Map<number, Entry[]>()
  readonly #byPool = new Map<number, Entry[]>()
  readonly #byZone = new Map<number, Entry[]>()
  /**
   * Indexed by VRF, then by the CIDR's number of host bits, then by its prefix bits. An IPv4 and an IPv6 CIDR can have
   * the same keys, so every match must be verified.
   */
  readonly #byCidr = new Map<number, Map<bigint, Map<bigint, Entry[]>>>()
  readonly #reachByLevel: { [L in Level]?: Visible } = {}

  constructor(
    readonly userId: number,
    role: Role,
    grants: readonly Grant[],
    readonly narrowing: Narrowing | null,
  ) {
    this.#role = role
    this.isConfined = role === 'member' || narrowing !== null
    const level = roleLevels[role]
    const unrestricted: Entry[] = [
      ...(level === null ? [] : [{ grant: null, scope: null, level, place: null }]),
      ...grants.map(grant => ({ grant, level: grant.level, ...parsed(grant.scope) })),
    ]
    this.#entries = narrowing === null ? unrestricted : narrowed(unrestricted, narrowing)
    for (const entry of this.#entries) this.#listFor(entry.scope).push(entry)
    this.levelMax = highestLevel(this.#entries)
  }

  /**
   * Whether the role alone gives this permission, which then applies everywhere. Always false for a confined caller.
   */
  permits(permission: Permission): boolean {
    return !this.isConfined && rolePermissions[this.#role].has(permission)
  }

  /**
   * The allowances of at least this level that each cover all of the places. The role's come first, followed by the
   * grants in id order. If no place is given, all allowances of at least this level are returned.
   */
  allowances(level: Level, ...places: readonly Place[]): readonly Allowance[] {
    return (places[0] === undefined ? this.#entries : this.#candidatesFor(places[0]))
      .filter(entry => isAllowedBy(entry, level, places))
      .sort((a, b) => (a.grant?.id ?? 0) - (b.grant?.id ?? 0))
  }

  allows(level: Level, ...places: readonly Place[]): boolean {
    const entries = places[0] === undefined ? this.#entries : this.#candidatesFor(places[0])
    return entries.some(entry => isAllowedBy(entry, level, places))
  }

  /** The scopes that the caller may view, or null if they may view everything. */
  get visible(): Visible | null {
    return this.#everywhere.length > 0 ? null : this.reach('view')
  }

  /**
   * The outermost scopes in which the caller has at least this level. The result is cached. It omits allowances that
   * apply everywhere, because those have no scope.
   */
  reach(minLevel: Level): Visible {
    this.#reachByLevel[minLevel] ??= visibleOf(
      this.#entries.flatMap(({ scope, level }) => (isAtLeast(level, minLevel) && scope) || []),
    )
    return this.#reachByLevel[minLevel]
  }

  /** The entries that may cover the place. */
  #candidatesFor(place: Place): readonly Entry[] {
    if ('poolId' in place) return this.#everywhere.concat(this.#byPool.get(place.poolId) ?? [])
    if ('zoneId' in place) return this.#everywhere.concat(this.#byZone.get(place.zoneId) ?? [])
    let found = this.#everywhere.concat(this.#byVrf.get(place.vrfId) ?? [])
    if (place.span === undefined) return found
    for (const [bits, byPrefix] of this.#byCidr.get(place.vrfId) ?? []) {
      const entries = byPrefix.get(place.span.first >> bits)
      if (entries !== undefined) found = found.concat(entries)
    }
    return found
  }

  #listFor(scope: Scope | null): Entry[] {
    if (scope === null) return this.#everywhere
    if (scope.kind === 'zone') return valueAt(this.#byZone, scope.id, [])
    const cidr = cidrOfScope(scope)
    if (cidr === null)
      return valueAt(scope.kind === 'vrf' ? this.#byVrf : this.#byPool, scope.id, [])
    const bits = BigInt(hostBits(cidr.family, cidr.prefixLength))
    const byPrefix = valueAt(valueAt(this.#byCidr, scope.id, new Map()), bits, new Map())
    return valueAt(byPrefix, cidr.first >> bits, [])
  }
}

export function highestLevel(allowances: readonly Allowance[]): Level | null {
  return levels.names.findLast(name => allowances.some(({ level }) => level === name)) ?? null
}

function isAllowedBy(
  { level, place: outer }: Entry,
  minLevel: Level,
  places: readonly Place[],
): boolean {
  return (
    isAtLeast(level, minLevel) &&
    (outer === null || places.every(place => placeCovers(outer, place)))
  )
}

function parsed(scope: Scope): { readonly scope: Scope; readonly place: Place } {
  return { scope, place: placeOfScope(scope) }
}

/**
 * Restricts the entries to the token's level and scopes. Two scopes are either nested or disjoint, so their
 * intersection, if any, is the inner one.
 */
function narrowed(entries: readonly Entry[], narrowing: Narrowing): readonly Entry[] {
  const tokenScopes = narrowing.scopes.map(parsed)
  return entries.flatMap(entry => {
    const { place } = entry
    const level = isAtLeast(entry.level, narrowing.level) ? narrowing.level : entry.level
    const isInTokenScope =
      place !== null && tokenScopes.some(outer => placeCovers(outer.place, place))
    if (isInTokenScope || tokenScopes.length === 0) return [{ ...entry, level }]
    return tokenScopes
      .filter(inner => place === null || placeCovers(place, inner.place))
      .map(inner => ({ ...entry, level, ...inner }))
  })
}

function visibleOf(scopes: readonly Scope[]): Visible {
  const byId = scopes.toSorted((a, b) => a.id - b.id)
  const idsOf = (kind: Scope['kind']) =>
    new Set(byId.filter(scope => scope.kind === kind).map(({ id }) => id))
  const [vrfIds, poolIds, zoneIds] = [idsOf('vrf'), idsOf('number-pool'), idsOf('zone')]
  const cidrs = new Map<number, Cidr[]>()
  for (const scope of byId) {
    const cidr = cidrOfScope(scope)
    if (cidr !== null && !vrfIds.has(scope.id)) valueAt(cidrs, scope.id, []).push(cidr)
  }
  for (const [vrfId, all] of cidrs) cidrs.set(vrfId, outermost(all))
  const cidrTexts = [...cidrs].map(([vrfId, all]) => [vrfId, all.map(formatCidr)])
  const key = JSON.stringify([[...vrfIds], cidrTexts, [...poolIds], [...zoneIds]])
  return { vrfIds, cidrs, poolIds, zoneIds, key }
}

function outermost(cidrs: readonly Cidr[]): Cidr[] {
  const sorted = cidrs.toSorted(
    (a, b) => a.family - b.family || Number(a.first - b.first) || a.prefixLength - b.prefixLength,
  )
  const kept: Cidr[] = []
  for (const cidr of sorted) {
    const previous = kept.at(-1)
    if (previous?.family !== cidr.family || lastAddress(previous) < cidr.first) kept.push(cidr)
  }
  return kept
}
