// Builds the refusals that say who holds an address. Part of the slow reference model that the ledger is compared with.
import {
  type Allocation,
  type Cidr,
  type ClaimHolder,
  formatAddress,
  formatCidr,
  type Network,
  type Range,
  type Refusal,
  type Reservation,
} from '../../src/ledger/index.js'
import { promised } from './model-promises.js'
import type { Now } from './model-refused.js'
import { type Cell, isLive } from './model-space.js'

const iso = (timeMs: number | null) => (timeMs === null ? null : new Date(timeMs).toISOString())

/**
 * Whether the caller holds the reservation: by user id, or by actor name if neither side has a user id.
 * @param now the context of the command being applied, which includes its caller
 */
export function isHolder(now: Now, { holder, holderId }: Reservation): boolean {
  if (holderId === null && now.userId === null) return holder === now.actor
  return holderId === now.userId
}

/** The refusal for a taken address. A `Cell` is the model's state of one address. */
export function takenAt(
  now: Now,
  network: Network,
  { claim, reservation }: Cell,
  ip: string,
): Refusal {
  if (reservation !== null) return takenByReservation(reservation, ip)
  const holder = claim === null ? gatewayHolder(network) : claimHolder(claim)
  const [promise] = claim === null || isLive(claim) ? [] : promised(now, claim)
  return { code: 'address-taken', ip, holder: { ...holder, ...(promise && { mac: promise.mac }) } }
}

export function takenByReservation(reservation: Reservation, ip: string): Refusal {
  return { code: 'address-taken', ip, holder: reserver(reservation) }
}

export function gatewayHolder({ id }: Network): ClaimHolder {
  return { kind: 'gateway', id, hostname: null, until: null }
}

export function claimHolder(claim: Allocation): ClaimHolder {
  const { id, hostname, expiresMs, heldUntilMs } = claim
  const live = isLive(claim)
  const until = iso(live ? expiresMs : heldUntilMs)
  return { kind: live ? 'allocation' : 'hold', id, hostname, until }
}

/** Describes a reservation as the holder of an address. */
export function reserver({ id, holder, expiresMs }: Reservation): ClaimHolder {
  return { kind: 'reservation', id, hostname: holder, until: iso(expiresMs) }
}

/** The refusal a holder gets for their own reserved address when it lies inside another reservation, of a CIDR. */
export function coveredBy({ id }: Reservation, covering: Reservation): Refusal {
  return { code: 'reservation-covered', id, coveringId: covering.id, cidr: formatCidr(covering) }
}

/** The refusal for a network that cannot have the claim in it. */
export function inTheWay(cidr: Cidr, claim: Allocation): Refusal {
  const obstacle = { allocationId: claim.id, claim: textOf(claim) }
  return { code: 'claim-in-the-way', cidr: formatCidr(cidr), ...obstacle }
}

export function aboutRange(range: Range) {
  return { rangeId: range.id, range: endsText(range), name: range.name }
}

export function rangeInTheWay(what: string, range: Range): Refusal {
  return { code: 'range-in-the-way', what, ...aboutRange(range) }
}

export function endsText({
  family,
  first,
  last,
}: Pick<Range, 'family' | 'first' | 'last'>): string {
  return `${formatAddress(family, first)}-${formatAddress(family, last)}`
}

export function textOf(claim: Allocation): string {
  const first = formatAddress(claim.family, claim.first)
  if (claim.prefixLength !== null) return `${first}/${claim.prefixLength}`
  return claim.kind === 'run' ? endsText(claim) : first
}
