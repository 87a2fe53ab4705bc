// Reads the rows of tables that list VLANs, VNIs, AS numbers or VRFs.
import { VNI_MAX } from '../../ledger/index.js'
import { parseAsdot } from '../../lib/index.js'
import { mayLackZero } from '../cells/asn-cell.js'
import { excerptOf } from '../cells/field-limits.js'
import { readTargets } from '../cells/targets-cell.js'
import { isTotal } from '../cells/words.js'
import { type Clause, clause, type Sentence, uncoded } from '../clauses/clause.js'
import type { RowEmitter } from '../row-emitter.js'
import type { Fields } from '../rows.js'
import { descriptionOf } from './line-details.js'
import { textOf } from './sheet.js'
import type { TableRow } from './table-row.js'
import { directionIn, isTargetMeaning } from './target-columns.js'

export function readVlanLine(line: TableRow, rows: RowEmitter): void {
  const { vlan, row } = line
  const text = line.text('vlan')
  if (text === '') return
  if (isTotal(text)) {
    rows.leaveOut(row, 'number', text, clause('row-totals'))
    return
  }
  if (vlan.id === null) {
    rows.refuse(row, 'number', text, vlan.note ?? uncoded('it is not a VLAN'))
    return
  }
  const name = line.textOrNull('hostname') ?? line.textOrNull('vlanName') ?? vlan.name
  rows.add(row, {
    type: 'number',
    kind: 'vlan',
    pool: /^default$/i.test(line.text('domain')) ? null : line.textOrNull('domain'),
    value: String(vlan.id),
    name,
    description: descriptionOf(line),
    owner: line.textOrNull('owner'),
    ...line.labels,
  })
}

/** Also accepts asdot notation such as `1.10`: two 16-bit halves (RFC 5396). */
const ASN = /^(?:as|asn)?\s*(?:(\d{1,5})\.)?(\d{1,10})$/i
const ASN_MAX = 2 ** 32 - 1

export function readAsnLine(line: TableRow, rows: RowEmitter): void {
  const text = line.text('asn')
  if (text === '') return
  const [, high = '0', low = ''] = ASN.exec(text) ?? []
  const number = Number(high) === 0 ? Number(low) : parseAsdot(`${Number(high)}.${Number(low)}`)
  const refuse = (...reason: Sentence) =>
    rows.refuse(line.row, 'number', excerptOf(text), ...reason)
  if (number === null || number < 1 || number > ASN_MAX) {
    refuse(uncoded(`it is not a number from 1 to ${ASN_MAX}`))
    return
  }
  if (mayLackZero(text) && typeof line.cell('asn') === 'number') {
    refuse(
      uncoded(`the spreadsheet stores ${text} and ${text}0 alike`),
      uncoded('write AS before the number'),
    )
    return
  }
  const item = {
    type: 'number',
    kind: 'asn',
    value: String(number),
    name: line.textOrNull('hostname'),
    description: descriptionOf(line),
    owner: line.textOrNull('owner'),
    ...line.labels,
  } as const
  const note = [
    clause('row-read-as', { text, value: number }),
    uncoded(`check that no spreadsheet has shortened ${text}0`),
  ]
  rows.add(line.row, item, mayLackZero(text) ? note : [])
}

/** A spreadsheet may show thousands separators, as in `10,100`. */
const VNI = /^(?:(?:vni|vxlan)[\s-]*)?(\d{1,8}|\d{1,3}(?:[,. '\u00a0\u202f]\d{3}){1,2})$/i

/** A table of VLANs or VRFs may list their VNIs too. Each VNI then gets the name and description of its row. */
export function readVniLine(line: TableRow, rows: RowEmitter): void {
  const text = line.textOrNull('vni')
  if (text === null || isTotal(text)) return
  const number = Number(VNI.exec(text)?.[1]?.replace(/\D/g, ''))
  if (!(number >= 1 && number <= VNI_MAX)) {
    const reason = uncoded(`it is not a VNI from 1 to ${VNI_MAX}`)
    rows.refuse(line.row, 'number', excerptOf(text), reason)
    return
  }
  rows.add(line.row, {
    type: 'number',
    kind: 'vni',
    value: String(number),
    name: line.textOrNull('hostname') ?? line.textOrNull('vlanName') ?? line.vrf,
    description: descriptionOf(line),
    owner: line.textOrNull('owner'),
    ...line.labels,
  })
}

export function readVrfLine(line: TableRow, rows: RowEmitter): void {
  const name = line.textOrNull('hostname') ?? line.vrf
  if (name === null) return
  const rd = line.textOrNull('rd')
  const { fields, notes } = targetsOf(line)
  const customFields = { ...(rd !== null && { rd }), ...fields }
  const description = descriptionOf(line)
  rows.add(line.row, { type: 'vrf', name, description, customFields, ...line.labels }, notes)
}

/** The custom fields that store the row's route targets, and notes on what its cells have besides. */
function targetsOf(line: TableRow): { fields: Fields; notes: Clause[] } {
  let imported: string[] = []
  let exported: string[] = []
  const notes: Clause[] = []
  for (const [at, { use, title }] of line.columns.all.entries()) {
    if (!isTargetMeaning(use)) continue
    const cell = textOf(line.cell(use, at))
    const { targets, others } = readTargets(cell)
    const leftOut = (text: string): Clause =>
      clause('row-cell-left-out', { column: excerptOf(title), text: excerptOf(text) })
    const namesOtherDirection = others.some(word => (directionIn(word) ?? use) !== use)
    // Under "Import/Export", a slash may separate the two directions.
    const mayBePair =
      directionIn(title) === 'routeTargets' && cell.includes('/') && new Set(targets).size > 1
    if (namesOtherDirection || mayBePair) {
      notes.push(leftOut(cell), clause('row-target-directions'))
      continue
    }
    if (others.length > 0) notes.push(leftOut(others.join(' ')), clause('row-not-target'))
    if (use !== 'exportTargets') imported = imported.concat(targets)
    if (use !== 'importTargets') exported = exported.concat(targets)
  }
  const lists = { import_targets: imported, export_targets: exported }
  const filled = Object.entries(lists).filter(([, targets]) => targets.length > 0)
  const fields = Object.fromEntries(
    filled.map(([name, targets]) => [name, [...new Set(targets)].join(' ')]),
  )
  return { fields, notes }
}
