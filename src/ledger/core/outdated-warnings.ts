// A warning about DNS or DHCP describes the state after one step. In an import, a later step can remove its cause: it
// may publish the name again, or delete the record or the scope that was left behind.

import { DEFAULT_VRF_ID } from '../space/networks/vrf-table.js'
import type { CommandContext } from './command-context.js'
import { hostsAt } from './dns/hosts-at.js'
import { isStillDangling } from './dns/lost-names.js'
import { firstRecordsOf } from './dns/overruled-names.js'
import { NAMESAKES_MAX } from './dns/published.js'
import type { Warning } from './warnings.js'

/** If there is too much to read, the warning is kept. */
export function stillHolds(context: CommandContext, warning: Warning): boolean {
  switch (warning.code) {
    case 'cname-left-behind':
    case 'target-left-behind':
      return isStillDangling(context, warning)
    case 'record-left-behind':
    case 'record-points-here': {
      const records = firstRecordsOf(context, warning.name)
      return records.length === NAMESAKES_MAX || records.some(({ data }) => data === warning.ip)
    }
    case 'name-shared':
      return isStillShared(context, warning.name, warning.ip)
    case 'name-hidden-by-cname':
      return context.rows.names.hasCname(warning.name)
    case 'setting-stays-behind':
      if (warning.scope !== undefined)
        return context.state.references.scopesNaming(DEFAULT_VRF_ID, warning.ip).length > 0
      return warning.host === undefined || context.rows.dhcp.hostIdsNaming(warning.ip, 1).length > 0
    default:
      return true
  }
}

function isStillShared(context: CommandContext, name: string, ip: string): boolean {
  const zone = context.state.zones.longestFor(name)
  if (zone === null) return false
  const hosts = hostsAt(context, zone, name)
  const entered = firstRecordsOf(context, name)
  if (!hosts.isComplete || entered.length === NAMESAKES_MAX) return true
  const addresses = [...hosts.records, ...entered]
    .filter(({ type }) => type === 'A' || type === 'AAAA')
    .map(({ data }) => data)
  return addresses.includes(ip) && addresses.some(other => other !== ip)
}
