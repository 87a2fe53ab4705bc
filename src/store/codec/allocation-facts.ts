// Encodes an allocation update in two parts: hostname, description and tags, followed by its "facts": the optional
// attributes such as MAC, owner and custom fields.
import {
  type AllocationFacts,
  allocationFacts,
  changes,
  type Field,
  maybe,
  text,
  texts,
} from '../../ledger/index.js'
import { updateCodecFor } from '../records/update-codec.js'
import type { FieldReader } from './field-reader.js'

type Changes = Readonly<Record<string, unknown>>

const factsCodec = updateCodecFor(allocationFacts)
/** `of` is the description of the record that `allocationFacts` holds. */
const factNames = new Set((allocationFacts.of?.fields ?? []).map(([name]) => name))

export function packFacts(values: AllocationFacts): unknown {
  return factsCodec.toPacked(values as never)
}

/** @throws a readable error if the data is corrupt */
export function readFacts(fields: FieldReader): AllocationFacts {
  return factsCodec.read(fields) as AllocationFacts
}

/** @param hostname the type of the hostname field, which is nullable in some commands only */
export function updatePacker(hostname: Field<string | null> | Field<string>) {
  const basicCodec = updateCodecFor(changes({ hostname, description: maybe(text), tags: texts }))
  return {
    /** Splits the changed fields into the basic ones and the packed facts, which are null if none changed. */
    pack: (set: object): [basic: object, facts: unknown] => {
      const isFact = ([name]: [string, unknown]) => factNames.has(name)
      const values = Object.entries(set).filter(isFact)
      if (values.length === 0) return [set, null]
      const nonFacts = Object.entries(set).filter(entry => !isFact(entry))
      return [Object.fromEntries(nonFacts), packFacts(Object.fromEntries(values))]
    },
    /** @throws a readable error if the data is corrupt */
    read: (fields: FieldReader): Changes => {
      const set = basicCodec.read(fields) as Changes
      // The facts may be missing or null.
      return fields.hasMore() && !fields.skipNull() ? { ...set, ...readFacts(fields) } : set
    },
  }
}
