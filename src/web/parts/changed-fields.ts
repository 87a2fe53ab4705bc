// What a form sends: only what the user changed, so that saving does not revert what others have changed meanwhile.

export function changedFields<Fields extends object>(
  before: Fields,
  after: Fields,
): Partial<Fields> {
  const changed = Object.entries(after).filter(
    ([name, value]) => JSON.stringify(value) !== JSON.stringify(before[name as keyof Fields]),
  )
  return Object.fromEntries(changed) as Partial<Fields>
}

/** Applies the additions and removals that lead from `before` to `after` to a list that may have changed since. */
export function withListChanges(
  current: readonly string[],
  before: readonly string[],
  after: readonly string[],
): string[] {
  const kept = current.filter(item => after.includes(item) || !before.includes(item))
  const added = after.filter(item => !before.includes(item))
  return [...new Set([...kept, ...added])]
}
