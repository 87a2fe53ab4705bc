// Decides whether two networks are on the same VLAN, or at the same site.
import type { WantedLabel } from '../../core/choice/wanted-label.js'
import type { Network } from '../../core/entities.js'
import type { Vlan } from './vlan-links.js'

export type LinkReads = {
  vlanOf(network: Network): Vlan | null
  labelOf(networkId: number, key: 'site'): string | null
  wantedLabel(key: 'site', text: string): WantedLabel
}

/** Every site may use a VLAN number, so a number without a VLAN record counts only within a site. */
export function shareVlan(one: Network, other: Network, reads: LinkReads): boolean {
  const vlanId = one.subnet?.vlanId ?? null
  if (vlanId === null || vlanId !== other.subnet?.vlanId) return false
  const vlan = reads.vlanOf(one)
  const otherVlan = reads.vlanOf(other)
  if (vlan !== null && otherVlan !== null) return vlan.claim.id === otherVlan.claim.id
  return shareSite(one, other, reads)
}

/** Networks without a site count as one site. */
export function shareSite(one: Network, other: Network, reads: LinkReads): boolean {
  const site = reads.labelOf(one.id, 'site')
  const otherSite = reads.labelOf(other.id, 'site')
  return site === null ? otherSite === null : reads.wantedLabel('site', site).matches(otherSite)
}
