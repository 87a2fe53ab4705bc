// Draws edits of one field, for every field of every kind of entry.
import { isDeepStrictEqual } from 'node:util'
import { type EntryField, entryKinds, fieldsByEntryKind } from '../../../src/export/entry.js'
import { type FileFormat, fileFormats } from './edited-file.js'
import { isIdentifying } from './field-rules.js'
import { otherValues } from './other-values.js'
import type { Fields, Json } from './test-node.js'

export type Edit = {
  readonly entry: Fields
  readonly field: EntryField
  /** null empties the field, and undefined removes its column or key. */
  readonly typed: Json
  readonly format: FileFormat
  /** Otherwise the file has only the edited row. */
  readonly hasAllRows: boolean
}

const ALL_ROWS_RATE = 0.05
/**
 * Every entry that has one of these fields is edited, because a single one would often refuse the edit. Few definitions
 * can take another type, and an import does not change the DHCP details of a host that is served.
 */
const SELDOM_EDITABLE = new Set(['field.type', 'address.other_macs', 'address.dhcp_host_settings'])

export function* drawEdits(
  entries: readonly Fields[],
  nowMs: number,
  random: () => number,
): Generator<Edit> {
  const pick = <Item>(items: readonly Item[]): Item | undefined =>
    items[Math.floor(random() * items.length)]
  const edit = (entry: Fields, field: EntryField, typed: Json): Edit => {
    const mayHaveAllRows = typed !== undefined && !isIdentifying(entry.entry, field)
    const hasAllRows = mayHaveAllRows && random() < ALL_ROWS_RATE
    return { entry, field, typed, format: pick(fileFormats) ?? 'json', hasAllRows }
  }
  for (const kind of entryKinds)
    for (const field of fieldsByEntryKind[kind]) {
      const allFilled = entries.filter(one => one.entry === kind && field in one)
      const filled = pick(allFilled)
      const empty = pick(entries.filter(one => one.entry === kind && !(field in one)))
      const chosen = SELDOM_EDITABLE.has(`${kind}.${field}`)
        ? [...allFilled, empty]
        : [filled, empty]
      for (const entry of chosen.filter(one => one !== undefined)) {
        const values = otherValues[field](entry[field], { entry, entries, nowMs })
        const typed = pick(
          values.filter(one => one !== undefined && !isDeepStrictEqual(one, entry[field])),
        )
        if (typed !== undefined) yield edit(entry, field, typed)
      }
      if (filled === undefined) continue
      yield edit(filled, field, null)
      if (!isIdentifying(kind, field)) yield edit(filled, field, undefined)
    }
}

export function editText({ entry, field, typed, format, hasAllRows }: Edit): string {
  const change = typed === undefined ? 'removed' : `set to ${JSON.stringify(typed)}`
  return `${format}${hasAllRows ? ' with all rows' : ''}, ${field} ${change} in ${JSON.stringify(entry)}`
}
