// Chooses the network by trying the plain command in each. Part of the slow reference model.
import { isDeepStrictEqual } from 'node:util'
import {
  type Command,
  DEFAULT_VRF_ID,
  formatCidr,
  type Network,
  type NetworkChoice,
  type Result,
  type Warning,
} from '../../src/ledger/index.js'
import { statusOf } from '../../src/lib/index.js'
import { note } from './model-cases.js'
import type { ModelClaims } from './model-claims.js'
import { checkMayAllocate } from './model-hosts.js'
import { Refused, refuse } from './model-refused.js'
import { isInside, isLive, type ModelSpace } from './model-space.js'
import { offeredBy, offeredWithHeirs } from './slow-choice.js'
import { allocate } from './world.js'

type Choosing = Command<'allocation.create' | 'network.create'>
const NO_ROOM = ['no-space', 'larger-than-network', 'network-exists', 'invalid']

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
  const open = offered
    .filter(({ tags }) => statuses.includes(statusOf(tags)))
    .filter(one => unless(['region-reserved'], () => checkMayAllocate(space, one)) !== null)
  let setAside: Refused | null = null
  for (const network of open) {
    const result = unless(
      [...NO_ROOM, 'space-set-aside'],
      () => decideIn(network),
      refused => {
        if (refused.refusal.code === 'space-set-aside') setAside ??= refused
      },
    )
    if (result === null) continue
    if (network !== open[0]) note(`${type} passed over a full network`)
    if (!own.includes(network)) note('an address from a network that inherits its site')
    if (command.type === 'allocation.create')
      warnOfParent(claims, { ...command, among: choice }, result)
    return result
  }
  if (setAside !== null) throw setAside
  if (open.length === 0) return refuse({ code: 'no-network-matches', passedOver: offered.length })
  const wanted =
    'prefixLength' in place ? `/${place.prefixLength}` : String('count' in place && place.count)
  return refuse({ code: 'networks-full', networks: open.length, wanted })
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
  return offeredWithHeirs(among, claims.space.networks, DEFAULT_VRF_ID).filter(({ id, tags }) => {
    if (statusOf(tags) !== 'active') return false
    const goBack = claims.save()
    const warnings = [...claims.warnings]
    const result = unless([...NO_ROOM, 'region-reserved'], () => decide(allocate(id, place)))
    goBack()
    claims.warnings = warnings
    return result !== null
  })
}

export function warnOfParent(
  claims: ModelClaims,
  { among, place }: Command<'allocation.create'>,
  result: Result,
): void {
  if (result.type !== 'allocation' || result.repeated) return
  if (among?.filter?.cidr !== null || !('count' in place)) return
  const parent = claims.findNetwork(result.allocation.networkId)
  if (parent.pool || parent.subnet?.vlanId || parent.subnet?.gateway) return
  const pointToPoint = parent.family === 4 ? 30 : 126
  if (claims.space.networks.some(one => isInside(one, parent) && one.prefixLength < pointToPoint))
    warnOnce(claims, { code: 'network-has-subnets', cidr: formatCidr(parent) })
}

export function warnOnce({ warnings }: ModelClaims, warning: Warning): void {
  if (!warnings.some(one => isDeepStrictEqual(one, warning))) warnings.push(warning)
}

/** The offered network that is nearest around an allocation of the holder. */
function homeOf(
  space: ModelSpace,
  { ids, filter }: NetworkChoice,
  holder: string,
): Network | undefined {
  const homes = space.allocations
    .filter(one => isLive(one) && one.holders?.includes(holder))
    .flatMap(({ networkId }) => space.network(networkId) ?? [])
  const depthOf = (network: Network) =>
    space.networks.filter(outer => isInside(network, outer)).length
  return offeredWithHeirs(
    { ids, filter: filter && { ...filter, status: null } },
    space.networks,
    DEFAULT_VRF_ID,
  )
    .flatMap(network =>
      homes
        .filter(home => home === network || isInside(home, network))
        .map(home => ({ network, distance: depthOf(home) - depthOf(network) })),
    )
    .sort((a, b) => a.distance - b.distance)[0]?.network
}

/** @returns null if it is refused with one of the codes */
function unless<Value>(
  codes: readonly string[],
  run: () => Value,
  onRefusal?: (refused: Refused) => void,
): Value | null {
  try {
    return run()
  } catch (error) {
    if (!(error instanceof Refused && codes.includes(error.refusal.code))) throw error
    onRefusal?.(error)
    return null
  }
}
