// Finds the scopes that a rule keeps unsure for longer than their own lease time, so that a restore can name them.
import {
  bytesToAddress,
  dhcpOf,
  formatCidr,
  leaseMsOf,
  longestLeaseSeconds,
} from '../../ledger/index.js'
import { settingsOfRule } from '../../lib/index.js'
import { openDatabase } from '../open.js'

const CACHE_BYTES = 2 << 20

/** `rule` is the name of the scope's rule with the longest lease time. */
export type LongRule = { readonly cidr: string; readonly rule: string; readonly unsureMs: number }

type Row = { readonly dhcp: string; readonly first: Buffer; readonly prefixLength: number }

/** For a state file of the current schema. In address order. */
export function readLongRules(path: string): LongRule[] {
  const db = openDatabase(path, { mode: 'read', cacheBytes: CACHE_BYTES })
  try {
    const sql = `SELECT dhcp, first, prefix_length AS prefixLength FROM networks
      WHERE dhcp IS NOT NULL ORDER BY first, prefix_length`
    return db.prepare<[], Row>(sql).all().flatMap(longRuleOf)
  } finally {
    db.close()
  }
}

function longRuleOf(row: Row): LongRule | [] {
  const scope = dhcpOf(row)
  const leaseSeconds = longestLeaseSeconds(scope)
  const rule = scope?.rules?.find(one => settingsOfRule(one).leaseSeconds === leaseSeconds)
  if (rule === undefined || leaseSeconds === scope?.leaseSeconds) return []
  const cidr = formatCidr({
    family: 4,
    first: bytesToAddress(row.first),
    prefixLength: row.prefixLength,
  })
  return { cidr, rule: rule.name, unsureMs: leaseMsOf({ leaseSeconds }) }
}
