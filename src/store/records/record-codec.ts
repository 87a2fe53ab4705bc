// Encodes a record from its description (its list of fields): as a packed array for outcomes and commands, and as a
// table row. A nested record is packed inline (`spread`) or as its own array (`part`). `field.addedLater` marks a
// field added in a later release, and gives its default. A field's "form" is its type: `field.form` names it, and a
// `FieldCodec` encodes it. `FieldReader` reads the values of a packed array one by one.
import {
  type Field,
  type RecordDescription,
  type SpecialForm,
  snakeCase,
} from '../../ledger/index.js'
import { lazy } from '../../lib/index.js'
import { FieldReader } from '../codec/field-reader.js'
import { type FieldCodec, fieldCodecFor, nullable, passThrough } from './field-codecs.js'
import { updateCodecFor } from './update-codec.js'

/** Encodes and decodes a value that is flattened into several fields. */
export type Packer = {
  readonly pack: (value: never) => unknown[]
  /** @throws a readable error if the data is corrupt */
  readonly read: (fields: FieldReader) => unknown
}
type SpecialForms = { readonly [Form in SpecialForm]: Packer }

type StoredField = {
  readonly name: string
  readonly field: Field<unknown>
  /** The codec for the field's type. */
  readonly form: FieldCodec
  /** The nested record of a `spread` or `part`, whose columns are flattened into the row. */
  readonly parts: RecordCodec<unknown> | null
  /** Set if the value is packed as several fields: a `spread` or a special form. */
  readonly packer: Packer | null
}

/** `PublicValue` is `Value` without its secret fields. */
export class RecordCodec<Value, PublicValue = Value> {
  /** The SQL column list. The first column is the key. */
  readonly columns: string
  /** One null per column, stored when this record is an absent part. */
  readonly #nulls: readonly null[]
  /** Index of the first non-nullable field. A null there means that the whole part is absent. */
  readonly #firstRequired: number
  readonly #fields: readonly StoredField[]
  readonly #publicFields: readonly StoredField[]
  readonly #head: () => Head
  /** The fields after the head, which may be omitted or pack to several values. */
  readonly #tail: readonly StoredField[]

  /** @param special custom encodings, used by commands */
  constructor({ fields }: RecordDescription<Value, PublicValue>, special?: SpecialForms) {
    this.#fields = fields.map(([name, field]) => storedField(name, field, special))
    this.#publicFields = this.#fields.filter(({ field }) => !field.isSecret)
    const firstTailField = this.#publicFields.findIndex(needsTail)
    const length = firstTailField < 0 ? this.#publicFields.length : firstTailField
    this.#head = lazy(() => headOf(this.#publicFields.slice(0, length)))
    this.#tail = this.#publicFields.slice(length)
    const columns = this.#fields.flatMap(columnsOf)
    this.columns = columns.join(', ')
    this.#nulls = columns.map(() => null)
    this.#firstRequired = this.#fields.findIndex(({ field }) => !field.isNullable)
  }

  /** Packs the fields in description order, omitting secrets. */
  pack(value: PublicValue): unknown[] {
    const head = this.#head()
    const packed = head.valuesOf(value)
    for (const [index, form] of head.forms) packed[index] = form.toPacked(packed[index] as never)
    let trailingNulls = 0
    for (const { name, field, form, packer } of this.#tail) {
      const item = value[name as keyof PublicValue]
      if (field.isOptional && item === undefined) {
        // null cannot mark a nullable field as absent, so the record ends here.
        if (field.isNullable) break
        packed.push(null)
        trailingNulls += 1
        continue
      }
      if (field.form === 'constant') continue
      // A field that was added later is stored only if it differs from its default.
      const isStored =
        field.addedLater === null || !isDefault(item, field.addedLater.defaultValue(value as never))
      trailingNulls = isStored ? 0 : trailingNulls + 1
      if (!isStored) packed.push(null)
      else if (packer === null) packed.push(form.toPacked(item as never))
      else packed.push(...packer.pack(item as never))
    }
    packed.length -= trailingNulls
    return packed
  }

  /** @throws a readable error if the data is corrupt */
  read(fields: FieldReader): PublicValue {
    const value: Record<string, unknown> = {}
    for (const { name, field, form, packer } of this.#publicFields) {
      if (field.isOptional && !fields.hasMore()) break
      if (field.isOptional && !field.isNullable && fields.skipNull()) continue
      if (field.addedLater !== null && isAbsent(fields))
        value[name] = field.addedLater.defaultValue(value as never)
      else value[name] = packer === null ? form.read(fields) : packer.read(fields)
    }
    return value as PublicValue
  }

  toRow(value: Value): unknown[] {
    const row: unknown[] = []
    for (const { name, field, form, parts } of this.#fields) {
      const item = value[name as keyof Value]
      if (parts !== null) row.push(...(item === null ? parts.#nulls : parts.toRow(item)))
      else if (field.isOptional && item === undefined) row.push(null)
      else if (field.form !== 'constant') row.push(form.toColumn(item as never))
    }
    return row
  }

  /** @throws a readable error on an enum value that this version does not know */
  fromRow(row: readonly unknown[]): Value {
    const value: Record<string, unknown> = {}
    let index = 0
    for (const { name, field, form, parts } of this.#fields) {
      if (parts !== null) {
        const part = row.slice(index, index + parts.#nulls.length)
        value[name] = field.isNullable && parts.#isNull(part) ? null : parts.fromRow(part)
        index += part.length
      } else if (field.isOptional && row[index] === null) index++
      else value[name] = form.fromColumn((field.form === 'constant' ? null : row[index++]) as never)
    }
    return value as Value
  }

  #isNull(part: readonly unknown[]): boolean {
    return part[this.#firstRequired] === null
  }
}

/** Any empty list counts as the default one, so that equal records have equal bytes. */
function isDefault(item: unknown, defaultValue: unknown): boolean {
  const isEmptyList = (value: unknown) => Array.isArray(value) && value.length === 0
  return item === defaultValue || (isEmptyList(item) && isEmptyList(defaultValue))
}

/** The leading fields of a record that always pack to exactly one value each. */
type Head = {
  readonly valuesOf: (value: unknown) => unknown[]
  /** Position and form of each field that needs converting. */
  readonly forms: readonly (readonly [at: number, form: FieldCodec])[]
}

function needsTail({ field, packer }: StoredField): boolean {
  return (
    packer !== null || field.isOptional || field.addedLater !== null || field.form === 'constant'
  )
}

/** Generates code for these field names, because dynamic lookups take ten times as long. */
function headOf(fields: readonly StoredField[]): Head {
  const values = fields.map(({ name }) => `value[${JSON.stringify(name)}]`).join(', ')
  const forms = fields.map(({ form }, index) => [index, form] as const)
  return {
    valuesOf: new Function('value', `return [${values}]`) as Head['valuesOf'],
    forms: forms.filter(([, { toPacked }]) => toPacked !== passThrough),
  }
}

/**
 * Whether a field added in a later version is absent. Consumes its null placeholder.
 * @throws on a trailing null, which `pack` would have trimmed
 */
function isAbsent(fields: FieldReader): boolean {
  if (!fields.hasMore()) return true
  if (!fields.skipNull()) return false
  // Reading past the end throws.
  if (!fields.hasMore()) fields.raw()
  return true
}

function columnsOf({ name, field, parts }: StoredField): string[] {
  if (field.form === 'constant') return []
  const column = field.column ?? snakeCase(name)
  return parts === null ? [column] : parts.columns.split(', ').map(part => `${column}_${part}`)
}

function storedField(name: string, field: Field<unknown>, special?: SpecialForms): StoredField {
  const { form, of: nestedDescription, isNullable } = field
  const packer = special?.[form as SpecialForm] ?? null
  const plain = { name, field, parts: null, packer }
  if (packer !== null || form === 'constant' || nestedDescription === null)
    return { ...plain, form: packer === null ? fieldCodecFor(field) : noForm }
  if (form === 'changes') return { ...plain, form: updateCodecFor(field) }
  const record = new RecordCodec(nestedDescription)
  if (form === 'spread') return { ...plain, form: noForm, parts: record, packer: record }
  if (form === 'list') return { ...plain, form: listForm(record) }
  const nested = partForm(record)
  return { ...plain, form: isNullable ? nullable(nested) : nested, parts: record }
}

const unsupported = (): never => {
  throw new Error('This field spans several values and cannot be encoded as one.')
}
const noForm = {
  read: unsupported,
  toPacked: unsupported,
  toColumn: unsupported,
  fromColumn: unsupported,
  isValue: unsupported,
}

/** The column holds the packed list as JSON. */
function listForm(record: RecordCodec<unknown>): FieldCodec {
  const read = (fields: FieldReader) => fields.list(item => readToEnd(record, item))
  const toPacked = (values: readonly unknown[]) => values.map(value => record.pack(value))
  return {
    read,
    toPacked,
    toColumn: (values: readonly unknown[]) => JSON.stringify(toPacked(values)),
    fromColumn: (text: string) => read(new FieldReader([JSON.parse(text)], 'A list in a row')),
    isValue: () => false,
  }
}

function partForm(record: RecordCodec<unknown>): FieldCodec {
  return {
    read: fields => readToEnd(record, fields.fields()),
    toPacked: (value: unknown) => record.pack(value),
    toColumn: unsupported,
    fromColumn: unsupported,
    isValue: () => false,
  }
}

function readToEnd(record: RecordCodec<unknown>, fields: FieldReader): unknown {
  const value = record.read(fields)
  fields.end()
  return value
}
