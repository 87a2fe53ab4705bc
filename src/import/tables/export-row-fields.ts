// Which fields a row of our own export has a column or key for. Only those can be changed or cleared.
import { type EntryField, type EntryKind, fieldsByEntryKind } from '../../export/index.js'
import type { Compared } from '../rows.js'

const fieldsOf = (kind: EntryKind): readonly EntryField[] => fieldsByEntryKind[kind]

export function fieldBits(kind: EntryKind, has: (field: EntryField) => boolean): number {
  return fieldsOf(kind).reduce((bits, field, at) => (has(field) ? bits | (1 << at) : bits), 0)
}

/** Always false for other people's files. */
export function gives({ own }: Compared, field: EntryField): boolean {
  return own !== undefined && (own.given & bitOf(own.kind, field)) !== 0
}

/** Whether the row has the field, but may remove nothing from it. */
export function spares({ own }: Compared, field: EntryField): boolean {
  return own !== undefined && (own.spared & bitOf(own.kind, field)) !== 0
}

/** The item, with leave to clear that field. */
export function clearing<Of extends Compared>(item: Of, field: EntryField): Of {
  const { own } = item
  if (own === undefined) return item
  return { ...item, own: { ...own, spared: own.spared & ~bitOf(own.kind, field) } }
}

function bitOf(kind: EntryKind, field: EntryField): number {
  const at = fieldsOf(kind).indexOf(field)
  return at < 0 ? 0 : 1 << at
}
