// What a resize, split, merge or move does to DHCP scopes. A served network may only grow: its clients, nodes and relays
// then all stay inside it. The ledger does not know the addresses of relays, so it cannot tell that of a smaller one.
import { isFailure } from '../../../lib/index.js'
import { namedRange } from '../../core/claims/range-places.js'
import type { CommandContext } from '../../core/command-context.js'
import { invalid, type Refused, refuse } from '../../core/decision.js'
import { checkDhcpOff, checkNoClients, promisesIn } from '../../core/dhcp/dhcp-guards.js'
import { checkRouters } from '../../core/dhcp/dhcp-terms.js'
import { dhcpOf, isDhcpOn, settingLayersOf } from '../../core/dhcp/scope.js'
import { equipmentOf, servingNode } from '../../core/dhcp/served.js'
import type { Network } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import { READS_MAX, readsSpent, spendReads } from '../../core/read-budget.js'
import { CARRY_VERSION, STALE_VALUE_VERSION } from '../../declarations/command-versions.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { formatIpv4 } from '../../space/address/ipv4-text.js'
import { cidrContains, networkRange, rangeContains } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { nodesWithin } from '../../space/networks/tree-queries.js'
import { claimsWithin } from './claims-within.js'
import type { ScopeObstacle } from './outcomes.js'

const BROADCAST_OPTION = 28
/** 255.255.255.255, which is right for every mask. */
const LIMITED_BROADCAST_HEX = 'ffffffff'

/** @returns the targets, of which one has the sources' scope */
export function placeScope(
  context: CommandContext,
  sources: readonly NetworkNode[],
  targets: readonly Network[],
): readonly Network[] | Refused {
  const [main] = targets as [Network]
  const leavesVrf = sources[0]?.network.vrfId !== main.vrfId
  if (leavesVrf || context.version < CARRY_VERSION) {
    for (const source of sources) {
      const served = leavesVrf ? checkNoClients(context, source) : checkDhcpOff(source)
      if (served !== null) return served
    }
    return targets
  }
  const [scoped, second] = sources.filter(({ network }) => network.dhcp !== undefined)
  if (scoped?.network.dhcp === undefined) return targets
  if (second !== undefined)
    return inTheWay(second.network.id === main.id ? scoped : second, 'two-scopes')
  const { dhcp } = scoped.network
  const heir = cidrContains(main, scoped.network)
    ? (checkGrowth(context, scoped, main, sources) ?? main)
    : partWithRanges(context, scoped, targets)
  if (isFailure(heir)) return heir
  if (!reachesRouter(scoped, heir)) return inTheWay(scoped, 'router')
  const refused = checkBroadcastOption(context, scoped.network, heir)
  if (refused !== null) return refused
  return targets.map(target => {
    const { dhcp: _, ...plain } = target
    return target === heir ? { ...plain, dhcp } : plain
  })
}

/** Option 28 is a fixed address, so clients would get the broadcast address of the old mask. */
function checkBroadcastOption(
  { version }: CommandContext,
  old: Network,
  heir: Network,
): Refused | null {
  if (version < STALE_VALUE_VERSION || old.prefixLength === heir.prefixLength) return null
  const broadcast = networkRange(heir).last.toString(16).padStart(8, '0')
  const isRight = (hex: string): boolean => hex === broadcast || hex === LIMITED_BROADCAST_HEX
  if (broadcastOptionsOf(old).every(isRight)) return null
  const reason = `would get a wrong broadcast address from option 28 of its DHCP scope; remove that option first, because clients derive it from the mask`
  return invalid('cidr', formatCidr(heir), reason)
}

/** The values of option 28 in the network's scope and its rules, in hexadecimal. */
function broadcastOptionsOf(network: Network): string[] {
  return settingLayersOf(dhcpOf(network) ?? {})
    .flatMap(({ options }) => options ?? [])
    .filter(({ code }) => code === BROADCAST_OPTION)
    .map(({ hex }) => hex.toLowerCase())
}

function reachesRouter(scoped: NetworkNode, heir: Network): boolean {
  return checkRouters(dhcpOf(scoped.network) ?? {}, heir) === null
}

function inTheWay({ network }: NetworkNode, obstacle: ScopeObstacle): Refused {
  return refuse({ code: 'dhcp-is-on', cidr: formatCidr(network), obstacle })
}

function partWithRanges(
  { space }: CommandContext,
  scoped: NetworkNode,
  parts: readonly Network[],
): Network | Refused {
  if (isDhcpOn(scoped.network)) return inTheWay(scoped, 'shrinks')
  const ids = dhcpOf(scoped.network)?.rangeIds ?? []
  const [first, ...others] = ids.flatMap(id => space.ranges.get(id)?.range ?? [])
  const heir = first && parts.find(part => rangeContains(networkRange(part), first))
  // A range that fits no part is refused with the other contents.
  if (heir === undefined)
    return parts.find(part => reachesRouter(scoped, part)) ?? (parts[0] as Network)
  const apart = others.find(range => !rangeContains(networkRange(heir), range))
  return apart === undefined ? heir : refuse({ code: 'range-is-served', ...namedRange(apart) })
}

/** The scope takes the new space from any other that served it. */
function checkGrowth(
  context: CommandContext,
  scoped: NetworkNode,
  target: Network,
  sources: readonly NetworkNode[],
): Refused | null {
  const { network } = scoped
  if (target.prefixLength === network.prefixLength) return null
  const isAround = (other: NetworkNode) =>
    other.network.id === target.id && other !== scoped && cidrContains(other.network, network)
  // A merge into the parent is a way to delete a network, and does not ask to serve the whole parent.
  if (sources.some(isAround)) return checkDhcpOff(scoped)
  for (const inner of nodesWithin(context.space, target.vrfId, target))
    if (isDhcpOn(inner.network) && !cidrContains(network, inner.network))
      return inTheWay(inner, 'enclosed')
  const outer = servingNode(scoped.parent)
  if (outer === null || !isDhcpOn(outer.network)) return null
  const taken = (ip: string) => refuse({ code: 'served-by-other', cidr: formatCidr(target), ip })
  for (const [ip, what] of equipmentOf(outer.network, context.state.cluster)) {
    const host = { family: 4, first: BigInt(ip), prefixLength: 32 } as const
    if (what === 'node' && cidrContains(target, host) && !cidrContains(network, host))
      return taken(formatIpv4(ip))
  }
  const limit = READS_MAX + 1 - readsSpent(context, 'leases')
  const claims = claimsWithin(context, target, limit, node => servingNode(node) === outer)
  spendReads(context, 'leases', claims.length)
  if (claims.length >= limit)
    return refuse({ code: 'too-many-rows', rows: READS_MAX + 1, rowsMax: READS_MAX })
  const client = claims.find(claim => promisesIn(context, claim).length > 0)
  return client === undefined ? null : taken(claimText(client))
}

export function warnOfNewMask(
  context: CommandContext,
  sources: readonly Network[],
  targets: readonly Network[],
): void {
  const [before, after] = [sources, targets].map(all => all.find(({ dhcp }) => dhcp !== undefined))
  if (before === undefined || after === undefined || before.prefixLength === after.prefixLength)
    return
  const cidr = formatCidr(after)
  const mask = formatIpv4(2 ** 32 - 2 ** (32 - after.prefixLength))
  if (isDhcpOn(after)) context.warn({ code: 'clients-learn-mask', cidr, mask })
  if (context.version < STALE_VALUE_VERSION && broadcastOptionsOf(after).length > 0)
    context.warn({ code: 'broadcast-option-stays', cidr })
}
