// Keeps the tenant, site and role of what lies in a network that is deleted or reshaped. An inner network that would
// lose an inherited label gets it as a tag of its own. Any other change of a host's labels is refused.

import { tagValue } from '../../../lib/index.js'
import { labelGroupOf } from '../../core/choice/wanted-label.js'
import { isUnheld } from '../../core/claims/address-holders.js'
import { rangeText } from '../../core/claims/range.js'
import { reservationText } from '../../core/claims/reservation-text.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import type { Network } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import { KEPT_LABELS_VERSION } from '../../declarations/command-versions.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { cidrContains } from '../../space/address/range.js'
import { labelValueOf, passesToNetworks } from '../../space/networks/labels.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { type LabelKey, labelKeys } from '../../space/networks/tag-forms.js'
import { relatedNetworksOf } from '../../space/networks/tree-queries.js'
import { mustMove, type TargetPlan } from './reshape-contents.js'

/** The new tags of the networks that keep an inherited label, by network id. */
export type KeptLabels = ReadonlyMap<number, readonly string[]>

type LabelLookup = (key: LabelKey) => string | null
/** A network that gets another parent, and the labels that it would inherit there. */
type Heir = { readonly node: NetworkNode; readonly inherited: LabelLookup }
/** An allocation, reservation or range that passes to another network. */
type Content = {
  readonly networkId: number | null
  readonly tags: readonly string[]
  readonly text: () => string
}

const NONE: KeptLabels = new Map()
const INHERITED_KEYS = labelKeys.filter(passesToNetworks)

/** Whether two values mean the same tenant, site or role, or are both absent. */
export function isSameLabel(
  context: CommandContext,
  key: LabelKey,
  a: string | null,
  b: string | null,
): boolean {
  if (a === b || a === null || b === null) return a === b
  return labelGroupOf(context, key, a) === labelGroupOf(context, key, b)
}

/**
 * Plans the labels of the networks that remain inside deleted ones.
 * @param undoesCreation if true, the networks that are older than the deleted one return to their former labels
 */
export function planLabelsAfterDeletion(
  context: CommandContext,
  deleted: ReadonlySet<NetworkNode>,
  undoesCreation = context.isUndo,
): KeptLabels | Refused {
  if (context.version < KEPT_LABELS_VERSION) return NONE
  const heirs = [...deleted].flatMap(node => {
    const inherited = labelsAround(node.parent, deleted)
    const isOlder = (child: NetworkNode): boolean => child.network.id < node.network.id
    return node.children
      .filter(child => !deleted.has(child) && !(undoesCreation && isOlder(child)))
      .map(child => ({ node: child, inherited }))
  })
  return planHeirs(context, heirs)
}

/** Plans the labels of a resize, merge, move or hand-over to the parent. The result may include a moved network. */
export function planLabelsAfterReshaping(
  context: CommandContext,
  sources: readonly NetworkNode[],
  plans: readonly TargetPlan[],
): KeptLabels | Refused {
  const [plan, second] = plans as [TargetPlan, ...TargetPlan[]]
  // The parts of a split have the tags and the parent of the whole.
  if (context.version < KEPT_LABELS_VERSION || second?.target.id === 0) return NONE
  const { space } = context
  const { target } = plan
  const replaced = new Set(sources)
  const outside = labelsAround(space.locate(target.vrfId, target).parent, replaced)
  const planUnlessRestored = (heirs: readonly Heir[]): KeptLabels | Refused =>
    planHeirs(
      context,
      heirs.filter(({ node }) => !isRestoredByUndo(context, node.network)),
    )
  const [outermost] = sources as [NetworkNode]
  if (outermost.network.vrfId !== target.vrfId)
    return planUnlessRestored([{ node: outermost, inherited: outside }])
  const inside = labelsInside(target, outside)
  const covered = relatedNetworksOf(space, target.vrfId, target, Number.POSITIVE_INFINITY).inside
  const neighbours = new Set([
    ...sources.flatMap(({ children }) => children),
    ...covered.flatMap(({ id }) => space.node(id) ?? []),
  ])
  const heirs = [...neighbours]
    .filter(node => !replaced.has(node))
    .map(node => ({ node, inherited: cidrContains(target, node.network) ? inside : outside }))
  // The undo of an import hands back only what its network had adopted, so those return to their former labels.
  const returnsContents = context.isReverting && sources.length > 1
  const refused = returnsContents ? null : checkContents(context, plan, inside)
  return refused ?? planUnlessRestored(heirs)
}

/** The labels that a network has or inherits once it has replaced the sources. */
export function labelsAfterReshaping(
  { space }: CommandContext,
  sources: readonly NetworkNode[],
  target: Network,
): LabelLookup {
  const { parent } = space.locate(target.vrfId, target)
  return labelsInside(target, labelsAround(parent, new Set(sources)))
}

function labelsInside({ tags }: Network, outside: LabelLookup): LabelLookup {
  return key => tagValue(tags, key) ?? (passesToNetworks(key) ? outside(key) : null)
}

/** Nothing but the running undo has changed the network since the undone revision, so it returns to its former labels. */
function isRestoredByUndo({ undoes, revision }: CommandContext, network: Network): boolean {
  return undoes !== null && (network.revision <= undoes || network.revision === revision)
}

/** The labels of the nearest network that remains, beginning with this one. */
function labelsAround(start: NetworkNode | null, removed: ReadonlySet<NetworkNode>): LabelLookup {
  if (start === null) return () => null
  return removed.has(start) ? labelsAround(start.parent, removed) : key => labelValueOf(start, key)
}

function planHeirs(context: CommandContext, heirs: readonly Heir[]): KeptLabels | Refused {
  const kept = new Map<number, readonly string[]>()
  for (const { node, inherited } of heirs) {
    const { id, tags } = node.network
    for (const key of INHERITED_KEYS) {
      if (tagValue(tags, key) !== null) continue
      const from = labelValueOf(node, key)
      const to = inherited(key)
      if (isSameLabel(context, key, from, to)) continue
      // No tag can say that a network has no label. An empty network may gain one, because that moves no host.
      if (from === null && !isOccupied(node, key)) continue
      if (from !== null) kept.set(id, [...(kept.get(id) ?? tags), `${key}=${from}`])
      if (from === null || kept.size > COMMAND_ROWS_MAX)
        return refuse({ code: 'label-would-change', what: formatCidr(node.network), key, from, to })
    }
  }
  return kept
}

/** Whether the network, or one that inherits the label from it, has allocations. */
function isOccupied({ liveClaims, children }: NetworkNode, key: LabelKey): boolean {
  const inherits = (child: NetworkNode): boolean => tagValue(child.network.tags, key) === null
  return liveClaims > 0 || children.some(child => inherits(child) && isOccupied(child, key))
}

function checkContents(
  context: CommandContext,
  plan: TargetPlan,
  inherited: LabelLookup,
): Refused | null {
  for (const { networkId, tags, text } of arrivingContents(plan)) {
    const node = networkId === null ? null : context.space.node(networkId)
    for (const key of labelKeys) {
      if (tagValue(tags, key) !== null) continue
      const from = node === null ? null : labelValueOf(node, key)
      const to = inherited(key)
      // A role says what a network is for, so a host without one may take that of its new network.
      const gainsRole = key === 'role' && from === null
      if (!gainsRole && !isSameLabel(context, key, from, to))
        return refuse({ code: 'label-would-change', what: text(), key, from, to })
    }
  }
  return null
}

/** Holds, and reservations that nobody holds, are left out because they stand for no host. */
function* arrivingContents(plan: TargetPlan): Generator<Content> {
  const { adoption } = plan
  for (const claim of [...plan.claims, ...adoption.moved])
    if (claim.status === 'allocated')
      yield { networkId: claim.networkId, tags: claim.tags, text: () => claimText(claim) }
  for (const one of [...plan.reservations, ...adoption.reservations])
    if (mustMove(plan, one) && !isUnheld(one))
      yield {
        networkId: one.networkId,
        tags: one.details?.tags ?? [],
        text: () => reservationText(one),
      }
  for (const range of [...plan.ranges, ...adoption.ranges])
    if (mustMove(plan, range))
      yield { networkId: range.networkId, tags: range.tags, text: () => rangeText(range) }
}
