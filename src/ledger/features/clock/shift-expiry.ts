// Shifts the expiry time of one lease, hold, reservation, API token or share link after a correction of the clock, and
// records that in history.

import { ApiToken } from '../../core/access/identity.js'
import { recordAllocationChange } from '../../core/claims/allocation-history.js'
import { claimExpiryMs } from '../../core/claims/expiry-shift.js'
import { Reservation } from '../../core/claims/reservation.js'
import type { CommandContext } from '../../core/command-context.js'
import { isDhcpLease } from '../../core/dhcp/leases.js'
import type { Allocation } from '../../core/entities.js'
import { TIME_MS_MAX } from '../../declarations/iso-time.js'
import { imageOf } from '../../declarations/record.js'
import { replaceUser } from '../identity/users.js'
import { Share } from '../personal/entities.js'
import type { Expiry } from './entities.js'

/** Does nothing if the entity is gone. */
export function shiftExpiry(context: CommandContext, { kind, id }: Expiry, byMs: number): void {
  const { rows, identities, revision } = context
  const shift = (endMs: number) => Math.max(0, Math.min(TIME_MS_MAX, endMs + byMs))
  const shiftOrNull = (endMs: number | null) => (endMs === null ? null : shift(endMs))
  switch (kind) {
    case 'claim':
      moveClaim(context, rows.allocation(id), shiftOrNull)
      return
    case 'reservation': {
      const before = rows.reservation(id)
      if (before?.status !== 'active') return
      const after = { ...before, expiresMs: shiftOrNull(before.expiresMs), revision }
      rows.updateReservation(after)
      const images = [imageOf(Reservation, before), imageOf(Reservation, after)] as const
      context.record('reservation.renewed', 'reservation', id, ...images)
      return
    }
    case 'api-token': {
      const before = identities.apiToken(id)
      if (before === null) return
      const [expiresMs, createdMs] = [shiftOrNull(before.expiresMs), shift(before.createdMs)]
      const after = { ...before, expiresMs, createdMs, revision }
      identities.saveApiToken(after)
      const images = [imageOf(ApiToken, before), imageOf(ApiToken, after)] as const
      context.record('api-token.renewed', 'api-token', id, ...images)
      return
    }
    case 'user': {
      const before = identities.user(id)
      if (before === null || before.tokensUntilMs === null) return
      const after = { ...before, tokensUntilMs: shift(before.tokensUntilMs), revision }
      replaceUser(context, 'user.updated', before, after)
      return
    }
    case 'share': {
      const before = rows.personal.shares.byKey(id)
      if (before === null) return
      const [expiresMs, createdMs] = [shift(before.expiresMs), shift(before.createdMs)]
      const after = { ...before, expiresMs, createdMs, revision }
      rows.personal.shares.save(after)
      context.record('share.renewed', 'share', id, imageOf(Share, before), imageOf(Share, after))
    }
  }
}

function moveClaim(
  context: CommandContext,
  before: Allocation | null,
  shift: (endMs: number | null) => number | null,
): void {
  if (before === null || claimExpiryMs(before) === null) return
  const { revision } = context
  const isLive = before.status === 'allocated'
  // History does not show the expiry of a DHCP lease.
  if (isLive && isDhcpLease(before)) {
    context.rows.updateAllocation({ ...before, expiresMs: shift(before.expiresMs) })
    return
  }
  const after = isLive
    ? { ...before, expiresMs: shift(before.expiresMs), revision }
    : { ...before, heldUntilMs: shift(before.heldUntilMs), revision }
  context.rows.updateAllocation(after)
  recordAllocationChange(
    context,
    isLive ? 'allocation.renewed' : 'allocation.updated',
    before,
    after,
  )
}
