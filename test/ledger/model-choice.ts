// Chooses the network by trying the plain command in each. Part of the slow reference model.
import {
  type Command,
  DEFAULT_VRF_ID,
  dhcpOf,
  type Network,
  type NetworkChoice,
  type Result,
} from '../../src/ledger/index.js'
import { statusOf } from '../../src/lib/index.js'
import { note } from './model-cases.js'
import type { ModelClaims } from './model-claims.js'
import { checkMayAllocate } from './model-hosts.js'
import { type Reason, Refused, refuse } from './model-refused.js'
import { isInside, isLive, type ModelSpace } from './model-space.js'
import { offeredBy, offeredWithHeirs } from './slow-choice.js'
import { allocate } from './world.js'

type Choosing = Command<'allocation.create' | 'network.create'>
const NO_ROOM: readonly Reason[] = ['no-space', 'larger-than-network', 'network-exists', 'invalid']

export function chosen(
  claims: ModelClaims,
  { among: _, ...command }: Choosing,
  choice: NetworkChoice,
  decide: (plain: Command) => Result,
): Result {
  const [{ space }, { place, type, holder }] = [claims, command]
  const decideIn = ({ id }: Network) =>
    decide({
      ...command,
      ...(type === 'network.create' ? { place: { ...place, parentId: id } } : { networkId: id }),
    } as Command)
  for (const id of choice.ids) claims.findNetwork(id)
  const home = holder === undefined ? undefined : homeOf(space, choice, holder)
  if (home !== undefined) {
    note('a holder found among several networks')
    return decideIn(home)
  }
  const own = offeredBy(choice, space.networks, DEFAULT_VRF_ID)
  const offered =
    type === 'network.create' ? own : offeredWithHeirs(choice, space.networks, DEFAULT_VRF_ID)
  const statuses = type === 'network.create' ? ['active', 'container'] : ['active']
  const allowed = offered
    .filter(({ tags }) => statuses.includes(statusOf(tags)))
    .filter(one => unless(['region-reserved'], () => checkMayAllocate(space, one)) !== null)
  const open = openAmong(space, allowed, choice, place)
  for (const network of open) {
    const result = unless([...NO_ROOM, 'space-set-aside'], () => decideIn(network))
    if (result === null) continue
    if (network !== open[0]) note(`${type} passed over a full network`)
    if (!own.includes(network)) note('an address from a network that inherits its site')
    return result
  }
  return refuse(open.length === 0 ? 'no-network-matches' : 'networks-full')
}

/** The networks that could supply the request, in order. Each is tried, and then rolled back. */
export function usableNetworks(
  claims: ModelClaims,
  { among, holder, place }: Command<'allocation.create'>,
  decide: (plain: Command) => Result,
): Network[] {
  if (among === undefined) return []
  const home = holder === undefined ? undefined : homeOf(claims.space, among, holder)
  if (home !== undefined) return [home]
  const offered = offeredWithHeirs(among, claims.space.networks, DEFAULT_VRF_ID)
  return openAmong(claims.space, offered, among, place).filter(({ id, tags }) => {
    if (statusOf(tags) !== 'active') return false
    const goBack = claims.save()
    const result = unless([...NO_ROOM, 'region-reserved'], () => decide(allocate(id, place)))
    goBack()
    return result !== null
  })
}

/** For a host by filter, networks that only group others are skipped, and IPv6 is used only without IPv4. */
function openAmong(
  space: ModelSpace,
  offered: readonly Network[],
  { filter }: NetworkChoice,
  place: object,
): Network[] {
  if (filter?.cidr !== null || !('count' in place)) return [...offered]
  const lans = offered.filter(network => {
    const { subnet, pool, family } = network
    if (subnet?.vlanId || subnet?.gateway || dhcpOf(network) !== null) return true
    const pointToPoint = family === 4 ? 30 : 126
    return !pool && !space.children(network).some(one => one.prefixLength < pointToPoint)
  })
  return lans.some(({ family }) => family === 4) ? lans.filter(({ family }) => family === 4) : lans
}

/** The offered network that the holder named before, or else the nearest in which it finds an allocation. */
function homeOf(
  space: ModelSpace,
  { ids, filter }: NetworkChoice,
  holder: string,
): Network | undefined {
  const held = space.allocations.filter(one => isLive(one) && one.holders?.includes(holder))
  const depthOf = (network: Network) =>
    space.networks.filter(outer => isInside(network, outer)).length
  return offeredWithHeirs(
    { ids, filter: filter && { ...filter, status: null } },
    space.networks,
    DEFAULT_VRF_ID,
  )
    .flatMap(network =>
      held.flatMap(one => {
        const { networkIds, isTraced } = space.requests.of(one, holder)
        if (networkIds.includes(network.id)) return { network, distance: -1 }
        const home = space.network(one.networkId)
        const isFound = home === network || (home && !isTraced && isInside(home, network))
        return home && isFound ? { network, distance: depthOf(home) - depthOf(network) } : []
      }),
    )
    .sort((a, b) => a.distance - b.distance)[0]?.network
}

/** @returns null if it is refused with one of the codes */
function unless<Value>(codes: readonly Reason[], run: () => Value): Value | null {
  try {
    return run()
  } catch (error) {
    if (!(error instanceof Refused && codes.includes(error.code))) throw error
    return null
  }
}
