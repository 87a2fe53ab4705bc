// Checks what row decoding relies on: JSON columns are valid, and related columns are set together. A facet is an
// optional group of a network's columns (`subnet_*`, `region_*`).
import { AllocationDetails, HostFacts, ReservationDetails } from '../../ledger/index.js'
import type { Database } from '../open.js'
import { accessColumns, accessConsistencyRules } from './access-columns.js'
import { dhcpColumns } from './check-dhcp.js'
import { holderColumns } from './check-holders.js'
import { sightingColumns } from './check-sightings.js'
import { zoneColumns, zoneConsistencyRules } from './check-zones.js'
import { type ColumnRule, invalidJsonSql } from './column-rule.js'
import { detailColumns } from './detail-columns.js'
import type { Findings } from './findings.js'
import { ipamColumns, ipamConsistencyRules } from './ipam-columns.js'

const ADDRESS_BYTES = 16
/**
 * The `details` column is a JSON array of every field except the first two, the MACs. Fields added in later versions
 * may be missing.
 */
const detailsFields = AllocationDetails.fields.slice(2)
const FIELDS_MIN = detailsFields.filter(
  ([, field]) => !field.addedLater && !field.isOptional,
).length
const FIELDS_MAX = detailsFields.length
/** Length of the nested array of host fields, if present. */
const HOST_FIELDS = HostFacts.fields.length

const subnetRules: readonly ColumnRule[] = [
  {
    table: 'networks',
    violation: invalidJsonSql('subnet_custom_fields', 'object'),
    message: 'has custom fields that are not an object',
  },
  {
    table: 'networks',
    violation: `subnet_custom_fields IS NULL AND coalesce(
      subnet_gateway, subnet_vlan_id, subnet_location, subnet_created_by, subnet_vlan_claim_id) IS NOT NULL`,
    message: 'has a part of a subnet facet and no facet',
  },
  {
    table: 'networks',
    violation: `length(subnet_gateway) <> ${ADDRESS_BYTES}`,
    message: 'has a gateway that is not an address',
  },
  {
    table: 'networks',
    violation: 'subnet_vlan_id NOT BETWEEN 1 AND 4094',
    message: 'has an invalid VLAN id',
  },
]

/** Addresses are 16-byte blobs, so byte 13 is the first octet of an IPv4 address. VRF 1 is the default VRF. */
const regionRules: readonly ColumnRule[] = [
  {
    table: 'networks',
    violation: `region_name IS NULL AND coalesce(
      region_owner, region_status, region_created_by, region_created_by_name, region_created_ms) IS NOT NULL`,
    message: 'has a part of a region facet and no facet',
  },
  {
    table: 'networks',
    violation: `region_name IS NOT NULL AND (
      region_created_ms IS NULL OR region_status IS NULL OR region_status NOT IN (0, 1))`,
    message: 'has a region facet that cannot be read',
  },
  {
    table: 'networks',
    violation: `region_name IS NOT NULL AND (vrf_id <> 1 OR family <> 4 OR prefix_length <> 24
      OR hex(substr(first, 13, 1)) <> '0A')`,
    message: 'is a region but not a 10.X.Y.0/24 of the default VRF',
  },
]

/** In `details`, item 2 holds the custom fields, 5 the host fields, 16 the DHCP settings and 17 further MACs. */
const detailsRules: readonly ColumnRule[] = ['claims', 'past_allocations'].flatMap(table => [
  {
    table,
    violation: invalidJsonSql('former_macs', 'array'),
    message: 'has former MACs that are not a list',
  },
  {
    table,
    violation: `${invalidJsonSql('details', 'array')} OR (json_valid(details) AND (
      json_array_length(details) NOT BETWEEN ${FIELDS_MIN} AND ${FIELDS_MAX}
      OR json_type(details, '$[2]') <> 'object'
      OR json_type(details, '$[17]') NOT IN ('null', 'array')
      OR NOT json_valid(ifnull(details ->> '$[16]', '{}'))
      OR (json_type(details, '$[5]') <> 'null'
        AND json_array_length(details, '$[5]') <> ${HOST_FIELDS})))`,
    message: 'has details that cannot be read',
  },
  {
    table,
    violation: 'details IS NULL AND coalesce(mac, former_macs) IS NOT NULL',
    message: 'has a MAC and no details',
  },
  {
    table,
    violation: `length(first) <> ${ADDRESS_BYTES} OR length(last) <> ${ADDRESS_BYTES}`,
    message: 'has an address that cannot be read',
  },
])

/** In a reservation's `details`, item 4 holds the tags and item 5 the custom fields. */
const reservationRules: readonly ColumnRule[] = ['reservations', 'past_reservations'].map(
  table => ({
    table,
    noun: 'Reservation',
    violation: `${invalidJsonSql('details', 'array')} OR (json_valid(details) AND (
    json_array_length(details) <> ${ReservationDetails.fields.length}
    OR ${invalidJsonSql("details ->> '$[4]'", 'array')}
    OR ${invalidJsonSql("details ->> '$[5]'", 'object')}))`,
    message: 'has details that cannot be read',
  }),
)

const rangeRules: readonly ColumnRule[] = [
  {
    table: 'ranges',
    noun: 'Range',
    violation: `family NOT IN (4, 6) OR length(first) <> ${ADDRESS_BYTES} OR length(last) <> ${ADDRESS_BYTES}
      OR ${invalidJsonSql('tags', 'array')} OR ${invalidJsonSql('custom_fields', 'object')}`,
    message: 'has addresses or details that cannot be read',
  },
  {
    table: 'outside_networks',
    noun: 'Hidden network',
    violation: `family NOT IN (4, 6) OR vrf_id NOT IN (SELECT id FROM vrfs) OR id IN (SELECT id FROM networks)
      OR id NOT IN (SELECT min(id) FROM outside_networks GROUP BY vrf_id, family)`,
    message: 'has no id, or no VRF and family, of its own',
  },
]

/** @returns whether all rows can be decoded */
export function checkColumns(db: Database, findings: Findings): boolean {
  const rules = [...subnetRules, ...regionRules, ...detailsRules, ...detailColumns, ...ipamColumns]
  checkRules(
    db,
    [
      ...rules,
      ...reservationRules,
      ...rangeRules,
      ...accessColumns,
      ...holderColumns,
      ...zoneColumns,
      ...dhcpColumns,
      ...sightingColumns,
    ],
    findings,
  )
  return findings.list.length === 0
}

/** Checks that values are consistent. Assumes that `checkColumns` passed. */
export function checkConsistency(db: Database, findings: Findings): void {
  checkRules(
    db,
    [...ipamConsistencyRules, ...accessConsistencyRules, ...zoneConsistencyRules],
    findings,
  )
}

/** Tests all rules of a table in one scan, so that a large, intact table is not read once for each. */
function hasViolation(db: Database, table: string, rules: readonly ColumnRule[]): boolean {
  const conditions = rules
    .filter(rule => rule.table === table)
    .map(({ violation }) => `(${violation})`)
  return db.prepare(`SELECT 1 FROM ${table} WHERE ${conditions.join(' OR ')}`).get() !== undefined
}

function checkRules(db: Database, rules: readonly ColumnRule[], findings: Findings): void {
  const tables = [...new Set(rules.map(({ table }) => table))]
  const violatedTables = tables.filter(table => hasViolation(db, table, rules))
  for (const { table, violation, message, ...rule } of rules) {
    if (!violatedTables.includes(table)) continue
    const { key = 'id', noun = table === 'networks' ? 'Network' : 'Allocation' } = rule
    const select = db.prepare<[], number>(
      `SELECT ${key} FROM ${table} WHERE ${violation} ORDER BY ${key}`,
    )
    for (const id of select.pluck().iterate()) findings.add('columns', `${noun} ${id} ${message}.`)
  }
}
