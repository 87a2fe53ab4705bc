// Field types for declaring records (entities and commands). A record is stored as a database row, or "packed" as an
// array in the log and in saved results. Stored data depends on field order and type, so add new fields at the end.

import type { CustomFieldChanges, CustomFields } from './image.js'
import { isoTime } from './iso-time.js'
import type { NameCodes } from './name-codes.js'
import type { RecordDescription } from './record.js'

/** How a value is encoded in a row and in a packed array. Implemented in src/store/records/field-codecs.ts. */
export type FieldEncoding =
  | 'count'
  | 'number'
  | 'text'
  | 'flag'
  | 'texts'
  | 'texts-or-nulls'
  | 'numbers'
  /** A list of enum values, stored as codes in packed arrays and as names in rows. */
  | 'codes'
  | 'address'
  /** A position in the change history, stored as one number. */
  | 'position'
  | 'custom-fields'
  | 'constant'
  /** A nested record, with its fields inlined (`spread`) or in their own array (`part`). */
  | 'spread'
  | 'part'
  /** A list of nested records. */
  | 'list'
  /** The fields that an update sets. Used only in commands, like `custom-field-changes`. */
  | 'changes'
  | 'custom-field-changes'
  | SpecialForm

/** Command fields with a custom encoding in the store. */
export type SpecialForm = 'network-place' | 'region-place' | 'host-changes' | 'conversion'

export type Field<Value> = {
  readonly form: FieldEncoding
  /** The code table of an enum field. */
  readonly names: NameCodes<string | number> | null
  readonly isNullable: boolean
  /** May be omitted, because a later release appended it to the command. */
  readonly isOptional: boolean
  /** Set if a later release added the field to the record (see `addedLater`); otherwise null. */
  readonly addedLater: AddedLater | null
  /** The nested record of a `spread`, `part`, `list` or `changes` field. */
  readonly of: RecordDescription<unknown, unknown> | null
  /** The column name, if it differs from the field name. */
  readonly column: string | null
  /** Stored in rows only, never in results or history. */
  readonly isSecret: boolean
  /** The properties that the field adds to the entity's snapshot in history: usually one, or none if it is left out. */
  readonly historyProperties: readonly HistoryField[]
  /** In a command: the version that introduced the field, and the one that a value needs. See command.ts. */
  readonly since?: number
  readonly versionOf?: (value: never) => number
  /** Lets TypeScript infer the value type. Only constant fields set it at runtime. */
  readonly value?: Value
}

type HistoryField = {
  /** The name in history, if it differs from the field name. */
  readonly name: string | null
  /** Converts the value for history; undefined omits it. `parent` is the enclosing record. */
  readonly as: (value: never, parent: never) => unknown
}

/** Marks a field that a later release appended to a packed record, so the array may end before it. */
type AddedLater = {
  /** Returns the default for a record packed without this field. `parent` holds the preceding fields. */
  readonly defaultValue: (parent: never) => unknown
}

const identity = (value: unknown): unknown => value

export function field<Value>(
  form: FieldEncoding,
  names: NameCodes<string | number> | null = null,
): Field<Value> {
  const defaults = {
    isNullable: false,
    isOptional: false,
    addedLater: null,
    of: null,
    column: null,
  }
  return {
    form,
    names,
    ...defaults,
    isSecret: false,
    historyProperties: [{ name: null, as: identity }],
  }
}

/** A count or id: a non-negative integer. */
export const count = field<number>('count')
/** Any finite number. */
export const number = field<number>('number')
export const text = field<string>('text')
export const flag = field<boolean>('flag')
export const texts = field<readonly string[]>('texts')
export const numbers = field<readonly number[]>('numbers')
export const textsOrNulls = field<readonly (string | null)[]>('texts-or-nulls')
/** An address of either family. Wrap it in `historyAs` to format it for history. */
export const address = field<bigint>('address')

export const customFields = field<CustomFields>('custom-fields')
export const customFieldChanges = field<CustomFieldChanges>('custom-field-changes')

/** Entity ids, recorded in history as strings. */
export const ids: Field<readonly number[]> = {
  ...field('numbers'),
  historyProperties: [{ name: null, as: (value: readonly number[]) => value.map(String) }],
}

/** Milliseconds since 1970. A field named `createdMs` appears in history as `created_at`. */
export const time: Field<number> = {
  ...field('number'),
  historyProperties: [{ name: null, as: isoTime }],
}

/** One value of an enum. */
export function oneOf<Name extends string | number>(names: NameCodes<Name>): Field<Name> {
  return field('count', names as unknown as NameCodes<string | number>)
}

/** A list of enum values, stored as names. */
export function enumNameList<Name extends string>(names: NameCodes<Name>): Field<readonly Name[]> {
  return field('texts', names as unknown as NameCodes<string | number>)
}

/** A list of enum values, packed as numeric codes. */
export function enumCodeList<Name extends string>(names: NameCodes<Name>): Field<readonly Name[]> {
  return field('codes', names as unknown as NameCodes<string | number>)
}

/** A constant field, which is not stored. */
export function always<Value extends string>(value: Value): Field<Value> {
  return { ...field('constant'), historyProperties: [{ name: null, as: () => value }], value }
}

/** Makes the field nullable. */
export function maybe<Value>(of: Field<Value>): Field<Value | null> {
  const { historyProperties, value: _, ...unchanged } = of
  // A missing nested record is omitted from history.
  if (of.form === 'part' || of.form === 'spread')
    return { ...unchanged, isNullable: true, historyProperties }
  const orNull = ({ name, as }: HistoryField): HistoryField => ({
    name,
    as: (value: never, parent: never) => (value === null ? null : as(value, parent)),
  })
  return { ...unchanged, isNullable: true, historyProperties: historyProperties.map(orNull) }
}

export type OptionalField<Value> = Field<Value> & { readonly isOptional: true }

/** Marks a trailing command field as optional. */
export function optional<Value>(of: Field<Value>): OptionalField<Value> {
  return { ...of, isOptional: true }
}

/** Marks a field that a later release added. @param defaultValue gives its value in older records */
export function addedLater<Value>(
  of: Field<Value>,
  defaultValue: (parent: never) => Value,
): Field<Value> {
  return { ...of, addedLater: { defaultValue } }
}

/** Leaves the field out of history. */
export function notInHistory<Value>(of: Field<Value>): Field<Value> {
  return { ...of, historyProperties: [] }
}

export type SecretField<Value> = Field<Value> & { readonly isSecret: true }

/** Leaves the field out of history and results. */
export function secret<Value>(of: Field<Value>): SecretField<Value> {
  return { ...of, historyProperties: [], isSecret: true }
}

export function inColumn<Value>(column: string, of: Field<Value>): Field<Value> {
  return { ...of, column }
}

/** Names the field in history. @param as converts the value for history */
export function historyAs<Value>(
  name: string,
  of: Field<Value>,
  as?: (value: Value, parent: never) => unknown,
): Field<Value> {
  const defaultConverter = of.historyProperties[0]?.as ?? identity
  return {
    ...of,
    historyProperties: [{ name, as: (as as HistoryField['as'] | undefined) ?? defaultConverter }],
  }
}

/** Records the field in history as several named values. */
export function historyFields<Value>(
  of: Field<Value>,
  converters: { readonly [name: string]: (value: Value) => unknown },
): Field<Value> {
  return {
    ...of,
    historyProperties: Object.entries(converters).map(([name, as]) => ({ name, as })),
  }
}
