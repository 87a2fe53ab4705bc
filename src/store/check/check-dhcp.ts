// Checks DHCP scopes and leases. History does not have the expiry of a lease, so nothing else would miss it.
import {
  DEFAULT_VRF_ID,
  DHCP_HOLDER_PREFIX,
  dhcpOf,
  formatCidr,
  type Network,
  readDhcpTerms,
} from '../../ledger/index.js'
import { isFailure, scopeSettings } from '../../lib/index.js'
import { readAll } from '../ledger-image.js'
import type { Database } from '../open.js'
import { storedTables } from '../records/stored-tables.js'
import { LEASE } from '../tables/dhcp-rows.js'
import { checkHosts } from './check-hosts.js'
import { type ColumnRule, invalidJsonSql } from './column-rule.js'
import type { Findings } from './findings.js'

const isNoList = (field: string) => `json_type(dhcp, '$.${field}') IS NOT 'array'`
const LISTS = scopeSettings.flatMap(({ key, initial, added }) =>
  Array.isArray(initial) && !added ? key : [],
)

/** What decoding relies on. */
export const dhcpColumns: readonly ColumnRule[] = [
  {
    table: 'networks',
    noun: 'Network',
    violation: `CASE WHEN ${invalidJsonSql('dhcp', 'object')} THEN 1
      ELSE dhcp IS NOT NULL AND (${LISTS.map(isNoList).join(' OR ')}) END`,
    message: 'has a DHCP scope that cannot be read',
  },
]

export function checkDhcp(db: Database, findings: Findings): void {
  const networkOfRange = db.prepare('SELECT network_id FROM ranges WHERE id = ?').pluck()
  for (const network of readAll(db, storedTables.networks)) {
    const problem = problemOfScope(network, id => networkOfRange.get(id))
    if (problem !== null)
      findings.add('placement', `The DHCP scope of ${formatCidr(network)} ${problem}.`)
  }
  const broken = db.prepare<[], number>(
    `SELECT id FROM claims WHERE status = 0 AND ${LEASE} AND (kind <> 0 OR expires_ms IS NULL OR mac IS NULL
       OR json_array_length(holders) IS NOT 1 OR holders ->> 0 NOT GLOB '${DHCP_HOLDER_PREFIX}*')`,
  )
  for (const id of broken.pluck().iterate())
    findings.add('columns', `Allocation ${id} is a DHCP lease, but lacks its expiry or its client.`)
  checkHosts(db, findings)
}

function problemOfScope(network: Network, networkOfRange: (id: number) => unknown): string | null {
  const scope = dhcpOf(network)
  if (scope === null) return null
  if (network.family !== 4 || network.vrfId !== DEFAULT_VRF_ID || network.pool !== null)
    return 'is in a network that DHCP cannot serve'
  if (isFailure(readDhcpTerms(scope))) return 'has an invalid setting'
  const lost = scope.rangeIds.find(id => networkOfRange(id) !== network.id)
  if (lost !== undefined) return `serves range ${lost}, which the network does not have`
  const stray = scope.rules?.find(({ ranges }) => ranges.some(id => !scope.rangeIds.includes(id)))
  return stray === undefined ? null : `does not serve a range of its rule ${stray.name}`
}
