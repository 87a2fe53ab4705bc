// Detects no-op edits, which write nothing and keep the entity's revision.
import type { CommandContext } from './command-context.js'

/** Before this version, even a no-op edit got a new revision. */
const SINCE_VERSION = 7
/** Ignored, because every edit sets them. */
const NOT_COMPARED: ReadonlySet<string> = new Set(['updatedMs', 'revision'])

export function changesNothing(
  { version }: Pick<CommandContext, 'version'>,
  before: object,
  after: object,
): boolean {
  return version >= SINCE_VERSION && deepEqual(before, after, NOT_COMPARED)
}

/** Deep equality for plain data, ignoring key order. */
export function deepEqual(a: unknown, b: unknown, ignoredKeys?: ReadonlySet<string>): boolean {
  if (Object.is(a, b)) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Array.isArray(a) !== Array.isArray(b)) return false
  const names = new Set([...Object.keys(a), ...Object.keys(b)])
  return [...names].every(
    name =>
      ignoredKeys?.has(name) === true || deepEqual(Reflect.get(a, name), Reflect.get(b, name)),
  )
}
