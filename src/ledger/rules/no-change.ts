// Detects no-op edits, which write nothing and keep the entity's revision.
import type { CommandContext } from './command-context.js'

/** Before this version each edit got a revision. */
const SINCE_VERSION = 7
/** Each edit sets these. */
const NOT_COMPARED: ReadonlySet<string> = new Set(['updatedMs', 'revision'])

export function changesNothing(
  { version }: Pick<CommandContext, 'version'>,
  before: object,
  after: object,
): boolean {
  return version >= SINCE_VERSION && isSame(before, after, NOT_COMPARED)
}

/** Deep equality for plain data, ignoring key order. */
function isSame(one: unknown, other: unknown, except?: ReadonlySet<string>): boolean {
  if (Object.is(one, other)) return true
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null)
    return false
  if (Array.isArray(one) !== Array.isArray(other)) return false
  const names = new Set([...Object.keys(one), ...Object.keys(other)])
  return [...names].every(
    name => except?.has(name) === true || isSame(Reflect.get(one, name), Reflect.get(other, name)),
  )
}
