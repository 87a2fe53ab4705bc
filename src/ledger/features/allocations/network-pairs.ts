// Chooses the two networks of a dual-stack host. Writes nothing.

import { sees } from '../../core/access/touch.js'
import type { Candidates } from '../../core/choice/first-with-room.js'
import { labelGroupOf, wantedLabel } from '../../core/choice/wanted-label.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Network } from '../../core/entities.js'
import { trySpendReads } from '../../core/read-budget.js'
import { UNUSED_CHOICE_VERSION } from '../../declarations/command-versions.js'
import { labelValueOf } from '../../space/networks/labels.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { linkOf } from '../../space/networks/vlan-users.js'
import { type LinkReads, shareSite, shareVlan } from '../networks/shared-link.js'
import { vlanOf } from '../networks/vlan-links.js'

export type NetworkPair = readonly [NetworkNode, NetworkNode]

/** Trying a pair reads rows and searches for free space, so it counts as this many reads. */
const READS_PER_TRIAL = 16

/**
 * The first pair with free space that shares a VLAN, or else the first that shares a site. If the command's budget
 * runs out, the best pair found so far is returned.
 */
export function choosePair(
  context: CommandContext,
  first: Candidates,
  second: Candidates,
): NetworkPair | null {
  const reads = linkReadsOf(context)
  const partners = new PartnerIndex(context, second.nodes)
  const pairOf = (
    node: NetworkNode,
    keys: string[],
    share: typeof shareVlan,
  ): NetworkPair | null => {
    for (const partner of partners.withAny(keys)) {
      if (!trySpendReads(context, 'pairs', READS_PER_TRIAL)) return null
      if (share(node.network, partner.network, reads) && second.isUsable(partner))
        return first.isUsable(node) ? [node, partner] : null
    }
    return null
  }
  // In a network with a VLAN, the site does not show that two addresses are on one link.
  const mayPairBySite = ({ subnet }: Network): boolean =>
    context.version < UNUSED_CHOICE_VERSION || !subnet?.vlanId
  const shareSiteAlone: typeof shareSite = (one, other) =>
    mayPairBySite(other) && shareSite(one, other, reads)
  let atOneSite: NetworkPair | null = null
  for (const node of first.nodes) {
    const onOneVlan = pairOf(node, vlanKeysOf(context, node), shareVlan)
    if (onOneVlan !== null) return onOneVlan
    if (mayPairBySite(node.network))
      atOneSite ??= pairOf(node, [siteKeyOf(context, node)], shareSiteAlone)
  }
  return atOneSite
}

/** As in reads, a VLAN whose pool is hidden from the caller counts only as a number. */
export function linkReadsOf(context: CommandContext): LinkReads {
  return {
    vlanOf: ({ subnet }) => {
      const vlan = vlanOf(context, subnet)
      return vlan !== null && sees(context, { poolId: vlan.pool.id }) ? vlan : null
    },
    labelOf: (id, key) => {
      const node = context.space.node(id)
      return node && labelValueOf(node, key)
    },
    // The text comes from a network's tag, so it is known to be in use.
    wantedLabel: (key, text) => wantedLabel(context, key, text, () => true),
  }
}

function siteKeyOf(context: CommandContext, node: NetworkNode): string {
  const site = labelValueOf(node, 'site')
  return `site ${site === null ? '' : labelGroupOf(context, 'site', site)}`
}

/** Two networks that share a VLAN have at least one of these keys in common. */
function vlanKeysOf(context: CommandContext, node: NetworkNode): string[] {
  const { subnet } = node.network
  if (subnet === null || subnet.vlanId === null) return []
  const byNumber = `number ${subnet.vlanId} at ${siteKeyOf(context, node)}`
  const claimId = linkOf(subnet)
  return claimId === null ? [byNumber] : [byNumber, `claim ${claimId}`]
}

/** Groups networks by VLAN and site, to avoid comparing all pairs. It reads only as many networks as a search needs. */
class PartnerIndex {
  readonly #unread: Iterator<NetworkNode>
  readonly #groups = new Map<string, { readonly node: NetworkNode; readonly rank: number }[]>()
  #count = 0

  constructor(
    private readonly context: CommandContext,
    nodes: Iterable<NetworkNode>,
  ) {
    this.#unread = nodes[Symbol.iterator]()
  }

  /** Yields the networks that have any of the keys, in their original order. */
  *withAny(keys: readonly string[]): Generator<NetworkNode> {
    if (keys.length === 0) return
    const cursors = keys.map(key => ({ key, position: 0 }))
    while (true) {
      const heads = cursors.map(({ key, position }) => this.#groups.get(key)?.[position])
      const [lowest] = heads.filter(head => head !== undefined).sort((a, b) => a.rank - b.rank)
      if (lowest !== undefined) {
        for (const [index, cursor] of cursors.entries())
          if (heads[index] === lowest) cursor.position += 1
        yield lowest.node
      } else if (!this.#readNext()) return
    }
  }

  #readNext(): boolean {
    const next = this.#unread.next()
    if (next.done) return false
    const entry = { node: next.value, rank: this.#count++ }
    for (const key of [
      siteKeyOf(this.context, entry.node),
      ...vlanKeysOf(this.context, entry.node),
    ]) {
      const group = this.#groups.get(key) ?? []
      group.push(entry)
      this.#groups.set(key, group)
    }
    return true
  }
}
