// Finds the field of a form that a refusal is about.
import { createContext } from 'react'
import type { Refusal } from '../api/call'
import { namesOf } from '../errors/field-labels'
import { parseAddress } from '../networks/cidr'
import { fieldsOf } from '../ui/form-labels'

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
  const [named] = namesOf(field).flatMap(name =>
    inputs.filter(input => fieldsOf(input).includes(name)),
  )
  const address = parseAddress(String(fields.ip))
  const input =
    named ??
    (address && inputs.find(({ value }) => parseAddress(value.trim())?.value === address.value))
  return input ? { field: input.name, message } : null
}
