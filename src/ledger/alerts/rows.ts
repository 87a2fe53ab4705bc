// The storage interface for alerts.
import type { Alert } from './nouns.js'

export interface AlertRows {
  /** Open ones about the network itself or, with an allocation, about that, in id order. */
  openAlertsAbout(
    subject: { readonly networkId: number } | { readonly allocationId: number },
  ): Alert[]
  /** Resolved ones with resolvedMs < beforeMs in (resolvedMs, id) order, at most `limit`, are deleted. Returns how many. */
  forgetAlerts(beforeMs: number, limit: number): number
}
