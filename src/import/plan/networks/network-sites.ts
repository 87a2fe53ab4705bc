// Gives each network that an import creates the site on which the rows of its hosts agree.
import { TAGS_MAX } from '../../../ledger/index.js'
import { tagValue } from '../../../lib/index.js'
import type { PackedRows } from '../../packed-rows.js'
import type { Place } from '../../rows.js'
import type { Labels } from '../labels.js'
import { firstAddressOf, type PlacedItem, placedTypes } from './implied-networks.js'
import { isAbout } from './network-facts.js'
import type { NetworkPlanner, NewNetwork } from './networks.js'
import type { VrfPlanner } from './vrfs.js'

/** The site of a network's first row that names one. */
type NamedSite = { readonly name: string; readonly place: Place; isDisputed: boolean }

/** Call it once all networks are planned. */
export function* planNetworkSites(
  rows: PackedRows,
  networks: NetworkPlanner,
  vrfs: VrfPlanner,
  labels: Labels,
): Generator<null> {
  const sites = new Map<NewNetwork, NamedSite>()
  for (const [, place] of rows.ofType(...placedTypes)) {
    yield null
    const item = place.item as PlacedItem
    const name = 'labels' in item ? item.labels?.site : undefined
    if (name === undefined) continue
    const network = networks.at(vrfs.nameHere(item.vrf), firstAddressOf(item))
    if (network === null || 'known' in network || !isAbout(item, network.cidr)) continue
    const first = sites.get(network.made)
    if (first === undefined) sites.set(network.made, { name, place, isDisputed: false })
    else first.isDisputed ||= name !== first.name && !labels.isSameSite(name, first.name)
  }
  // Inner networks come first, so that a site which an outer network gets here does not count as inherited.
  const innerFirst = [...sites].sort(([a], [b]) => b.cidr.prefixLength - a.cidr.prefixLength)
  for (const [made, { name, place, isDisputed }] of innerFirst) {
    yield null
    const { tags } = made.command
    if (isDisputed || tags.length >= TAGS_MAX || hasSite(networks, made)) continue
    made.command = { ...made.command, tags: [...tags, labels.tagOf('site', name, place)] }
  }
}

/** An inherited site counts too, because a new subnet adopts existing hosts, whose site must not change. */
function hasSite(networks: NetworkPlanner, { cidr, command: { vrf, tags } }: NewNetwork): boolean {
  if (tagValue(tags, 'site') !== null) return true
  for (
    let outer = networks.enclosing(vrf, cidr);
    outer;
    outer = networks.enclosing(vrf, outer.cidr)
  ) {
    const network = 'made' in outer ? outer.made.command : outer.known
    if (tagValue(network.tags, 'site') !== null) return true
  }
  return false
}
