// The columns by which NetBox's tables tell VLANs of one number apart: name, group and site.

import type { VlanReference } from '../rows.js'
import { normalizeHeader } from './header-words.js'
import type { TableRow } from './table-row.js'

export const isVlanGroup = (title: string): boolean => normalizeHeader(title) === 'vlangroup'

/** The VLAN that a network's row names. A number alone names none. */
export function vlanReferenceOf(line: TableRow): { readonly vlan?: VlanReference } {
  const { name } = line.vlan
  const pool = isVlanGroup(line.columns.titleOf('domain')) ? line.textOrNull('domain') : null
  if (pool !== null) return { vlan: { pool, name } }
  return name === null
    ? {}
    : { vlan: { pool, name, sites: [null, line.textOrNull('site') ?? line.location] } }
}
