// Tells which column each clause of a row's reason is about, and whether it says that the cell is faulty.
import type { Column, Row } from './imports'

type Part = Row['reason_parts'][number]

export type CellNote = { readonly parts: Part[]; isFaulty: boolean }

/** The clauses that find fault with a cell, by the uses that its column may have. The first use in the file counts. */
const faults: readonly (readonly [uses: readonly string[], codes: readonly string[]])[] = [
  [
    ['mac', 'clientId'],
    ['row-not-mac', 'row-mac-lost-zero'],
  ],
  [['vlan'], ['row-not-vlan', 'row-vlan-unused']],
  [['gateway'], ['row-bad-gateway', 'row-gateway-unused', 'row-gateway-unusable']],
  [
    ['mask', 'network', 'address'],
    ['row-not-mask', 'row-two-masks', 'row-no-mask'],
  ],
  [
    ['address', 'first'],
    ['row-not-in-subnet', 'row-no-address'],
  ],
  [['expires'], ['row-not-date', 'row-bad-time', 'row-ambiguous-date']],
  [
    ['hostname', 'device'],
    ['row-not-hostname', 'row-bad-hostname'],
  ],
]
/** These say what follows from the clause before them. */
const CONSEQUENCES: readonly unknown[] = ['row-left-out', 'row-no-expiry']

/** The column that names a row's subject, by row type. The first one that the file has is used. */
const subjectUses: { readonly [type: string]: readonly string[] } = {
  network: ['network', 'address'],
  number: ['vlan', 'asn', 'vni'],
  range: ['first', 'address'],
  vrf: ['vrf', 'rd'],
}

/** Whether the column is imported into this field. A custom field is named after its column. */
export const isColumnOf = ({ title, use }: Column, field: unknown): boolean =>
  field === use || (use === 'field' && field === title)

/** @returns a note for each column. A clause about the whole row stands under the column of its subject. */
export function cellNotesOf(row: Row, columns: readonly Column[]): CellNote[] {
  const notes = columns.map((): CellNote => ({ parts: [], isFaulty: false }))
  const subjectAt =
    columnWith(subjectUses[row.type] ?? ['address'], row, columns) ??
    Math.max(
      0,
      columns.findIndex(({ use }) => use !== null && use !== 'none'),
    )
  let at = subjectAt
  for (const part of row.reason_parts) {
    const faultyAt = faultyColumnOf(part, row, columns)
    const fieldAt = columns.findIndex(column => isColumnOf(column, part.fields.field ?? ''))
    if (!CONSEQUENCES.includes(part.code)) at = faultyAt ?? (fieldAt < 0 ? subjectAt : fieldAt)
    const note = notes[at]
    if (note === undefined) continue
    note.parts.push(part)
    note.isFaulty ||= faultyAt !== undefined || (row.result === 'refused' && at === subjectAt)
  }
  return notes
}

function faultyColumnOf(part: Part, row: Row, columns: readonly Column[]): number | undefined {
  if (part.code === 'row-cell-left-out') {
    // A long title is quoted only in part.
    const quoted = String(part.fields.column)
    const exactAt = columns.findIndex(({ title }) => title === quoted)
    if (exactAt >= 0) return exactAt
    const at = columns.findIndex(({ title }) => title.startsWith(quoted.replace(/(…|\.\.\.)$/, '')))
    return at < 0 ? undefined : at
  }
  const [uses = []] = faults.find(([, codes]) => codes.includes(part.code ?? '')) ?? []
  return columnWith(uses, row, columns, String(part.fields.text ?? part.fields.ip ?? ''))
}

/** Of several columns with one use, such as a gateway for each family, the one that has the quoted text. */
function columnWith(
  uses: readonly string[],
  { cells, value }: Row,
  columns: readonly Column[],
  quoted = '',
): number | undefined {
  const candidates = uses.flatMap(wanted =>
    columns.flatMap(({ use }, at) => (use === wanted ? at : [])),
  )
  return candidates.find(at => cells?.[at] === (quoted || value)) ?? candidates[0]
}
