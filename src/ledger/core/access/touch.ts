// What a step touches, and whether one of the caller's grants allows all of it within its limits.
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

/** The context of a caller who depends on grants. */
export type Guarded = CommandContext & { readonly rights: Rights }

/** Functions are called only if a refusal or a limit needs them. */
export type Touch = {
  readonly places: readonly Place[]
  /** For the refusal: only what the caller typed or may see. */
  readonly what: () => string
  /** If it is not the command's. */
  readonly level?: Level
  /** Who created what changes; null is nobody. */
  readonly creators?: () => readonly (number | null)[]
  /** The holder that asks for what is there already. If that is another user's, `what` is refused as taken. */
  readonly holder?: string
  /** The addresses of the block, run or network that is asked for. */
  readonly size?: { readonly family: Family; readonly count: bigint }
  /** How many more addresses the holder has afterwards. */
  readonly adds?: () => bigint
  /** If it is not the caller; null is nobody. */
  readonly holderId?: number | null
}

/** Each touch needs one grant. A refusal is that of a target which is missing or hidden. */
export type Touches = readonly (Touch | Refused)[] | Refused

/** A network's place, with the allowances that were found for it. Both keys are replaced when they change. */
type KnownPlace = Place & { readonly found?: WeakMap<Rights, readonly Allowance[]> }
const knownPlaces = new WeakMap<Network, KnownPlace>()

/** Like `placeOfNetwork`, for a network that is asked about with every allocation. */
export function knownPlaceOf(network: Network): Place {
  let place = knownPlaces.get(network)
  if (place === undefined) {
    place = { ...placeOfNetwork(network), found: new WeakMap() }
    knownPlaces.set(network, place)
  }
  return place
}

/** Of any level. */
function allowancesAt(rights: Rights, places: readonly KnownPlace[]): readonly Allowance[] {
  const found = places.length === 1 ? places[0]?.found : undefined
  let allowances = found?.get(rights)
  if (allowances === undefined) {
    allowances = rights.allowances('view', ...places)
    found?.set(rights, allowances)
  }
  return allowances
}

export function refuseTouches(context: Guarded, level: Level, touches: Touches): Refused | null {
  if (isFailure(touches)) return touches
  for (const touch of touches) {
    const refused = isFailure(touch) ? touch : refuseTouch(context, touch.level ?? level, touch)
    if (refused !== null) return refused
  }
  return null
}

function refuseTouch(context: Guarded, level: Level, touch: Touch): Refused | null {
  let nearest: Refused | null = null
  for (const { grant, level: granted } of allowancesAt(context.rights, touch.places)) {
    if (!isAtLeast(granted, level)) continue
    const refused = grant && refuseByLimit(context, grant, touch)
    if (refused === null) return null
    nearest ??= refused
  }
  return nearest ?? refuse({ code: 'not-granted', level, what: touch.what() })
}

function refuseByLimit(context: Guarded, grant: Grant, touch: Touch): Refused | null {
  const { ownOnly, prefixLengthMin, addressesMax } = grant
  const { userId } = context.rights
  const { size, holderId = userId } = touch
  if (ownOnly && touch.creators?.().some(id => id !== userId))
    return touch.holder === undefined
      ? limited('own_only', true, touch)
      : refuse({ code: 'holder-taken', name: touch.holder, value: touch.what() })
  if (prefixLengthMin !== null && size !== undefined) {
    const largest = blockSize(size.family, prefixLengthMin)
    if (size.count > largest) return limited('prefix_length_min', prefixLengthMin, touch)
  }
  if (addressesMax === null) return null
  const added = touch.adds?.() ?? 0n
  // What is given to nobody would count nowhere.
  const fits =
    added <= 0n ||
    (holderId !== null && heldIn(context, grant.scope, holderId) + added <= addressesMax)
  return fits ? null : limited('addresses_max', addressesMax, touch)
}

function limited(
  limit: 'own_only' | 'addresses_max' | 'prefix_length_min',
  max: number | boolean,
  { what }: Touch,
): Refused {
  return refuse({ code: 'grant-limit', limit, max: String(max), what: what() })
}

/** Parsing is too slow to do for every allocation. */
const scopeCidrs = new WeakMap<Scope, Cidr | null>()

function heldIn({ state }: Guarded, scope: Scope, userId: number): bigint {
  if (!scopeCidrs.has(scope)) scopeCidrs.set(scope, cidrOfScope(scope))
  return state.holdings.of(userId, scope.id, scopeCidrs.get(scope) ?? null)
}

/** One address for a length that the family does not have. */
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

/** A VRF is known to whoever has a scope in it. */
export function seesVrf({ rights }: Pick<CommandContext, 'rights'>, id: number): boolean {
  const visible = rights?.visible ?? null
  return visible === null || visible.vrfIds.has(id) || visible.cidrs.has(id)
}
