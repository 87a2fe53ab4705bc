// Finds the VLANs and VLAN pools that belong to one site alone. When in doubt, a VLAN counts as shared and stays.
import { tagValue } from '../../../lib/index.js'
import { sees } from '../../core/access/touch.js'
import type { WantedLabel } from '../../core/choice/wanted-label.js'
import type { CommandContext } from '../../core/command-context.js'
import type { NumberClaim, NumberPool } from '../../core/entities.js'
import { TRANSACTION_ROWS_MAX } from '../../declarations/limits.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { linkOf } from '../../space/networks/vlan-users.js'
import { networksInVlan, VLAN_ID_MAX, type Vlan, vlanOf } from '../networks/vlan-links.js'

export type SiteVlans = {
  readonly own: readonly Vlan[]
  readonly shared: readonly Vlan[]
  /** The site's own pools that are empty once `own` is released. */
  readonly pools: readonly NumberPool[]
}

export const NO_VLANS: SiteVlans = { own: [], shared: [], pools: [] }

/** Pools that are hidden from the caller are left alone. Stops early if no deletion could take so many VLANs. */
export function vlansOfSite(
  context: CommandContext,
  site: WantedLabel,
  nodes: ReadonlySet<NetworkNode>,
): SiteVlans {
  const used = [...nodes].flatMap(({ network }) => vlanOf(context, network.subnet) ?? [])
  const usedIds = new Set(used.map(({ claim }) => claim.id))
  const usedPoolIds = new Set(used.map(({ pool }) => pool.id))
  const own: Vlan[] = []
  const shared: Vlan[] = []
  const pools: NumberPool[] = []
  for (const pool of context.numbers.pools()) {
    if (own.length > TRANSACTION_ROWS_MAX) break
    if (pool.kind !== 'vlan' || !sees(context, { poolId: pool.id })) continue
    const isSitePool = isPoolOfSite(pool, site)
    if (!isSitePool && !usedPoolIds.has(pool.id)) continue
    const claims = context.rows.numberClaims(pool.id, VLAN_ID_MAX)
    const countBefore = own.length
    for (const claim of claims) {
      if (!isSitePool && !usedIds.has(claim.id) && !site.matches(siteOf(claim))) continue
      const vlan = { claim, pool }
      const hasOtherLabel = !site.matches(siteOf(claim) ?? siteOf(pool) ?? site.value)
      if (hasOtherLabel || isUsedElsewhere(context, vlan, nodes)) shared.push(vlan)
      else own.push(vlan)
    }
    const isEmptied = own.length - countBefore === claims.length
    if (isSitePool && isEmptied && mayDelete(context, pool)) pools.push(pool)
  }
  return { own, shared, pools }
}

/** A pool without a site label belongs to the site after which it, or its layer-2 domain, is named. */
export function isPoolOfSite(pool: NumberPool, site: WantedLabel): boolean {
  const label = siteOf(pool)
  return (label === null ? [pool.name, pool.administrator] : [label]).some(site.matches)
}

function siteOf({ details }: NumberClaim | NumberPool): string | null {
  return tagValue(details?.tags ?? [], 'site')
}

/** A network that has only a VLAN number may mean the VLAN of a pool that has no layer-2 domain. */
function isUsedElsewhere(
  context: CommandContext,
  vlan: Vlan,
  nodes: ReadonlySet<NetworkNode>,
): boolean {
  if (networksInVlan(context, vlan).some(node => !nodes.has(node))) return true
  if (vlan.pool.administrator !== null) return false
  return [...context.space.vlans.of(vlan.claim.value)].some(node => {
    const { subnet } = node.network
    return !nodes.has(node) && subnet !== null && linkOf(subnet) === null
  })
}

/** No grant allows deleting a pool, and the grants on a pool would be deleted with it. */
function mayDelete({ rights, identities }: CommandContext, { id }: NumberPool): boolean {
  const grants = identities.access.grantsOn({ kind: 'number-pool', id, cidr: null })
  return rights === null && grants.length === 0
}
