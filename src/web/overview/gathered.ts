import type { AuditEntry } from '../api/types'

/** Consecutive entries with the same user and action, shown as one line. */
export type Deed = { readonly last: AuditEntry; readonly count: number }

/** @param changes newest first */
export function gathered(changes: readonly AuditEntry[]): Deed[] {
  const deeds: Deed[] = []
  for (const change of changes) {
    const before = deeds.at(-1)
    if (before?.last.user === change.user && before.last.action === change.action)
      deeds[deeds.length - 1] = { last: before.last, count: before.count + 1 }
    else deeds.push({ last: change, count: 1 })
  }
  return deeds
}
