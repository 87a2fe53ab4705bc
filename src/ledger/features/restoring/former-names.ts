// Checks old values that identify a host: its own DNS name and MACs, and the targets of DNS records.
import { isAfter, type Moment } from '../../core/catalogue/site-changes.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Refused } from '../../core/decision.js'
import { macsOfImage } from '../../core/dhcp/host.js'
import { hasClientsName, isDhcpLease } from '../../core/dhcp/leases.js'
import { servingNode } from '../../core/dhcp/served.js'
import { isSameHost } from '../../core/dns/answer-warnings.js'
import { dnsNameOf, keysOf } from '../../core/dns/names.js'
import { fqdnOf } from '../../core/dns/published.js'
import type { Allocation } from '../../core/entities.js'
import { hostNameRuleIn } from '../../core/hosts/host-names.js'
import { spendReads } from '../../core/read-budget.js'
import type { Image } from '../../declarations/image.js'
import { parseAddress } from '../../space/address/address-text.js'
import { laterOwnerOf, ownerOfHost } from './former-addresses.js'
import { hasGained } from './later-owners.js'
import type { Subject } from './subjects.js'
import { type ReferenceCheck, refuseTaken, textsIn } from './taken-value.js'

/** The types of record whose data is an address, or ends in the name of a host. */
const TARGET_TYPES: ReadonlySet<unknown> = new Set(['A', 'AAAA', 'CNAME', 'MX', 'NS', 'PTR', 'SRV'])
/** If more hosts have a MAC, it is a placeholder. */
const WITH_MAC_MAX = 16
/** A host is followed back through this many moves. */
const MOVES_MAX = 8

export const hostNames: ReferenceCheck = { read: textsIn, check: checkHostName }
export const macs: ReferenceCheck = { read: textsIn, check: checkMac }

export const dnsNames: ReferenceCheck = {
  read: stored => textsIn(stored).flatMap(text => dnsNameOf(text) ?? []),
  check: checkTargetName,
}

export const recordTargets: ReferenceCheck = {
  read: (data, _, { type, recordType = type }) => {
    const target = String(data).split(' ').at(-1) ?? ''
    return TARGET_TYPES.has(recordType) ? [dnsNameOf(target) ?? target] : []
  },
  check: (context, target, subject, since) =>
    parseAddress(target) === null
      ? checkTargetName(context, target, subject, since)
      : checkTargetAddress(context, target, subject, since),
}

/**
 * DNS would answer with the addresses of both hosts. Only a manager's name needs this check: that of a member or a DHCP
 * client is never published beside the host of somebody else, and a client's name yields to any other.
 */
function checkHostName(
  context: CommandContext,
  _hostname: string,
  { host }: Subject,
  since: Moment,
): Refused | null {
  const name = host === undefined ? null : fqdnOf(host, context.state.zones)
  if (host === undefined || name === null || context.rights !== null) return null
  const others = hostsNamed(context, name).filter(
    other => other.id !== host.id && !hasClientsName(other) && !isSameHost(host, other),
  )
  if (others.length === 0 || !hostNameRuleIn(context).isChosenByManager(name, host)) return null
  return checkHosts(context, 'host-name', name, others, since)
}

function checkTargetName(
  context: CommandContext,
  name: string,
  _subject: Subject,
  since: Moment,
): Refused | null {
  return checkHosts(context, 'host-name', name, hostsNamed(context, name), since)
}

function checkTargetAddress(
  context: CommandContext,
  ip: string,
  subject: Subject,
  since: Moment,
): Refused | null {
  const owner = laterOwnerOf(context, ip, subject, since)
  if (owner === null) return null
  // A host that publishes the record's own name already gives the same answer.
  const published = owner.host && fqdnOf(owner.host, context.state.zones)
  const isOwnName = published !== null && published === dnsNameOf(String(subject.old.name))
  return isOwnName ? null : refuseTaken('address', ip, owner)
}

/** The DHCP server gives a device only one of its static addresses. */
function checkMac(
  context: CommandContext,
  mac: string,
  { host }: Subject,
  since: Moment,
): Refused | null {
  if (host === undefined || isDhcpLease(host)) return null
  if (servingNode(context.space.node(host.networkId)) === null) return null
  const others = context.rows.dhcp
    .withAnyMac(host.networkId, mac, WITH_MAC_MAX)
    .filter(other => other.id !== host.id && !isDhcpLease(other))
  return checkHosts(context, 'mac', mac, others, since)
}

function hostsNamed(context: CommandContext, name: string): Allocation[] {
  const candidates = (context.nameCache ?? context.rows.names).otherClaimsNamed(keysOf(name), 0)
  spendReads(context, 'names', candidates.length)
  return candidates.filter(host => fqdnOf(host, context.state.zones) === name)
}

/** Refuses the value unless one of the hosts that have it now already had it then, and so shared it on purpose. */
function checkHosts(
  context: CommandContext,
  kind: 'host-name' | 'mac',
  value: string,
  hosts: readonly Allocation[],
  since: Moment,
): Refused | null {
  const hasValue = (image: Image): boolean => {
    if (kind === 'mac') return macsOfImage(image).includes(value)
    const hostname = dnsNameOf(String(image.hostname ?? ''))
    return hostname === value || hostname === value.split('.', 1)[0]
  }
  const isLater = (host: Allocation): boolean =>
    withFormerPlaces(context, host, since).every(place =>
      hasGained(context, ownerOfHost(context, place), since, hasValue),
    )
  if (!hosts.every(isLater)) return null
  const owners = hosts.map(host => ownerOfHost(context, host))
  const owner = owners.find(({ name }) => name !== null) ?? owners[0]
  return owner === undefined ? null : refuseTaken(kind, value, owner)
}

/**
 * A move gives a host a new allocation, but it stays the owner of its name and MACs. An allocation that the host had left
 * before that moment is omitted, because it does not show what the host had then.
 */
function withFormerPlaces({ rows }: CommandContext, host: Allocation, since: Moment): Allocation[] {
  const places = [host]
  for (let id = host.details?.movedFrom?.id; id !== undefined && places.length <= MOVES_MAX;) {
    const former = rows.allocation(id)
    if (former === null) break
    if (!isAfter({ id: former.revision, timeMs: former.releasedMs ?? 0 }, since)) break
    places.push(former)
    id = former.details?.movedFrom?.id
  }
  return places
}
