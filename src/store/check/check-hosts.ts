// Checks the settings and further MACs of static addresses, and that the index of those MACs says what the rows say.
import { COMMAND_VERSION, checkHostTerms, readHostFacts } from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import type { Database } from '../open.js'
import {
  ALLOCATION_COLUMNS,
  type AllocationRaw,
  allocationFromRaw,
} from '../tables/allocation-row.js'
import { HOST_SETTINGS, OTHER_MACS } from '../tables/dhcp-rows.js'
import type { Findings } from './findings.js'

const IN_ROWS = `SELECT j.value AS mac, network_id, claims.id AS id FROM claims, json_each(${OTHER_MACS}) j
  WHERE status = 0 AND ${OTHER_MACS} IS NOT NULL`
const IN_INDEX = 'SELECT other_mac AS mac, network_id, id FROM other_macs'

export function checkHosts(db: Database, findings: Findings): void {
  const hosts = db.prepare<[], AllocationRaw>(
    `SELECT ${ALLOCATION_COLUMNS} FROM claims WHERE coalesce(${HOST_SETTINGS}, ${OTHER_MACS}) IS NOT NULL`,
  )
  for (const raw of hosts.raw().iterate()) {
    const claim = allocationFromRaw(raw)
    if (
      checkHostTerms(claim.family, claim) !== null ||
      isFailure(readHostFacts(claim.details ?? {}, COMMAND_VERSION))
    )
      findings.add(
        'columns',
        `Allocation ${claim.id} has DHCP settings or further MACs that it cannot have.`,
      )
  }
  const report = (sql: string, problem: string) => {
    for (const { mac, id } of db.prepare<[], { mac: string; id: number }>(sql).iterate())
      findings.add('columns', `The further MAC ${mac} of allocation ${id} ${problem}.`)
  }
  report(`${IN_ROWS} EXCEPT ${IN_INDEX}`, 'is missing from the index')
  report(`${IN_INDEX} EXCEPT ${IN_ROWS}`, 'is in the index, but not so in the rows')
}
