// Who gains or loses access when networks are reshaped. An address counts at the CIDR of its network, so a grant may
// begin or cease to cover it although neither has changed.
import { valueAt } from '../../../../lib/index.js'
import { type Grant, isAtLeast, type Level, scopeKey } from '../../../core/access/entities.js'
import type { ApiToken, User } from '../../../core/access/identity.js'
import { placeCovers, placeOfNetwork, placeOfScope } from '../../../core/access/places.js'
import { type Allowance, highestLevel, Rights } from '../../../core/access/rights.js'
import { isSignedInAdmin } from '../../../core/access/token-limits.js'
import type { CommandContext } from '../../../core/command-context.js'
import { carried } from '../carry/carry.js'
import { areaOf, type Reshaping } from '../reshape-contents.js'
import { SHOWN_MAX, type Some, someOf } from './counted-sample.js'
import { type Piece, piecesOf, piecesOfScopes } from './pieces.js'

/** Look-ups of one person's rights at one piece, and the grants that they pass. */
const CHECKS_MAX = 400_000

type Difference = {
  /** At the first network. If they are equal, only `own_only` differs. */
  readonly from: Level | null
  readonly to: Level | null
  readonly networks: readonly string[]
  readonly allocations: number
  /** Those whose grants make the difference. */
  readonly teams: readonly string[]
}
export type AccessChange = Difference & { readonly user: string; readonly token: string | null }

type Direction = 'gain' | 'lose'
type Differences = Readonly<Record<Direction, Difference | null>>
/** A user, or one of the user's narrowed tokens. */
type Actor = { readonly user: User; readonly token: ApiToken | null }

export function accessChanges(
  context: CommandContext,
  reshaping: Reshaping,
): Readonly<Record<Direction, Some<AccessChange>>> & { readonly isComplete: boolean } {
  const { identities, principal } = context
  const pieces = piecesOf(context, reshaping)
  const nearby = grantsNear(context, reshaping)
  const scopes = new Map(carried(reshaping.carry.grants).map(one => [one.before, one.scope]))
  const cuts = new Map(reshaping.grantCuts.cuts.map(({ grant, parts }) => [grant, parts]))
  const followed = (grant: Grant): Grant[] =>
    cuts.get(grant)?.map(cidr => ({ ...grant, scope: { ...grant.scope, cidr } })) ?? [
      { ...grant, scope: scopes.get(grant) ?? grant.scope },
    ]
  const found = { gain: [] as AccessChange[], lose: [] as AccessChange[] }
  // The members of a team mostly have the same rights.
  const known = new Map<string, Differences>()
  const budget = { checks: CHECKS_MAX }
  for (const { user, token } of actorsOf(context)) {
    if (budget.checks < 0) break
    const grants = nearby(user)
    const narrowing = token?.narrowing ?? null
    const terms = narrowing && [narrowing.level, ...narrowing.scopes.map(scopeKey)]
    const key = [user.role, terms, ...grants.map(({ id }) => id)].join()
    let differences = known.get(key)
    if (differences === undefined) {
      const rightsBy = (all: readonly Grant[]) => {
        budget.checks -= all.length
        return new Rights(user.id, user.role, all, narrowing)
      }
      const before = rightsBy(grants)
      const follows = grants.some(grant => scopes.has(grant) || cuts.has(grant))
      const after = follows ? rightsBy(grants.flatMap(followed)) : before
      const own = follows && narrowing ? piecesOfScopes(reshaping, narrowing.scopes) : []
      differences = compare(context, [...pieces, ...own], [before, after], budget)
      known.set(key, differences)
    }
    budget.checks -= 1 + grants.length
    const who = { user: user.username, token: token && (token.description || token.hint) }
    if (differences.gain !== null) found.gain.push({ ...who, ...differences.gain })
    if (differences.lose !== null) found.lose.push({ ...who, ...differences.lose })
  }
  const seesAll = isSignedInAdmin(identities, principal)
  const self = identities.user(principal?.userId ?? 0)?.username
  const shown = (all: readonly AccessChange[]) =>
    someOf(seesAll ? all : all.filter(({ user }) => user === self), all.length)
  return { gain: shown(found.gain), lose: shown(found.lose), isComplete: budget.checks >= 0 }
}

function* actorsOf({ identities, timeMs }: CommandContext): Generator<Actor> {
  for (const user of identities.users()) if (user.isActive) yield { user, token: null }
  for (const token of identities.narrowedTokens(timeMs)) {
    const user = identities.user(token.userId)
    if (user?.isActive) yield { user, token }
  }
}

/** @returns for a user, the grants that lie in or around the area, in either VRF */
function grantsNear({ identities }: CommandContext, reshaping: Reshaping): (user: User) => Grant[] {
  const area = areaOf(reshaping)
  const vrfId = reshaping.plans[0]?.target.vrfId ?? area.vrfId
  const places = [placeOfNetwork(area), placeOfNetwork({ ...area, vrfId })]
  const isNear = ({ scope }: Grant) => {
    const granted = placeOfScope(scope)
    return places.some(place => placeCovers(granted, place) || placeCovers(place, granted))
  }
  const [byUser, byTeam] = [new Map<number, Grant[]>(), new Map<number, Grant[]>()]
  for (const grant of identities.grants().filter(isNear))
    valueAt(grant.teamId === null ? byUser : byTeam, grant.teamId ?? grant.userId, []).push(grant)
  return ({ id }) => [
    ...(byUser.get(id) ?? []),
    ...(byTeam.size === 0 ? [] : identities.teamsOf(id).flatMap(team => byTeam.get(team.id) ?? [])),
  ]
}

function compare(
  { identities }: CommandContext,
  pieces: readonly Piece[],
  [before, after]: readonly [Rights, Rights],
  budget: { checks: number },
): Differences {
  const judged: { piece: Piece; old: readonly Allowance[]; now: readonly Allowance[] }[] = []
  for (const piece of pieces) {
    if (budget.checks < 0) break
    const [old, now] = [
      before.allowances('view', piece.before),
      after.allowances('view', piece.after),
    ]
    budget.checks -= 1 + old.length * now.length + old.length + now.length
    judged.push({ piece, old, now })
  }
  const differenceOf = (direction: Direction): Difference | null => {
    const changed = judged.flatMap(({ piece, old, now }) => {
      const causes = direction === 'gain' ? beyond(now, old) : beyond(old, now)
      return causes.length === 0 ? [] : { piece, old, now, causes }
    })
    if (changed[0] === undefined) return null
    const teamIds = new Set(changed.flatMap(one => one.causes.map(({ grant }) => grant?.teamId)))
    return {
      from: highestLevel(changed[0].old),
      to: highestLevel(changed[0].now),
      networks: [...new Set(changed.map(({ piece }) => piece.cidr))].slice(0, SHOWN_MAX),
      allocations: changed.reduce((sum, { piece }) => sum + piece.allocations, 0),
      teams: [...teamIds].flatMap(id => identities.team(id ?? 0)?.name ?? []).slice(0, SHOWN_MAX),
    }
  }
  return { gain: differenceOf('gain'), lose: differenceOf('lose') }
}

/** The allowances that allow something which none of the others does. */
function beyond(allowances: readonly Allowance[], others: readonly Allowance[]): Allowance[] {
  const includes = (outer: Allowance, inner: Allowance) =>
    isAtLeast(outer.level, inner.level) &&
    (inner.level === 'view' || inner.grant?.ownOnly === true || outer.grant?.ownOnly !== true)
  return allowances.filter(one => !others.some(other => includes(other, one)))
}
