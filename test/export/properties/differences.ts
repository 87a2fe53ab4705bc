// Finds where two JSON values differ.
import { isDeepStrictEqual } from 'node:util'
import type { Json } from './test-node.js'

export type Difference = {
  readonly path: readonly string[]
  readonly from: Json
  readonly to: Json
}

const SHOWN_CHARS_MAX = 300

export function differences(from: Json, to: Json, path: readonly string[] = []): Difference[] {
  if (isDeepStrictEqual(from, to)) return []
  const areObjects = [from, to].every(one => typeof one === 'object' && one !== null)
  if (!areObjects || from.length !== to.length) return [{ path, from, to }]
  return Object.keys({ ...from, ...to }).flatMap(key =>
    differences(from[key], to[key], [...path, key]),
  )
}

export function differenceText({ path, from, to }: Difference): string {
  const shown = (value: Json): string =>
    JSON.stringify(value)?.slice(0, SHOWN_CHARS_MAX) ?? 'absent'
  return `${path.join(' > ')} was ${shown(from)}, is ${shown(to)}`
}
