// Checks that each range lies in one network that is no pool, and overlaps neither another range nor an inner network.
import {
  addressBits,
  asNetwork,
  formatCidr,
  type Network,
  networkRange,
  type Range,
  rangeContains,
  rangeText,
} from '../../ledger/index.js'
import { readAll } from '../ledger-image.js'
import type { Database } from '../open.js'
import { storedTables } from '../records/stored-tables.js'
import type { Findings } from './findings.js'
import { NetworkIndex } from './network-index.js'

export function checkRanges(db: Database, findings: Findings): void {
  const networks = new NetworkIndex(readAll(db, storedTables.networks))
  const hidden = new Map(
    readAll(db, storedTables.outsideNetworks).map(stored => [stored.id, asNetwork(stored)]),
  )
  for (const range of readAll(db, storedTables.ranges)) {
    const { id, networkId, vrfId } = range
    const network = networks.byId.get(networkId) ?? hidden.get(networkId)
    const problem = network ? misplacementOf(range, network, networks) : 'lies in no network'
    if (problem !== null)
      findings.add('placement', `Range ${id} (${rangeText(range)} in VRF ${vrfId}) ${problem}.`)
  }
  const idsOf = (sql: string) => db.prepare<[], number>(sql).pluck().all()
  const overlapping = idsOf(
    `SELECT id FROM (
       SELECT id, first, lag(last) OVER (PARTITION BY network_id ORDER BY first, id) AS before FROM ranges)
     WHERE first <= before`,
  )
  for (const id of overlapping) findings.add('overlap', `Range ${id} overlaps another range.`)
  // An opened run shares its id with its range, but has ended without a hold.
  for (const id of idsOf('SELECT id FROM ranges WHERE id IN (SELECT id FROM claims)'))
    findings.add('counters', `Range ${id} has the id of an allocation that is active or on hold.`)
}

function misplacementOf(range: Range, network: Network, networks: NetworkIndex): string | null {
  const { vrfId, family, first, last } = range
  if (last < first) return 'ends before it begins'
  const isSameSpace = vrfId === network.vrfId && family === network.family
  if (!isSameSpace || !rangeContains(networkRange(network), range))
    return `lies outside its network ${formatCidr(network)}`
  if (network.pool !== null) return `lies in the pool ${network.pool.name}`
  const around = networks.mostSpecific(vrfId, { family, first, prefixLength: addressBits(family) })
  const inner =
    around !== undefined && around !== network
      ? around
      : networks.startingIn(vrfId, range, network.prefixLength)
  return inner === undefined ? null : `overlaps the more specific network ${formatCidr(inner)}`
}
