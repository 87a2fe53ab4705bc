// Which fields a row of our own export has a column or key for. Only those can be changed or cleared.
import { type EntryField, type EntryKind, fieldsByEntryKind } from '../export/index.js'
import type { Compared } from './rows.js'

const fieldsOf = (kind: EntryKind): readonly EntryField[] => fieldsByEntryKind[kind]

export function givenBits(kind: EntryKind, has: (field: EntryField) => boolean): number {
  return fieldsOf(kind).reduce((bits, field, at) => (has(field) ? bits | (1 << at) : bits), 0)
}

/** Always false for other people's files. */
export function gives({ own }: Compared, field: EntryField): boolean {
  const at = own === undefined ? -1 : fieldsOf(own.kind).indexOf(field)
  return own !== undefined && at >= 0 && (own.given & (1 << at)) !== 0
}
