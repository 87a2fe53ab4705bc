// Handles the VLAN of a network that is brought back, if that VLAN was released or renumbered meanwhile. The network
// then has only the bare VLAN id, which may belong to another VLAN by now.
import { sees } from '../../core/access/touch.js'
import type { Moment } from '../../core/catalogue/site-changes.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import type { Network } from '../../core/entities.js'
import { STALE_VALUE_VERSION } from '../../declarations/command-versions.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { linkOf } from '../../space/networks/vlan-users.js'
import { vlanWithId } from '../networks/vlan-links.js'
import type { Stored } from './stored.js'

type Link = { readonly claimId: number; readonly vlanId: number | null }

export function withCheckedVlan(
  context: CommandContext,
  network: Network,
  since: Moment,
): Network | Refused {
  const claimId = network.subnet && linkOf(network.subnet)
  if (claimId === null) return network
  return (
    checkNotReused(context, network, { claimId, vlanId: network.subnet?.vlanId ?? null }, since) ??
    network
  )
}

/** An edit may name only a VLAN that is allocated, so the step sets the bare id instead. */
export function withoutLostVlan(
  context: CommandContext,
  step: Stored['step'],
  since: Moment,
): Stored['step'] | Refused {
  if (step.type !== 'subnet.update' || typeof step.set.vlanClaimId !== 'number') return step
  const network = context.space.node(Number(step.id))?.network
  const vlanId = step.set.vlanId ?? network?.subnet?.vlanId ?? null
  const link = { claimId: step.set.vlanClaimId, vlanId }
  if (network === undefined || isIntact(context, link)) return step
  return (
    checkNotReused(context, network, link, since) ?? {
      ...step,
      set: { ...step.set, vlanClaimId: null },
    }
  )
}

function isIntact(context: CommandContext, { claimId, vlanId }: Link): boolean {
  return vlanWithId(context, claimId)?.claim.value === vlanId
}

function checkNotReused(
  context: CommandContext,
  network: Network,
  link: Link,
  since: Moment,
): Refused | null {
  const { rows, numbers, version, revision } = context
  const { claimId, vlanId } = link
  if (vlanId === null || isIntact(context, link)) return null
  const former = rows.numberClaimWithId(claimId) ?? rows.releasedNumberClaim(claimId)
  const formerPool = former && numbers.pool(former.poolId)
  // Once the former pool is gone, its layer-2 domain is unknown, so every domain is searched. Other sites
  // often use the same ids, so a match then only warns.
  const pools = formerPool ? [formerPool] : numbers.pools().filter(({ kind }) => kind === 'vlan')
  for (const pool of pools) {
    const poolId = numbers.holder(pool, vlanId, version)
    if (poolId === null || !sees(context, { poolId })) continue
    // The same undo may have allocated the former VLAN again, under a new id.
    const changedAt = rows.numberClaim(poolId, vlanId)?.revision ?? 0
    if (changedAt === revision) return null
    // The id had already passed to that VLAN while the network existed, so bringing it back changes nothing.
    if (version >= STALE_VALUE_VERSION && changedAt < since.revision) return null
    const reused = { cidr: formatCidr(network), vlan: vlanId }
    if (formerPool && version >= STALE_VALUE_VERSION)
      return refuse({ code: 'vlan-id-taken', ...reused, pool: numbers.pool(poolId)?.name ?? '' })
    context.warn({ code: 'vlan-id-reused', ...reused })
    return null
  }
  return null
}
