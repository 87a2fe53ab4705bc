// The fields that records are made of. The order and the forms of a record's fields are stored format: new fields go to the end.
import { isoTime } from '../changes/iso-time.js'
import type { CustomFieldChanges, CustomFields } from '../entities.js'
import type { NameCodes } from './name-codes.js'
import type { RecordDescription } from './record.js'

/** How a value lies in a row and in a packed array; the store knows each (src/store/records/forms.ts). */
export type Form =
  | 'count'
  | 'number'
  | 'text'
  | 'flag'
  | 'texts'
  /** Texts, each of which may be null. */
  | 'texts-or-nulls'
  | 'numbers'
  /** Names of a list: codes in packed arrays, and as they are in rows. */
  | 'codes'
  | 'address'
  /** A place in history, as one number. */
  | 'position'
  | 'custom-fields'
  | 'constant'
  /** What another description describes: its fields among those of the record (`spread`), or in a list of their own (`part`). */
  | 'spread'
  | 'part'
  | 'list'
  /** What an update sets; in commands only, as are changes of custom fields. */
  | 'changes'
  | 'custom-field-changes'
  | SpecialForm

/** What commands carry in a shape of its own, each with its code in the store. */
export type SpecialForm = 'network-place' | 'region-place' | 'host-changes' | 'conversion'

export type Field<Value> = {
  readonly form: Form
  /** Of a name that is kept as a code. */
  readonly names: NameCodes<string | number> | null
  readonly isNullable: boolean
  /** May be left out: a later program added it at the end of a command. */
  readonly isOptional: boolean
  readonly later: Later | null
  /** What a `spread`, `part`, `list` or `changes` consists of. */
  readonly of: RecordDescription<unknown, unknown> | null
  /** The column, where it is not called like the field. */
  readonly column: string | null
  /** In rows only: no answer and no history has it. */
  readonly isSecret: boolean
  /** What history records it: one thing as a rule, none of what is silent. */
  readonly told: readonly Told[]
  /** Carries the type; no field has it. */
  readonly value?: Value
}

type Told = {
  /** The name in history, where it is not called like the field. */
  readonly name: string | null
  /** undefined: history says nothing of it. @param whole what the value is a field of */
  readonly as: (value: never, whole: never) => unknown
}

/** A later program added the field to a thing that is packed: it stands at the end, and only where it says something. */
type Later = {
  /** What it is where nothing is said. @param whole the fields before it */
  readonly absent: (whole: never) => unknown
}

const asItIs = (value: unknown): unknown => value

export function field<Value>(
  form: Form,
  names: NameCodes<string | number> | null = null,
): Field<Value> {
  const plain = { isNullable: false, isOptional: false, later: null, of: null, column: null }
  return { form, names, ...plain, isSecret: false, told: [{ name: null, as: asItIs }] }
}

/** What counts or names something: an integer from 0 on. */
export const count = field<number>('count')
/** Any finite number. */
export const number = field<number>('number')
export const text = field<string>('text')
export const flag = field<boolean>('flag')
export const texts = field<readonly string[]>('texts')
export const numbers = field<readonly number[]>('numbers')
export const textsOrNulls = field<readonly (string | null)[]>('texts-or-nulls')
/** Of whichever family; history has it as text, and wants `toldAs`. */
export const address = field<bigint>('address')

export const customFields = field<CustomFields>('custom-fields')
export const customFieldChanges = field<CustomFieldChanges>('custom-field-changes')

/** Ids of things, in history as text. */
export const ids: Field<readonly number[]> = {
  ...field('numbers'),
  told: [{ name: null, as: (value: readonly number[]) => value.map(String) }],
}

/** Milliseconds since 1970; the field's name ends in `Ms`, its name in history in `_at`. */
export const time: Field<number> = {
  ...field('number'),
  told: [{ name: null, as: isoTime }],
}

export function oneOf<Name extends string | number>(names: NameCodes<Name>): Field<Name> {
  return field('count', names as unknown as NameCodes<string | number>)
}

export function someOf<Name extends string>(names: NameCodes<Name>): Field<readonly Name[]> {
  return field('texts', names as unknown as NameCodes<string | number>)
}

export function codesOf<Name extends string>(names: NameCodes<Name>): Field<readonly Name[]> {
  return field('codes', names as unknown as NameCodes<string | number>)
}

/** The same in every record of its kind, and so stored nowhere. */
export function always<Value extends string>(value: Value): Field<Value> {
  return { ...field('constant'), told: [{ name: null, as: () => value }], value }
}

export function maybe<Value>(of: Field<Value>): Field<Value | null> {
  const { told, value: _, ...rest } = of
  // Of a part that is not there, history says nothing.
  if (of.form === 'part' || of.form === 'spread') return { ...rest, isNullable: true, told }
  const orNull = ({ name, as }: Told): Told => ({
    name,
    as: (value: never, whole: never) => (value === null ? null : as(value, whole)),
  })
  return { ...rest, isNullable: true, told: told.map(orNull) }
}

export type OptionalField<Value> = Field<Value> & { readonly isOptional: true }

/** The last fields of a command may be left out. */
export function optional<Value>(of: Field<Value>): OptionalField<Value> {
  return { ...of, isOptional: true }
}

/** @param absent what it is in what an older program packed */
export function later<Value>(of: Field<Value>, absent: (whole: never) => Value): Field<Value> {
  return { ...of, later: { absent } }
}

/** Leaves the field out of history. */
export function silent<Value>(of: Field<Value>): Field<Value> {
  return { ...of, told: [] }
}

export type SecretField<Value> = Field<Value> & { readonly isSecret: true }

/** Neither history nor any answer has it. */
export function secret<Value>(of: Field<Value>): SecretField<Value> {
  return { ...of, told: [], isSecret: true }
}

export function inColumn<Value>(column: string, of: Field<Value>): Field<Value> {
  return { ...of, column }
}

/** @param as what history says instead of the value itself */
export function toldAs<Value>(
  name: string,
  of: Field<Value>,
  as?: (value: Value, whole: never) => unknown,
): Field<Value> {
  const usual = of.told[0]?.as ?? asItIs
  return { ...of, told: [{ name, as: (as as Told['as'] | undefined) ?? usual }] }
}

/** History tells several things of it, each by its name. */
export function toldIn<Value>(
  of: Field<Value>,
  things: { readonly [name: string]: (value: Value) => unknown },
): Field<Value> {
  return { ...of, told: Object.entries(things).map(([name, as]) => ({ name, as })) }
}
