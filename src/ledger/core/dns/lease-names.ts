// The names that DHCP clients choose. Such a name follows its device, and yields to any that a person or program gave.

import { valueAt } from '../../../lib/index.js'
import { PROMISE_VERSION } from '../../declarations/command-versions.js'
import { CHANGES_PER_REVISION } from '../../declarations/limits.js'
import type { ZoneView } from '../../features/dns/zone-table.js'
import { withNaming } from '../claims/allocation-details.js'
import { recordAllocationChange } from '../claims/allocation-history.js'
import { holdersOf } from '../claims/holder.js'
import type { CommandContext } from '../command-context.js'
import { shareMac } from '../dhcp/host.js'
import { isClientNamed } from '../dhcp/leases.js'
import type { Allocation } from '../entities.js'
import { areDualStackPair, isTaken, isTrustedLabel, obstacleTo, readNameUse } from './name-rule.js'
import { keyOfName, keysOf } from './names.js'
import { fqdnOf, NAMESAKES_MAX, type Publisher } from './published.js'

const HOST_LABEL = /^[a-z\d](?:[a-z\d-]{0,61}[a-z\d])?$/
/** The other half of an entry's room in history is left to its later steps. Past it, a lease yields when it renews. */
const CHANGES_MAX = CHANGES_PER_REVISION / 2

/** A lease with the host name that its client wants. `id` is 0 if it is new. */
type Wish = Publisher & Pick<Allocation, 'id' | 'holders'>

/** The first label of what a client calls itself; null if that is no host name. */
export function labelOf(name: string | null): string | null {
  const label = name?.split('.', 1)[0]?.toLowerCase() ?? ''
  return HOST_LABEL.test(label) && label !== 'wpad' && label !== 'isatap' ? label : null
}

/**
 * The host name that a client gets, which the device's other leases lose.
 * @param hasIt the lease publishes it already, and so loses it only to somebody else's record or address
 */
export function takeName(context: CommandContext, wish: Wish, hasIt: boolean): string | null {
  if (context.version < PROMISE_VERSION) return unlessTaken(context, wish)
  const isFormer = (other: Allocation) => isClientNamed(other) && isSameDevice(wish, other)
  const former = rivalsOf(context, wish, hasIt, isFormer)
  for (const lease of former ?? []) dropName(context, lease)
  return former === null ? null : wish.hostname
}

/** A lease that returns by a restore or an undo, without its client's name if that is no longer to be had. */
export function withNameIfFree(context: CommandContext, lease: Allocation): Allocation {
  const isFree = rivalsOf(context, lease, false, () => false) !== null
  return isFree ? lease : withNaming({ ...lease, hostname: null }, { unpublished: false })
}

/** The allocations that must give the name up; null if the client may not have it. */
function rivalsOf(
  context: CommandContext,
  wish: Wish,
  hasIt: boolean,
  yields: (other: Allocation) => boolean,
): Allocation[] | null {
  const name = fqdnOf(wish, context.state.zones)
  // A zone may come later.
  if (name === null) return !hasIt && isTrustedLabel(wish.hostname ?? '') ? null : []
  const use = readNameUse(context, name)
  const isRival = (other: Allocation) => other.id !== wish.id && !areDualStackPair(wish, other)
  const mayJoin = (other: Allocation) => !isRival(other) || yields(other)
  const isBarred = hasIt ? isTaken(use, mayJoin) : obstacleTo(context, wish, use, mayJoin) !== null
  return isBarred ? null : use.namesakes.filter(isRival)
}

function isSameDevice(wish: Wish, other: Allocation): boolean {
  return shareMac(wish, other) || holdersOf(other).some(holder => wish.holders?.includes(holder))
}

/** Call it when these allocations have begun to publish their names. */
export function displaceClients(context: CommandContext, claims: readonly Allocation[]): void {
  const { zones } = context.state
  if (!zones.isEmpty) dropNames(context, clientsDisplacedBy(context, claims, zones))
}

/** Takes the full name from the leases whose clients chose it. */
export function displaceClientsAt(context: CommandContext, name: string): void {
  dropNames(context, clientsNamed(context, name, context.state.zones))
}

/** The leases that must give their names up to these allocations. */
export function* clientsDisplacedBy(
  context: CommandContext,
  claims: readonly Allocation[],
  zones: ZoneView,
): Generator<Allocation> {
  const byName = new Map<string, Allocation[]>()
  for (const claim of claims) {
    const name = isClientNamed(claim) ? null : fqdnOf(claim, zones)
    if (name !== null) valueAt(byName, name, []).push(claim)
  }
  for (const [name, owners] of byName)
    for (const lease of clientsNamed(context, name, zones))
      if (!owners.every(owner => areDualStackPair(owner, lease))) yield lease
}

function clientsNamed(context: CommandContext, name: string, zones: ZoneView): Allocation[] {
  const leases: Allocation[] = []
  if (context.version < PROMISE_VERSION) return leases
  for (const key of keysOf(name))
    for (const lease of context.rows.dhcp.clientNamed(key, NAMESAKES_MAX))
      if (fqdnOf(lease, zones) === name) leases.push(lease)
  return leases
}

function dropNames(context: CommandContext, leases: Iterable<Allocation>): void {
  for (const lease of leases) {
    if (context.changesMade >= CHANGES_MAX) return
    dropName(context, lease)
  }
}

function dropName(context: CommandContext, lease: Allocation): void {
  const after = { ...lease, hostname: null, revision: context.revision }
  context.rows.updateAllocation(after)
  recordAllocationChange(context, 'allocation.updated', lease, after)
}

/** The rule before command version 13: null if a record or another allocation has the name in the lease's zone. */
function unlessTaken({ rows, state: { zones } }: CommandContext, wish: Wish): string | null {
  const name = fqdnOf(wish, zones)
  if (name === null) return wish.hostname
  const [record] = rows.names.recordsNamed(keyOfName(name))
  if (record !== undefined) return null
  for (const key of keysOf(name))
    for (const other of rows.names.claimsNamed(key))
      if (other.id !== wish.id && fqdnOf(other, zones) === name) return null
  return wish.hostname
}
