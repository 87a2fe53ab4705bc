// Decides what follows a reshaped network, warns of what stays behind, and writes the rest.

import { valueAt } from '../../../../lib/index.js'
import { type Grant, type Scope, scopeKey } from '../../../core/access/entities.js'
import { placeCovers, placeOfScope } from '../../../core/access/places.js'
import { isSignedInAdmin } from '../../../core/access/token-limits.js'
import { sees } from '../../../core/access/touch.js'
import type { CommandContext } from '../../../core/command-context.js'
import { type Refused, refuse } from '../../../core/decision.js'
import type { Network } from '../../../core/entities.js'
import { oncePerCommand } from '../../../core/read-budget.js'
import { ZONES_FOLLOW_VERSION } from '../../../declarations/command-versions.js'
import { formatCidr } from '../../../space/address/cidr-text.js'
import { cidrContains } from '../../../space/address/range.js'
import { ZoneTable, type ZoneView } from '../../dns/zone-table.js'
import { storeZone } from '../../dns/zones.js'
import type { GrantCuts } from '../../teams/grant-cuts.js'
import { type GrantChange, grantsFollowing, replaceGrant, scopeOfNetwork } from './grants.js'
import { type ZoneChange, zonesFollowing } from './zones.js'
import type { CarryRequest, Followers, Shift } from './zones-and-grants.js'

/** In one warning or refusal. */
const NAMED_MAX = 3

export type Carriage<Change> = Followers<Change> & { readonly follows: boolean }
export type Carry = {
  readonly shifts: readonly Shift[]
  readonly zones: Carriage<ZoneChange>
  readonly grants: Carriage<GrantChange>
}

/** The parts of a split lie in the old CIDR, so whatever names it still covers them. */
export function shiftsOf(sources: readonly Network[], targets: readonly Network[]): Shift[] {
  const [main] = targets
  if (main === undefined || targets.some(({ id }) => id === 0)) return []
  const byId = new Map(targets.map(target => [target.id, target]))
  return sources
    .map(from => ({ from, to: byId.get(from.id) ?? main }))
    .filter(({ from, to }) => from.vrfId !== to.vrfId || from.prefixLength !== to.prefixLength)
    .sort((a, b) => Number(b.from.id === main.id) - Number(a.from.id === main.id))
}

/** Whether zones follow by default, and no DNS name may be lost. An undo restores the zones in steps of their own. */
export function keepsNames(context: CommandContext, { leavesZones }: CarryRequest): boolean {
  return context.version >= ZONES_FOLLOW_VERSION && !leavesZones && !context.isUndo
}

function isShrinking({ from, to }: Shift): boolean {
  return from.vrfId === to.vrfId && cidrContains(from, to)
}

/** Refuses if something was asked to follow and cannot: half a change would cost names or access. */
export function planCarry(
  context: CommandContext,
  shifts: readonly Shift[],
  request: CarryRequest,
): Carry | Refused {
  const { carry: asked = [] } = request
  const followers = zonesFollowing(context, shifts)
  const [shift] = shifts
  // A zone that is wider than its shrunken network still covers every host, so it follows only on request.
  const isExpected =
    shift !== undefined && keepsNames(context, request) && !shifts.every(isShrinking)
  const follows = asked.includes('zones') || (isExpected && followers.obstacle === null)
  const zones = { ...followers, follows }
  // The hosts of a network that has grown beyond its zone would get no names. A move is judged by the names that it loses.
  const isGrowing = isExpected && shift.from.vrfId === shift.to.vrfId
  if (isGrowing && !follows && zones.obstacle !== null)
    return refuse({
      code: 'zones-cannot-follow',
      cidr: formatCidr(shift.to),
      obstacle: zones.obstacle,
    })
  const grants = { ...grantsFollowing(context, shifts), follows: asked.includes('grants') }
  if (zones.follows && zones.obstacle !== null) {
    const { obstacle, changes } = zones
    if (obstacle === 'not-permitted') return refuse({ code: 'carry-not-permitted', what: 'zones' })
    const name = changes.find(change => change.obstacle === obstacle)?.after.name ?? ''
    return refuse({ code: 'cannot-carry', name, obstacle })
  }
  if (grants.follows && grants.obstacle !== null)
    return refuse({ code: 'carry-not-permitted', what: 'grants' })
  return { shifts, zones, grants }
}

/** A grant that shrinks with its network follows it without being asked to. */
export function withoutShrinkingGrants(carry: Carry, { cuts }: GrantCuts): Carry {
  const partsByGrant = new Map(cuts.map(({ grant, parts }) => [grant, parts]))
  const changes = carry.grants.changes.filter(
    ({ before, scope }) => !partsByGrant.get(before)?.length || !isInside(scope, before.scope),
  )
  const obstacle = changes.length === 0 ? null : carry.grants.obstacle
  return { ...carry, grants: { ...carry.grants, changes, obstacle } }
}

function isInside(inner: Scope, outer: Scope): boolean {
  return placeCovers(placeOfScope(outer), placeOfScope(inner))
}

export function carried<Change>({ follows, changes }: Carriage<Change>): readonly Change[] {
  return follows ? changes : []
}

/** How many changes `writeCarry` records at most. */
export function carryChangeCount({ zones, grants }: Carry): number {
  return carried(zones).length + 2 * carried(grants).length
}

/** The same object as the ledger's, if no zone changes. */
export function zonesAfter({ state }: CommandContext, { zones }: Carry): ZoneView {
  const changed = carried(zones).map(({ after }) => after)
  return changed.length === 0 ? state.zones : ZoneTable.of([...state.zones.all(), ...changed])
}

export function writeCarry(context: CommandContext, { zones, grants }: Carry): void {
  for (const { before, after } of carried(zones)) storeZone(context, before, after)
  for (const change of carried(grants)) replaceGrant(context, change)
}

export function seenZoneChanges(context: CommandContext, { zones }: Carry): ZoneChange[] {
  return zones.changes.filter(({ after }) => sees(context, { zoneId: after.id }))
}

/** Only admins read the grants of others. */
export function seenGrants({ identities, principal }: CommandContext, { grants }: Carry): Grant[] {
  const all = grants.changes.map(({ before }) => before)
  if (principal === null || all.length === 0) return []
  if (isSignedInAdmin(identities, principal)) return all
  const own = new Set(identities.grantsOf(principal.userId))
  return all.filter(grant => own.has(grant))
}

/** @param takesInOthers whether the new CIDR has addresses or networks that were not the network's */
export function warnOfCarry(context: CommandContext, carry: Carry, takesInOthers: boolean): void {
  const { shifts, zones, grants } = carry
  const [shift] = shifts
  if (shift === undefined) return
  const cidr = formatCidr(shift.to)
  const listed = (all: readonly string[]) => {
    const names = [...new Set(all)]
    return [...names.slice(0, NAMED_MAX), ...(names.length > NAMED_MAX ? ['…'] : [])].join(', ')
  }
  if (context.version < ZONES_FOLLOW_VERSION && !zones.follows && zones.changes.length > 0) {
    const names = listed(seenZoneChanges(context, carry).map(({ after }) => after.name))
    const { obstacle, changes } = zones
    context.warn({ code: 'zones-stay-behind', cidr, count: changes.length, names, obstacle })
  }
  const shrinks = isShrinking(shift)
  if (grants.changes.length > 0) {
    const { identities } = context
    const holderOf = ({ teamId, userId }: Grant) =>
      identities.team(teamId ?? 0)?.name ?? identities.user(userId ?? 0)?.username ?? ''
    const names = listed(seenGrants(context, carry).map(holderOf))
    const facts = { cidr, count: grants.changes.length, names }
    if (!grants.follows)
      context.warn({ code: shrinks ? 'grants-stay-wider' : 'grants-stay-behind', ...facts })
    else if (takesInOthers) context.warn({ code: 'grants-widened', ...facts })
  }
  const count = shrinks ? 0 : countTokensOn(context, shifts)
  if (count > 0) context.warn({ code: 'tokens-stay-behind', cidr, count })
}

/** A token is never widened: whoever has its secret was trusted with the old CIDR only. */
function countTokensOn(context: CommandContext, shifts: readonly Shift[]): number {
  const byScope = oncePerCommand(context, 'narrowed tokens', () => {
    const ids = new Map<string, number[]>()
    for (const { id, narrowing } of context.identities.narrowedTokens(context.timeMs))
      for (const scope of narrowing?.scopes ?? []) valueAt(ids, scopeKey(scope), []).push(id)
    return ids
  })
  const idsOn = (network: Network) => byScope.get(scopeKey(scopeOfNetwork(network))) ?? []
  const keeping = new Set([...new Set(shifts.map(({ to }) => to))].flatMap(idsOn))
  return new Set(shifts.flatMap(({ from }) => idsOn(from)).filter(id => !keeping.has(id))).size
}
