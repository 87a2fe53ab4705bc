import type { AuditEntry } from '../api/types'

/** Consecutive entries with the same user and action, shown as one line. */
export type ChangeGroup = { readonly last: AuditEntry; readonly count: number }

/** @param changes newest first */
export function groupChanges(changes: readonly AuditEntry[]): ChangeGroup[] {
  const groups: ChangeGroup[] = []
  for (const change of changes) {
    const before = groups.at(-1)
    if (before?.last.user === change.user && before.last.action === change.action)
      groups[groups.length - 1] = { last: before.last, count: before.count + 1 }
    else groups.push({ last: change, count: 1 })
  }
  return groups
}
