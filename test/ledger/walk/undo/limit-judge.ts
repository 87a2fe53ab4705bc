// A caller who depends on grants causes no change that direct commands could not have made. `ScopeJudge` checks where
// a change lies, and this judge checks what it contains. It shares no code with the ledger's checks, and knows nothing
// of commands.
import {
  type Allocation,
  type Change,
  type Image,
  networkRange,
  type Reservation,
} from '../../../../src/ledger/index.js'
import type { Reads } from '../../../../src/store/index.js'
import { ALL } from '../plan-checks.js'
import {
  type Caller,
  covers,
  endsOf,
  type LimitedTerm,
  type Spot,
  spotOf,
  termsAt,
} from '../scope-judge.js'
import { type Effect, effectsOf, fieldsOf, ifInUse, sourcesOf } from './effects.js'

/** An allocation, hold or reservation, which counts towards `addresses_max`. */
type Counted = {
  readonly key: string
  /** The key without the VRF. */
  readonly name: string
  readonly userId: number | null
  readonly networkId: number | null
  readonly size: bigint
  readonly spot: Spot
  /** Its network, or its own addresses if it has none. */
  readonly place: Spot
}

const WIRE_FIELD = 'dhcp_shares_wire_with'

export class LimitJudge {
  /** What the last step did. */
  events: string[] = []
  /** The user who ended each object that is no longer in use. */
  readonly #enders = new Map<string, number | undefined>()

  constructor(private readonly reads: Reads) {}

  /** Call before the step. @returns what to call after it, which throws if the step went too far */
  watch(caller: Caller | null): (changes: readonly Change[]) => void {
    const hasQuota = caller?.terms.some(({ addressesMax }) => addressesMax !== null)
    const counted = hasQuota ? countedIn(this.reads) : null
    return changes => {
      this.events = []
      if (caller !== null)
        for (const effect of effectsOf(changes)) this.#judge(caller, effect, changes)
      if (caller !== null && counted !== null && changes.length > 0)
        this.#checkQuota(caller, counted, changes)
      for (const { entity, entityId, before, after, origin } of changes)
        if (ifInUse(before) !== null && ifInUse(after) === null)
          this.#enders.set(`${entity} ${entityId}`, origin.userId)
    }
  }

  #judge(caller: Caller, effect: Effect, changes: readonly Change[]): void {
    const { entity, entityId, action, before, after } = effect
    if (after === null || !/^(network|allocation|reservation)$/.test(entity)) return
    const sources = sourcesOf(effect, changes)
    const key = `${entity} ${entityId}`
    const isBack = before === null && this.#enders.has(key)
    if (isBack)
      this.events.push(`a member brought back ${entity === 'allocation' ? 'an' : 'a'} ${entity}`)
    // Members can undo their own releases. The manual excepts only Ansible settings and host names from that.
    const isOwnRelease = isBack && entity !== 'network' && this.#enders.get(key) === caller.id
    const fault =
      entity === 'network'
        ? this.#networkFault(caller, after, sources)
        : (this.#settingFault(caller, after, sources) ??
          (isOwnRelease ? null : this.#addressFault(caller, effect, sources)))
    if (fault !== null)
      throw new Error(`${action} gave the caller ${fault}\n  ${JSON.stringify(after)}`)
  }

  #networkFault(caller: Caller, image: Image, sources: readonly Image[]): string | null {
    const vrf = Number(image.vrf_id)
    const spot = { vrf, text: String(image.cidr) }
    const nearby = sources.filter(old => old.vrf_id === vrf)
    const wasAsLarge = nearby.some(old => sizeOf(String(old.cidr)) >= sizeOf(spot.text))
    if (!wasAsLarge && !termsAt(caller, 'manage', spot).some(term => allowsSize(term, spot.text)))
      return 'a network beyond prefix_length_min'
    const vlan = this.reads.number(Number(image.vlan_claim_id ?? 0))
    const isLinked = vlan?.status === 'allocated' && vlan.value === image.vlan_id
    const isNewLink = isLinked && !sources.some(old => old.vlan_claim_id === vlan.id)
    if (isNewLink && termsAt(caller, 'view', { pool: vlan.poolId }).length === 0)
      return 'a link to a VLAN in a hidden pool'
    // Only the IPv4 networks of the default VRF can have a DHCP scope.
    if (vrf !== 1 || endsOf(spot.text).family !== 4) return null
    const known = nearby.flatMap(sharedPlacesOf)
    const isForeign = (text: string): boolean =>
      !known.includes(text) && termsAt(caller, 'manage', { vrf, text }).length === 0
    return sharedPlacesOf(image).some(isForeign) ? "a segment shared with another's network" : null
  }

  #addressFault(caller: Caller, effect: Effect, sources: readonly Image[]): string | null {
    const { entity, entityId, after } = effect
    const { reads } = this
    const claim = entity === 'allocation' ? reads.allocation(entityId) : reads.reservation(entityId)
    if (claim !== null && sources.length === 0) {
      const { spot, place } = countedOf(reads, claim)
      const text = 'text' in spot ? spot.text : ''
      const isAllowed = termsAt(caller, 'allocate', place).some(term => allowsSize(term, text))
      if (!isAllowed) return 'addresses beyond prefix_length_min'
    }
    const insideId = fieldsOf(after).nat_inside
    if (sources.some(old => fieldsOf(old).nat_inside === insideId)) return null
    const inside = typeof insideId === 'number' ? reads.allocation(insideId) : null
    const isHidden =
      inside !== null && termsAt(caller, 'view', countedOf(reads, inside).place).length === 0
    return isHidden ? 'a NAT link to a hidden address' : null
  }

  #settingFault({ isManager }: Caller, image: Image, sources: readonly Image[]): string | null {
    const definitions = this.reads.rows.customFields.all()
    const isForbidden = ([name, value]: [string, unknown]): boolean =>
      name.startsWith('ansible_') &&
      !sources.some(old => fieldsOf(old)[name] === value) &&
      !definitions.some(({ entityType, fieldName }) => entityType === 'ip' && fieldName === name)
    const hasSetting = !isManager && Object.entries(fieldsOf(image)).some(isForbidden)
    return hasSetting ? 'an Ansible setting that is not defined' : null
  }

  /** A user's total may be above the limit, because others add to it too, but the caller must not raise it there. */
  #checkQuota(caller: Caller, before: readonly Counted[], changes: readonly Change[]): void {
    const after = countedIn(this.reads)
    const known = new Set(before.map(({ key }) => key))
    // A hold disappears and returns with its network, and has no change of its own.
    const networksBack = changes
      .filter(change => change.entity === 'network' && ifInUse(change.before) === null)
      .map(({ entityId }) => entityId)
    for (const { key, name, userId, networkId, place } of after) {
      const terms = termsAt(caller, 'allocate', place)
      // The manual excepts what others get back when the caller undoes her own deletion.
      const isInOwnDeletion =
        networksBack.some(id => id === networkId) &&
        this.#enders.get(`network ${networkId}`) === caller.id
      const isGivenBack =
        userId !== caller.id && (this.#enders.get(name) === caller.id || isInOwnDeletion)
      // A former gateway belongs to nobody, and anybody may allocate it by its address.
      const [, reservationId = 0] = /^reservation (\d+)/.exec(key) ?? []
      const isFormerGateway = this.reads.reservation(Number(reservationId))?.isFormerGateway
      if (known.has(key) || terms.length === 0 || isGivenBack || isFormerGateway) continue
      const hasRoom = (term: LimitedTerm): boolean => {
        const { scope, addressesMax } = term
        // What another grant may have allowed in the same entry is not held against this one.
        const isUnderThis = (one: Counted): boolean =>
          one.key === key ||
          known.has(one.key) ||
          termsAt(caller, 'allocate', one.place).length === 1
        const totalOf = (all: readonly Counted[]): bigint =>
          all
            .filter(one => one.userId === userId && covers(scope, one.spot) && isUnderThis(one))
            .reduce((sum, { size }) => sum + size, 0n)
        if (addressesMax === null || totalOf(after) <= totalOf(before)) return true
        // Addresses that count for nobody would be a way around the limit.
        return userId !== null && totalOf(after) <= addressesMax
      }
      if (!terms.some(hasRoom)) throw new Error(`the caller went beyond addresses_max\n  ${key}`)
    }
  }
}

function countedIn(reads: Reads): Counted[] {
  const page = { afterId: 0, limit: ALL }
  const claims = reads
    .allocationPage({ networkId: null, ended: true }, page)
    .filter(({ status, heldUntilMs }) => status === 'allocated' || heldUntilMs !== null)
    .filter(({ networkId }) => reads.network(networkId) !== null)
  // What a scan has discovered is no request for an address.
  const reservations = reads.activeReservations(page).filter(({ discovered }) => !discovered)
  return [...claims, ...reservations].map(one => countedOf(reads, one))
}

function countedOf(reads: Reads, claim: Allocation | Reservation): Counted {
  const isReservation = 'holderId' in claim
  const ends = isReservation ? { ...claim, ...networkRange(claim) } : claim
  const network = reads.network(claim.networkId ?? 0)
  const name = `${isReservation ? 'reservation' : 'allocation'} ${claim.id}`
  return {
    key: `${name} in VRF ${claim.vrfId}`,
    networkId: claim.networkId,
    name,
    userId: (isReservation ? claim.holderId : claim.creatorId) ?? null,
    size: ends.last - ends.first + 1n,
    spot: spotOf(ends, null),
    place: spotOf(ends, network),
  }
}

function sizeOf(text: string): bigint {
  const { first, last } = endsOf(text)
  return last - first + 1n
}

function allowsSize({ prefixLengthMin }: LimitedTerm, text: string): boolean {
  const bits = endsOf(text).family === 4 ? 32 : 128
  return sizeOf(text) <= 2n ** BigInt(Math.max(0, bits - (prefixLengthMin ?? 0)))
}

/** The places that its scope names, and those in the custom field from which a cutover makes a scope. */
function sharedPlacesOf(image: Image): string[] {
  const lists = [image[WIRE_FIELD], fieldsOf(image)[WIRE_FIELD]]
  const places = lists.join(' ').match(/\d+(\.\d+){3}(\/\d+)?/g) ?? []
  return places.map(text => (text.includes('/') ? text : `${text}/32`))
}
