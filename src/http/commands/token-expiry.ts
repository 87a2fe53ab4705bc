// Builds the expiry fields of a new API token.
import type { App } from '../app.js'

/** @param expiresMs null: never */
export function tokenExpiry(app: App, expiresMs: number | null) {
  if (expiresMs === null) return { ttlMs: null }
  const ttlMs = Math.max(1, Math.ceil(expiresMs - app.nowMs()))
  return { ttlMs, expiresMs }
}
