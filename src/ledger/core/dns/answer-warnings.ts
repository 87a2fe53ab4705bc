// Warns when a command changes the DNS answers for a name that somebody else uses. A warning mentions only addresses
// that the caller may view.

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
import { keyOfName, keysOf } from './names.js'
import { fqdnOf, NAMESAKES_MAX } from './published.js'

/** If at least this many other allocations have the name, name queries are cached for the command's later steps. */
const MANY_NAMESAKES = 4

/**
 * Call this after an allocation has been given a host name. DHCP clients that chose the same name lose it, and the
 * caller is warned if another host or a record has it. Nothing is written for the name itself, because its DNS records
 * are derived from the allocation (see `recordsOf`).
 */
export function handleNewHostname(
  context: CommandContext,
  claim: Allocation,
  before?: Allocation,
): void {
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
  const otherHost = others.find(
    other => !isSameHost(claim, other) && isVisibleWithName(context, other, name),
  )
  if (otherHost !== undefined) warnOfOtherHost(context, name, otherHost)
  else if (zones.hasAddressRecords(rows.names)) warnOfOtherRecord(context, claim, name)
  if (others.length === NAMESAKES_MAX || others.some(isClientNamed))
    displaceClients(context, [claim])
}

/** Warns of hosts that have the name of a new record. Call this before DHCP clients lose that name to the record. */
export function warnOfHostsAt(context: CommandContext, { name, type, data }: DnsRecord): void {
  if (context.version < DNS_WARNING_VERSION) return
  const hosts = context.rows.names.otherClaimsNamed(keysOf(name), 0)
  spendReads(context, 'names', hosts.length)
  for (const host of hosts) {
    if (!isVisibleWithName(context, host, name)) continue
    if (isClientNamed(host) || (type === typeOf(host) && data !== ipOf(host)))
      warnOfOtherHost(context, name, host)
    else if (type === 'CNAME') context.warn({ code: 'name-hidden-by-cname', name, ip: ipOf(host) })
  }
}

function warnOfOtherHost(context: CommandContext, name: string, otherHost: Allocation): void {
  const code = isClientNamed(otherHost) ? 'name-taken-from-client' : 'name-shared'
  context.warn({ code, name, ip: ipOf(otherHost) })
}

function warnOfOtherRecord(context: CommandContext, claim: Allocation, name: string): void {
  let readCount = 0
  for (const record of (context.nameCache ?? context.rows.names).recordsNamed(keyOfName(name))) {
    const pointsElsewhere = record.type === typeOf(claim) && record.data !== ipOf(claim)
    if (pointsElsewhere && seesZone(context, record))
      context.warn({ code: 'name-shared', name, ip: record.data })
    if (pointsElsewhere || ++readCount === NAMESAKES_MAX) return
  }
}

/**
 * Compares MAC addresses if both allocations have one. Otherwise, an allocation of the other address family counts as
 * the same dual-stack host, unless a DHCP client chose its name.
 */
export function isSameHost(claim: Allocation, other: Allocation): boolean {
  const [mac, otherMac] = [claim.details?.mac, other.details?.mac]
  return mac && otherMac
    ? shareMac(claim, other)
    : claim.family !== other.family && !isClientNamed(other)
}

function isVisibleWithName(context: CommandContext, claim: Allocation, name: string): boolean {
  return (
    fqdnOf(claim, context.state.zones) === name &&
    (context.rights?.allows('view', placeOf(context, claim)) ?? true)
  )
}

const seesZone = ({ rights }: CommandContext, { zoneId }: DnsRecord): boolean =>
  rights?.allows('view', { zoneId }) ?? true

const typeOf = ({ family }: Allocation): 'A' | 'AAAA' => (family === 4 ? 'A' : 'AAAA')
const ipOf = ({ family, first }: Allocation): string => formatAddress(family, first)
