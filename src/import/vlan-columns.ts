// The columns by which NetBox's tables tell VLANs of one number apart: name, group and site.
import { normalizeHeader } from './header-words.js'
import type { VlanReference } from './rows.js'
import type { TableRow } from './table-row.js'

export const isVlanGroup = (title: string): boolean => normalizeHeader(title) === 'vlangroup'
export const isSite = (title: string): boolean => normalizeHeader(title) === 'site'

/** The VLAN that a network's row names. A number alone names none. */
export function vlanReferenceOf(line: TableRow): { readonly vlan?: VlanReference } {
  const { name } = line.vlan
  const pool = isVlanGroup(line.columns.titleOf('domain')) ? line.textOrNull('domain') : null
  if (pool !== null) return { vlan: { pool, name } }
  return name === null ? {} : { vlan: { pool, name, sites: [null, siteSlugOf(line)] } }
}

/** The site of a VLAN's row, as the tag that an import from a running NetBox gives it. */
export function siteTagOf(line: TableRow): { readonly tags?: readonly string[] } {
  const slug = isSite(line.columns.titleOf('location')) ? siteSlugOf(line) : null
  return slug === null ? {} : { tags: [`site=${slug}`] }
}

function siteSlugOf(line: TableRow): string | null {
  const words = line
    .text('location')
    .toLowerCase()
    .match(/[\p{L}\p{N}_]+/gu)
  return words?.join('-') ?? null
}
