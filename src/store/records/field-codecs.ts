// How each field type ("form") is encoded: in a MessagePack array ("packed") and in an SQLite column.
import {
  addressToBytes,
  bytesToAddress,
  type CustomFieldChanges,
  type Field,
  type HistoryPosition,
  type NameCodes,
  type SpecialForm,
} from '../../ledger/index.js'
import {
  customFieldPairs,
  isCustomFieldChanges,
  readCustomFieldChanges,
  readCustomFields,
} from '../codec/custom-fields.js'
import { type FieldReader, isTexts } from '../codec/field-reader.js'
import { changeNumberOf, packChangePosition, revisionOf } from '../tables/change-encoding.js'

type Form = Field<unknown>['form']
/** Forms made of other records. `RecordCodec` handles them. */
type Composed = 'spread' | 'part' | 'list' | 'changes'

/** Encodes and decodes one field type. */
export type FieldCodec = {
  /** Reads the next field of a packed array. @throws a readable error if it is corrupt */
  readonly read: (fields: FieldReader) => unknown
  readonly toPacked: (value: never) => unknown
  readonly toColumn: (value: never) => unknown
  readonly fromColumn: (column: never) => unknown
  /** Whether the value is valid in an update. Updates carry enum names, not their codes. */
  readonly isValue: (value: unknown) => boolean
  /** Decodes an update's value, for forms that need it. */
  readonly fromChange?: (value: never) => unknown
}

/** The identity function. Callers may compare against it to skip the call. */
export const passThrough = (value: unknown) => value
const plain = { toPacked: passThrough, toColumn: passThrough, fromColumn: passThrough }
const list = {
  toPacked: passThrough,
  toColumn: (values: readonly unknown[]) => (values.length === 0 ? '[]' : JSON.stringify(values)),
  fromColumn: (text: string) => JSON.parse(text),
}
const throwNoColumn = (): never => {
  throw new Error('Changes of custom fields have no column.')
}

const forms: Readonly<
  Record<Exclude<Form, 'constant' | 'codes' | Composed | SpecialForm>, FieldCodec>
> = {
  count: { ...plain, read: fields => fields.count(), isValue: Number.isFinite },
  number: { ...plain, read: fields => fields.number(), isValue: Number.isFinite },
  text: { ...plain, read: fields => fields.text(), isValue: value => typeof value === 'string' },
  flag: {
    read: fields => fields.boolean(),
    toPacked: passThrough,
    toColumn: (value: boolean) => (value ? 1 : 0),
    fromColumn: (column: number) => column === 1,
    isValue: value => typeof value === 'boolean',
  },
  texts: { ...list, read: fields => fields.texts(), isValue: isTexts },
  'texts-or-nulls': {
    ...list,
    read: fields => fields.textsOrNulls(),
    isValue: value => Array.isArray(value) && isTexts(value.filter(item => item !== null)),
  },
  numbers: {
    ...list,
    read: fields => fields.numbers(),
    isValue: value => Array.isArray(value) && value.every(Number.isFinite),
  },
  address: {
    read: fields => fields.bigint(),
    toPacked: passThrough,
    toColumn: addressToBytes,
    fromColumn: bytesToAddress,
    isValue: value => typeof value === 'bigint',
  },
  position: {
    read: fields => decodePosition(fields.count()),
    toPacked: packChangePosition,
    toColumn: packChangePosition,
    fromColumn: decodePosition,
    isValue: () => false,
  },
  'custom-fields': {
    read: fields => readCustomFields(fields.raw()),
    toPacked: customFieldPairs,
    toColumn: (fields: object) => JSON.stringify(fields),
    fromColumn: (text: string) => JSON.parse(text),
    isValue: () => false,
  },
  'custom-field-changes': {
    read: fields => readCustomFieldChanges(fields.raw()),
    toPacked: (changes: CustomFieldChanges) => Object.entries(changes),
    toColumn: throwNoColumn,
    fromColumn: throwNoColumn,
    isValue: isCustomFieldChanges,
    fromChange: readCustomFieldChanges,
  },
}

function decodePosition(position: number): HistoryPosition {
  return { revision: revisionOf(position), n: changeNumberOf(position) }
}

export function fieldCodecFor(field: Field<unknown>): FieldCodec {
  const { form, names, isNullable } = field
  if (form === 'constant') {
    const value = () => field.value
    const isValue = (other: unknown) => other === field.value
    return { read: value, toPacked: value, toColumn: value, fromColumn: value, isValue }
  }
  const stored = names === null ? forms[form as keyof typeof forms] : enumForm(form, names)
  return isNullable ? nullable(stored) : stored
}

/**
 * Encodes an enum field. A single value is stored as its numeric code. A list is stored as names, except that the
 * 'codes' form uses codes when packed.
 */
function enumForm(form: Form, names: NameCodes<string | number>): FieldCodec {
  if (form !== 'texts' && form !== 'codes') {
    const toCode = (name: string) => names.codeOf(name)
    const fromColumn = (code: number) => names.nameOf(code)
    const isValue = (value: unknown) => names.has(value)
    const read = (fields: FieldReader) => fromColumn(fields.count())
    return { read, toPacked: toCode, toColumn: toCode, fromColumn: fromColumn, isValue }
  }
  const isValue = (value: unknown) => isTexts(value) && value.every(name => names.has(name))
  if (form === 'codes') {
    const toPacked = (values: readonly string[]) => values.map(name => names.codeOf(name))
    const read = (fields: FieldReader) => fields.numbers().map(code => names.nameOf(code))
    return { ...list, toPacked, read, isValue }
  }
  const checkNames = (values: readonly string[]) => {
    // `codeOf` throws on an unknown name.
    for (const value of values) names.codeOf(value)
    return values
  }
  return { ...list, read: fields => checkNames(fields.texts()), isValue }
}

export function nullable({
  read,
  toPacked,
  toColumn,
  fromColumn,
  isValue,
}: FieldCodec): FieldCodec {
  const orNull = (convert: (value: never) => unknown) =>
    convert === passThrough ? convert : (value: never) => (value === null ? null : convert(value))
  return {
    read: fields => (fields.skipNull() ? null : read(fields)),
    toPacked: orNull(toPacked),
    toColumn: orNull(toColumn),
    fromColumn: orNull(fromColumn),
    isValue: value => value === null || isValue(value),
  }
}
