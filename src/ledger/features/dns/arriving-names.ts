// A change of a zone can publish hosts whose names nobody has checked, because no zone covered them when they were set.
// The names that members and DHCP clients chose are checked now, and stay unpublished if they belong to somebody else.
import { withNaming } from '../../core/claims/allocation-details.js'
import { recordAllocationChange } from '../../core/claims/allocation-history.js'
import type { CommandContext } from '../../core/command-context.js'
import { invalid, type Refused } from '../../core/decision.js'
import { isClientNamed } from '../../core/dhcp/leases.js'
import { readNameUse } from '../../core/dns/name-rule.js'
import { keyOfName, parentNameOf } from '../../core/dns/names.js'
import { fqdnOf, withBothRecords } from '../../core/dns/published.js'
import { decideForAuthor } from '../../core/dns/published-names.js'
import type { Allocation } from '../../core/entities.js'
import { hostNameRuleIn } from '../../core/hosts/host-names.js'
import { READS_MAX, readsSpent, spendReads } from '../../core/read-budget.js'
import { NAME_OWNER_VERSION } from '../../declarations/command-versions.js'
import { CHANGES_PER_REVISION } from '../../declarations/limits.js'
import { type Cidr, lastAddress } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { relatedNetworksOf } from '../../space/networks/tree-queries.js'
import type { Zone } from './entities.js'
import { storedCidr } from './zone-indexes.js'
import { ZoneTable, type ZoneView } from './zone-table.js'

/** The queries for one name cost as much as reading this many rows. */
const READS_PER_NAME = 7
/** The other half of a revision's room in the audit log is left to the rest of the command. */
const CHANGES_MAX = CHANGES_PER_REVISION / 2
const TOO_MANY_NAMES =
  "is one of more team members' host names than one change of a zone can check; add or remove the zone's networks in smaller parts"

/** `before` is null for a new zone, and `after` for a deleted one. */
type ZoneChange = { readonly before: Zone | null; readonly after: Zone | null }
type Arrival = { readonly host: Allocation; readonly name: string }

/**
 * Call this before the zones are changed. It writes nothing, so that a preview can use it.
 * @returns the ids of the allocations to pass to `withholdNames`
 */
export function checkArrivingNames(
  context: CommandContext,
  changes: readonly ZoneChange[],
): ReadonlySet<number> | Refused {
  const withheldIds = new Set<number>()
  const hosts = context.version < NAME_OWNER_VERSION ? [] : [...candidates(context, changes)]
  if (hosts.length === 0) return withheldIds
  const zones = zonesAfter(context.state.zones, changes)
  const arrivals = arrivalsAmong(context, hosts, zones)
  // A name counts against others only once it has passed its own check.
  const unpublishedIds = new Set(arrivals.map(({ host }) => host.id))
  const readsMax = readsSpent(context, 'names') + READS_MAX
  for (const { host, name } of arrivals) {
    const isFull = context.changesMade + withheldIds.size >= CHANGES_MAX
    // The leases come last, and each of them yields to another owner when it is renewed.
    if (isFull || readsSpent(context, 'names') > readsMax)
      return isClientNamed(host) ? withheldIds : invalid('name', name, TOO_MANY_NAMES)
    spendReads(context, 'names', READS_PER_NAME)
    const use = readNameUse(context, name, zones)
    const namesakes = use.namesakes.filter(({ id }) => !unpublishedIds.has(id))
    if (decideForAuthor(context, host, { ...use, namesakes }).unpublished) withheldIds.add(host.id)
    else unpublishedIds.delete(host.id)
  }
  return withheldIds
}

/** Call this before the zones are written, so that DNS never answers with these names. */
export function withholdNames(context: CommandContext, ids: ReadonlySet<number>): void {
  for (const id of ids) {
    const host = context.rows.allocation(id)
    if (host === null) continue
    const withheld = withNaming({ ...host, revision: context.revision }, { unpublished: true })
    context.rows.updateAllocation(withheld)
    recordAllocationChange(context, 'allocation.updated', host, withheld)
  }
}

export function zonesAfter(zones: ZoneView, changes: readonly ZoneChange[]): ZoneView {
  const changedIds = new Set(changes.map(({ before }) => before?.id))
  const unchanged = zones.all().filter(({ id }) => !changedIds.has(id))
  return ZoneTable.of([...unchanged, ...changes.flatMap(({ after }) => after ?? [])])
}

/** The hosts that get a new name in DNS, which no manager chose. The oldest come first, and leases last. */
function arrivalsAmong(
  context: CommandContext,
  hosts: readonly Allocation[],
  zones: ZoneView,
): Arrival[] {
  const rule = hostNameRuleIn(context, zones)
  const arrivals = new Map<number, Arrival>()
  for (const host of hosts) {
    const publisher = withBothRecords(host)
    const name = fqdnOf(publisher, zones)
    if (name === null || name === fqdnOf(publisher, context.state.zones)) continue
    if (!rule.isChosenByManager(name, host)) arrivals.set(host.id, { host, name })
  }
  const rankOf = ({ host }: Arrival): number => Number(isClientNamed(host))
  return [...arrivals.values()].sort((a, b) => rankOf(a) - rankOf(b) || a.host.id - b.host.id)
}

function* candidates(
  context: CommandContext,
  changes: readonly ZoneChange[],
): Generator<Allocation> {
  const { names } = context.rows
  const trustedIds = hostNameRuleIn(context).trustedUserIds()
  for (const { before, after } of changes) {
    const areas = [...networksOnlyIn(before, after), ...networksOnlyIn(after, before)]
    for (const { vrfId, cidr } of areas)
      for (const { network } of networksOverlapping(context, vrfId, cidr))
        yield* names.claimsNamedByOthers(network.id, cidr.first, lastAddress(cidr), trustedIds)
    // The names of a deleted zone pass to its parent, which may cover other networks.
    if (after !== null || before === null) continue
    if (context.state.zones.longestFor(parentNameOf(before.name)) === null) continue
    yield* names.claimsNamed(keyOfName(before.name))
    yield* names.claimsBelow(keyOfName(before.name))
  }
}

export function networksOnlyIn(
  zone: Zone | null,
  other: Zone | null,
): { vrfId: number; cidr: Cidr }[] {
  if (zone === null) return []
  const shared = new Set(other?.vrfId === zone.vrfId ? other.networks : [])
  return zone.networks
    .filter(text => !shared.has(text))
    .map(text => ({ vrfId: zone.vrfId, cidr: storedCidr(text) }))
}

export function networksOverlapping(
  { space }: CommandContext,
  vrfId: number,
  cidr: Cidr,
): NetworkNode[] {
  const { exact, parent } = space.locate(vrfId, cidr)
  const around = exact ?? parent ?? space.outside.of(vrfId, cidr.family)
  const inside = relatedNetworksOf(space, vrfId, cidr, Infinity).inside
  const nodes = inside.flatMap(({ id }) => space.node(id) ?? [])
  for (const node of nodes) for (const child of node.children) nodes.push(child)
  return around === null ? nodes : [around, ...nodes]
}
