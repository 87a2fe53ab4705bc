// Collects what the site list and a site's page show. A site is only a label, so all of it is derived from the
// networks, VLANs and grants that the caller may see.
import {
  type Grant,
  isAtLeast,
  isDhcpOn,
  type Level,
  lastAddress,
  type Network,
  type NumberClaim,
  type NumberPool,
  type Place,
  placeCovers,
  placeOfNetwork,
  placeOfScope,
  type WantedLabel,
} from '../../ledger/index.js'
import { firstAtOrAfter, tagValue } from '../../lib/index.js'
import type { Reads } from '../../store/index.js'
import type { Access } from '../access.js'
import { allPages } from '../all-pages.js'
import { inTreeOrder } from '../networks/tree-order.js'
import { sortInSlices } from '../sort-in-slices.js'
import { visitInSlices } from '../time-slicer.js'
import { poolsOfSite } from './site-pools.js'
import { SpareVlans } from './spare-vlans.js'

/** `depth` counts the networks of the same site that contain it. */
export type SiteNetwork = { readonly network: Network; readonly depth: number }
export type SiteVlan = { readonly claim: NumberClaim; readonly pool: NumberPool }
export type SiteTeam = { readonly name: string; readonly level: Level }

export type SiteOverview = {
  readonly totals: SiteTotals
  /** In tree order. */
  readonly networks: readonly SiteNetwork[]
  readonly vlans: readonly SiteVlan[]
  readonly teams: readonly SiteTeam[]
}

export class SiteTotals {
  networks = 0
  allocations = 0
  ipv4Size = 0n
  ipv4Used = 0n
  dhcpScopes = 0
  dhcpEnabled = 0

  add(network: Network, reads: Reads): void {
    const { id, vrfId, family } = network
    const figures = reads.figures(id)
    if (figures === null) return
    const allocations =
      reads.claimCount(id, 'address') + reads.claimCount(id, 'run') + reads.claimCount(id, 'block')
    this.networks += 1
    this.allocations += allocations
    if (network.dhcp !== undefined) this.dhcpScopes += 1
    if (isDhcpOn(network)) this.dhcpEnabled += 1
    if (family !== 4) return
    // The unassigned space of a site's /16 would hide that its subnets are full.
    const isOnlyParent =
      allocations === 0 && reads.surroundings(vrfId, network, 1).inside.length > 0
    if (isOnlyParent) return
    this.ipv4Size += figures.total
    this.ipv4Used += figures.total - figures.available
  }
}

export async function readSiteOverview(access: Access, site: WantedLabel): Promise<SiteOverview> {
  const totals = new SiteTotals()
  const networks: SiteNetwork[] = []
  let ancestors: Place[] = []
  const sorted = await sortInSlices(
    access,
    access.view.reads.plan.networksLabelled(site),
    inTreeOrder,
  )
  await visitInSlices(access, sorted, network => {
    const place = placeOfNetwork(network)
    ancestors = ancestors.filter(outer => placeCovers(outer, place))
    networks.push({ network, depth: ancestors.length })
    ancestors.push(place)
    totals.add(network, access.view.reads)
  })
  const vlans = await readVlans(access, site, sorted)
  return { totals, networks, vlans, teams: await readTeams(access, sorted) }
}

/** The VLANs that the site's networks use, those that have its label, and the unused ones of pools that no other site shares. */
async function readVlans(
  access: Access,
  site: WantedLabel,
  networks: readonly Network[],
): Promise<SiteVlan[]> {
  const vlans = new Map<number, SiteVlan>()
  await visitInSlices(access, networks, network => {
    const vlan = access.view.reads.plan.vlanOf(network)
    if (vlan !== null) vlans.set(vlan.claim.id, vlan)
  })
  for (const pool of poolsOfSite(site, ['vlan'], access.view.reads)) {
    const claims = allPages(page => access.view.reads.numberPage(pool.id, page))
    const spares = new SpareVlans(pool, [site])
    await visitInSlices(access, claims, claim => {
      spares.note(claim, access.view.reads)
      const label = tagValue(claim.details?.tags ?? [], 'site')
      if (site.matches(label)) vlans.set(claim.id, { claim, pool })
    })
    for (const claim of spares.claims()) vlans.set(claim.id, { claim, pool })
  }
  return [...vlans.values()].sort((a, b) => a.claim.value - b.claim.value || a.pool.id - b.pool.id)
}

/** Parsing the scope of every grant would cost more than the rest of the page. */
const grantPlaces = new WeakMap<Grant, Place>()

/** The teams with a grant that covers one of the networks, each with its highest level. @param networks in tree order */
async function readTeams(access: Access, networks: readonly Network[]): Promise<SiteTeam[]> {
  const identities = access.view.reads.identities()
  const levels = new Map<string, Level>()
  await visitInSlices(access, visibleGrants(access), grant => {
    if (grant.teamId === null) return
    const granted = grantPlaces.get(grant) ?? placeOfScope(grant.scope)
    grantPlaces.set(grant, granted)
    if (!coversAny(granted, networks)) return
    const team = identities.team(grant.teamId)
    if (team !== null && isAtLeast(grant.level, levels.get(team.name) ?? 'view'))
      levels.set(team.name, grant.level)
  })
  return Array.from(levels, ([name, level]) => ({ name, level })).sort((a, b) =>
    a.name < b.name ? -1 : 1,
  )
}

/** Networks nest, so if the place covers any of them, it covers the first that does not sort before it. */
function coversAny(place: Place, networks: readonly Network[]): boolean {
  if (!('vrfId' in place)) return false
  const { vrfId, span } = place
  const isBefore = (network: Network): boolean => {
    if (network.vrfId !== vrfId || span === undefined) return network.vrfId < vrfId
    if (network.family !== span.family) return network.family < span.family
    return network.first === span.first
      ? lastAddress(network) > span.last
      : network.first < span.first
  }
  const first = networks[firstAtOrAfter(networks, 0, network => (isBefore(network) ? -1 : 0))]
  return first !== undefined && placeCovers(place, placeOfNetwork(first))
}

/** Only admins may read the grants of other users. */
function visibleGrants({ rights, view }: Access): readonly Grant[] {
  if (rights === null) return []
  if (rights.permits('admin')) return view.reads.identities().grants()
  return rights.allowances('view').flatMap(({ grant }) => grant ?? [])
}
