// The storage interface for alerts.
import type { Alert } from './entities.js'

export interface AlertRows {
  /** Open alerts about the network itself or about the allocation, in id order. */
  openAlertsAbout(
    subject: { readonly networkId: number } | { readonly allocationId: number },
  ): Alert[]
  /** Deletes up to `limit` alerts resolved before `beforeMs`, in (resolvedMs, id) order. Returns the count. */
  forgetAlerts(beforeMs: number, limit: number): number
}
