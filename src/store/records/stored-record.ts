// A described kind of thing as the store keeps it: packed into outcomes and commands, and as a row.
import {
  type Field,
  type RecordDescription,
  type SpecialForm,
  snakeCase,
} from '../../ledger/index.js'
import { Fields } from '../codec/fields.js'
import { changesForm } from './changes-form.js'
import { asItIs, nullable, type StoredForm, storedForm } from './forms.js'

/** Writes and reads what stands as several fields among the others. */
export type Packer = {
  readonly pack: (value: never) => unknown[]
  /** @throws a readable error on damage */
  readonly read: (fields: Fields) => unknown
}
type SpecialForms = { readonly [Form in SpecialForm]: Packer }

type StoredField = {
  readonly name: string
  readonly field: Field<unknown>
  readonly form: StoredForm
  /** In rows, its fields stand among the others: of a `spread` or `part`. */
  readonly parts: StoredRecord<unknown> | null
  /** Where it is packed as several fields: a `spread`, and what has a shape of its own. */
  readonly packer: Packer | null
}

export class StoredRecord<Value, Shown = Value> {
  /** The columns, as they stand in SQL; the first is the key. */
  readonly columns: string
  /** The columns of a part that is not there. */
  readonly #nothing: readonly null[]
  /** The first one that always has a value. */
  readonly #surely: number
  readonly #fields: readonly StoredField[]
  readonly #shown: readonly StoredField[]
  readonly #head: Head
  readonly #tail: readonly StoredField[]

  /** @param special of commands: what has a shape of its own */
  constructor({ fields }: RecordDescription<Value, Shown>, special?: SpecialForms) {
    this.#fields = fields.map(([name, field]) => storedField(name, field, special))
    this.#shown = this.#fields.filter(({ field }) => !field.isSecret)
    const firstSpecial = this.#shown.findIndex(isSpecial)
    const length = firstSpecial < 0 ? this.#shown.length : firstSpecial
    this.#head = headOf(this.#shown.slice(0, length))
    this.#tail = this.#shown.slice(length)
    const columns = this.#fields.flatMap(columnsOf)
    this.columns = columns.join(', ')
    this.#nothing = columns.map(() => null)
    this.#surely = this.#fields.findIndex(({ field }) => !field.isNullable)
  }

  /** Without secrets, in the order of the description. */
  pack(value: Shown): unknown[] {
    const packed = this.#head.valuesOf(value)
    for (const [at, form] of this.#head.forms) packed[at] = form.toPacked(packed[at] as never)
    let unsaid = 0
    for (const { name, field, form, packer } of this.#tail) {
      const item = value[name as keyof Shown]
      if (field.isOptional && item === undefined) {
        // Nothing stands behind one that may be null itself.
        if (field.isNullable) break
        packed.push(null)
        unsaid += 1
        continue
      }
      if (field.form === 'constant') continue
      const isSaid = field.later === null || item !== field.later.absent(value as never)
      unsaid = isSaid ? 0 : unsaid + 1
      if (!isSaid) packed.push(null)
      else if (packer === null) packed.push(form.toPacked(item as never))
      else packed.push(...packer.pack(item as never))
    }
    packed.length -= unsaid
    return packed
  }

  /** @throws a readable error on damage */
  read(fields: Fields): Shown {
    const value: Record<string, unknown> = {}
    for (const { name, field, form, packer } of this.#shown) {
      if (field.isOptional && !fields.more()) break
      if (field.isOptional && !field.isNullable && fields.skipNull()) continue
      if (field.later !== null && isAbsent(fields)) value[name] = field.later.absent(value as never)
      else value[name] = packer === null ? form.read(fields) : packer.read(fields)
    }
    return value as Shown
  }

  toRow(value: Value): unknown[] {
    const row: unknown[] = []
    for (const { name, field, form, parts } of this.#fields) {
      const item = value[name as keyof Value]
      if (parts !== null) row.push(...(item === null ? parts.#nothing : parts.toRow(item)))
      else if (field.form !== 'constant') row.push(form.toColumn(item as never))
    }
    return row
  }

  /** @throws a readable error on a name that this program does not know */
  ofRow(row: readonly unknown[]): Value {
    const value: Record<string, unknown> = {}
    let at = 0
    for (const { name, field, form, parts } of this.#fields) {
      if (parts !== null) {
        const part = row.slice(at, at + parts.#nothing.length)
        value[name] = field.isNullable && parts.#isNothing(part) ? null : parts.ofRow(part)
        at += part.length
      } else value[name] = form.ofColumn((field.form === 'constant' ? null : row[at++]) as never)
    }
    return value as Value
  }

  #isNothing(part: readonly unknown[]): boolean {
    return part[this.#surely] === null
  }
}

/** The first fields of a record, each of which is always packed as one. */
type Head = {
  readonly valuesOf: (value: unknown) => unknown[]
  /** By place, of those that are not packed as they are. */
  readonly forms: readonly (readonly [at: number, form: StoredForm])[]
}

function isSpecial({ field, packer }: StoredField): boolean {
  return packer !== null || field.isOptional || field.later !== null || field.form === 'constant'
}

/** Made for these very names, as looking each one up would take ten times as long. */
function headOf(fields: readonly StoredField[]): Head {
  const values = fields.map(({ name }) => `value[${JSON.stringify(name)}]`).join(', ')
  const forms = fields.map(({ form }, at) => [at, form] as const)
  return {
    valuesOf: new Function('value', `return [${values}]`) as Head['valuesOf'],
    forms: forms.filter(([, { toPacked }]) => toPacked !== asItIs),
  }
}

/** Of what a later program added. null is passed over. @throws when nothing stands behind it: that would have been left out */
function isAbsent(fields: Fields): boolean {
  if (!fields.more()) return true
  if (!fields.skipNull()) return false
  if (!fields.more()) fields.raw()
  return true
}

function columnsOf({ name, field, parts }: StoredField): string[] {
  if (field.form === 'constant') return []
  const column = field.column ?? snakeCase(name)
  return parts === null ? [column] : parts.columns.split(', ').map(part => `${column}_${part}`)
}

function storedField(name: string, field: Field<unknown>, special?: SpecialForms): StoredField {
  const { form, of, isNullable } = field
  const packer = special?.[form as SpecialForm] ?? null
  const plain = { name, field, parts: null, packer }
  if (packer !== null || form === 'constant' || of === null)
    return { ...plain, form: packer === null ? storedForm(field) : noForm }
  if (form === 'changes') return { ...plain, form: changesForm(field) }
  const record = new StoredRecord(of)
  if (form === 'spread') return { ...plain, form: noForm, parts: record, packer: record }
  if (form === 'list') return { ...plain, form: listForm(record) }
  const whole = partForm(record)
  return { ...plain, form: isNullable ? nullable(whole) : whole, parts: record }
}

const none = (): never => {
  throw new Error('It stands as several fields.')
}
const noForm = { read: none, toPacked: none, toColumn: none, ofColumn: none, isValue: none }

/** In a column: the packed list as JSON. */
function listForm(record: StoredRecord<unknown>): StoredForm {
  const read = (fields: Fields) => fields.list(item => readWhole(record, item))
  const toPacked = (values: readonly unknown[]) => values.map(value => record.pack(value))
  return {
    read,
    toPacked,
    toColumn: (values: readonly unknown[]) => JSON.stringify(toPacked(values)),
    ofColumn: (text: string) => read(new Fields([JSON.parse(text)], 'A list in a row')),
    isValue: () => false,
  }
}

function partForm(record: StoredRecord<unknown>): StoredForm {
  return {
    read: fields => readWhole(record, fields.fields()),
    toPacked: (value: unknown) => record.pack(value),
    toColumn: none,
    ofColumn: none,
    isValue: () => false,
  }
}

function readWhole(record: StoredRecord<unknown>, fields: Fields): unknown {
  const value = record.read(fields)
  fields.end()
  return value
}
