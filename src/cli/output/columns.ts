// --columns: picks the columns of a table or of CSV, in the order given.
import type { Api } from '../../client/index.js'
import { UsageError } from '../errors.js'
import { type Column, type ColumnChoice, hasTitle } from './output.js'
import type { Rows } from './spool.js'

const DETAILS = ['tags', 'custom_fields'] as const

const ALLOCATION: readonly (keyof Api.Allocation)[] = [
  'mac_address',
  'former_mac_addresses',
  'device_type',
  'location',
  'assigned_to',
  'custom_fields',
  'release_reason',
  'range_id',
  'outside',
  'unpublished',
  'duplicate_mac',
  'holders',
  'holder_origin',
  'shared',
  'moved_from',
  'moved_to',
  'other_macs',
  'has_dhcp_settings',
  'tenant',
  'site',
  'role',
  'inherited',
]

/** Fields that a row has only when they are set. A script that names one must not fail on the day that no row has it. */
const OCCASIONAL_FIELDS: Readonly<Record<string, readonly string[]>> = {
  // All of them, as they are checked before there is a row.
  import: ['row', 'sheet', 'result', 'type', 'value', 'reason', 'reason_parts', 'changes', 'cells'],
  list: ALLOCATION,
  'dhcp leases': ALLOCATION,
  'network list': [
    'gateway',
    'vlan_id',
    'location',
    'custom_fields',
    'tenant',
    'site',
    'role',
    'status',
    'all_usable',
    'vlan',
    'range_count',
    'gateway_name',
    'outside',
    'holders',
    'inherited',
  ] satisfies (keyof Api.Network)[],
  'reservation list': [
    'hostname',
    'mac_address',
    'assigned_to',
    'description',
    ...DETAILS,
  ] satisfies (keyof Api.Reservation)[],
  'range list': ['outside'] satisfies (keyof Api.Range)[],
  'vrf list': ['title', ...DETAILS] satisfies (keyof Api.Vrf)[],
  'pool list': ['strategy', 'expires_at', 'holders', 'ip_addresses_truncated'],
  'rtrd list': ['holders'],
  'vlan list': ['title', 'networks', 'holders', ...DETAILS],
  'number list': ['next_free', 'title', 'networks', 'holders', ...DETAILS],
  search: [
    'free',
    'ip',
    'taken',
    'reservation',
    'range',
    'vlan',
  ] satisfies (keyof Api.SearchResult)[],
}

/**
 * @param preferred wins over a field of the same name: a table's own columns
 * @throws UsageError for an unknown name, unless there is no row to tell the fields by
 */
export function chooseColumns<Row extends object>(
  { names, command }: ColumnChoice,
  rows: Rows<Row>,
  preferred: readonly Column<Row>[] = [],
): Column<Row>[] {
  const fields = [...fieldsOf(rows), ...(OCCASIONAL_FIELDS[command] ?? [])]
  const columns = [...preferred, ...fields.map(fieldColumn)]
  return names.map(name => {
    const column = columns.find(column => hasTitle(column, name))
    if (column !== undefined) return { ...column, optional: false }
    if (rows.length === 0) return fieldColumn(name)
    const known = new Set(columns.map(({ title }) => title.toLowerCase()))
    throw new UsageError(`there is no column ${name}; choose from: ${[...known].join(', ')}`)
  })
}

/** The fields that any row has, in the order of their first appearance. */
export function fieldsOf(rows: Rows<object>): Set<string> {
  const fields = new Set<string>()
  for (const row of rows) for (const field of Object.keys(row)) fields.add(field)
  return fields
}

function fieldColumn(field: string): Column<object> {
  return { title: field, value: row => (row as Record<string, unknown>)[field] }
}
