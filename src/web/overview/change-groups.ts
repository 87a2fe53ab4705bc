import type { AuditEntry } from '../api/types'

/** Consecutive entries with the same user and action, shown as one line. `last` is the newest of them. */
export type ChangeGroup = { readonly last: AuditEntry; readonly count: number }

/** @param changes newest first */
export function groupChanges(changes: readonly AuditEntry[]): ChangeGroup[] {
  const groups: ChangeGroup[] = []
  for (const change of changes) {
    const currentGroup = groups.at(-1)
    if (currentGroup?.last.user === change.user && currentGroup.last.action === change.action)
      groups[groups.length - 1] = { last: currentGroup.last, count: currentGroup.count + 1 }
    else groups.push({ last: change, count: 1 })
  }
  return groups
}
