// Checks what the ledger says of ranges and free space against its rows, the slow way.
import { deepStrictEqual, ok } from 'node:assert'
import {
  type AddressRange,
  type Command,
  dhcpOf,
  gatewayOf,
  HINT_VERSION,
  HOST_SERVERS_VERSION,
  hostSettingsOf,
  type Ledger,
  type Network,
  networkRange,
  type Outcome,
  parseIpv4,
  type Range,
  type Result,
  rangeContains,
  rangesOverlap,
  serversOf,
  usableRange,
} from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import { spansText } from './memory.js'

/** More than an episode makes of anything. */
export const ALL = 10_000

/** @throws what is wrong */
export function checkPlan(ledger: Ledger, reads: Reads): void {
  for (const { network, taken, ranges, free } of networksFromRows(ledger, reads)) {
    for (const range of ranges) checkRange(ledger, range, free)
    if (!network.isOutside) checkOffers(ledger, network, [...taken, ...ranges], free)
  }
}

type NetworkFromRows = {
  readonly network: Network
  readonly ranges: readonly Range[]
  readonly taken: readonly AddressRange[]
  readonly free: readonly AddressRange[]
}

export function* networksFromRows(ledger: Ledger, reads: Reads): Generator<NetworkFromRows> {
  const allRanges = ledger.rows.ranges.all()
  const reservations = reads.activeReservations({ afterId: 0, limit: ALL })
  for (const { id: vrfId } of ledger.vrfs()) {
    const networks = [...ledger.networksInTreeOrder(vrfId)]
    for (const network of [...networks, ...ledger.plan.outsideNetworks(vrfId)]) {
      const { id, family, prefixLength, isOutside } = network
      const [whole, gateway] = [networkRange(network), gatewayOf(network)]
      const isInner = (other: Network) =>
        other.family === family && (isOutside || other.prefixLength > prefixLength)
      const taken = [
        ...ledger.rows.claimsIn(id, whole.first, whole.last, ALL),
        ...reservations
          .filter(one => one.vrfId === vrfId && one.family === family)
          .filter(({ networkId }) => networkId === (isOutside ? null : id))
          .map(networkRange),
        ...networks.filter(isInner).map(networkRange),
        ...(gateway === null ? [] : [{ first: gateway, last: gateway }]),
      ]
      const ranges = allRanges.filter(({ networkId }) => networkId === id)
      yield { network, ranges, taken, free: without([usableRange(network)], taken) }
    }
  }
}

function checkRange({ plan }: Ledger, range: Range, freeInNetwork: readonly AddressRange[]): void {
  const free = without([range], without([range], freeInNetwork))
  const actual = [spansText(plan.freeInRange(range.id)), plan.rangeFullness(range.id)?.free]
  deepStrictEqual(
    actual,
    [spansText(free), sizeOf(free)],
    `the free addresses of range ${range.id}`,
  )
}

/** The routers and servers in the settings of the hosts that the network's scope serves. */
function serversOfHosts(ledger: Ledger, { id, vrfId }: Network): string[] {
  const { plan, rows } = ledger
  return [...ledger.networksInTreeOrder(vrfId)]
    .filter(other => plan.servingNetwork(other.id)?.id === plan.servingNetwork(id)?.id)
    .flatMap(other => rows.claimsIn(other.id, other.first, networkRange(other).last, ALL))
    .filter(({ status }) => status === 'allocated')
    .flatMap(host => serversOf(hostSettingsOf(host)))
}

/** The addresses that the network's scope and its hosts name, and those of the nodes. */
export function equipmentOf(ledger: Ledger, network: Network): AddressRange[] {
  const scope = dhcpOf(ledger.plan.servingNetwork(network.id) ?? {})
  const { commandVersion = 1, members = [] } = ledger.cluster() ?? {}
  if (scope === null || commandVersion < HINT_VERSION) return []
  const named = [
    ...scope.dnsServers,
    ...scope.ntpServers,
    ...(scope.boot?.server ? [scope.boot.server] : []),
    ...(scope.router && scope.router !== 'none' ? [scope.router] : []),
    ...scope.routes.map(({ via }) => via),
    ...(scope.rules ?? []).flatMap(({ settings }) =>
      [settings.router ?? [], settings.dns_servers ?? []].flat().map(String),
    ),
    ...(commandVersion < HOST_SERVERS_VERSION ? [] : serversOfHosts(ledger, network)),
    ...members.flatMap(({ dhcp }) => dhcp?.addresses ?? []),
  ]
  return named.map(ip => BigInt(parseIpv4(ip))).map(first => ({ first, last: first }))
}

function checkOffers(
  ledger: Ledger,
  network: Network,
  withheld: readonly AddressRange[],
  free: readonly AddressRange[],
): void {
  const [{ plan }, { id }] = [ledger, network]
  const offered = without(free, withheld)
  const figures = plan.fullness(id)
  deepStrictEqual(
    [spansText(plan.offered(id, 0n, ALL)), figures?.offered, figures?.free],
    [spansText(without(offered, equipmentOf(ledger, network))), sizeOf(offered), sizeOf(free)],
    `the free addresses of network ${id}`,
  )
  const blocks = plan.freeBlocks(id, ALL).map(networkRange)
  const empty = without([networkRange(network)], withheld)
  ok(
    sizeOf(blocks) === sizeOf(empty) && without(empty, blocks).length === 0,
    `the free blocks of network ${id} are not what holds nothing`,
  )
}

/** @throws if the command took from a range without being asked to, or from elsewhere when it was */
export function checkNextFree(ledger: Ledger, command: Command, outcome: Outcome): void {
  if (!outcome.ok) return
  const { result } = outcome
  const rangeId = 'place' in command && 'rangeId' in command.place ? command.place.rangeId : null
  if (rangeId !== null) {
    const range = ledger.plan.range(rangeId)
    const isInRange =
      range && result.type === 'allocation' && rangeContains(range, result.allocation)
    ok(isInRange, 'an address of a range lies elsewhere')
  }
  // A repeat chooses nothing, and a range may have been laid over what it has.
  if ('repeated' in result) return
  for (const chosen of leavesTheChoice(command) ? chosenBy(result) : []) {
    const overlaps = (range: Range) =>
      range.vrfId === chosen.vrfId && range.family === chosen.family && rangesOverlap(range, chosen)
    ok(!ledger.rows.ranges.all().some(overlaps), `${command.type} took from a range`)
  }
}

export function leavesTheChoice(command: Command): boolean {
  if (!('place' in command)) return command.type === 'hosts.create'
  return ['count', 'prefixLength', 'country'].some(field => field in command.place)
}

function chosenBy(result: Result): (AddressRange & Pick<Network, 'vrfId' | 'family'>)[] {
  if (result.type === 'allocation') return [result.allocation]
  if (result.type === 'bulk') return [...result.allocations]
  return result.type === 'network' ? [{ ...result.network, ...networkRange(result.network) }] : []
}

/** `spans` are in address order, and so is the result. */
export function without(
  spans: readonly AddressRange[],
  holes: readonly AddressRange[],
): AddressRange[] {
  let rest = [...spans]
  for (const hole of holes)
    rest = rest.flatMap(span => {
      if (!rangesOverlap(span, hole)) return [span]
      const before = { first: span.first, last: hole.first - 1n }
      const after = { first: hole.last + 1n, last: span.last }
      return [before, after].filter(({ first, last }) => first <= last)
    })
  return rest
}

function sizeOf(spans: readonly AddressRange[]): bigint {
  return spans.reduce((size, { first, last }) => size + last - first + 1n, 0n)
}
