// Warns of a renewal that shortens an allocation's life, although people renew in order to extend it.

import { RENEWAL_WARNING_VERSION } from '../../declarations/command-versions.js'
import { isoTime } from '../../declarations/iso-time.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation } from '../entities.js'
import { claimText } from '../history/images.js'

/** `until` is the new expiry. */
export type ExpiryWarning =
  | { readonly code: 'expiry-added'; readonly ip: string; readonly until: string }
  | { readonly code: 'expiry-brought-forward'; readonly ip: string; readonly until: string }

/** Clients send a date as a lifetime, so requesting the same date twice gives two slightly different expiries. */
const TOLERANCE_MS = 60_000

export function warnOfEarlierExpiry(
  context: CommandContext,
  before: Allocation,
  { expiresMs }: Allocation,
): void {
  if (context.version < RENEWAL_WARNING_VERSION || context.isUndo || expiresMs === null) return
  if (before.expiresMs !== null && expiresMs >= before.expiresMs - TOLERANCE_MS) return
  const code = before.expiresMs === null ? 'expiry-added' : 'expiry-brought-forward'
  context.warn({ code, ip: claimText(before), until: isoTime(expiresMs) })
}
