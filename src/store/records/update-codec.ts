// Encodes an update for the log as an object with only the changed fields. Enums are stored by name, not code.
// "Packed" is the MessagePack representation.
import type { Field } from '../../ledger/index.js'
import { type FieldCodec, fieldCodecFor } from './field-codecs.js'

type Changes = Readonly<Record<string, unknown>>

/** Builds the codec ("form") for an update. `of` describes the fields that the update may set. */
export function updateCodecFor({ of }: Field<unknown>): FieldCodec {
  const fields = of?.fields ?? []
  const forms = new Map(fields.map(([name, field]) => [name, formOf(field)]))
  // A custom field may be named `__proto__`, which is unsafe as an object key. So changes to custom fields are stored
  // as name/value pairs, after the other fields.
  const pairFields = fields.filter(([, { form }]) => form === 'custom-field-changes')
  // Updates are stored only in the log, never in an SQLite column.
  const noColumn = (): never => {
    throw new Error('What an update sets has no column.')
  }
  const toPacked = (changes: Changes): Changes => {
    const packed: Record<string, unknown> = { ...changes }
    for (const [name, field] of pairFields) {
      if (changes[name] === undefined) continue
      delete packed[name]
      packed[name] = fieldCodecFor(field).toPacked(changes[name] as never)
    }
    return packed
  }
  /** @throws a readable error if the data is corrupt */
  const fromPacked = (packed: unknown): Changes => {
    if (!isObject(packed)) throw new Error('An update is damaged: what it sets is not an object.')
    const changes = Object.entries(packed).map(([name, value]) => {
      const form = forms.get(name)
      if (form === undefined) throw new Error(`An update sets the unknown field ${name}.`)
      if (!form.isValue(value))
        throw new Error(`An update is damaged: ${name} cannot be ${JSON.stringify(value)}.`)
      return [name, form.fromChange?.(value as never) ?? value]
    })
    return Object.fromEntries(changes)
  }
  return {
    toPacked: pairFields.length === 0 ? changes => changes : toPacked,
    read: fields => fromPacked(fields.raw()),
    toColumn: noColumn,
    fromColumn: noColumn,
    isValue: isObject,
    fromChange: fromPacked,
  }
}

function formOf(field: Field<unknown>): FieldCodec {
  return field.form === 'changes' ? updateCodecFor(field) : fieldCodecFor(field)
}

function isObject(value: unknown): value is Changes {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
