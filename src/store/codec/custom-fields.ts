// Encodes custom fields as a list of pairs, which keeps their order and, unlike a MessagePack map, allows any name
// (`__proto__`).
import type { CustomFieldChanges, CustomFields } from '../../ledger/index.js'

type Pair = readonly [name: string, value: CustomFields[string]]
/** A null value removes the field. */
type Change = readonly [name: string, value: CustomFieldChanges[string]]

export function customFieldPairs(fields: CustomFields): Pair[] {
  return Object.entries(fields)
}

export function isCustomFieldChanges(value: unknown): value is readonly Change[] {
  return Array.isArray(value) && value.every(isPair)
}

/** @throws if the value is not a list of pairs */
export function readCustomFieldChanges(value: unknown): CustomFieldChanges {
  if (!isCustomFieldChanges(value))
    throw new Error('Custom fields are damaged: they are not pairs.')
  return Object.fromEntries(
    value.map(([name, fieldValue]) => [name, withoutNegativeZero(fieldValue)]),
  )
}

/** @throws if the value is not a list of pairs, or a pair's value is null */
export function readCustomFields(value: unknown): CustomFields {
  const hasNoNulls =
    isCustomFieldChanges(value) && value.every(([, fieldValue]) => fieldValue !== null)
  return readCustomFieldChanges(hasNoNulls ? value : null) as CustomFields
}

function isPair(pair: unknown): boolean {
  if (!Array.isArray(pair) || pair.length !== 2 || typeof pair[0] !== 'string') return false
  const value = pair[1]
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return true
  return Number.isFinite(value)
}

/** Drops the sign of -0: JSON rows do not keep it, so a node's state would change on restart. */
function withoutNegativeZero<Value extends CustomFieldChanges[string]>(value: Value): Value {
  return value === 0 ? (0 as Value) : value
}
