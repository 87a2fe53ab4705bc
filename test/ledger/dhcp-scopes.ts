// Builders of DHCP scopes and leases with the fewest settings.

import { type Command, DEFAULT_DHCP_SCOPE, type DhcpScope } from '../../src/ledger/index.js'
import type { DhcpRule } from '../../src/lib/index.js'

export function setScope(
  networkId: number,
  rangeIds: readonly number[],
  more: Partial<DhcpScope> = {},
): Command<'dhcp.set'> {
  const scope = { ...DEFAULT_DHCP_SCOPE, rangeIds, leaseSeconds: 3600, ...more }
  return { type: 'dhcp.set', networkId, scope, takeOver: false }
}

/** @param client from 1 to 9 */
export function lease(
  networkId: number,
  ip: string,
  client: number,
  hostname: string | null = null,
): Command<'dhcp.lease'> {
  const mac = `02:00:00:00:00:0${client}`
  return { type: 'dhcp.lease', networkId, ip, key: `01${mac.replaceAll(':', '')}`, mac, hostname }
}

export function rule(name: string, parts: Partial<DhcpRule> = {}): DhcpRule {
  return { name, match: {}, settings: {}, ranges: [], deny: false, ...parts }
}
