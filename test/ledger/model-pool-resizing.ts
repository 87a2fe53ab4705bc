// What the resize of an address pool needs beyond that of any network. Part of the slow reference model that the ledger
// is compared with.
import {
  type Cidr,
  formatCidr,
  type Network,
  networkRange,
  parseCidr,
  type Result,
  reservationText,
} from '../../src/ledger/index.js'
import type { Adopted } from './model-adoption.js'
import { note } from './model-cases.js'
import type { ModelClaims } from './model-claims.js'
import { claimHolder, rangeInTheWay, reserver, textOf } from './model-holders.js'
import { refuse } from './model-refused.js'
import { contains } from './model-space.js'

/** Refuses if a network would enter or leave the pool, or if the new space has a grant. */
export function checkPoolSpace({ space }: ModelClaims, pool: Network, target: Network): void {
  const cidr = formatCidr(target)
  const grows = target.prefixLength < pool.prefixLength
  const changesSide = (one: Network): boolean =>
    grows
      ? liesIn(one, target) && !liesIn(one, pool)
      : one !== pool && liesIn(one, pool) && !liesIn(one, target)
  const other = space.inTreeOrder(pool.vrfId).find(changesSide)
  if (other !== undefined)
    refuse({ code: 'network-in-the-way', cidr, networkId: other.id, network: formatCidr(other) })
  const [scope] = space.grants
    .map(grant => parseCidr(grant.scope.cidr ?? '') as Cidr)
    .filter(one => liesIn(one, target) && !liesIn(one, pool) && formatCidr(one) !== cidr)
    .map(formatCidr)
    .sort()
  if (scope !== undefined) refuse({ code: 'grant-in-the-way', cidr, scope })
}

export function checkNothingAdopted(target: Network, adopted: Adopted): void {
  const taken = { code: 'range-taken', cidr: formatCidr(target) } as const
  for (const claim of adopted.claims)
    refuse({ ...taken, taken: textOf(claim), holder: claimHolder(claim) })
  for (const one of [...adopted.reservations, ...adopted.displaced])
    refuse({ ...taken, taken: reservationText(one), holder: reserver(one) })
  for (const range of adopted.ranges) refuse(rangeInTheWay(taken.cidr, range))
}

/** Resizes the pool, and replaces the grant on its old CIDR if it grows. */
export function withPoolGrants(
  model: ModelClaims,
  pool: Network,
  target: Network,
  resize: () => Result,
): Result {
  const { space, now } = model
  const grows = target.prefixLength < pool.prefixLength
  const grant = space.grants.find(({ scope }) => grows && scope.cidr === formatCidr(pool))
  const goBack = model.save()
  space.grants = space.grants.filter(one => one !== grant)
  try {
    const result = resize()
    if (grant !== undefined && !now.isAdmin) refuse({ code: 'carry-not-permitted', what: 'grants' })
    const scope = grant && { ...grant.scope, cidr: formatCidr(target) }
    if (grant && scope && !space.grants.some(one => one.scope.cidr === scope.cidr)) {
      const made = { id: ++space.lastGrantId, createdMs: now.timeMs, revision: now.revision }
      space.grants = [...space.grants, { ...grant, ...made, scope }]
    }
    note(grows ? 'a pool grew' : 'a pool shrank')
    return result
  } catch (error) {
    goBack()
    throw error
  }
}

function liesIn(inner: Cidr, outer: Cidr): boolean {
  return inner.family === outer.family && contains(networkRange(outer), networkRange(inner))
}
