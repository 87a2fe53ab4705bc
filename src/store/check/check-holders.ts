// Checks that the index of holders says what the rows say, and that no name is twice in one place.
import { holderKinds, holdersOf } from '../../ledger/index.js'
import { readAll } from '../ledger-image.js'
import type { Database } from '../open.js'
import { storedTables } from '../records/stored-tables.js'
import type { ColumnRule } from './column-rule.js'
import type { Findings } from './findings.js'
import { NetworkIndex } from './network-index.js'

type Entry = { name: string; kind: number; place: number; id: number }

export const holderColumns: readonly ColumnRule[] = [
  'claims',
  'past_allocations',
  'networks',
  'number_claims',
  'past_numbers',
].map(table => ({
  table,
  violation: `holders IS NOT NULL AND CASE WHEN json_valid(holders) THEN json_array_length(holders) = 0
    OR EXISTS (SELECT 1 FROM json_each(holders) WHERE type <> 'text') ELSE 1 END`,
  message: 'has holders that are not a list of names',
}))

const IN_ROWS = `SELECT * FROM (
  SELECT j.value AS name, ${holderKinds.codeOf('allocation')} AS kind, network_id AS place, t.id AS id
    FROM claims t, json_each(t.holders) j WHERE status = 0
  UNION ALL SELECT j.value, ${holderKinds.codeOf('network')}, t.id, t.id FROM networks t, json_each(t.holders) j
  UNION ALL SELECT j.value, ${holderKinds.codeOf('number')}, pool_id, t.id FROM number_claims t, json_each(t.holders) j)`
const IN_INDEX = 'SELECT name, kind, place_id AS place, id FROM holders'

export function checkHolders(db: Database, findings: Findings): void {
  const entries = (sql: string) => db.prepare<[], Entry>(sql).iterate()
  const describe = ({ name, kind, id }: Entry) =>
    `The holder ${name} of ${holderKinds.names[kind]} ${id}`
  for (const entry of entries(`${IN_ROWS} EXCEPT ${IN_INDEX}`))
    findings.add('holders', `${describe(entry)} is missing from the index.`)
  for (const entry of entries(`${IN_INDEX} EXCEPT ${IN_ROWS}`))
    findings.add('holders', `${describe(entry)} is in the index, but not so in the rows.`)
  for (const entry of entries(`${IN_ROWS} GROUP BY name, kind, place HAVING count(*) > 1`))
    findings.add('holders', `${describe(entry)} is twice in its network or pool.`)
  const future = `${IN_INDEX} WHERE revision > (SELECT applied_index FROM state)`
  for (const entry of entries(future))
    findings.add('holders', `${describe(entry)} has a revision beyond the applied index.`)
  checkSiblings(db, findings)
}

function checkSiblings(db: Database, findings: Findings): void {
  const networks = new NetworkIndex(readAll(db, storedTables.networks))
  const seen = new Set<string>()
  for (const network of networks.byId.values())
    for (const name of holdersOf(network)) {
      const around = { ...network, prefixLength: network.prefixLength - 1 }
      const parent = networks.mostSpecific(network.vrfId, around)
      if (parent === undefined) continue
      const key = `${parent.id} ${name}`
      if (seen.has(key))
        findings.add('holders', `The holder ${name} has two children of network ${parent.id}.`)
      seen.add(key)
    }
}
