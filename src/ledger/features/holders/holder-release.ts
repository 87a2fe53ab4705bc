// Lets go of holders: one by name, or all of a prefix but those to keep. The last holder takes its thing with it.

import { assert, isFailure } from '../../../lib/index.js'
import { refuseUngranted } from '../../core/access/command-scopes.js'
import { placeOfNetwork } from '../../core/access/places.js'
import { sees, seesVrf } from '../../core/access/touch.js'
import { ifSeen, seenAllocation, seenNumberPool } from '../../core/access/touch-targets.js'
import { readAddress } from '../../core/checks.js'
import {
  HOLDERS_PER_COMMAND,
  type HolderEntry,
  holderCursor,
  parseHolderCursor,
} from '../../core/claims/holder.js'
import { type HolderFilter, holderPage, isWithin } from '../../core/claims/holder-index.js'
import { checkHolderText } from '../../core/claims/holders.js'
import { releaseShare } from '../../core/claims/shares.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { DHCP_HOLDER_PREFIX } from '../../core/dhcp/leases.js'
import type { Allocation } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import type { Address } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { rangeSize } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { formatNumber } from '../../space/numbers/number-format.js'
import { deleteNetwork } from '../networks/networks.js'
import { releaseNumber } from '../numbers/allocate-numbers.js'

/** What a holder has. `as` is the command whose rights it takes to let go. */
type Held = {
  readonly entry: HolderEntry
  readonly value: string
  /** Smaller things go first, as they may keep larger ones in use. A network goes before a block of its size. */
  readonly order: bigint
  readonly as: Command
  readonly letGo: () => Decision
}

/** All or nothing. */
export function releaseHolder(
  context: CommandContext,
  command: Command<'holder.release'>,
): Decision {
  if (context.isAtomic) return releaseHolderStep(context, command)
  let decision = done()
  context.atomically(() => {
    decision = releaseHolderStep(context, command)
    return decision.ok
  })
  return decision
}

/** May have written when it refuses. What the caller may not release stays, and is refused only if there is nothing else. */
function releaseHolderStep(
  context: CommandContext,
  { name, networkId, pool, ip }: Command<'holder.release'>,
): Decision {
  const badName = checkHolderText('name', name)
  if (badName !== null) return badName
  const address = ip === null ? null : readAddress('ip', ip)
  if (isFailure(address)) return address
  const node = networkId === null ? null : namedNetwork(context, networkId)
  if (isFailure(node)) return node
  const isInPool = pool === null ? () => true : inPoolNamed(context, pool)
  if (typeof isInPool !== 'function') return isInPool
  const isShown = (entry: HolderEntry) =>
    isInPool(entry) && (address === null || hasAddress(context, entry, address))
  const { entries, next } = seenBatch(context, { name, networkId, isShown }, null)
  const all = inReleaseOrder(context, entries)
  const denials = all.map(held => refuseToLetGo(context, held))
  const allowed = all.filter((_, index) => denials[index] === null)
  if (allowed.length === 0 && denials[0]) return denials[0]
  for (const held of allowed) {
    const decision = held.letGo()
    if (!decision.ok) return decision
  }
  return answer({ type: 'holders', released: allowed.length, next })
}

/** Passes over DHCP leases, and what is in use or not the caller's to release: no one holder stops a clean-up. */
export function keepHolders(context: CommandContext, command: Command<'holder.keep'>): Decision {
  const { prefix, untilRevision, networkIds, after } = command
  const badPrefix = checkHolderText('prefix', prefix)
  if (badPrefix !== null) return badPrefix
  // One from the future would free what is taken while the clean-up runs.
  if (!Number.isInteger(untilRevision) || untilRevision < 0 || untilRevision >= context.revision)
    return invalid('revision', untilRevision, 'must be the revision of an earlier read')
  if (after !== null && !parseHolderCursor(after)?.name.startsWith(prefix))
    return invalid('after', after, 'must be the `next` of an answer for this prefix')
  const nodes: NetworkNode[] = []
  for (const id of new Set(networkIds)) {
    const node = namedNetwork(context, id)
    if (isFailure(node)) return node
    const { network } = node
    if (!network.isOutside && context.rights?.allows('allocate', placeOfNetwork(network)) === false)
      return refuse({ code: 'not-granted', level: 'allocate', what: formatCidr(network) })
    nodes.push(node)
  }
  const isShown = (entry: HolderEntry) =>
    !entry.name.startsWith(DHCP_HOLDER_PREFIX) &&
    (networkIds === null || nodes.some(node => isWithin(nodeOf(context, entry), node)))
  const { entries, next } = seenBatch(context, { prefix, isShown }, after)
  const kept = new Set(command.keep)
  const stale = entries.filter(({ name, revision }) => revision <= untilRevision && !kept.has(name))
  let released = 0
  for (const held of inReleaseOrder(context, stale))
    if (refuseToLetGo(context, held) === null && held.letGo().ok) released++
  return answer({ type: 'holders', released, next })
}

/** Hidden holders do not count, or `next` would tell their names. */
function seenBatch(
  context: CommandContext,
  filter: HolderFilter & Required<Pick<HolderFilter, 'isShown'>>,
  after: string | null,
) {
  const isShown = (entry: HolderEntry) => filter.isShown(entry) && isSeen(context, entry)
  const limit = HOLDERS_PER_COMMAND + 1
  const entries = holderPage(context, { ...filter, isShown }, { after, limit })
  const last = entries.splice(HOLDERS_PER_COMMAND).length > 0 ? entries.at(-1) : undefined
  return { entries, next: last === undefined ? null : holderCursor(last) }
}

function isSeen(context: CommandContext, entry: HolderEntry): boolean {
  if (context.rights === null) return true
  if (entry.poolId !== null) return sees(context, { poolId: entry.poolId })
  const node = context.space.node(entry.placeId)
  // Outside every network, an address counts by itself.
  if (node === null) return !isFailure(seenAllocation(context, entry.id))
  return ifSeen(context, node) !== null
}

function nodeOf({ space }: CommandContext, { networkId }: HolderEntry): NetworkNode | null {
  return networkId === null ? null : space.nodeOfClaims(networkId)
}

function namedNetwork(context: CommandContext, id: number): NetworkNode | Refused {
  const outside = context.space.outside.node(id)
  if (outside !== null && seesVrf(context, outside.network.vrfId)) return outside
  return ifSeen(context, context.space.node(id)) ?? refuse({ code: 'network-not-found', id })
}

function inPoolNamed(
  context: CommandContext,
  name: string,
): ((entry: HolderEntry) => boolean) | Refused {
  const node = ifSeen(context, context.space.pool(name))
  const pool = seenNumberPool(context, name)
  if (node === null && isFailure(pool)) return pool
  return entry =>
    (!isFailure(pool) && entry.poolId === pool.id) ||
    (node !== null && isWithin(nodeOf(context, entry), node))
}

function hasAddress({ rows }: CommandContext, { kind, id }: HolderEntry, address: Address) {
  const allocation = kind === 'allocation' ? rows.allocation(id) : null
  return allocation?.family === address.family && allocation.first === address.value
}

function refuseToLetGo(context: CommandContext, { entry, value, as }: Held): Refused | null {
  const refused = refuseUngranted(context, as)
  const isAnothers = refused?.refusal.code === 'grant-limit'
  return isAnothers ? refuse({ code: 'holder-taken', name: entry.name, value }) : refused
}

function inReleaseOrder(context: CommandContext, entries: readonly HolderEntry[]): Held[] {
  return entries.map(entry => heldOf(context, entry)).sort((a, b) => Number(a.order - b.order))
}

function heldOf(context: CommandContext, entry: HolderEntry): Held {
  const { kind, id, placeId, name } = entry
  if (kind === 'number') {
    const [claim, pool] = [context.rows.numberClaimWithId(id), context.numbers.pool(placeId)]
    assert(claim !== null && pool !== null, 'a holder has a number that is not there')
    const value = formatNumber(pool, claim.value)
    const as = { type: 'number.release', pool: pool.name, value, ifRevision: null } as const
    // Last, after the networks that are in a VLAN.
    return { entry, value, order: 1n << 130n, as, letGo: () => releaseNumber(context, as) }
  }
  if (kind === 'network') {
    const node = context.space.node(id)
    assert(node !== null, 'a holder has a network that is not there')
    const as = { type: 'network.delete', id, ifRevision: null } as const
    const order = 2n * node.size + 1n
    return {
      entry,
      value: formatCidr(node.network),
      order,
      as,
      letGo: () => deleteNetwork(context, as),
    }
  }
  const allocation = heldRow(context, id)
  const order = 2n * rangeSize(allocation) + (allocation.kind === 'block' ? 2n : 0n)
  const as = { type: 'allocation.release', id, ifRevision: null, holder: name } as const
  return { entry, value: claimText(allocation), order, as, letGo: () => releaseShare(context, as) }
}

function heldRow({ rows }: CommandContext, id: number): Allocation {
  const allocation = rows.allocation(id)
  assert(allocation?.status === 'allocated', 'a holder has an allocation that is not live')
  return allocation
}
