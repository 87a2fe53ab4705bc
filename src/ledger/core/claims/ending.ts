// Decides whether something may end. A command ends only what it names, so whatever ends something states its cause.
// A rule asks `checkMayEnd` before it writes. The functions that write an ending call `requireMayEnd`, so a rule that
// did not ask fails instead of freeing an address that is in use.

import { assert } from '../../../lib/index.js'
import { ENDING_VERSION } from '../../declarations/command-versions.js'
import { isoTime } from '../../declarations/iso-time.js'
import type { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import { DHCP_HOLDER_PREFIX, isDhcpLease, isImportedLease } from '../dhcp/leases.js'
import type { DhcpPromise } from '../dhcp/promises.js'
import type { Allocation, NumberPool } from '../entities.js'
import { claimText } from '../history/images.js'
import { holderOf, isHeldByCaller, isUnheld } from './address-holders.js'
import { holdersOf } from './holder.js'
import type { Reservation } from './reservation.js'
import { reservationText } from './reservation-text.js'

export type EndCause =
  /** The request names it, or names its holder. A holder's clean-up names all that it does not keep. */
  | 'named'
  /** The request names it, and states that nobody relies on it any more. */
  | 'forced'
  /** The request deletes its container, and asks for the contents too. */
  | 'with-contents'
  /** Its time has passed. */
  | 'due'
  /** Its address, RT or RD pool is deleted, which by specification includes the pool's allocations. */
  | 'pool-deleted'
  /** The request undoes the change that created it. */
  | 'undone'
  /** The source that owns it no longer lists it. */
  | 'pruned'
  /** The host moves to another address, and its holders move with it. */
  | 'moved'
  /** The reservation becomes the allocation or network that it was made for. */
  | 'converted'
  /** Its DHCP client gave it up, came back to it or went elsewhere, or the caller has declared that client gone. */
  | 'client'
  /** Its network is deleted without the contents. */
  | 'with-network'
  /** The request is about something else, and this is in its way. */
  | 'displaced'

export type Ending =
  | { readonly allocation: Allocation }
  | { readonly hold: Allocation }
  | { readonly reservation: Reservation }
  /** One or more of this pool's numbers. */
  | { readonly numbersOf: NumberPool }
  /** The shares of these holders, while the allocation stays. */
  | { readonly shares: readonly string[]; readonly of: Allocation }
  /** A device's right to a static address that stays allocated. */
  | { readonly promise: DhcpPromise; readonly of: Allocation }
  /** The router's use of this address. */
  | { readonly gateway: string }
  /** What has this address, by getting an expiry that has passed. */
  | { readonly expiring: string }

export type EndingRefusal =
  | {
      readonly code: 'address-has-holders'
      readonly ip: string
      readonly holders: readonly string[]
    }
  | {
      readonly code: 'address-promised'
      readonly ip: string
      readonly mac: string
      readonly until: string
    }
  | { readonly code: 'address-reserved'; readonly ip: string; readonly holder: string }
  | { readonly code: 'address-is-gateway'; readonly ip: string }
  | { readonly code: 'hold-would-end'; readonly ip: string; readonly until: string }
  | { readonly code: 'expiry-has-passed'; readonly ip: string }

/** The caller has asked for the end of whatever there is. */
const UNCONDITIONAL: ReadonlySet<EndCause> = new Set(['forced', 'with-contents', 'undone'])

/** @returns null if it may end, or else a refusal that says who still relies on it */
export function checkMayEnd(
  context: CommandContext,
  ending: Ending,
  cause: EndCause,
): Refused | null {
  if (context.version < ENDING_VERSION || UNCONDITIONAL.has(cause)) return null
  if ('allocation' in ending) return checkAllocation(context, ending.allocation, cause)
  if ('hold' in ending) return checkHold(context, ending.hold, cause)
  if ('reservation' in ending) return checkReservation(context, ending.reservation, cause)
  if ('numbersOf' in ending) return checkNumbers(context, ending.numbersOf, cause)
  if ('shares' in ending) return checkShares(ending.of, ending.shares, cause)
  if ('gateway' in ending) return refuse({ code: 'address-is-gateway', ip: ending.gateway })
  if ('expiring' in ending) return refuse({ code: 'expiry-has-passed', ip: ending.expiring })
  const { mac, untilMs } = ending.promise
  return refuse({
    code: 'address-promised',
    ip: claimText(ending.of),
    mac,
    until: isoTime(untilMs),
  })
}

/** @throws if the rule should have refused */
export function requireMayEnd(context: CommandContext, ending: Ending, cause: EndCause): void {
  const refused = checkMayEnd(context, ending, cause)
  assert(
    refused === null,
    `an ending with the cause ${cause} was not refused with ${refused?.refusal.code}`,
  )
}

function checkAllocation(
  context: CommandContext,
  claim: Allocation,
  cause: EndCause,
): Refused | null {
  const holders = holdersOf(claim)
  const isLease = isDhcpLease(claim) || isImportedLease(claim)
  // Nothing tells which holder of a shared address is asking.
  if (cause === 'named') return holders.length > 1 ? hasHolders(claim, holders) : null
  if (cause === 'pruned' || cause === 'displaced' || (cause === 'client' && isLease))
    return checkShares(claim, holders, cause)
  const mayEnd =
    cause === 'moved' ||
    (cause === 'due' && isDue(context, claim.expiresMs)) ||
    (cause === 'pool-deleted' && claim.kind === 'block')
  return mayEnd
    ? null
    : refuse({ code: 'address-taken', ip: claimText(claim), holder: holderOf(claim) })
}

/** A DHCP client's name only mirrors its lease. What that client was promised stays on hold. */
function checkShares(claim: Allocation, names: readonly string[], cause: EndCause): Refused | null {
  if (cause === 'named' || cause === 'due') return null
  const relying = names.filter(name => !name.startsWith(DHCP_HOLDER_PREFIX))
  return relying.length === 0 ? null : hasHolders(claim, relying)
}

function checkHold(context: CommandContext, held: Allocation, cause: EndCause): Refused | null {
  const isForClient = isDhcpLease(held) || held.details?.promises !== undefined
  const mayEnd =
    isDue(context, held.heldUntilMs) ||
    (cause === 'client' && isForClient) ||
    (cause === 'pool-deleted' && held.kind === 'block')
  if (mayEnd) return null
  return refuse({
    code: 'hold-would-end',
    ip: claimText(held),
    until: isoTime(held.heldUntilMs ?? 0),
  })
}

/** One of nobody's only keeps automatic choice away. Those of a cloud or a source describe their network. */
function checkReservation(
  context: CommandContext,
  reservation: Reservation,
  cause: EndCause,
): Refused | null {
  const { holder, expiresMs, isCloud, sourceId } = reservation
  const mayEnd =
    cause === 'named' ||
    cause === 'pruned' ||
    isUnheld(reservation) ||
    (cause === 'due' && isDue(context, expiresMs)) ||
    (cause === 'converted' && isHeldByCaller(context, reservation)) ||
    (cause === 'with-network' && (isCloud === true || sourceId !== undefined))
  return mayEnd
    ? null
    : refuse({ code: 'address-reserved', ip: reservationText(reservation), holder })
}

function checkNumbers(
  { numbers, version }: CommandContext,
  pool: NumberPool,
  cause: EndCause,
): Refused | null {
  const isRoutePool = pool.kind === 'rt' || pool.kind === 'rd'
  if (cause === 'named' || (cause === 'pool-deleted' && isRoutePool)) return null
  const { allocated } = numbers.figures(pool, version)
  return allocated === 0
    ? null
    : refuse({ code: 'pool-has-numbers', pool: pool.name, numbers: allocated })
}

function hasHolders(claim: Allocation, holders: readonly string[]): Refused {
  return refuse({ code: 'address-has-holders', ip: claimText(claim), holders })
}

function isDue({ timeMs }: CommandContext, endMs: number | null): boolean {
  return endMs !== null && endMs <= timeMs
}
