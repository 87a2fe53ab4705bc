// Reads who uses a full name, and applies the rule in name-obstacles.ts for a member or a DHCP client. It reads a
// bounded number of rows, however many allocations have the name.

import { NAME_OWNER_VERSION } from '../../declarations/command-versions.js'
import type { ZoneView } from '../../features/dns/zone-table.js'
import type { CommandContext } from '../command-context.js'
import { shareMac } from '../dhcp/host.js'
import type { Allocation } from '../entities.js'
import { fullNameOf, hostNameRuleIn, hostReadsOf, isLease } from '../hosts/host-names.js'
import { spendReads } from '../read-budget.js'
import { drawsTraffic, obstacleIn, wildcardsAbove } from './name-obstacles.js'
import { keyOfName, keysOf } from './names.js'
import {
  fqdnOf,
  NAMESAKES_MAX,
  type NameObstacle,
  type Publisher,
  withBothRecords,
} from './published.js'

/** Browsers, mail clients and Windows trust any host whose name starts with one of these labels. */
const TRUSTED_LABELS = ['localhost', 'wpad', 'isatap', 'autodiscover']

/** The records and allocations that currently use a fully qualified name. */
export type NameUse = {
  readonly name: string
  /** The zones under which the name was read. They differ from the ledger's while a change of zones is planned. */
  readonly zones: ZoneView
  /** Whether the name has a record that directs traffic, as `drawsTraffic` defines it. */
  readonly hasRecord: boolean
  /** The allocations that publish it. */
  readonly namesakes: readonly Allocation[]
  /** The hosts that have the name, but whose addresses its zone does not cover. */
  readonly uncovered: readonly Allocation[]
  /** False if the read limit was reached, so that the name may have further uses. */
  readonly isComplete: boolean
}

export function readNameUse(
  context: CommandContext,
  name: string,
  zones: ZoneView = context.state.zones,
): NameUse {
  const hasRecord = hasRecordAt(context, name)
  const namesakes: Allocation[] = []
  const uncovered: Allocation[] = []
  const use = { name, zones, hasRecord: hasRecord === true, namesakes, uncovered }
  const reads = context.version < NAME_OWNER_VERSION ? null : hostReadsOf(context, zones)
  let readCount = 0
  for (const key of keysOf(name))
    for (const other of (context.nameCache ?? context.rows.names).claimsNamed(key)) {
      spendReads(context, 'names', 1)
      if (fqdnOf(withBothRecords(other), zones) === name) namesakes.push(other)
      else if (reads !== null && !isLease(other) && fullNameOf(other, reads) === name)
        uncovered.push(other)
      if (++readCount === NAMESAKES_MAX) return { ...use, isComplete: false }
    }
  return { ...use, isComplete: hasRecord !== null }
}

/**
 * Returns the reason why the claimant may not publish the name, or null if it may.
 * @param mayShareName whether the requester may use the name even though the given allocation has it too
 */
export function obstacleTo(
  context: CommandContext,
  claimant: Publisher,
  use: NameUse,
  mayShareName: (other: Allocation) => boolean,
): NameObstacle | null {
  return obstacleIn({
    isReserved: isReserved(context, use),
    hasOtherOwner:
      isTaken(use, mayShareName) || !uncoveredOwners(context, claimant, use).every(mayShareName),
    isComplete: use.isComplete,
    hasOwnAddress: use.namesakes.length > 0,
    isUnderWildcard: () => isUnderWildcard(context, use),
  })
}

function uncoveredOwners(context: CommandContext, claimant: Publisher, use: NameUse): Allocation[] {
  if (use.uncovered.length === 0) return []
  // A host that got the name in this command must not hide the owner, because a later step could rename it again.
  const isFresh = ({ revision }: Allocation): boolean => revision === context.revision
  // A lease is no host in the inventory, so it gives no right to replace one.
  const published = use.namesakes.filter(other => !isLease(other))
  const settled = [...published, ...use.uncovered.filter(host => !isFresh(host))]
  const owners = hostNameRuleIn(context, use.zones).uncoveredOwners(use.name, claimant, settled)
  return [...owners, ...use.uncovered.filter(isFresh)]
}

/** Considers only what DNS already answers with. */
export function isTaken(use: NameUse, mayShareName: (other: Allocation) => boolean): boolean {
  return use.hasRecord || !use.namesakes.every(mayShareName)
}

export function isTrustedLabel(label: string): boolean {
  return TRUSTED_LABELS.includes(label)
}

/** Whether the two allocations are the IPv4 and the IPv6 address of one device, as shown by a shared MAC address. */
export function areDualStackPair(a: Publisher, b: Publisher): boolean {
  return a.family !== b.family && shareMac(a, b)
}

function isReserved({ rows, state }: CommandContext, { name, zones }: NameUse): boolean {
  return (
    isTrustedLabel(name.split('.', 1)[0] ?? '') ||
    zones.byName(name) !== null ||
    zones.isNameServer(name) ||
    (state.zones.hasType(rows.names, 'NS') && rows.names.recordsTo('NS', name, 1).length > 0)
  )
}

function isUnderWildcard(context: CommandContext, { name, zones }: NameUse): boolean {
  const apex = zones.longestFor(name)?.name ?? name
  return wildcardsAbove(name, apex).some(wildcard => hasRecordAt(context, wildcard) !== false)
}

/** Whether the name has a record that directs traffic; null if the read limit was reached before one was found. */
function hasRecordAt({ rows, nameCache }: CommandContext, name: string): boolean | null {
  let readCount = 0
  for (const { type } of (nameCache ?? rows.names).recordsNamed(keyOfName(name))) {
    if (drawsTraffic(type)) return true
    if (++readCount === NAMESAKES_MAX) return null
  }
  return false
}
