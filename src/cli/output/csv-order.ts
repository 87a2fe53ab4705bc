// The order of CSV columns. Scripts read columns by position, so the columns that 1.4.0 would print for the same rows
// come first, in its order. All other fields follow, wherever they are in the server's response.
import { ROW_KINDS } from './csv-row-kinds.js'

type Row = { readonly [field: string]: unknown }

const namesIn = (list = ''): string[] => list.match(/\S+/g) ?? []

/** The most specific kind comes first, because a range, for example, has all the fields of a VRF. */
const KINDS = Object.values(ROW_KINDS)
  .map(({ always, sometimes, added }) => ({
    always: namesIn(always),
    released: new Set([...namesIn(always), ...namesIn(sometimes), 'warnings']),
    added: namesIn(added),
  }))
  .sort((one, other) => other.always.length - one.always.length)

const LATER_IN_ALLOCATION = ['moved_from', 'moved_to', 'other_macs', 'has_dhcp_settings']

/** Rows come from many routes, so each kind is known by its fields. */
function laterFieldsOf(row: Row): readonly string[] {
  if ('allocated_cidr' in row) {
    // A pool's block had no owner here. Other blocks have it together with a `mac_address`, even if that is null.
    const isPoolBlock = row.allocated_cidr !== null && !('mac_address' in row)
    return isPoolBlock ? ['assigned_to', ...LATER_IN_ALLOCATION] : LATER_IN_ALLOCATION
  }
  const isRecordOrName = 'type' in row && 'data' in row
  if (isRecordOrName) return ['strings', 'ttl', 'revision']
  const isZone = 'tsig_key' in row
  return isZone ? ['ns_ttl', 'left_out_records'] : []
}

/** What 1.4.0 added. It follows all older columns, including the figures. */
function newestFieldsOf(row: Row): string[] {
  const labels = 'allocated_cidr' in row ? ['tenant', 'site', 'role'] : []
  return [...labels, 'inherited'].filter(field => field in row)
}

function olderFieldsOf(row: Row): string[] {
  const later = laterFieldsOf(row)
  const fields = Object.keys(row)
  if (!later.some(field => field in row)) return fields
  // A warning comes and goes, so it must not push a column that is always there.
  return fields.filter(field => !later.includes(field) && field !== 'warnings')
}

/** @param rows the answers, with a further field for each figure such as `fullness_used` */
export function headerOf(answers: readonly Row[], rows: readonly Row[]): string[] {
  const released = releasedHeaderOf(answers.map(asReleased), rows.map(asReleased))
  const present = new Set(rows.flatMap(Object.keys))
  const added = rows.flatMap(row => kindOf(row)?.added ?? [])
  return [...new Set([...released, ...added.filter(field => present.has(field)), ...present])]
}

function kindOf(row: Row): (typeof KINDS)[number] | undefined {
  return KINDS.find(({ always }) => always.every(field => field in row))
}

/** Removes the fields that 1.4.0 did not have. Rows that the CLI builds itself have no kind, and stay complete. */
function asReleased(row: Row): Row {
  const released = kindOf(row)?.released
  if (released === undefined || Object.keys(row).every(field => released.has(field))) return row
  return Object.fromEntries(Object.entries(row).filter(([field]) => released.has(field)))
}

/**
 * The order of 1.4.0, which must not change: by first appearance, except that the fields added in 1.3.0 and then those
 * added in 1.4.0 follow the older columns of all rows.
 */
function releasedHeaderOf(answers: readonly Row[], rows: readonly Row[]): string[] {
  const all = [...new Set([...answers.flatMap(olderFieldsOf), ...answers.flatMap(Object.keys)])]
  const figures = [...new Set(rows.flatMap(Object.keys))].filter(field => !all.includes(field))
  const newest = [...new Set(answers.flatMap(newestFieldsOf))]
  const fields = all.filter(field => !newest.includes(field))
  // What the dry run of a reshaping has after `adopted` is newer than that field's figures.
  const end = fields.includes('carry') ? fields.indexOf('adopted') + 1 : fields.length
  return [...fields.slice(0, end), ...figures, ...fields.slice(end), ...newest]
}
