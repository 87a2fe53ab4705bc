// What restore and recovery say about DHCP.
import type { RestoreResult } from '../../node/index.js'

export function unsureNote(scopeCount: number): string {
  const scopes = scopeCount === 1 ? '1 scope is' : `${scopeCount} scopes are`
  return `${scopes} in a safety period for one lease time, as clients may have leases that this data lacks. A client that renews keeps its address; others get only addresses that answer no probe, and where no node can probe only their lease in this data. A device that sleeps cannot be found. To end it early: ipam dhcp resume`
}

/** A sentence for each scope that is unsure for longer than its own lease time. */
export function longRuleNotes(longRules: RestoreResult['longRules'], nowMs: number): string[] {
  return longRules.map(({ cidr, rule, unsureMs }) => {
    const until = new Date(nowMs + unsureMs).toISOString()
    return `${cidr} is in a safety period until ${until}, as its rule ${rule} gives longer leases. Until then the APIs refuse the addresses of all its ranges.`
  })
}
