// Builds the expiry fields of a new API token for the cluster's command version.
import type { App } from '../app.js'

/** Before this command version there is only a TTL, counted from the log entry's time. */
const EXACT_END_VERSION = 7

/** @param expiresMs null: never */
export function tokenExpiry(app: App, expiresMs: number | null) {
  if (expiresMs === null) return { ttlMs: null }
  const ttlMs = Math.ceil(expiresMs - app.nowMs())
  const version = app.store.reads.cluster()?.commandVersion ?? 1
  return version < EXACT_END_VERSION ? { ttlMs } : { ttlMs, expiresMs }
}
