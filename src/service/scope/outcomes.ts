// Takes what a confined caller may not see out of outcomes. The ledger words them the same for everybody.
import {
  type ClaimHolder,
  formatCidr,
  type Network,
  type Outcome,
  type Refusal,
  type Result,
} from '../../ledger/index.js'
import type { Sight } from './sight.js'

/** Stands for whatever is in the way and may not be named. No entity has the id 0. */
const SOMETHING: ClaimHolder = { kind: 'allocation', id: 0, hostname: null, until: null }
const SOMEBODY = 'outside your scope'

/** An answer is replayed only while its subject is visible; after that, the subject is not found. */
export function outcomeSeenBy(sight: Sight, outcome: Outcome, isReplay: boolean): Outcome {
  const { revision } = outcome
  if (!outcome.ok) return { ...outcome, refusal: refusalSeenBy(sight, outcome.refusal, isReplay) }
  const refusal = isReplay ? hiddenSubjectOf(sight, outcome.result) : null
  return refusal === null ? outcome : { ok: false, refusal, revision, originalRevision: revision }
}

/**
 * @param isPast the refusal was stored. Then what is gone counts as hidden; in a new refusal, the refused transaction
 * itself had made it.
 */
export function refusalSeenBy(sight: Sight, refusal: Refusal, isPast = true): Refusal {
  if (refusal.code === 'step-refused')
    return { ...refusal, refusal: refusalSeenBy(sight, refusal.refusal, isPast) }
  const { whole } = sight
  const hidesNetwork = (id: number, ifGone = isPast) => {
    const network = whole.network(id)
    return network === null ? ifGone : !network.isOutside && !sight.showsNetwork(network)
  }
  const hides = (content: Parameters<Sight['showsContent']>[0] | null, ifGone = isPast) =>
    content === null ? ifGone : !sight.showsContent(content)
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
    case 'number-taken': {
      const claim = whole.number(Number(/^number (\d+) /.exec(refusal.holder)?.[1] ?? 0))
      const isHidden = claim === null ? isPast : !sight.showsPool(claim.poolId)
      return isHidden ? { ...refusal, holder: SOMEBODY } : refusal
    }
    case 'vlan-in-use':
      return vlanUseSeenBy(sight, refusal)
    default:
      return refusal
  }
}

function vlanUseSeenBy(sight: Sight, refusal: Extract<Refusal, { code: 'vlan-in-use' }>): Refusal {
  const pool = sight.whole.numberPool(refusal.pool)
  const claim = pool && sight.whole.numberAt(pool.id, Number(refusal.value))
  const users = claim === null ? [] : sight.whole.plan.networksInVlan(claim)
  const shown = users.filter(network => sight.showsNetwork(network))
  const cidr = shown[0] === undefined ? `a network ${SOMEBODY}` : formatCidr(shown[0])
  return { ...refusal, cidr, networks: Math.max(shown.length, 1) }
}

function noNetwork(id: number): Refusal {
  return { code: 'network-not-found', id }
}

/** @returns the refusal for the first subject that is hidden; null if none is */
function hiddenSubjectOf(sight: Sight, result: Result): Refusal | null {
  const first = (results: readonly Result[]) =>
    results.map(each => hiddenSubjectOf(sight, each)).find(Boolean) ?? null
  const shows = (network: Network) => sight.showsNetwork(sight.whole.network(network.id) ?? network)
  switch (result.type) {
    case 'transaction':
      return first(result.results)
    case 'bulk':
      return first(result.allocations.map(allocation => ({ type: 'allocation', allocation })))
    case 'vrf':
      return sight.showsVrf(result.vrf.id)
        ? null
        : { code: 'vrf-not-found', vrf: String(result.vrf.id) }
    case 'network':
    case 'pool':
      return shows(result.network) ? null : noNetwork(result.network.id)
    case 'allocation':
    case 'block': {
      const { id } = result.allocation
      const isShown = sight.showsContent(sight.whole.allocation(id) ?? result.allocation)
      return isShown ? null : { code: 'allocation-not-found', id }
    }
    case 'range': {
      const { id } = result.range
      const isShown = sight.showsContent(sight.whole.plan.range(id) ?? result.range)
      return isShown ? null : { code: 'range-not-found', id }
    }
    case 'reservation':
    case 'conversion': {
      const { id } = result.reservation
      const isShown = sight.showsContent(sight.whole.reservation(id) ?? result.reservation)
      return isShown ? null : { code: 'reservation-not-found', id }
    }
    case 'number-pool':
    case 'number':
      return sight.showsPool(result.pool.id)
        ? null
        : { code: 'pool-not-found', kind: 'number', pool: result.pool.name }
    default:
      return null
  }
}
