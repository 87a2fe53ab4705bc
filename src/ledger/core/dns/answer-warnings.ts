// Warns where a command changes what DNS answers for somebody else. It names only what the caller may see.

import { DNS_WARNING_VERSION } from '../../declarations/command-versions.js'
import type { DnsRecord } from '../../features/dns/entities.js'
import { formatAddress } from '../../space/address/address-text.js'
import { placeOf } from '../access/touch-targets.js'
import type { CommandContext } from '../command-context.js'
import { shareMac } from '../dhcp/host.js'
import { isClientNamed } from '../dhcp/leases.js'
import type { Allocation } from '../entities.js'
import { spendReads } from '../read-budget.js'
import { displaceClients } from './lease-names.js'
import { NameCache } from './name-cache.js'
import { keysOf } from './name-rule.js'
import { keyOfName } from './names.js'
import { fqdnOf, NAMESAKES_MAX } from './published.js'

/** From so many on, they are kept for the command's later steps. */
const MANY_NAMESAKES = 4

/** Call it when an allocation has been given a host name: clients yield it, and others who have it are warned of. */
export function publishName(context: CommandContext, claim: Allocation, before?: Allocation): void {
  const {
    rows,
    state: { zones },
  } = context
  const name = zones.isEmpty || isClientNamed(claim) ? null : fqdnOf(claim, zones)
  if (name === null) return
  if (context.version < DNS_WARNING_VERSION || (before && fqdnOf(before, zones) === name)) {
    displaceClients(context, [claim])
    return
  }
  const others = (context.nameCache ?? rows.names).otherClaimsNamed(keysOf(name), claim.id)
  if (others.length >= MANY_NAMESAKES) context.nameCache ??= new NameCache(context)
  spendReads(context, 'names', others.length)
  const rival = others.find(other => !isSameHost(claim, other) && isSeenAs(context, other, name))
  if (rival !== undefined) warnOfRival(context, name, rival)
  else if (zones.hasAddressRecords(rows.names)) warnOfRecordNamed(context, claim, name)
  if (others.length === NAMESAKES_MAX || others.some(isClientNamed))
    displaceClients(context, [claim])
}

/** Call it for a new record, before clients yield its name. */
export function warnOfHostsAt(context: CommandContext, { name, type, data }: DnsRecord): void {
  if (context.version < DNS_WARNING_VERSION) return
  const hosts = context.rows.names.otherClaimsNamed(keysOf(name), 0)
  spendReads(context, 'names', hosts.length)
  for (const host of hosts) {
    if (!isSeenAs(context, host, name)) continue
    if (isClientNamed(host) || (type === typeOf(host) && data !== ipOf(host)))
      warnOfRival(context, name, host)
    else if (type === 'CNAME') context.warn({ code: 'name-hidden-by-cname', name, ip: ipOf(host) })
  }
}

function warnOfRival(context: CommandContext, name: string, rival: Allocation): void {
  const code = isClientNamed(rival) ? 'name-taken-from-client' : 'name-shared'
  context.warn({ code, name, ip: ipOf(rival) })
}

function warnOfRecordNamed(context: CommandContext, claim: Allocation, name: string): void {
  let readCount = 0
  for (const record of (context.nameCache ?? context.rows.names).recordsNamed(keyOfName(name))) {
    const isRival = record.type === typeOf(claim) && record.data !== ipOf(claim)
    if (isRival && seesZone(context, record))
      context.warn({ code: 'name-shared', name, ip: record.data })
    if (isRival || ++readCount === NAMESAKES_MAX) return
  }
}

/** Without two MACs to compare, a given name in the other family counts as the same host's. */
function isSameHost(claim: Allocation, other: Allocation): boolean {
  const [mac, otherMac] = [claim.details?.mac, other.details?.mac]
  return mac && otherMac
    ? shareMac(claim, other)
    : claim.family !== other.family && !isClientNamed(other)
}

function isSeenAs(context: CommandContext, claim: Allocation, name: string): boolean {
  return (
    fqdnOf(claim, context.state.zones) === name &&
    (context.rights?.allows('view', placeOf(context, claim)) ?? true)
  )
}

const seesZone = ({ rights }: CommandContext, { zoneId }: DnsRecord): boolean =>
  rights?.allows('view', { zoneId }) ?? true

const typeOf = ({ family }: Allocation): 'A' | 'AAAA' => (family === 4 ? 'A' : 'AAAA')
const ipOf = ({ family, first }: Allocation): string => formatAddress(family, first)
