// What the resize of an address pool needs beyond that of any network. Part of the slow reference model that the ledger
// is compared with.
import {
  type Cidr,
  formatCidr,
  type Network,
  networkRange,
  parseCidr,
  type Result,
} from '../../src/ledger/index.js'
import type { Adopted } from './model-adoption.js'
import { note } from './model-cases.js'
import type { ModelClaims } from './model-claims.js'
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
  if (space.inTreeOrder(pool.vrfId).some(changesSide)) refuse('network-in-the-way')
  const isGranted = space.grants
    .map(grant => parseCidr(grant.scope.cidr ?? '') as Cidr)
    .some(one => liesIn(one, target) && !liesIn(one, pool) && formatCidr(one) !== cidr)
  if (isGranted) refuse('grant-in-the-way')
}

export function checkNothingAdopted({ claims, reservations, displaced, ranges }: Adopted): void {
  if ([claims, reservations, displaced, ranges].some(list => list.length > 0)) refuse('range-taken')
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
  space.grants = space.grants.filter(one => one !== grant)
  const result = resize()
  if (grant !== undefined && !now.isAdmin) refuse('carry-not-permitted')
  const scope = grant && { ...grant.scope, cidr: formatCidr(target) }
  if (grant && scope && !space.grants.some(one => one.scope.cidr === scope.cidr)) {
    const made = { id: ++space.lastGrantId, createdMs: now.timeMs, revision: now.revision }
    space.grants = [...space.grants, { ...grant, ...made, scope }]
  }
  note(grows ? 'a pool grew' : 'a pool shrank')
  return result
}

function liesIn(inner: Cidr, outer: Cidr): boolean {
  return inner.family === outer.family && contains(networkRange(outer), networkRange(inner))
}
