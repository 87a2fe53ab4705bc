// What a filter by tag selects. A pattern matches only the identical tag, so `ssh` does not select `ssh=no`. The
// pattern `ssh=*` matches `ssh` with any value or none.

const ANY_VALUE = '=*'

/** The part of a tag or pattern before its first `=`. */
export function tagKeyOf(tag: string): string {
  const end = tag.indexOf('=')
  return end < 0 ? tag : tag.slice(0, end)
}

/** The pattern that matches every tag with this key. */
export function anyValuePattern(key: string): string {
  return `${key}${ANY_VALUE}`
}

/** @returns the key of a pattern such as `ssh=*`, or null if the pattern names one tag */
export function anyValueKeyOf(pattern: string): string | null {
  const key = tagKeyOf(pattern)
  return pattern === anyValuePattern(key) ? key : null
}

/** Both texts must be in the same Unicode normalization form. */
export function matchesTagPattern(tag: string, pattern: string): boolean {
  return tag === pattern || anyValueKeyOf(pattern) === tagKeyOf(tag)
}
