// Finds the field of a form that a refusal is about.
import { createContext } from 'react'
import type { Refusal } from '../api/call'
import { parseAddress } from '../networks/cidr'

type FieldError = { readonly field: string; readonly message: string }

/** An input that reads this has the attribute `data-shows-error`. */
export const FieldErrorContext = createContext<FieldError | null>(null)

/** The field that the refusal names, or else the one that holds the refused address. @returns null if there is none */
export function fieldErrorOf(
  refusal: Refusal | undefined,
  form: HTMLFormElement | null,
): FieldError | null {
  if (!refusal || !form) return null
  const { field = '', fields, message } = refusal
  const inputs = [...form.querySelectorAll<HTMLInputElement>('[data-shows-error][name]')]
  // The full name ("custom_fields.rack"), its first word ("choices" for "choices[2]"), or "vlan_id" for "vlan".
  const names = [field, /^\w*/.exec(field)?.[0], `${field}_id`]
  const [named] = names.flatMap(name => inputs.filter(input => input.name === name))
  const address = parseAddress(String(fields.ip))
  const input =
    named ??
    (address && inputs.find(({ value }) => parseAddress(value.trim())?.value === address.value))
  return input ? { field: input.name, message } : null
}
