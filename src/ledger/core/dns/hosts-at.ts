// The hosts that publish a record under one name of a zone.
import type { Zone } from '../../features/dns/entities.js'
import { isSingleAddress, networkRange } from '../../space/address/range.js'
import { useOfAddress } from '../../space/networks/address-use.js'
import { relatedNetworksOf } from '../../space/networks/tree-queries.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation } from '../entities.js'
import { cidrOfReverseName, isReverseName, keyOfName, keysOf } from './names.js'
import { NAMESAKES_MAX, type PublishedRecord, recordsOf } from './published.js'

export type HostsAt = {
  /** As they would be without any record that hides them. */
  readonly records: readonly (PublishedRecord & { readonly host: Allocation })[]
  /** If not, allocations with the name were left unread. */
  readonly isComplete: boolean
}

export function hostsAt(context: CommandContext, zone: Zone, name: string): HostsAt {
  const candidates = isReverseName(zone.name)
    ? atAddress(context, zone, name)
    : context.rows.names.otherClaimsNamed(keysOf(name), 0)
  const records = candidates.flatMap(host =>
    recordsOf(host, context.state.zones, () => false)
      .filter(record => record.name === name && record.zone.id === zone.id)
      .map(record => ({ host, ...record })),
  )
  return { records, isComplete: candidates.length < NAMESAKES_MAX }
}

/** Whether hosts publish in the zone below that name. In a reverse zone, any allocation there counts. */
export function hostsBelow(
  context: CommandContext,
  zone: Zone,
  name: string,
): 'none' | 'some' | 'unknown' {
  const { rows, state, space } = context
  const cidr = isReverseName(zone.name) ? cidrOfReverseName(name) : null
  if (cidr !== null) {
    const { exact, parent } = space.locate(zone.vrfId, cidr)
    const around = exact ?? parent ?? space.outside.of(zone.vrfId, cidr.family)
    const { first, last } = networkRange(cidr)
    if (around !== null && rows.claimsIn(around.network.id, first, last, 1).length > 0)
      return 'some'
    return relatedNetworksOf(space, zone.vrfId, cidr, 1).inside.length > 0 ? 'unknown' : 'none'
  }
  let readCount = 0
  for (const host of rows.names.claimsBelow(keyOfName(name))) {
    if (recordsOf(host, state.zones, () => false)[0]?.zone.id === zone.id) return 'some'
    if (++readCount === NAMESAKES_MAX) return 'unknown'
  }
  return 'none'
}

function atAddress(context: CommandContext, { vrfId }: Zone, name: string): Allocation[] {
  const cidr = cidrOfReverseName(name)
  if (cidr === null || !isSingleAddress(cidr)) return []
  const { occupant } = useOfAddress(context, vrfId, { family: cidr.family, value: cidr.first })
  return occupant?.kind === 'allocation' ? [occupant.allocation] : []
}
