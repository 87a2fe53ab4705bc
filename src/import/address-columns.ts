// Splits a table with several address columns into one view per column, each with the facts that apply to it.
import type { ColumnUse } from './choices.js'
import type { Column } from './column-uses.js'
import { addressLabelOf, macLabelOf } from './header-labels.js'
import { Columns } from './line.js'
import { type SheetRow, textOf } from './sheet.js'

export type AddressColumn = {
  readonly columns: Columns
  readonly isMain: boolean
  /** The header, if it tells this address from the row's others, such as "iLO IP". */
  readonly label: string | null
}

/** These describe the main address's network. */
const ofMainAddress: ReadonlySet<ColumnUse | null> = new Set(['mask', 'network', 'last'])
/** These describe the main interface, so they also apply to the other half of a dual-stack pair. */
const ofMainInterface: ReadonlySet<ColumnUse | null> = new Set([
  'mac',
  'clientId',
  'vlan',
  'gateway',
  'isGateway',
  'interface',
  'port',
])

/** The main column comes first: the first one with a plain header, or else the leftmost. */
export function addressColumnsOf(
  columns: readonly Column[],
  rows: readonly SheetRow[],
): AddressColumn[] {
  const found = columns.flatMap(({ use, title }, at) =>
    use === 'address' ? [{ at, title, label: addressLabelOf(title) ?? '' }] : [],
  )
  const main = found.find(({ label }) => label === '') ?? found[0]
  if (main === undefined || found.length === 1)
    return [{ columns: new Columns(columns), isMain: true, label: null }]
  const labels = new Set(found.map(({ label }) => label).filter(label => label !== ''))
  const macLabels = columns.map(({ use, title }) => (use === 'mac' ? macLabelOf(title) : null))
  return [main, ...found.filter(one => one !== main)].map(own => {
    const isMain = own === main
    const isPair = own.label === main.label && isIpv6(rows, own.at) !== isIpv6(rows, main.at)
    const applies = ({ use }: Column, at: number) => {
      if (use === 'address') return at === own.at
      if (labels.has(macLabels[at] ?? '')) return macLabels[at] === own.label
      return isMain || !(ofMainAddress.has(use) || (ofMainInterface.has(use) && !isPair))
    }
    const view = columns.map((one, at) => (applies(one, at) ? one : { ...one, use: null }))
    return { columns: new Columns(view), isMain, label: own.label === '' ? null : own.title }
  })
}

function isIpv6(rows: readonly SheetRow[], at: number): boolean {
  const first = rows.find(({ cells }) => /\d\.\d|:/.test(textOf(cells[at])))
  return textOf(first?.cells[at]).includes(':')
}
