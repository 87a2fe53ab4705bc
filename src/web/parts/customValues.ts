// Reads custom field values from a form.
import type { CustomValues } from '../api/types'

export type CustomValue = CustomValues[string]
export type CustomChanges = Readonly<Record<string, CustomValue | null>>
export type CustomKind = 'text' | 'number' | 'date' | 'boolean' | 'select'

/** The prefix of custom field input names. It matches the field names in the node's validation errors. */
export const PREFIX = 'custom_fields.'

/** The changed values; null clears one. Each input has its type in data-kind and its old value in data-before. */
export function changedValues(form: HTMLFormElement): CustomChanges {
  const fields = [...form.elements] as (HTMLInputElement | HTMLSelectElement)[]
  const changed = fields.filter(
    ({ name, value, dataset }) =>
      name.startsWith(PREFIX) && value.trim() !== dataset.before?.trim(),
  )
  return Object.fromEntries(
    changed.map(({ name, value, dataset }) => [
      name.slice(PREFIX.length),
      parseValue(dataset.kind, value.trim()),
    ]),
  )
}

function parseValue(kind: string | undefined, text: string): CustomValue | null {
  if (text === '') return null
  if (kind === 'boolean') return text === 'true'
  // Send an invalid number as text, so the node reports the error.
  return kind === 'number' && !Number.isNaN(Number(text)) ? Number(text) : text
}
