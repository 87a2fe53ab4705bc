// Takes what a confined caller may not see out of refusals. The ledger words them the same for everybody.
import {
  type Cidr,
  type ClaimHolder,
  formatCidr,
  networkRange,
  parseCidr,
  type Refusal,
} from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import type { Visibility } from './visibility.js'

/** Stands for whatever is in the way and may not be named. No entity has the id 0. */
const SOMETHING: ClaimHolder = { kind: 'allocation', id: 0, hostname: null, until: null }
const SOMEBODY = 'outside your scope'

/**
 * @param isPast the refusal was stored. Then what is gone counts as hidden; in a new refusal, the refused transaction
 * itself had made it.
 */
export function refusalSeenBy(visibility: Visibility, refusal: Refusal, isPast = true): Refusal {
  if (refusal.code === 'step-refused')
    return { ...refusal, refusal: refusalSeenBy(visibility, refusal.refusal, isPast) }
  const { whole } = visibility
  const hidesNetwork = (id: number, ifGone = isPast) => {
    const network = whole.network(id)
    return network === null ? ifGone : !network.isOutside && !visibility.showsNetwork(network)
  }
  const hides = (content: Parameters<Visibility['showsContent']>[0] | null, ifGone = isPast) =>
    content === null ? ifGone : !visibility.showsContent(content)
  const hidesHolder = ({ kind, id }: ClaimHolder) =>
    kind === 'gateway'
      ? hidesNetwork(id)
      : hides(kind === 'reservation' ? whole.reservation(id) : whole.allocation(id))
  const takenIf = (isHidden: boolean, cidr: string): Refusal =>
    isHidden ? { code: 'range-taken', cidr, taken: 'a part of it', holder: SOMETHING } : refusal
  switch (refusal.code) {
    case 'address-taken':
      return hidesHolder(refusal.holder) ? { ...refusal, holder: SOMETHING } : refusal
    case 'range-taken':
    case 'place-taken':
    case 'left-outside':
      return takenIf(hidesHolder(refusal.holder), refusal.cidr)
    case 'gateway-in-the-way':
    case 'network-in-the-way':
      return takenIf(hidesNetwork(refusal.networkId), refusal.cidr)
    case 'claim-in-the-way':
      return takenIf(hides(whole.allocation(refusal.allocationId)), refusal.cidr)
    case 'reservation-in-the-way':
      return takenIf(hides(whole.reservation(refusal.reservationId)), refusal.cidr)
    case 'reservation-covered':
      return takenIf(hides(whole.reservation(refusal.coveringId)), 'This')
    case 'range-in-the-way':
      return takenIf(hides(whole.plan.range(refusal.rangeId)), refusal.what)
    case 'no-space':
    case 'address-not-usable':
    case 'address-outside-network':
    case 'network-has-pool':
      return hidesNetwork(refusal.networkId, false) ? noNetwork(refusal.networkId) : refusal
    case 'address-in-child':
      return hidesNetwork(refusal.childId, false) ? noNetwork(refusal.childId) : refusal
    case 'network-exists':
    case 'subnet-exists':
    case 'network-in-use':
    case 'network-fixed':
      return hidesNetwork(refusal.id, false) ? noNetwork(refusal.id) : refusal
    case 'region-reserved':
      return hidesNetwork(refusal.id, false) ? { ...refusal, name: SOMEBODY } : refusal
    case 'number-taken': {
      const { holderPoolId, ...rest } = refusal
      if (holderPoolId !== undefined)
        return visibility.showsPool(holderPoolId) ? refusal : { ...rest, holder: SOMEBODY }
      const claim = whole.number(Number(/^number (\d+) /.exec(refusal.holder)?.[1] ?? 0))
      const isHidden = claim === null ? isPast : !visibility.showsPool(claim.poolId)
      return isHidden ? { ...refusal, holder: SOMEBODY } : refusal
    }
    case 'vlan-in-use':
      return vlanUseSeenBy(visibility, refusal)
    case 'holder-taken':
    case 'holder-differs':
      return hidesPlace(visibility, refusal.value)
        ? { ...refusal, value: `something ${SOMEBODY}` }
        : refusal
    case 'mac-has-leases': {
      const isHidden = refusal.leases.split(/,? /).some(ip => hidesPlace(visibility, ip))
      return isHidden ? { ...refusal, leases: `an address ${SOMEBODY}` } : refusal
    }
    case 'hostname-taken': {
      const isHidden = hides(whole.allocation(refusal.allocationId))
      return isHidden ? { ...refusal, allocationId: SOMETHING.id } : refusal
    }
    case 'allocation-rests': {
      const pool = whole.pool(refusal.pool)
      const isHidden = pool === null ? isPast : !visibility.showsNetwork(pool)
      return isHidden ? { ...refusal, pool: SOMEBODY } : refusal
    }
    default:
      return refusal
  }
}

/**
 * For a refusal that names a CIDR, an address or a run without its VRF. If the caller's grants in several VRFs leave
 * that in doubt, it counts as hidden. Other texts, such as the number of a visible pool, are never hidden.
 */
function hidesPlace(visibility: Visibility, text: string): boolean {
  return text.split('-').some(end => {
    const bits = end.includes(':') ? 128 : 32
    const cidr = parseCidr(end.includes('/') ? end : `${end}/${bits}`)
    return !isFailure(cidr) && hidesCidr(visibility, cidr)
  })
}

function hidesCidr(visibility: Visibility, cidr: Cidr): boolean {
  const span = { family: cidr.family, ...networkRange(cidr) }
  const vrfIds = visibility.vrfIds()
  const hiding = vrfIds.filter(id => !visibility.showsSpan(id, span))
  const hasNetworkThere = (vrfId: number): boolean => {
    const { exact, containing } = visibility.whole.surroundings(vrfId, cidr, 0)
    return exact !== null || containing.length > 0
  }
  return hiding.length === vrfIds.length || hiding.some(hasNetworkThere)
}

function vlanUseSeenBy(
  visibility: Visibility,
  refusal: Extract<Refusal, { code: 'vlan-in-use' }>,
): Refusal {
  const pool = visibility.whole.numberPool(refusal.pool)
  const claim = pool && visibility.whole.numberAt(pool.id, Number(refusal.value))
  const users = claim === null ? [] : visibility.whole.plan.networksInVlan(claim)
  const shown = users.filter(network => visibility.showsNetwork(network))
  const cidr = shown[0] === undefined ? `a network ${SOMEBODY}` : formatCidr(shown[0])
  return { ...refusal, cidr, networks: Math.max(shown.length, 1) }
}

function noNetwork(id: number): Refusal {
  return { code: 'network-not-found', id }
}
