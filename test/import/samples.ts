// The expected import results for sample files from other programs. The files are optional and not in the repository.

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { english } from '../../src/import/clauses/clause.js'
import type { ParsedRow } from '../../src/import/rows.js'
import { projectRoot } from '../support/processes.js'

const folders = ['../shared', '../../shared'].map(folder =>
  join(projectRoot(), folder, 'samples/import'),
)
/** null if the samples are not available. */
export const samplesFolder = folders.find(existsSync) ?? null

export type Expected = {
  /** The detected file format. */
  readonly kind: string
  /** The number of importable rows of each type. */
  readonly rows: { readonly [type: string]: number }
  /** The reasons for the skipped rows, in file order. */
  readonly reasons?: readonly RegExp[]
}

const lease = /lease/
export const samples: { readonly [file: string]: Expected } = {
  'phpipam-subnets-export.xls': { kind: 'xls', rows: { network: 8 } },
  'phpipam-dump-excerpt.sql': {
    kind: 'phpipam-dump',
    rows: { network: 5, address: 10 },
    reasons: [/folder/],
  },
  'nautobot-prefixes.csv': { kind: 'table', rows: { network: 5 } },
  'nautobot-ip-addresses.csv': { kind: 'table', rows: { address: 7 } },
  'netbox-import-prefixes.csv': { kind: 'table', rows: { network: 3 } },
  'netbox-import-ip-ranges.csv': { kind: 'table', rows: { range: 3, address: 1 } },
  'infoblox-networks.csv': { kind: 'infoblox', rows: { network: 2 } },
  'windows-dhcp-leases-de.csv': { kind: 'table', rows: { address: 5 } },
  'isc-dhcpd.conf': { kind: 'dhcpd-conf', rows: { network: 4, range: 2, address: 1 } },
  'isc-dhcpd.leases': { kind: 'dhcpd-leases', rows: {}, reasons: Array(6).fill(lease) },
  'isc-dhcpd-active.leases': { kind: 'dhcpd-leases', rows: { address: 2 } },
  'kea-leases4.csv': { kind: 'kea-leases', rows: { address: 3 } },
  // Two of the A records have the same address.
  'bind-unit.tests.zone': { kind: 'zone-file', rows: { address: 4 } },
  'etc-hosts': { kind: 'hosts', rows: { address: 1 }, reasons: [/loopback/] },
  'aws-describe-subnets.json': { kind: 'aws', rows: { network: 2, reservation: 6 } },
  'openwisp-subnet.xlsx': { kind: 'xlsx', rows: { network: 1, address: 8 } },
  // The files in made-here/ were written for this project; the others are public examples.
  'made-here/netbox-export-ip-addresses.csv': {
    kind: 'table',
    rows: { address: 3, reservation: 1 },
  },
  'made-here/netbox-export-prefixes.csv': { kind: 'table', rows: { network: 3 } },
  'made-here/phpipam-addresses-export.csv': {
    kind: 'table',
    rows: { address: 3, reservation: 1 },
  },
  'made-here/phpipam-one-subnet.csv': {
    kind: 'table',
    rows: { network: 1, address: 1, reservation: 1 },
  },
  'made-here/infoblox-all-objects.csv': {
    kind: 'infoblox',
    rows: { vrf: 1, network: 4, address: 4, reservation: 1, range: 1 },
  },
  'made-here/windows-leases-powershell.csv': {
    kind: 'table',
    rows: { address: 3 },
    reasons: [/another machine answered/],
  },
  // The range is split around ten excluded addresses and one reservation.
  'made-here/windows-netsh-dump.txt': {
    kind: 'netsh',
    rows: { network: 1, address: 1, range: 2 },
  },
  'made-here/windows-export-dhcpserver.xml': {
    kind: 'windows-dhcp',
    rows: { network: 1, address: 1, range: 2 },
  },
  'made-here/nipap-export.csv': { kind: 'nipap', rows: { network: 3, address: 1 } },
  'made-here/nmap-ping.xml': { kind: 'nmap', rows: { address: 2 }, reasons: [/did not answer/] },
  'made-here/nmap-ping.gnmap': { kind: 'nmap', rows: { address: 2 } },
  'made-here/spreadsheet-office-de.csv': {
    kind: 'table',
    // Duplicate addresses still count here; they are detected later, during planning.
    rows: { network: 1, address: 4, range: 2 },
    reasons: [/free/, /octet 300 is above 255/],
  },
  'made-here/spreadsheet-own-mask-column.csv': {
    kind: 'table',
    rows: { address: 4 },
    reasons: [/is not an address/],
  },
}

export function countRowsByType(rows: readonly ParsedRow[]): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const row of rows) {
    if ('item' in row) counts[row.item.type] = (counts[row.item.type] ?? 0) + 1
  }
  return counts
}

export const skipReasonsOf = (rows: readonly ParsedRow[]) =>
  rows.flatMap(row => ('item' in row ? [] : [english(row.reason)]))

export function isAsExpected(
  { kind, rows }: { readonly kind: string; readonly rows: readonly ParsedRow[] },
  expected: Expected,
): boolean {
  const { reasons = [] } = expected
  const found = skipReasonsOf(rows)
  return (
    kind === expected.kind &&
    isDeepStrictEqual(countRowsByType(rows), expected.rows) &&
    found.length === reasons.length &&
    reasons.every((reason, at) => reason.test(found[at] ?? ''))
  )
}
