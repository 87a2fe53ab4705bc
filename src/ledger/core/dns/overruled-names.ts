// Warns of hosts that DNS does not answer with, because of a delegation or a PTR record. It names only what the caller
// may see.

import type { DnsRecord } from '../../features/dns/entities.js'
import { formatAddress } from '../../space/address/address-text.js'
import { placeOf } from '../access/touch-targets.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation } from '../entities.js'
import { isInZone, keyOfName, keysOf } from './names.js'
import { fqdnOf, NAMESAKES_MAX, overrulesPtr, type PublishedRecord } from './published.js'

/** Call it for a record that the host has begun to publish. */
export function warnIfOverruled(
  context: CommandContext,
  host: Allocation,
  { zone, name, type, data }: PublishedRecord,
): void {
  const { rows, state, rights } = context
  if (!state.zones.hasType(rows.names, type === 'PTR' ? 'PTR' : 'NS')) return
  if (rights?.allows('view', { zoneId: zone.id }) === false) return
  if (type === 'PTR') {
    const entered = firstRecordsOf(context, name).filter(overrulesPtr)
    if (entered[0] !== undefined && !entered.some(record => record.data === data))
      context.warn({ code: 'ptr-overruled', name: entered[0].data, ip: ipOf(host) })
    return
  }
  for (let rest = name; rest !== zone.name; rest = rest.slice(rest.indexOf('.') + 1))
    if (firstRecordsOf(context, rest).some(record => record.type === 'NS')) {
      if (!isGlue(context, name)) context.warn({ code: 'name-delegated', name, ip: data })
      return
    }
}

/** Call it for a new NS record. Names the first host that it hides. */
export function warnOfHostsBelow(context: CommandContext, record: DnsRecord): void {
  const { rows, state, rights } = context
  let readCount = 0
  const named = rows.names.otherClaimsNamed(keysOf(record.name), 0)
  for (const hosts of [named, rows.names.claimsBelow(record.nameKey)])
    for (const host of hosts) {
      if (++readCount > NAMESAKES_MAX) return
      const name = fqdnOf(host, state.zones)
      if (name === null || !isInZone(name, record.name)) continue
      if (state.zones.longestFor(name)?.id !== record.zoneId || isGlue(context, name)) continue
      if (rights?.allows('view', placeOf(context, host)) === false) continue
      context.warn({ code: 'name-delegated', name, ip: ipOf(host) })
      return
    }
}

export function firstRecordsOf({ rows, nameCache }: CommandContext, name: string): DnsRecord[] {
  const records: DnsRecord[] = []
  for (const record of (nameCache ?? rows.names).recordsNamed(keyOfName(name)))
    if (records.push(record) === NAMESAKES_MAX) break
  return records
}

const isGlue = ({ rows }: CommandContext, name: string): boolean =>
  rows.names.recordsTo('NS', name, 1).length > 0
const ipOf = ({ family, first }: Allocation): string => formatAddress(family, first)
