// Handles the VLAN of a network that is brought back, if that VLAN was released or renumbered meanwhile. The network
// then has only the bare VLAN id, which may belong to another VLAN by now.
import { sees } from '../../core/access/touch.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Network } from '../../core/entities.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { linkOf } from '../../space/networks/vlan-users.js'
import { vlanWithId } from '../networks/vlan-links.js'
import type { Stored } from './stored.js'

type Link = { readonly claimId: number; readonly vlanId: number | null }

export function withCheckedVlan(context: CommandContext, network: Network): Network {
  const claimId = network.subnet && linkOf(network.subnet)
  if (claimId !== null)
    warnIfReused(context, network, { claimId, vlanId: network.subnet?.vlanId ?? null })
  return network
}

/** An edit may name only a VLAN that is allocated, so the step sets the bare id instead. */
export function withoutLostVlan(context: CommandContext, step: Stored['step']): Stored['step'] {
  if (step.type !== 'subnet.update' || typeof step.set.vlanClaimId !== 'number') return step
  const network = context.space.node(Number(step.id))?.network
  const vlanId = step.set.vlanId ?? network?.subnet?.vlanId ?? null
  const link = { claimId: step.set.vlanClaimId, vlanId }
  if (network === undefined || isIntact(context, link)) return step
  warnIfReused(context, network, link)
  return { ...step, set: { ...step.set, vlanClaimId: null } }
}

function isIntact(context: CommandContext, { claimId, vlanId }: Link): boolean {
  return vlanWithId(context, claimId)?.claim.value === vlanId
}

function warnIfReused(context: CommandContext, network: Network, link: Link): void {
  const { rows, numbers, version, revision } = context
  const { claimId, vlanId } = link
  if (vlanId === null || isIntact(context, link)) return
  const former = rows.numberClaimWithId(claimId) ?? rows.releasedNumberClaim(claimId)
  const formerPool = former && numbers.pool(former.poolId)
  // Once the former pool is gone, its layer-2 domain is unknown, so every domain is searched.
  const pools = formerPool ? [formerPool] : numbers.pools().filter(({ kind }) => kind === 'vlan')
  for (const pool of pools) {
    const poolId = numbers.holder(pool, vlanId, version)
    if (poolId === null || !sees(context, { poolId })) continue
    // The same undo may have allocated the former VLAN again, under a new id.
    if (rows.numberClaim(poolId, vlanId)?.revision !== revision)
      context.warn({ code: 'vlan-id-reused', cidr: formatCidr(network), vlan: vlanId })
    return
  }
}
