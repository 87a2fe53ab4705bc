// Stands in for tcompare, which does the work of `t.same` and `t.strictSame`. It builds a diff even when the values are
// equal, which is slow for large ones. Anything but equal plain data still goes to it.
import { isDeepStrictEqual } from 'node:util'
import * as tcompare from 'tcompare'

export { has, hasStrict, match, matchOnly, matchOnlyStrict, matchStrict } from 'tcompare'

/** Deeper values count as not plain, which also ends the walk through a cycle. */
const DEPTH_MAX = 20

export const same = withShortcut(tcompare.same)
export const strict = withShortcut(tcompare.strict)

function withShortcut(compare: typeof tcompare.same): typeof tcompare.same {
  return (found, wanted, options) =>
    isPlainData(found) && isDeepStrictEqual(found, wanted)
      ? { match: true, diff: '' }
      : compare(found, wanted, options)
}

/** Other objects may hold what only tcompare looks at, such as the items of an iterator. */
function isPlainData(value: unknown, depth = 0): boolean {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return true
  const isPlain = Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype
  if (!isPlain || depth === DEPTH_MAX) return false
  return Object.values(value).every(inner => isPlainData(inner, depth + 1))
}
