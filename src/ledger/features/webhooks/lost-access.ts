// Whether a webhook may still act for its maker.

import type { IdentityView } from '../../core/access/identities.js'
import { type Loss, lossOf } from '../../core/access/lost-access.js'
import { NO_OWNER, REVOKED_TOKEN, type WebhookWithoutSecret } from './entities.js'
import { asksForAlerts } from './filter.js'

/** What a node's options allow. */
export type WebhookPolicy = {
  /** Anybody may watch changes without a token. Then a role asks for no more than that. */
  readonly isOpen: boolean
  /** Webhooks that were made without sign-in go on, though it is now required. */
  readonly servesOwnerless?: boolean
}

/** @returns why it is sent nothing, apart from being switched off */
export function lossOfWebhook(
  identities: IdentityView,
  { userId, narrowing, apiTokenId, filter }: WebhookWithoutSecret,
  { timeMs, isOpen, servesOwnerless }: WebhookPolicy & { readonly timeMs: number },
): Loss | null {
  if (userId === NO_OWNER) return filter === null || isOpen || servesOwnerless ? null : 'right-lost'
  const rights = identities.rightsOf(userId, narrowing)
  // Those of /ipam have no filter, and their events are not scoped.
  const right = filter === null ? 'update' : isOpen && !rights.isConfined ? 'read' : 'manage'
  const isRevoked = apiTokenId === REVOKED_TOKEN
  const loss = lossOf(identities.user(userId), { timeMs, isRevoked, needs: { right, of: rights } })
  const lacksAdmin = asksForAlerts(filter?.actions ?? []) && !rights.permits('admin')
  return loss ?? (lacksAdmin ? 'right-lost' : null)
}
