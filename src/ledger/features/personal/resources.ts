// Looks up the existence, name and utilization of countries, regions and hosts, for shares and notification rules.
// A region is a 10.X.Y.0/24 network, a country a range of X values, and a host an address allocated in a region.

import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { HOSTS_PER_REGION } from '../../space/networks/region-cidr.js'
import { allocatedIn } from '../../space/networks/region-figures.js'
import { regionOf } from '../../space/networks/region-table.js'
import type { Country, ResourceType } from '../regions/entities.js'

/** What a notification rule can watch: a country or a region. */
type WatchedType = Exclude<ResourceType, 'host'>

/** 100 % in hundredths of a percent. */
const FULL_SCALE = 10_000

export function resourceExists(context: CommandContext, type: ResourceType, id: number): boolean {
  switch (type) {
    case 'country':
      return countryOf(context, id) !== null
    case 'region':
      return regionNode(context, id) !== null
    case 'host':
      return isHost(context, id)
  }
}

export function checkResource(
  context: CommandContext,
  resourceType: ResourceType,
  id: number,
): Refused | null {
  const exists = Number.isSafeInteger(id) && resourceExists(context, resourceType, id)
  return exists ? null : refuse({ code: 'resource-not-found', resourceType, id })
}

/**
 * The share of a region's 254 addresses that are allocated, also in nested networks, in hundredths of a percent rounded
 * down. For a country, the same over all its regions (O(regions)), or 0 if it has none.
 * @returns null if the resource does not exist
 */
export function utilizationOfResource(
  context: CommandContext,
  type: WatchedType,
  id: number,
): number | null {
  if (type === 'region') {
    const node = regionNode(context, id)
    return node === null ? null : utilizationOf([node])
  }
  const country = countryOf(context, id)
  return country === null ? null : utilizationOf(regionsOf(context, country))
}

/** The name used in messages; just the type if the resource does not exist. */
export function resourceName(context: CommandContext, type: WatchedType, id: number): string {
  if (type === 'country') return `Country ${countryOf(context, id)?.name ?? ''}`.trim()
  const node = regionNode(context, id)
  return node === null ? 'Region' : `Region ${formatCidr(node.network)}`
}

function utilizationOf(regions: Iterable<NetworkNode>): number {
  let [allocated, capacity] = [0, 0]
  for (const node of regions) {
    allocated += allocatedIn(node)
    capacity += HOSTS_PER_REGION
  }
  return capacity === 0 ? 0 : Math.floor((FULL_SCALE * allocated) / capacity)
}

function* regionsOf({ space }: CommandContext, { xFirst, xLast }: Country): Generator<NetworkNode> {
  for (let x = xFirst; x <= xLast; x += 1)
    for (const node of space.regions.nodesOf(x)) if (node !== null) yield node
}

function countryOf({ state }: CommandContext, id: number): Country | null {
  return state.countries.all().find(country => country.id === id) ?? null
}

function regionNode({ space }: CommandContext, id: number): NetworkNode | null {
  const node = space.node(id)
  return node !== null && node.network.region !== null ? node : null
}

/** Whether the id is an allocated address or range in a region or one of its nested networks. */
function isHost({ rows, space }: CommandContext, id: number): boolean {
  const allocation = rows.allocation(id)
  if (allocation === null || allocation.status !== 'allocated') return false
  if (allocation.kind === 'block') return false
  const node = space.node(allocation.networkId)
  return node !== null && regionOf(node) !== null
}
