// The tags on what a confined caller sees. Questions about one tag use the ledger's counts and indexes where they can.
// The others need a walk through the scope, which `prepareTagUses` makes in time slices.
import {
  labelForm,
  labelKeys,
  type TaggableKind,
  type TagUsesView,
  taggableKinds,
} from '../../ledger/index.js'
import { lazy, tagValue } from '../../lib/index.js'
import type { Reads } from '../../store/index.js'
import type { Access } from '../access.js'
import { visitInSlices } from '../time-slicer.js'
import { ScopeTagCounts } from './scope-tag-counts.js'
import { closed, type Visibility } from './visibility.js'

const prepared = new WeakMap<Visibility, ScopeTagCounts>()

/** Call it in a read that lists tags. The rest of the request then sees these counts, even if the state changes. */
export async function prepareTagUses(access: Access): Promise<void> {
  const { visibility, view } = access
  if (visibility === null || prepared.has(visibility)) return
  const counts = new ScopeTagCounts(visibility, view.reads)
  await visitInSlices(access, counts.walk(), () => undefined)
  prepared.set(visibility, counts)
}

/** @param reads the scoped ones */
export function scopedTagUses(visibility: Visibility, reads: Reads): TagUsesView {
  const wholeUses = visibility.whole.tagUses()
  const walkedAtOnce = lazy(() => {
    const counts = new ScopeTagCounts(visibility, reads)
    for (const _ of counts.walk());
    return counts
  })
  const walked = (): ScopeTagCounts => prepared.get(visibility) ?? walkedAtOnce()
  const countOf = (tag: string, kind: TaggableKind): number => {
    if (wholeUses.count(tag, kind) === 0) return 0
    const usesIndex = kind === 'network' && !prepared.has(visibility)
    return usesIndex ? reads.plan.networksTagged(tag).length : walked().count(tag, kind)
  }
  const isListed = (tag: string): boolean =>
    isLabelOfNetwork(tag, reads) || taggableKinds.some(kind => countOf(tag, kind) > 0)
  return {
    count: (tag, kind) => {
      const kinds: readonly TaggableKind[] = kind === undefined ? taggableKinds : [kind]
      return kinds.reduce((sum, each) => sum + countOf(tag, each), 0)
    },
    countIn: (tag, subset) =>
      wholeUses.countIn(tag, subset) === 0 ? 0 : walked().count(tag, subset),
    *names(isWanted = () => true) {
      if (!prepared.has(visibility) && visibility.fewNetworks() === null) {
        // With several names, the order of the hidden tags would show.
        const [only, another] = wholeUses.names(isWanted)
        if (another === undefined) return yield* only !== undefined && isListed(only) ? [only] : []
      }
      for (const tag of walked().names()) if (isWanted(tag)) yield tag
    },
    inNetwork: closed(visibility),
    onRunsAndBlocksIn: closed(visibility),
  }
}

/** Whether a visible network has or inherits a label with exactly this spelling. */
function isLabelOfNetwork(tag: string, { plan }: Reads): boolean {
  return labelKeys.some(key => {
    const value = tagValue([tag], key)
    if (value === null) return false
    const matches = (other: string | null): boolean => other === value
    return plan.networksLabelled({ key, value, forms: [labelForm(value)], matches }).length > 0
  })
}
