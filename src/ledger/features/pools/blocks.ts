// Allocates a pool's next block according to its strategy, and releases blocks by exact CIDR.

import { isFailure } from '../../../lib/index.js'
import { checkRevision, checkTtl } from '../../core/checks.js'
import { choosePoolBlock } from '../../core/choice/next-free.js'
import { releaseClaim } from '../../core/claims/allocation-changes.js'
import { claimChosenAddresses } from '../../core/claims/allocation-creation.js'
import { reuseHolderAllocation } from '../../core/claims/holder-repeats.js'
import { noteFirstRequest } from '../../core/claims/holder-requests.js'
import { checkMayAllocate } from '../../core/claims/region-checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid, type Refused, refuse } from '../../core/decision.js'
import type { Allocation, Network } from '../../core/entities.js'
import { parseAddress } from '../../space/address/address-text.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import { addressBits } from '../../space/address/family.js'
import { type Cidr, lastAddress } from '../../space/address/range.js'
import { findPool } from './pools.js'

export function allocateBlock(
  context: CommandContext,
  command: Command<'block.allocate'>,
): Decision {
  const { pool: name, prefixLength, description, owner, ttlMs, holder } = command
  const found = findPool(context, name)
  if (isFailure(found)) return found
  const { node } = found
  const { network } = node
  const refused = checkBlockLength(network, prefixLength) ?? checkTtl(ttlMs, context.timeMs)
  if (refused !== null) return refused
  const again = reuseHolderAllocation(context, node, { ...command, place: { prefixLength } })
  if (again?.ok && again.result.type === 'allocation')
    return answer({ ...again.result, type: 'block', network })
  const stopped = again ?? checkMayAllocate(node)
  if (stopped !== null) return stopped
  // Finds a free block; `claimChosenAddresses` below allocates it.
  const chosen = choosePoolBlock(context, node, prefixLength)
  if (isFailure(chosen)) {
    if (chosen.refusal.code !== 'no-space') return chosen
    const figures = { wanted: `/${prefixLength}`, free: String(node.space.freeCount) }
    const { skipped } = chosen.refusal
    return refuse({
      code: 'pool-exhausted',
      kind: 'ip',
      pool: name,
      ...figures,
      ...(skipped && { skipped }),
    })
  }
  const facts = { hostname: null, description, owner, tags: [], details: null, ttlMs, holder }
  const allocation = claimChosenAddresses(context, node, chosen, facts)
  noteFirstRequest(context, holder, allocation, network.id)
  return answer({ type: 'block', allocation, network })
}

export function releaseBlock(context: CommandContext, command: Command<'block.release'>): Decision {
  const { pool, cidr: text } = command
  const found = findPool(context, pool)
  if (isFailure(found)) return found
  const { network } = found.node
  const cidr = parseCidr(text)
  if (isFailure(cidr)) return invalid('allocated_cidr', text, cidr.reason)
  const block = hasHostBits(text, cidr) ? null : blockAt(context, network, cidr)
  if (block === null) return refuse({ code: 'block-not-found', pool, cidr: text })
  const refused = checkRevision(command.ifRevision, block.revision)
  if (refused !== null) return refused
  const decision = releaseClaim(context, block, 'named')
  if (!decision.ok || decision.result.type !== 'allocation') return decision
  return answer({ type: 'block', allocation: decision.result.allocation, network })
}

export function checkBlockLength(network: Network, prefixLength: number): Refused | null {
  const bits = addressBits(network.family)
  const shortest = network.prefixLength
  const ok = Number.isInteger(prefixLength) && prefixLength >= shortest && prefixLength <= bits
  if (ok) return null
  const reason = `must be a whole number from ${shortest}, the pool's own, to ${bits}`
  return invalid('prefix_length', prefixLength, reason)
}

/** A block to release must be named exactly, so host bits are refused. */
function hasHostBits(text: string, cidr: Cidr): boolean {
  return parseAddress(text.slice(0, text.indexOf('/')))?.value !== cidr.first
}

/** The network's own live block with exactly this CIDR, if any. */
function blockAt(context: CommandContext, network: Network, cidr: Cidr): Allocation | null {
  if (cidr.family !== network.family) return null
  const [claim] = context.rows.claimsIn(network.id, cidr.first, lastAddress(cidr), 1)
  const exact =
    claim?.kind === 'block' &&
    claim.status === 'allocated' &&
    claim.first === cidr.first &&
    claim.prefixLength === cidr.prefixLength
  return exact ? claim : null
}
