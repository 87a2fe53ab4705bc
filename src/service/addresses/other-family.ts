// What belongs together across IPv4 and IPv6: the two addresses of a host, and the networks of one link or site.
import {
  type Allocation,
  ANY_NETWORK,
  asNamesake,
  fullNameOf,
  type HostNameRule,
  keysOf,
  type Network,
  PUBLISHERS_MAX,
  shareMac,
  shareVlan,
} from '../../ledger/index.js'
import { tagValue } from '../../lib/index.js'
import type { Reads } from '../../store/index.js'

/** How many more rows may be read. The addresses of one request share it, as thousands may be called `gateway`. */
export type NameBudget = { rows: number }

export const newNameBudget = (): NameBudget => ({ rows: PUBLISHERS_MAX })

/**
 * The host's address of the other family. The two must be the only ones that represent their full name in their VRF,
 * and must not differ in MAC or owner.
 */
export function otherAddressOf(
  host: Allocation,
  reads: Reads,
  rule: HostNameRule,
  budget = newNameBudget(),
): Allocation | null {
  const name = fullNameOf(host, reads)
  if (name === null) return null
  const others = [...candidatesFor(host, name, reads, budget)].filter(
    other => fullNameOf(other, reads) === name,
  )
  return budget.rows < 0 ? null : otherAddressAmong(others, { host, name }, reads, rule)
}

/** @param others all other addresses with the host's full name in its VRF */
export function otherAddressAmong(
  others: readonly Allocation[],
  { host, name }: { readonly host: Allocation; readonly name: string },
  reads: Reads,
  rule: HostNameRule,
): Allocation | null {
  const addresses = [host, ...others]
  const namesakes = addresses.map(address => ({ ...asNamesake(address, reads), address }))
  const [first, other, third] = rule.representatives(name, namesakes)
  if (first?.id !== host.id || other === undefined || third !== undefined) return null
  return other.family !== host.family && areOneDevice(host, other.address) ? other.address : null
}

/**
 * The addresses of the other family that have the host's name, even if they do not count as the same host: their
 * owner or MAC may differ, or a zone may complete only one of the two names.
 */
export function otherFamilyNamesakesOf(
  host: Allocation,
  reads: Reads,
  budget: NameBudget,
): Allocation[] {
  const name = fullNameOf(host, reads)
  if (name === null) return []
  return [...candidatesFor(host, name, reads, budget)].filter(other => {
    const otherName = other.family === host.family ? null : fullNameOf(other, reads)
    if (otherName === null) return false
    return (
      otherName === name || otherName === name.split('.')[0] || name === otherName.split('.')[0]
    )
  })
}

/** The other addresses in its VRF that were given the name or its first label, until the budget is spent. */
function* candidatesFor(
  host: Allocation,
  name: string,
  reads: Reads,
  budget: NameBudget,
): Generator<Allocation> {
  for (const key of keysOf(name))
    for (const namesake of reads.names.claimsNamed(key)) {
      if (--budget.rows < 0) return
      if (namesake.id !== host.id && namesake.vrfId === host.vrfId) yield namesake
    }
}

export function areOneDevice(one: Allocation, other: Allocation): boolean {
  const haveMacs = Boolean(one.details?.mac && other.details?.mac)
  const haveOwners = Boolean(one.owner && other.owner)
  return (!haveMacs || shareMac(one, other)) && (!haveOwners || one.owner === other.owner)
}

/** Those on its VLAN; or, if it is a site's outermost network, the site's outermost ones. By id. */
export function otherFamilyNetworksOf(network: Network, reads: Reads): Network[] {
  const vlanId = network.subnet?.vlanId ?? null
  const filter = {
    ...ANY_NETWORK,
    vrf: reads.vrf(network.vrfId)?.name ?? '',
    family: network.family === 4 ? 6 : 4,
  } as const
  const found =
    vlanId === null
      ? outermostOfSite(network, reads, site => reads.plan.networksMatching({ ...filter, site }))
      : reads.plan
          .networksMatching({ ...filter, vlanId })
          .filter(other => shareVlan(network, other, reads.plan))
  return found.sort((a, b) => a.id - b.id)
}

function outermostOfSite(
  network: Network,
  reads: Reads,
  networksOf: (site: string) => readonly Network[],
): Network[] {
  const site = tagValue(network.tags, 'site')
  if (site === null) return []
  const { matches } = reads.plan.wantedLabel('site', site)
  const isOutermost = (one: Network) =>
    !reads
      .surroundings(one.vrfId, one, 0)
      .containing.some(({ tags }) => matches(tagValue(tags, 'site')))
  return isOutermost(network) ? networksOf(site).filter(isOutermost) : []
}
