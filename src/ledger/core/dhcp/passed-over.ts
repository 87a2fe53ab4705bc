// Addresses that are free in the ledger but may be in use, so that "next free" passes over them: where DHCP serves,
// those of nodes, routers and servers; and after a restore, the ranges that may have lost leases.

import { HINT_VERSION, HOST_SERVERS_VERSION } from '../../declarations/command-versions.js'
import { formatIpv4, parseIpv4 } from '../../space/address/ipv4-text.js'
import { type AddressRange, rangeContains } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { offeredHostRanges } from '../../space/networks/usable-space.js'
import type { CommandContext, LedgerState } from '../command-context.js'
import type { LedgerRows } from '../ports.js'
import { nodeAddressesOf } from './node-addresses.js'
import { equipmentOf, servingNode } from './served.js'
import { closedRangesOf, type Moment } from './unsure-ranges.js'

const NONE: readonly AddressRange[] = []
/** Each "next free" reads them, so there is a limit. */
const HOST_SERVERS_MAX = 256

type MomentWithRows = Moment & Pick<CommandContext, 'rows'>

/** For a read. */
export function momentOf(state: LedgerState, rows: LedgerRows): MomentWithRows {
  return { state, rows, timeMs: rows.lastTimeMs(), version: state.cluster?.commandVersion ?? 1 }
}

/** By first address. They may overlap. */
export function passedOver(moment: MomentWithRows, node: NetworkNode): readonly AddressRange[] {
  const equipment = equipmentIn(moment, node)
  if (moment.version < HINT_VERSION || moment.state.cluster?.lostLeases === undefined)
    return equipment
  return [...equipment, ...closedRangesOf(moment, node.network)].sort(byFirst)
}

/** In address order. */
export function equipmentIn(moment: MomentWithRows, node: NetworkNode): readonly AddressRange[] {
  const { cluster } = moment.state
  const serving = moment.version < HINT_VERSION ? null : servingNode(node)
  if (serving === null) return NONE
  const nodes = nodeAddressesOf(cluster).flatMap(({ family, value }) => (family === 4 ? value : []))
  const all = new Set([
    ...Array.from(equipmentOf(serving.network, cluster).keys(), BigInt),
    ...nodes,
    ...freeServersOfHosts(moment, node, serving),
  ])
  return Array.from(all, first => ({ first, last: first }))
    .filter(one => rangeContains(node.range, one))
    .sort(byFirst)
}

/** The network's free addresses that a host of the same scope has as a router or server. */
function freeServersOfHosts(
  { state, rows, version }: MomentWithRows,
  node: NetworkNode,
  serving: NetworkNode,
): bigint[] {
  if (version < HOST_SERVERS_VERSION) return []
  // The index has them as texts, so the network's whole octets find them.
  const octetCount = Math.min(3, Math.floor(node.network.prefixLength / 8))
  const octets = formatIpv4(Number(node.range.first)).split('.', octetCount)
  const prefix = octets.map(octet => `${octet}.`).join('')
  const isInScope = (id: number): boolean => servingNode(state.space.node(id)) === serving
  return rows.dhcp.namedServers(prefix, HOST_SERVERS_MAX).flatMap(ip => {
    const first = BigInt(parseIpv4(ip))
    const isFree =
      rangeContains(node.range, { first, last: first }) && node.space.isFree(first, first)
    return isFree && rows.dhcp.networksNaming(ip).some(isInScope) ? first : []
  })
}

/** The stretches that "next free" takes from, in address order. */
export function openStretches(
  node: NetworkNode,
  passed: readonly AddressRange[],
  from: bigint = node.range.first,
): Generator<AddressRange> {
  return without(next => offeredHostRanges(node, next, 1), passed, from)
}

/**
 * The free stretches without the passed ones, over which it jumps.
 * @param freeFrom gives the stretches from an address on, of which only the first is read
 * @param passed sorted by first address
 */
export function* without(
  freeFrom: (from: bigint) => Iterable<AddressRange>,
  passed: readonly AddressRange[],
  from: bigint,
): Generator<AddressRange> {
  for (let [next, at] = [from, 0]; ;) {
    const [free] = freeFrom(next)
    if (free === undefined) return
    while ((passed[at]?.last ?? free.first) < free.first) at++
    const hole = passed[at]
    const isCut = hole !== undefined && hole.first <= free.last
    if (!isCut) yield free
    else if (hole.first > free.first) yield { first: free.first, last: hole.first - 1n }
    next = (isCut ? hole.last : free.last) + 1n
  }
}

/** The parts of `whole` that lie in none of the ranges. */
export function gapsIn(whole: AddressRange, ranges: readonly AddressRange[]): AddressRange[] {
  const rest = (first: bigint): AddressRange[] =>
    first > whole.last ? [] : [{ first, last: whole.last }]
  return [...without(rest, ranges.toSorted(byFirst), whole.first)]
}

const byFirst = (one: AddressRange, other: AddressRange): number => Number(one.first - other.first)
