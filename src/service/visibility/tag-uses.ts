// Counts the tags on what a confined caller sees. The ledger keeps the counts of each network's allocations, and an index
// of the networks' tags. The rest costs a walk through the scope, which is made only when it is needed.
import {
  cidrContains,
  type Network,
  numberKinds,
  type TaggableKind,
  type TagUsesView,
  taggableKinds,
} from '../../ledger/index.js'
import { lazy, valueAt } from '../../lib/index.js'
import type { Reads } from '../../store/index.js'
import { allPages } from '../all-pages.js'
import { inheritedValues } from '../sites/labels.js'
import { occupantsOutside } from './plan.js'
import { closed, type Visibility } from './visibility.js'

type ScopeCounts = {
  readonly count: (tag: string, kind: TaggableKind) => number
  readonly names: () => Iterable<string>
}

/** @param reads the scoped ones */
export function scopedTagUses(visibility: Visibility, reads: Reads): TagUsesView {
  const walked = lazy(() => walkScope(visibility, reads))
  const countOf = (tag: string, kind: TaggableKind): number => {
    if (visibility.whole.tagUses().count(tag, kind) === 0) return 0
    return kind === 'network' ? reads.plan.networksTagged(tag).length : walked().count(tag, kind)
  }
  return {
    count: (tag, kind) => {
      const kinds: readonly TaggableKind[] = kind === undefined ? taggableKinds : [kind]
      return kinds.reduce((sum, each) => sum + countOf(tag, each), 0)
    },
    names: () => walked().names(),
    inNetwork: closed(visibility),
  }
}

function walkScope(visibility: Visibility, reads: Reads): ScopeCounts {
  const uses = new Map<string, Map<TaggableKind, number>>()
  const add = (kind: TaggableKind, tags: readonly string[] = []) => {
    for (const tag of tags) {
      const counts = uses.get(tag) ?? new Map<TaggableKind, number>()
      uses.set(tag, counts.set(kind, (counts.get(kind) ?? 0) + 1))
    }
  }
  const networkIds: number[] = []
  for (const vrf of reads.vrfs()) {
    add('vrf', vrf.details?.tags)
    const outside = reads.plan.outsideNetworks(vrf.id)
    let root: Network | null = null
    for (const network of [...visibility.networks(vrf.id), ...outside]) {
      add('network', network.tags)
      if (!network.isOutside) networkIds.push(network.id)
      if (root === null || !cidrContains(root, network)) {
        root = network
        // A site or tenant from a hidden parent is listed, but the parent does not count as a use.
        for (const label of inheritedValues(
          { tags: network.tags, networkId: network.id },
          visibility.whole,
        ))
          valueAt(uses, label.join('='), new Map())
      }
      for (const range of reads.plan.rangesOf(network.id)) add('range', range.tags)
    }
    for (const network of outside) {
      if (visibility.showsNetwork(network)) networkIds.push(network.id)
      else
        for (const each of occupantsOutside(visibility, network))
          if (each.kind === 'allocation') add('allocation', each.allocation.tags)
    }
  }
  // Added up only for the tags that are asked for: each address may have a tag of its own.
  const byNetwork = networkIds.flatMap(id => visibility.whole.tagUses().inNetwork(id) ?? [])
  const sums = new Map<string, number>()
  const inNetworks = (tag: string) => {
    const sum = sums.get(tag) ?? byNetwork.reduce((n, counts) => n + (counts.get(tag) ?? 0), 0)
    if (sum > 0) sums.set(tag, sum)
    return sum
  }
  for (const pool of allPages(page => reads.numberPoolPage(numberKinds.names, page))) {
    add('number-pool', pool.details?.tags)
    for (const claim of allPages(page => reads.numberPage(pool.id, page)))
      add('number', claim.details?.tags)
  }
  for (const tag of reads.catalogue().tags()) add('tag', tag.details?.tags)
  return {
    count: (tag, kind) =>
      (uses.get(tag)?.get(kind) ?? 0) + (kind === 'allocation' ? inNetworks(tag) : 0),
    *names() {
      const seen = new Set<string>()
      for (const counts of [uses, ...byNetwork])
        for (const tag of counts.keys()) {
          if (!seen.has(tag)) yield tag
          seen.add(tag)
        }
    },
  }
}
