// Splits a table with several address columns (e.g. "IP" and "iLO IP") into one view per address column. Each view
// keeps only the other columns that describe that address.

import type { ColumnUse } from '../choices.js'
import type { Column } from './column-uses.js'
import { addressLabelOf, macLabelOf } from './header-labels.js'
import { meaningOf } from './header-words.js'
import { textOf } from './sheet.js'
import type { SheetRows } from './sheet-rows.js'
import { Columns } from './table-row.js'

export type AddressColumn = {
  readonly columns: Columns
  readonly isMain: boolean
  /** The header, if it distinguishes this address from the row's others, such as "iLO IP". */
  readonly label: string | null
}

/** Columns that describe only the main address's network or range. */
const mainAddressUses: ReadonlySet<ColumnUse | null> = new Set(['mask', 'network', 'last'])
/** Columns that describe the main interface. They apply to the main address and to its IPv4 or IPv6 counterpart. */
const mainInterfaceUses: ReadonlySet<ColumnUse | null> = new Set([
  'mac',
  'clientId',
  'vlan',
  'gateway',
  'isGateway',
  'interface',
  'port',
])

/**
 * The main column comes first: the first one without a label, or else the leftmost. A label is what a header says
 * besides "IP address" or "MAC", such as "iLO". A labelled MAC column belongs to the address with the same label.
 */
export function addressColumnsOf(columns: readonly Column[], rows: SheetRows): AddressColumn[] {
  const addressColumns = columns.flatMap(({ use, title }, at) =>
    use === 'address' ? [{ at, title, label: labelOf(title) }] : [],
  )
  const main = addressColumns.find(({ label }) => label === '') ?? addressColumns[0]
  if (main === undefined || addressColumns.length === 1)
    return [{ columns: new Columns(columns), isMain: true, label: null }]
  const labels = new Set(addressColumns.map(({ label }) => label).filter(label => label !== ''))
  const macLabels = columns.map(({ use, title }) => (use === 'mac' ? macLabelOf(title) : null))
  return [main, ...addressColumns.filter(one => one !== main)].map(current => {
    const isMain = current === main
    const isDualStackPair =
      current.label === main.label && isIpv6(rows, current.at) !== isIpv6(rows, main.at)
    const applies = ({ use }: Column, at: number) => {
      if (use === 'address') return at === current.at
      if (labels.has(macLabels[at] ?? '')) return macLabels[at] === current.label
      return (
        isMain || !(mainAddressUses.has(use) || (mainInterfaceUses.has(use) && !isDualStackPair))
      )
    }
    const view = columns.map((one, at) => (applies(one, at) ? one : { ...one, use: null }))
    return {
      columns: new Columns(view),
      isMain,
      label: current.label === '' ? null : current.title,
    }
  })
}

/** An unknown header above addresses, such as "iLO", is all label. */
function labelOf(title: string): string {
  const isPlain = meaningOf(title) !== null || /^column \d+$/.test(title)
  return addressLabelOf(title) ?? (isPlain ? '' : title.toLowerCase())
}

function isIpv6(rows: SheetRows, at: number): boolean {
  const has = (pattern: RegExp) => rows.some(({ cells }) => pattern.test(textOf(cells[at])))
  return !has(/\d\.\d/) && has(/:/)
}
