// Each entity kind is declared once, as a record description. Its TypeScript type, database row, snapshot in history
// ("image") and packed form (an array, for the log) are all derived from that.

import { type Field, field, type OptionalField, type SecretField } from './field.js'
import type { Image } from './image.js'

/** Remembered, as every image asks for the name of every field. */
const historyNames = new Map<string, string>()

export type FieldsOf = Readonly<Record<string, Field<unknown>>>

/** The type of one field. */
export type ValueOf<F> = F extends Field<infer Value> ? Value : never
type OptionalKeys<F extends FieldsOf> = {
  [K in keyof F]: F[K] extends OptionalField<unknown> ? K : never
}[keyof F]
export type ValuesOf<F extends FieldsOf> = {
  readonly [K in keyof F as K extends OptionalKeys<F> ? never : K]: ValueOf<F[K]>
} & { readonly [K in keyof F as K extends OptionalKeys<F> ? K : never]?: ValueOf<F[K]> }
type SecretKeys<F extends FieldsOf> = {
  [K in keyof F]: F[K] extends SecretField<unknown> ? K : never
}[keyof F]

export type RecordDescription<Value, Shown = Value> = {
  readonly fields: readonly (readonly [name: string, field: Field<unknown>])[]
  /** Type-level only; never set at runtime. */
  readonly value?: Value
  /** Likewise: the type without its secret fields. */
  readonly shown?: Shown
}

/** The record type of a description. */
export type RecordOf<D> = D extends RecordDescription<infer Value, unknown> ? Value : never
/** The record type without its secret fields. */
export type WithoutSecrets<D> = D extends RecordDescription<unknown, infer Shown> ? Shown : never

export function record<F extends FieldsOf>(
  fields: F,
): RecordDescription<ValuesOf<F>, Omit<ValuesOf<F>, SecretKeys<F>>> {
  return { fields: Object.entries(fields) }
}

/** The fields that an update sets; unchanged ones are absent. Enum values are stored as names, not codes. */
export function changes<F extends FieldsOf>(
  fields: F,
): Field<{ readonly [K in keyof F]?: ValueOf<F[K]> }> {
  return { ...field('changes'), of: record(fields) }
}

export function listOf<Value>(of: RecordDescription<Value, unknown>): Field<readonly Value[]> {
  return { ...field('list'), of }
}

/** Nests a record. In the packed form, its fields are inlined in the parent's array. */
export function inlinedRecord<Value>(of: RecordDescription<Value, unknown>): Field<Value> {
  return { ...field('spread'), of, historyProperties: nestedHistory(of) }
}

/** Nests a record. In the packed form, it is an array of its own. */
export function part<Value>(of: RecordDescription<Value, unknown>): Field<Value> {
  return { ...field('part'), of, historyProperties: nestedHistory(of) }
}

/** Flattens a nested record's fields into the history image, or omits them all if it is null. */
function nestedHistory({
  fields,
}: RecordDescription<unknown, unknown>): Field<unknown>['historyProperties'] {
  return fields.flatMap(([name, { historyProperties: historyFields }]) =>
    historyFields.map(({ name: customName, as }) => ({
      name: customName ?? historyName(name),
      as: (value: Record<string, never> | null, parent: never) =>
        value === null ? undefined : as(value[name] as never, parent),
    })),
  )
}

/**
 * Builds a record's history image. Key order is part of the storage format, since history entries are hashed.
 * @param parent the record; each field's `as` function gets it along with the value to convert
 * @param image gets the record's properties after its own
 */
export function imageOf<Value>(
  { fields }: RecordDescription<Value, unknown>,
  parent: Value,
  image: Record<string, unknown> = {},
): Image {
  for (const [name, { historyProperties: historyFields }] of fields) {
    for (const { name: customName, as } of historyFields) {
      const converted = as(parent[name as keyof Value] as never, parent as never)
      if (converted !== undefined) image[customName ?? historyName(name)] = converted
    }
  }
  return image as Image
}

/** A field's name in history: `createdMs` becomes `created_at`. */
function historyName(name: string): string {
  const known = historyNames.get(name)
  if (known !== undefined) return known
  const made = snakeCase(name).replace(/_ms$/, '_at')
  historyNames.set(name, made)
  return made
}

export function snakeCase(name: string): string {
  return name.replace(/[A-Z]/g, letter => `_${letter.toLowerCase()}`)
}
