// The field types of the NetBox API: their request and response schemas, and their parsers.
import { type TSchema, Type } from '@sinclair/typebox'
import type { Context } from './context.js'
import { WrongValue } from './errors.js'

export type Field<Value = unknown> = {
  readonly responseSchema: TSchema
  /** The request schema; null for a read-only field, which is ignored in requests. */
  readonly requestSchema: TSchema | null
  /** Applies only when creating an object. */
  readonly isRequired: boolean
  /** Parses and validates a request value. @throws WrongValue */
  readonly read: (value: unknown, context: Context) => Value
}
export type FieldTable = { readonly [name: string]: Field }

/** A parsed request body. Omitted fields stay absent. */
export type ParsedBody<Fields extends FieldTable> = {
  readonly [Name in keyof Fields]?: Fields[Name] extends Field<infer Value> ? Value : never
}

/** Rejects control characters and lone surrogates, but allows tabs and line breaks. */
const WITHOUT_CONTROL_CHARACTERS = /^(?:[^\p{Cc}\p{Cs}]|[\t\n\r])*$/u
const INT_MAX = 2_147_483_647

/** A read-only field. */
export function readOnlyField(responseSchema: TSchema): Field<never> {
  const read = () => {
    throw new Error('A read-only field was read from a request body.')
  }
  return { responseSchema, requestSchema: null, isRequired: false, read }
}

/** A number of related objects. */
export const countField = readOnlyField(Type.Integer())

/** A field of NetBox that we cannot store. It may be sent empty. */
export function refusedField(responseSchema: TSchema, reason: string): Field<null> {
  const read = (value: unknown) => {
    if (!value || (typeof value === 'object' && Object.keys(value).length === 0)) return null
    throw new WrongValue(reason)
  }
  const requestSchema = Type.Unsafe<unknown>({ description: reason })
  return { responseSchema, requestSchema, isRequired: false, read }
}

/** A trimmed string; null is read as ''. */
export function text(charactersMax: number, isRequired = false): Field<string> {
  const read = (value: unknown) => {
    if (value !== null && typeof value !== 'string') throw new WrongValue('Not a valid string.')
    const input = (value ?? '').trim()
    if (!WITHOUT_CONTROL_CHARACTERS.test(input))
      throw new WrongValue('Control characters are not allowed.')
    if ([...input].length > charactersMax)
      throw new WrongValue(`Ensure this field has no more than ${charactersMax} characters.`)
    if (isRequired && input === '') throw new WrongValue('This field may not be blank.')
    return input
  }
  const requestSchema = Type.String({ maxLength: charactersMax, nullable: !isRequired })
  return { responseSchema: Type.String(), requestSchema, isRequired, read }
}

/** Like `text`, but an empty value is null. */
export function textOrNull(charactersMax: number): Field<string | null> {
  const field = text(charactersMax)
  const read = (value: unknown, context: Context) => field.read(value, context) || null
  return { ...field, responseSchema: Type.String({ nullable: true }), read }
}

export function flag(): Field<boolean> {
  const read = (value: unknown) => {
    if (typeof value === 'boolean') return value
    throw new WrongValue('Must be a valid boolean.')
  }
  return { responseSchema: Type.Boolean(), requestSchema: Type.Boolean(), isRequired: false, read }
}

export function wholeNumber(
  { minimum = 0, maximum = INT_MAX }: { readonly minimum?: number; readonly maximum?: number },
  isRequired = false,
): Field<number | null> {
  const read = (value: unknown) => {
    if (value === null && !isRequired) return null
    const number = typeof value === 'string' && /^\d{1,10}$/.test(value) ? Number(value) : value
    if (typeof number !== 'number' || !Number.isInteger(number))
      throw new WrongValue('A valid integer is required.')
    if (number >= minimum && number <= maximum) return number
    throw new WrongValue(`Ensure this value is from ${minimum} to ${maximum}.`)
  }
  const requestSchema = Type.Integer({ minimum, maximum, nullable: !isRequired })
  return {
    responseSchema: Type.Integer({ nullable: !isRequired }),
    requestSchema,
    isRequired,
    read,
  }
}

/** A number, or null. @param magnitudeMax the largest distance from 0 */
export function decimal(magnitudeMax: number): Field<number | null> {
  const read = (value: unknown) => {
    if (value === null || value === '') return null
    const number = Number(value)
    if (Math.abs(number) <= magnitudeMax) return number
    throw new WrongValue(`Enter a number from -${magnitudeMax} to ${magnitudeMax}.`)
  }
  const schema = Type.Number({ nullable: true })
  return { responseSchema: schema, requestSchema: schema, isRequired: false, read }
}

export function listOfTexts(
  read: (texts: readonly string[]) => readonly string[],
): Field<readonly string[]> {
  const list = Type.Array(Type.String())
  return {
    responseSchema: list,
    requestSchema: list,
    isRequired: false,
    read: value => {
      if (Array.isArray(value) && value.every(item => typeof item === 'string')) return read(value)
      throw new WrongValue('Expected a list of strings.')
    },
  }
}

/** An enum, shown as `{value, label}`. It has no id, or pynetbox would treat it as a related object. */
export function choice<Choice extends string>(choices: readonly Choice[]): Field<Choice | null> {
  const responseSchema = Type.Object(
    { value: Type.String({ enum: [...choices] }), label: Type.String() },
    { nullable: true, additionalProperties: false },
  )
  const read = (value: unknown) => {
    if (value === null || value === '') return null
    const input = typeof value === 'object' && 'value' in value ? value.value : value
    const option = choices.find(candidate => candidate === input)
    if (option !== undefined) return option
    const rejected = typeof input === 'string' ? input.slice(0, 100) : 'This'
    throw new WrongValue(`${rejected} is not a valid choice; choose from ${choices.join(', ')}.`)
  }
  const requestSchema = Type.String({ enum: [...choices, ''], nullable: true })
  return { responseSchema, requestSchema, isRequired: false, read }
}

/** A choice as it appears in responses. */
export function presentChoice(option: string | null): { value: string; label: string } | null {
  return option === null ? null : { value: option, label: labelOf(option) }
}

/** go-netbox accepts no other labels than NetBox's. */
const labels: ReadonlyMap<string, string> = new Map([
  ['longtext', 'Text (long)'],
  ['boolean', 'Boolean (true/false)'],
  ['select', 'Selection'],
  ['if-set', 'If set'],
])

/** The display label of a choice: "DHCP" for `dhcp`, "Reserved" for `reserved`. */
export function labelOf(option: string): string {
  if (/^(?:dhcp|slaac|vip|vrrp|hsrp|glbp|carp|url)$/.test(option)) return option.toUpperCase()
  return labels.get(option) ?? option.charAt(0).toUpperCase() + option.slice(1)
}

/** The values of a choice field; undefined for any other field. */
export function optionsOf(field: Field | undefined): readonly string[] | undefined {
  return field?.responseSchema.properties?.value?.enum
}
