// Each idempotency key is stored once, and its index finds it. If not, a repeated request could be applied again.
import { KeyIndex } from '../keys/key-index.js'
import type { Database } from '../open.js'
import type { Findings } from './findings.js'

export function checkKeys(db: Database, findings: Findings): void {
  const index = new KeyIndex(db)
  while (index.loadSlice());
  const stored = db.prepare('SELECT 1 FROM idempotency WHERE time_ms = ? AND scope_hash = ?')
  const rows = db.prepare<[], [string, number]>('SELECT scope_hash, time_ms FROM idempotency').raw()
  for (const [key, timeMs] of rows.iterate()) {
    const times = index.timesOf(key)
    if (!times.includes(timeMs))
      findings.add('keys', `The idempotency key ${key} is missing from its index.`)
    if (times.some(otherMs => otherMs < timeMs && stored.get(otherMs, key) !== undefined))
      findings.add('keys', `The idempotency key ${key} is stored twice.`)
  }
}
