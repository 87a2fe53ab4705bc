// Takes what a confined caller may not see out of refusals. The ledger words them the same for everybody.
import { type ClaimHolder, formatCidr, type Refusal } from '../../ledger/index.js'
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
    default:
      return refusal
  }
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
