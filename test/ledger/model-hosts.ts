// Hosts: addresses allocated in a region (a 10.X.Y.0/24 network). Part of the slow reference model that the ledger is
// compared with. The tests send only valid hostnames.

import type { Allocation, Command, Network, Result } from '../../src/ledger/index.js'
import type { ModelClaims } from './model-claims.js'
import { detailsAfter, noDetails } from './model-details.js'
import { checkRevision, refuse } from './model-refused.js'
import { isInside, isLive, type ModelSpace, rangeOf } from './model-space.js'
import { unusedAmong } from './model-unused.js'

type Of<Type extends Command['type']> = Extract<Command, { type: Type }>

/** The region that the network is, or lies in. */
export function regionOf(space: ModelSpace, network: Network): Network | undefined {
  const { vrfId, family, prefixLength } = network
  // The larger networks that contain it, most specific first.
  const around = space.around(vrfId, family, rangeOf(network), prefixLength)
  return [network, ...around].find(({ region }) => region !== null)
}

/** Refuses allocation inside a region whose status is Reserved. */
export function checkMayAllocate(space: ModelSpace, network: Network): void {
  if (regionOf(space, network)?.region?.status === 'Reserved') refuse('region-reserved')
}

/** The live allocations in the region and its child networks, except blocks, in order of creation. */
export function hostsIn(space: ModelSpace, region: Network): Allocation[] {
  return space.allocations.filter(claim => {
    // The network that the allocation is directly in; undefined if it does not count as a host.
    const home =
      isLive(claim) && claim.kind !== 'block' ? space.network(claim.networkId) : undefined
    return home !== undefined && (home.id === region.id || isInside(home, region))
  })
}

/** Hostnames are unique per region, ignoring case. `own` is the id of a host that may keep its name. */
export function checkNamesFree(
  space: ModelSpace,
  region: Network,
  { names, own }: { readonly names: readonly string[]; readonly own: number | null },
): void {
  const taken = hostsIn(space, region).filter(({ id }) => id !== own)
  const isTaken = taken.some(
    ({ hostname }) => hostname !== null && names.includes(hostname.toLowerCase()),
  )
  if (isTaken || new Set(names).size < names.length) refuse('hostname-taken')
}

export class ModelHosts {
  constructor(private readonly claims: ModelClaims) {}

  create(command: Of<'hosts.create'>): Result {
    const { regionId, description, tags, facts } = command
    const { space } = this.claims
    const region = this.region(regionId)
    const names = command.hostnames.map(name => name.toLowerCase())
    checkMayAllocate(space, region)
    checkNamesFree(space, region, { names, own: null })
    const free = unusedAmong(space, region, space.freeForHosts(region))
    if (free.length < names.length) refuse('no-space')
    const { owner = null } = facts
    const allocations = names.map((hostname, at) => {
      const first = free[at] as bigint
      const place = { first, last: first, kind: 'address', prefixLength: null } as const
      const details = detailsAfter(noDetails(), facts)
      // The new allocation's descriptive fields.
      const said = { hostname, description, owner, tags, ttlMs: null, details }
      return this.claims.claim(region, place, said)
    })
    return { type: 'bulk', allocations }
  }

  update({ id, ifRevision, set }: Of<'host.update'>): Result {
    const host = this.host(id)
    checkRevision(ifRevision, host)
    const { hostname, ...others } = set
    const update = { type: 'allocation.update', id, ifRevision } as const
    if (hostname === undefined) return this.changed({ ...update, set: others })
    const name = hostname.toLowerCase()
    const { space } = this.claims
    const region = regionOf(space, space.network(host.networkId) as Network) as Network
    checkNamesFree(space, region, { names: [name], own: id })
    return this.changed({ ...update, set: { ...others, hostname: name } })
  }

  region(id: number): Network {
    const network = this.claims.space.network(id)
    if (!network?.region) return refuse('region-not-found')
    return network
  }

  host(id: number): Allocation {
    const { space } = this.claims
    const regions = space.networks.filter(({ region }) => region !== null)
    const host = regions.flatMap(one => hostsIn(space, one)).find(one => one.id === id)
    return host ?? refuse('host-not-found')
  }

  /** Applies the update and returns the updated allocation. */
  private changed(command: Of<'allocation.update'>): Result {
    return { type: 'allocation', allocation: this.claims.update(command) }
  }
}
