// The order of CSV columns: by first appearance, except that what 1.3.0 added to a kind of row follows the older columns
// of all rows. Else a newer field in the first row would move an older one that only the second row has.

type Row = { readonly [field: string]: unknown }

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

/** What 1.4.0 added. It follows all other columns, the figures too. */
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
  const all = [...new Set([...answers.flatMap(olderFieldsOf), ...answers.flatMap(Object.keys)])]
  const figures = [...new Set(rows.flatMap(Object.keys))].filter(field => !all.includes(field))
  const newest = [...new Set(answers.flatMap(newestFieldsOf))]
  const fields = all.filter(field => !newest.includes(field))
  // What the dry run of a reshaping has after `adopted` is newer than that field's figures.
  const end = fields.includes('carry') ? fields.indexOf('adopted') + 1 : fields.length
  return [...fields.slice(0, end), ...figures, ...fields.slice(end), ...newest]
}
