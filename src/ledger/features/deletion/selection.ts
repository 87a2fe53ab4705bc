// Finds the networks that a deletion covers.
import { isFailure } from '../../../lib/index.js'
import { ifSeen, seenNetwork } from '../../core/access/touch-targets.js'
import { checkRevision } from '../../core/checks.js'
import { type WantedLabel, wantedLabel } from '../../core/choice/wanted-label.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Refused, refuse } from '../../core/decision.js'
import type { Network } from '../../core/entities.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { labelValueOf, withHeirs } from '../../space/networks/labels.js'
import { labelTerms } from '../../space/networks/network-index.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import type { DeletionCommand } from './commands.js'

export type Selection = {
  /** The site's name as it was typed, or the network's CIDR. */
  readonly what: string
  /** null if a network is deleted. */
  readonly site: WantedLabel | null
  /** Whether a site label names the site that is deleted, or the site of the network that is deleted. */
  readonly isSameSite: (label: string | null) => boolean
  /** In no fixed order. Some may be hidden from the caller. */
  readonly nodes: ReadonlySet<NetworkNode>
}

export function selectNetworks(
  context: CommandContext,
  command: DeletionCommand,
): Selection | Refused {
  return command.type === 'site.delete'
    ? selectSite(context, command.name)
    : selectSubtree(context, command)
}

/** A network comes before those inside it. */
export function inTreeOrder(
  { network: a }: { readonly network: Network },
  { network: b }: { readonly network: Network },
): number {
  const bySpace = a.vrfId - b.vrfId || a.family - b.family
  return bySpace || Number(a.first - b.first) || a.prefixLength - b.prefixLength
}

function selectSite(context: CommandContext, name: string): Selection | Refused {
  const site = wantedLabel(context, 'site', name, tag => context.tagUses.count(tag) > 0)
  const nodes = new Set<NetworkNode>()
  for (const { id } of context.vrfs.all())
    for (const family of [4, 6] as const)
      for (const term of labelTerms(site))
        for (const node of withHeirs(context.space.index.with(id, family, term), 'site'))
          if (site.matches(labelValueOf(node, 'site'))) nodes.add(node)
  const isSeen = [...nodes].some(node => ifSeen(context, node) !== null)
  return isSeen
    ? { what: name, site, isSameSite: site.matches, nodes }
    : refuse({ code: 'site-not-found', name })
}

/** A nested network of another site stays, with everything inside it. */
function selectSubtree(
  context: CommandContext,
  { id, ifRevision }: Command<'network.delete-with-contents'>,
): Selection | Refused {
  const root = seenNetwork(context, id)
  if (isFailure(root)) return root
  const stale = checkRevision(ifRevision, root.network.revision)
  if (stale !== null) return stale
  const slug = labelValueOf(root, 'site')
  const isSameSite =
    slug === null
      ? (other: string | null): boolean => other === null
      : wantedLabel(context, 'site', slug, () => true).matches
  const nodes = new Set([root])
  for (const { children } of nodes)
    for (const child of children) if (isSameSite(labelValueOf(child, 'site'))) nodes.add(child)
  return { what: formatCidr(root.network), site: null, isSameSite, nodes }
}
