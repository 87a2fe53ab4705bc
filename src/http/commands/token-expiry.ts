// Builds the expiry fields of a new API token, in a form that every node of the cluster understands.
import type { App } from '../app.js'

/** Before this command version there is only a TTL, counted from the log entry's time. */
const ABSOLUTE_EXPIRY_VERSION = 7

/** @param expiresMs null: never */
export function tokenExpiry(app: App, expiresMs: number | null) {
  if (expiresMs === null) return { ttlMs: null }
  const ttlMs = Math.ceil(expiresMs - app.nowMs())
  const version = app.service.nodeView.reads.cluster()?.commandVersion ?? 1
  return version < ABSOLUTE_EXPIRY_VERSION ? { ttlMs } : { ttlMs, expiresMs }
}
