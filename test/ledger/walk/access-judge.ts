// Works out who gains or loses what by a step, from all rows before and after it. Shares no code with the ledger.
import {
  type Allocation,
  type Level,
  type Narrowing,
  type Network,
  networkRange,
  type Scope,
  type User,
} from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import { ALL } from './plan-checks.js'
import { type Ends, endsOf, grantsOf, isWithin, type Term } from './scope-judge.js'

type Place = Ends & { readonly vrfId: number }
/** Where one thing counts for grants, before and after. */
type Way = readonly [from: Place, to: Place]
/** A user, or a narrowed token. */
type Person = {
  readonly user: string
  readonly terms: readonly Term[]
  readonly narrowing: Narrowing | null
}
export type Plan = {
  readonly networks: readonly (Network & Place)[]
  /** Live and held ones. */
  readonly claims: readonly Allocation[]
  readonly people: readonly Person[]
}
export type Shift = {
  readonly user: string
  readonly token: boolean
  /** Such as `null to view`. */
  readonly levels: readonly string[]
  readonly allocations: number
  /** Otherwise it is only about free addresses that none of the command's networks gets, which a dry run may leave out. */
  readonly matters: boolean
}

const LEVELS = [null, 'view', 'allocate', 'manage'] as const
const roleLevels = { admin: 'manage', manager: 'manage', user: 'view', member: null } as const

export function planOf(reads: Reads, nowMs: number): Plan {
  const tokens = reads.rows.apiTokens.all().filter(one => (one.expiresMs ?? Infinity) > nowMs)
  const peopleOf = (user: User): Person[] => {
    const level = roleLevels[user.role]
    const byRole = level === null ? [] : [{ level, ownOnly: false, scope: null }]
    const terms = [...byRole, ...grantsOf(reads.rows, user)]
    const narrowings = tokens.flatMap(one => (one.userId === user.id && one.narrowing) || [])
    return [null, ...narrowings].map(narrowing => ({ user: user.username, terms, narrowing }))
  }
  return {
    networks: reads
      .vrfs()
      .flatMap(({ id }) => [...reads.networksInTreeOrder(id)])
      .map(network => ({ ...network, ...networkRange(network) })),
    claims: reads
      .allocationPage({ networkId: null, ended: true }, { afterId: 0, limit: ALL })
      .filter(({ status, heldUntilMs }) => status === 'allocated' || heldUntilMs !== null),
    people: reads.rows.users
      .all()
      .filter(({ isActive }) => isActive)
      .flatMap(peopleOf),
  }
}

/** The networks that contain the place, the smallest last. */
export function around({ networks }: Plan, place: Place): Plan['networks'] {
  return networks.filter(one => one.vrfId === place.vrfId && isWithin(place, one))
}

export function shiftsOf(before: Plan, after: Plan, side: 'gain' | 'lose'): Shift[] {
  const ways = waysOf(before, after)
  return before.people.flatMap((was, at) => {
    const changesOn = (some: readonly Way[]) =>
      some.flatMap(([from, to]) => {
        const [old, now] = [rightsAt(was, from), rightsAt(after.people[at] as Person, to)]
        const [less, more] = side === 'gain' ? [old, now] : [now, old]
        const differs = more.own > less.own || more.others > less.others
        return differs ? `${LEVELS[old.own]} to ${LEVELS[now.own]}` : []
      })
    const levels = changesOn(Object.values(ways).flat())
    if (levels.length === 0) return []
    return {
      user: was.user,
      token: was.narrowing !== null,
      levels: [...new Set(levels)],
      allocations: changesOn(ways.allocations).length,
      matters: changesOn([...ways.allocations, ...ways.networks, ...ways.grownInto]).length > 0,
    }
  })
}

function waysOf(before: Plan, after: Plan) {
  const byId = (plan: Plan, id: number) => plan.networks.find(one => one.id === id)
  const homeIn = (plan: Plan, place: Place) => around(plan, place).at(-1) ?? place
  const wayOf = (place: Place): Way => [homeIn(before, place), homeIn(after, place)]
  const allocations = before.claims.flatMap((old): Way[] => {
    const now = after.claims.find(({ id }) => id === old.id)
    if (now?.status !== 'allocated') return []
    return [[byId(before, old.networkId) ?? old, byId(after, now.networkId) ?? now]]
  })
  const networks = [
    ...before.networks.map((old): Way => [old, byId(after, old.id) ?? homeIn(after, old)]),
    ...after.networks.filter(({ id }) => !byId(before, id)).map(wayOf),
  ]
  const scopes = [before, after].flatMap(scopesOf)
  const addresses = edgesOf([...scopes, ...before.networks, ...after.networks])
  const isGrownInto = (address: Place) => {
    const now = around(after, address).at(-1)
    const old = now && byId(before, now.id)
    return old !== undefined && !isWithin(address, old)
  }
  // Whoever has a grant on free space can make a network there, whatever lies around it.
  const inPlace = (place: Place): Way => [place, place]
  const grownInto = addresses.filter(isGrownInto).map(inPlace)
  const rest = [...addresses.map(wayOf), ...[...after.networks, ...scopes].map(inPlace)]
  return { allocations, networks, grownInto, rest }
}

function scopesOf({ people }: Plan): Place[] {
  return people
    .flatMap(({ terms, narrowing }) => [
      ...terms.map(one => one.scope),
      ...(narrowing?.scopes ?? []),
    ])
    .flatMap(scope => (scope?.cidr ? { vrfId: scope.id, ...endsOf(scope.cidr) } : []))
}

/** One address of each stretch in which nobody's rights vary. */
function edgesOf(places: readonly Place[]): Place[] {
  const edges = new Map<string, Place>()
  for (const { vrfId, family, first, last } of places)
    for (const value of [first, last + 1n])
      edges.set(`${vrfId} ${family} ${value}`, { vrfId, family, first: value, last: value })
  return [...edges.values()]
}

/** Positions in `LEVELS`, for what the person made and for what others made. `own_only` hides nothing. */
function rightsAt({ terms, narrowing }: Person, place: Place): Record<'own' | 'others', number> {
  const covers = (scope: Scope | null) =>
    scope === null ||
    (scope.id === place.vrfId &&
      (scope.cidr === null ? scope.kind === 'vrf' : isWithin(place, endsOf(scope.cidr))))
  const isKept = !narrowing?.scopes.length || narrowing.scopes.some(covers)
  const reaching = terms.filter(({ scope }) => isKept && covers(scope))
  const highest = (levels: readonly Level[]) =>
    Math.min(
      LEVELS.indexOf(narrowing?.level ?? 'manage'),
      Math.max(0, ...levels.map(level => LEVELS.indexOf(level))),
    )
  return {
    own: highest(reaching.map(({ level }) => level)),
    others: highest(reaching.map(({ level, ownOnly }) => (ownOnly ? 'view' : level))),
  }
}
