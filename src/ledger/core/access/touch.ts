// The core of the grant check. A "touch" describes one target that a command uses or changes. The command is allowed
// if, for each touch, a single grant covers all of the touch's places and none of that grant's limits is exceeded.
import { isFailure } from '../../../lib/index.js'
import type { Family } from '../../space/address/family.js'
import { addressBits } from '../../space/address/family.js'
import { type Cidr, networkRange } from '../../space/address/range.js'
import type { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import type { Network } from '../entities.js'
import { type Grant, isAtLeast, type Level, type Scope } from './entities.js'
import { cidrOfScope, type Place, placeOfNetwork, type Span } from './places.js'
import type { Allowance, Rights } from './rights.js'

/** The context of a command whose caller needs a grant check, so that `rights` is not null. */
export type GrantCheckContext = CommandContext & { readonly rights: Rights }

/** One target of a command. Some fields are functions, so that they are computed only for a refusal or a limit. */
export type Touch = {
  readonly places: readonly Place[]
  /** Names the target in a refusal. It must reveal only what the caller sent or may view. */
  readonly what: () => string
  /** The level that this target needs, if it differs from the command's level. */
  readonly level?: Level
  /** The users who created the things being changed, for the `own_only` limit. null stands for no recorded creator. */
  readonly creators?: () => readonly (number | null)[]
  /**
   * The holder name, if the request repeats an earlier one. If `own_only` then refuses it because another user created
   * the target, the refusal is `holder-taken`.
   */
  readonly holder?: string
  /** The size of the requested block, run or network, for the `prefix_length_min` limit. */
  readonly size?: { readonly family: Family; readonly count: bigint }
  /** How many addresses the command adds to the user's total, for the `addresses_max` limit. */
  readonly adds?: () => bigint
  /** The user whose total grows, if that is not the caller. null means that the addresses count for no user. */
  readonly holderId?: number | null
}

/** The targets of a command. A refusal takes the place of a target that is missing or hidden from the caller. */
export type Touches = readonly (Touch | Refused)[] | Refused

/**
 * A network's place, with a cache of the allowances that cover it. `Network` and `Rights` objects are replaced instead
 * of modified, so caches that use them as keys never become stale.
 */
type CachedPlace = Place & { readonly allowanceCache?: WeakMap<Rights, readonly Allowance[]> }
const placeCache = new WeakMap<Network, CachedPlace>()

/** Like `placeOfNetwork`, but cached, because every allocation in a network checks the same place. */
export function knownPlaceOf(network: Network): Place {
  let place = placeCache.get(network)
  if (place === undefined) {
    place = { ...placeOfNetwork(network), allowanceCache: new WeakMap() }
    placeCache.set(network, place)
  }
  return place
}

/** The allowances of any level that cover all of the places. */
function allowancesAt(rights: Rights, places: readonly CachedPlace[]): readonly Allowance[] {
  const cache = places.length === 1 ? places[0]?.allowanceCache : undefined
  let allowances = cache?.get(rights)
  if (allowances === undefined) {
    allowances = rights.allowances('view', ...places)
    cache?.set(rights, allowances)
  }
  return allowances
}

export function refuseTouches(
  context: GrantCheckContext,
  level: Level,
  touches: Touches,
): Refused | null {
  if (isFailure(touches)) return touches
  for (const touch of touches) {
    const refused = isFailure(touch) ? touch : refuseTouch(context, touch.level ?? level, touch)
    if (refused !== null) return refused
  }
  return null
}

/** Passes if any allowance permits the touch. Otherwise, an exceeded limit is reported rather than a missing grant. */
function refuseTouch(context: GrantCheckContext, level: Level, touch: Touch): Refused | null {
  let firstLimitRefusal: Refused | null = null
  for (const { grant, level: granted } of allowancesAt(context.rights, touch.places)) {
    if (!isAtLeast(granted, level)) continue
    const refused = grant && refuseByLimit(context, grant, touch)
    if (refused === null) return null
    firstLimitRefusal ??= refused
  }
  return firstLimitRefusal ?? refuse({ code: 'not-granted', level, what: touch.what() })
}

function refuseByLimit(context: GrantCheckContext, grant: Grant, touch: Touch): Refused | null {
  const { ownOnly, prefixLengthMin, addressesMax } = grant
  const { userId } = context.rights
  const { size, holderId = userId } = touch
  if (ownOnly && touch.creators?.().some(id => id !== userId))
    return touch.holder === undefined
      ? limitRefusal('own_only', true, touch)
      : refuse({ code: 'holder-taken', name: touch.holder, value: touch.what() })
  if (prefixLengthMin !== null && size !== undefined) {
    const largest = blockSize(size.family, prefixLengthMin)
    if (size.count > largest) return limitRefusal('prefix_length_min', prefixLengthMin, touch)
  }
  if (addressesMax === null) return null
  const added = touch.adds?.() ?? 0n
  // Addresses that count for no user would bypass the limit, so a grant with this limit cannot add any.
  const fits =
    added <= 0n ||
    (holderId !== null &&
      addressesCountedFor(context, grant.scope, holderId) + added <= addressesMax)
  return fits ? null : limitRefusal('addresses_max', addressesMax, touch)
}

function limitRefusal(
  limit: 'own_only' | 'addresses_max' | 'prefix_length_min',
  max: number | boolean,
  { what }: Touch,
): Refused {
  return refuse({ code: 'grant-limit', limit, max: String(max), what: what() })
}

/** Caches the parsed CIDR of each scope, because parsing it for every allocation would be too slow. */
const scopeCidrs = new WeakMap<Scope, Cidr | null>()

function addressesCountedFor({ state }: GrantCheckContext, scope: Scope, userId: number): bigint {
  if (!scopeCidrs.has(scope)) scopeCidrs.set(scope, cidrOfScope(scope))
  return state.holdings.of(userId, scope.id, scopeCidrs.get(scope) ?? null)
}

/** The number of addresses in a block, or 1 if the prefix length is too long for the address family. */
export function blockSize(family: Family, prefixLength: number): bigint {
  const bits = addressBits(family) - Math.max(0, Math.trunc(prefixLength))
  return bits > 0 ? 1n << BigInt(bits) : 1n
}

export function spanOf(cidr: Cidr): Span {
  return { family: cidr.family, ...networkRange(cidr) }
}

export function sees({ rights }: Pick<CommandContext, 'rights'>, place: Place): boolean {
  return rights === null || allowancesAt(rights, [place]).length > 0
}

/** A VRF is visible to every caller who has a grant for the VRF or for a CIDR in it. */
export function seesVrf({ rights }: Pick<CommandContext, 'rights'>, id: number): boolean {
  const visible = rights?.visible ?? null
  return visible === null || visible.vrfIds.has(id) || visible.cidrs.has(id)
}
