// A VLAN id is unique in its layer-2 domain, which a pool keeps as its `administrator`. Pools without one share one.
import { checkName } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import { invalid, type Refused } from '../../core/decision.js'
import type { NumberPool } from '../../core/entities.js'
import { VLAN_DOMAIN_VERSION } from '../../declarations/command-versions.js'
import { numberTaken } from './number-taken-refusal.js'

/** Whether the pool can go to another domain with the VLANs that it has. */
export function checkNewDomain(
  context: CommandContext,
  pool: NumberPool,
  domain: string | null,
): Refused | null {
  if (pool.kind !== 'vlan')
    return invalid('admin_value', domain, 'cannot be changed, except in a VLAN pool')
  const refused = domain === null ? null : checkName('admin_value', domain)
  if (refused !== null) return refused
  const moved = { ...pool, administrator: domain }
  for (const number of context.numbers.vlanIdsOf(pool)) {
    const holderPoolId = context.numbers.holder(moved, number, context.version)
    if (holderPoolId !== null)
      return numberTaken(
        context,
        pool,
        { number, holderPoolId, text: String(number) },
        'new-domain',
      )
  }
  return null
}

/** Names the oldest pool of its domain that the pool overlaps. */
export function warnOfSharedIds(context: CommandContext, pool: NumberPool): void {
  if (context.version < VLAN_DOMAIN_VERSION || pool.kind !== 'vlan') return
  const [other] = context.numbers.overlapping(pool)
  if (other !== undefined)
    context.warn({ code: 'vlan-ids-shared', pool: pool.name, other: other.name })
}
