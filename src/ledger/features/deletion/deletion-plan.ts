// Works out what deleting a site or a network with its contents would remove, or why it is refused. Writes nothing.

import { isFailure, tagValue, valueAt } from '../../../lib/index.js'
import { placeOfNetwork } from '../../core/access/places.js'
import { ContentsReader } from '../../core/claims/contents-reader.js'
import { checkNoClash } from '../../core/claims/holders.js'
import { endsWithNetwork } from '../../core/claims/network-reservations.js'
import type { CommandContext } from '../../core/command-context.js'
import { invalid, type Refused, refuse } from '../../core/decision.js'
import { checkNoLostLease } from '../../core/dhcp/unsure-ranges.js'
import type { Allocation, Network, NumberPool } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import { OTHER_SITE_WARNING_VERSION } from '../../declarations/command-versions.js'
import { TRANSACTION_ROWS_MAX } from '../../declarations/limits.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { type KeptLabels, planLabelsAfterDeletion } from '../networks/kept-labels.js'
import { enclosingBlockStateOf, fieldsMissingFromImage } from '../networks/networks.js'
import { checkHoldMayEnd } from '../networks/passing-holds.js'
import type { Vlan } from '../networks/vlan-links.js'
import { cutChangeCount, type GrantCuts, planGrantCuts } from '../teams/grant-cuts.js'
import type { DeletionCommand } from './commands.js'
import { type Contents, checkManages, ofContents, ofSharedLink, ofVlan } from './contents.js'
import { checkNoClientsIn, checkScopesDisabled } from './leases.js'
import { inTreeOrder, type Selection, selectNetworks } from './selection.js'
import { NO_VLANS, type SiteVlans, vlansOfSite } from './site-vlans.js'

export type PlannedNetwork = Contents & { readonly node: NetworkNode }

export type DeletionPlan = Selection & {
  /** In tree order. */
  readonly networks: readonly PlannedNetwork[]
  readonly vlans: SiteVlans
  readonly grantCuts: GrantCuts
  readonly labels: KeptLabels
}

type ContentKind = Exclude<keyof Contents, 'network'>
type CountedKind = ContentKind | 'networks' | 'pools' | 'scopes' | 'vlans' | 'vlanPools'

export type DeletionPreview = {
  /** The slug; null if a network is deleted. */
  readonly site: string | null
  /** The values of the site's label on what is deleted, sorted. Empty if a network is deleted. */
  readonly spellings: readonly string[]
  /** For the command's `ifContents`. */
  readonly token: string
  /** In tree order. */
  readonly networks: readonly Network[]
  readonly counts: Readonly<Record<CountedKind, number>>
  readonly vlans: readonly Vlan[]
  readonly vlanPools: readonly NumberPool[]
  /** The nested networks of other sites, and the shared VLANs. */
  readonly remaining: { readonly networks: readonly Network[]; readonly vlans: readonly Vlan[] }
}

/** The parameters of the 64-bit FNV-1a hash. */
const FNV_OFFSET = 0xcbf29ce484222325n
const FNV_PRIME = 0x100000001b3n

export function planDeletion(
  context: CommandContext,
  command: DeletionCommand,
): DeletionPlan | Refused {
  const selection = selectNetworks(context, command)
  if (isFailure(selection)) return selection
  const { what, site, nodes } = selection
  // This check comes first and names no network, so that no refusal describes a hidden one.
  const ungranted = checkManages(context, () =>
    [...nodes].map(({ network }) => ({
      places: [placeOfNetwork(network)],
      what: () => (site === null ? what : `every network of the site ${what}`),
    })),
  )
  if (ungranted !== null) return ungranted
  if (nodes.size > TRANSACTION_ROWS_MAX) return tooLarge(what)
  const vlans = site === null ? NO_VLANS : vlansOfSite(context, site, nodes)
  const grantCuts = planGrantCuts(context, { nodes })
  if (isFailure(grantCuts)) return grantCuts
  const labels = planLabelsAfterDeletion(context, nodes)
  if (isFailure(labels)) return labels
  const sideEffectCount = cutChangeCount(grantCuts) + labels.size
  const rowsLeft = TRANSACTION_ROWS_MAX - vlans.own.length - vlans.pools.length - sideEffectCount
  const networks = readNetworks(context, selection, rowsLeft)
  if (isFailure(networks)) return networks
  const plan = { ...selection, networks, vlans, grantCuts, labels }
  const needsEmpty = command.type === 'site.delete' && !command.withContents
  const isStale = command.ifContents !== null && command.ifContents !== tokenOf(plan)
  const refused =
    checkGrants(context, plan) ??
    (needsEmpty ? checkUnused(context, plan) : null) ??
    (command.force ? checkScopesDisabled(networks) : null) ??
    checkNetworks(context, plan, command) ??
    (needsEmpty ? checkNoHolds(context, plan) : null) ??
    checkHostLabels(plan) ??
    checkRemainingHolders(plan) ??
    (isStale ? refuse({ code: 'deletion-changed', what }) : null)
  return refused ?? plan
}

export function previewDeletion(
  context: CommandContext,
  command: DeletionCommand,
): DeletionPreview | Refused {
  const plan = planDeletion(context, command)
  if (isFailure(plan)) return plan
  const { vlans } = plan
  const networks = plan.networks.map(({ network }) => network)
  const nested = plan.networks.flatMap(({ node }) => node.children)
  return {
    site: plan.site?.value ?? null,
    spellings: spellingsOf(plan),
    token: tokenOf(plan),
    networks,
    counts: {
      networks: networks.length,
      pools: networks.filter(({ pool }) => pool !== null).length,
      scopes: networks.filter(({ dhcp }) => dhcp !== undefined).length,
      allocations: countOf(plan, 'allocations'),
      holds: countOf(plan, 'holds'),
      reservations: countOf(plan, 'reservations'),
      ranges: countOf(plan, 'ranges'),
      vlans: vlans.own.length,
      vlanPools: vlans.pools.length,
    },
    vlans: vlans.own,
    vlanPools: vlans.pools,
    remaining: {
      networks: nested.filter(node => !plan.nodes.has(node)).map(({ network }) => network),
      vlans: vlans.shared,
    },
  }
}

function spellingsOf({ site, networks, vlans }: DeletionPlan): string[] {
  if (site === null) return []
  const labelled = [
    ...networks.flatMap(({ network, allocations, ranges, reservations }) => [
      network,
      ...allocations,
      ...ranges,
      ...reservations.map(({ details }) => details),
    ]),
    ...vlans.own.map(({ claim }) => claim.details),
    ...vlans.pools.map(({ details }) => details),
  ]
  const values = labelled.flatMap(object => tagValue(object?.tags ?? [], 'site') ?? [])
  return [...new Set(values)].filter(site.matches).sort()
}

/** Counts one row for each history record of the deletion, and for each hold. The undo needs no more than that. */
function readNetworks(
  context: CommandContext,
  { what, nodes }: Selection,
  rowsMax: number,
): readonly PlannedNetwork[] | Refused {
  const networks: PlannedNetwork[] = []
  const limit = TRANSACTION_ROWS_MAX + 1
  const reader = new ContentsReader(context)
  let rows = 0
  for (const node of [...nodes].sort(inTreeOrder)) {
    const { network, range } = node
    const claims = reader.claimsIn(network.id, range.first, range.last, limit, isLive)
    const reservations = reader.reservationsIn(network.id, range.first, range.last, limit)
    const ranges = node.ranges?.overlapping(range) ?? []
    const hasExtraChange = fieldsMissingFromImage(context, network) !== null
    rows += 1 + Number(network.pool !== null) + Number(hasExtraChange)
    rows += claims.length + reservations.length + ranges.length
    if (rows > rowsMax) return tooLarge(what)
    const allocations = claims.filter(isLive)
    const holds = claims.filter(claim => !isLive(claim))
    networks.push({ node, network, allocations, holds, reservations, ranges })
  }
  return networks
}

function isLive({ status }: Allocation): boolean {
  return status === 'allocated'
}

function tooLarge(what: string): Refused {
  return refuse({ code: 'deletion-too-large', what, max: TRANSACTION_ROWS_MAX })
}

function checkGrants(context: CommandContext, { networks, vlans }: DeletionPlan): Refused | null {
  return checkManages(context, guarded => [
    ...networks.map(ofContents),
    ...networks.flatMap(({ network }) => ofSharedLink(guarded, network)),
    ...vlans.own.map(ofVlan),
  ])
}

/** An address that an import only mentioned is not in use. */
function checkUnused(context: CommandContext, plan: DeletionPlan): Refused | null {
  const allocations = countOf(plan, 'allocations')
  const reserved = plan.networks.flatMap(({ reservations }) => reservations)
  const reservations = reserved.filter(one => !endsWithNetwork(context, one)).length
  if (allocations + reservations === 0) return null
  return refuse({ code: 'site-in-use', name: plan.what, allocations, reservations })
}

/** The refusal names the hold that ends last. */
function checkNoHolds(context: CommandContext, { networks }: DeletionPlan): Refused | null {
  const latestFirst = networks
    .flatMap(({ node, holds }) => holds.map(hold => ({ node, hold })))
    .sort((a, b) => Number(b.hold.heldUntilMs) - Number(a.hold.heldUntilMs))
  for (const { node, hold } of latestFirst) {
    const refused = checkHoldMayEnd(context, node, hold)
    if (refused !== null) return refused
  }
  return null
}

function checkNetworks(
  context: CommandContext,
  { networks, nodes }: DeletionPlan,
  { force }: DeletionCommand,
): Refused | null {
  for (const planned of networks) {
    const { node, network } = planned
    const cidr = formatCidr(network)
    if (network.region !== null)
      return invalid('network', cidr, 'is a region, which an undo cannot restore; retire it first')
    const parentStays = node.parent !== null && !nodes.has(node.parent)
    if (parentStays && enclosingBlockStateOf(context, node) === 'held')
      return invalid('network', cidr, 'lies in a block on hold, where an undo cannot restore it')
    // Force does not cover leases that a restore lost, because an undo could not protect them again.
    const refused =
      (force ? null : checkNoClientsIn(context, planned, networks)) ??
      checkNoLostLease(context, node, node.range)
    if (refused !== null) return refused
  }
  return null
}

/** A host with another site's label may well be in use there, and it cannot outlive its network. */
function checkHostLabels(plan: DeletionPlan): Refused | null {
  const [first] = plan.site === null ? [] : hostsOfOtherSites(plan)
  return first === undefined ? null : refuse({ code: 'host-of-other-site', ...first })
}

/** The deletion of a network accepts the hosts for which that of a site is refused. It warns once for each label. */
export function warnOfHostLabels(context: CommandContext, plan: DeletionPlan): void {
  if (context.version < OTHER_SITE_WARNING_VERSION) return
  const bySite = new Map<string, { readonly ip: string; count: number }>()
  for (const { ip, site } of hostsOfOtherSites(plan))
    valueAt(bySite, site, { ip, count: 0 }).count++
  for (const [site, { ip, count }] of bySite)
    context.warn({ code: 'other-site-loses-hosts', site, count, ip })
}

function* hostsOfOtherSites({
  networks,
  isSameSite,
}: DeletionPlan): Generator<{ readonly ip: string; readonly site: string }> {
  for (const host of networks.flatMap(({ allocations }) => allocations)) {
    const site = tagValue(host.tags, 'site')
    if (site !== null && !isSameSite(site)) yield { ip: claimText(host), site }
  }
}

/** Nested networks that stay get a new parent, whose children must all have different holders. */
function checkRemainingHolders({ networks, nodes }: DeletionPlan): Refused | null {
  const remainingIn = ({ children }: NetworkNode): Network[] =>
    children.flatMap(child => (nodes.has(child) ? remainingIn(child) : child.network))
  for (const parent of new Set(networks.map(({ node }) => node.parent))) {
    const refused = parent === null || nodes.has(parent) ? null : checkNoClash(remainingIn(parent))
    if (refused !== null) return refused
  }
  return null
}

function countOf({ networks }: DeletionPlan, kind: ContentKind): number {
  return networks.reduce((sum, contents) => sum + contents[kind].length, 0)
}

/** A hash of the ids of everything that is deleted. Holds are left out, because they end by themselves. */
function tokenOf({ networks, vlans }: DeletionPlan): string {
  const lists: readonly (readonly { readonly id: number }[])[] = [
    ...networks.flatMap(one => [[one.network], one.allocations, one.reservations, one.ranges]),
    vlans.own.map(({ claim }) => claim),
    vlans.pools,
  ]
  let hash = FNV_OFFSET
  for (const character of lists.map(list => list.map(({ id }) => id).join()).join(';'))
    hash = BigInt.asUintN(64, (hash ^ BigInt(character.charCodeAt(0))) * FNV_PRIME)
  return hash.toString(16).padStart(16, '0')
}
