// Generators of the commands that delete a site or a network with its contents, and that undo a deletion, creation or merge.
import { type Change, FORCED_DELETION_VERSION, mergeIn } from '../../../src/ledger/index.js'
import { retainedChangesOf } from '../../../src/service/history/undo/reads.js'
import type { View } from '../../../src/service/index.js'
import type { Draw, Generators } from './draw.js'
import { ALL } from './plan-checks.js'

function canForce({ reads }: Draw): boolean {
  return (reads.cluster()?.commandVersion ?? 1) >= FORCED_DELETION_VERSION
}

function force(draw: Draw): { force?: boolean } {
  return canForce(draw) && draw.chance(0.4) ? { force: draw.chance(0.9) } : {}
}

function recentChanges({ reads }: Draw, wanted: Change['action']): Change[] {
  return reads.changesBefore(null, 100).filter(({ action }) => action === wanted)
}

export const deletionGenerators = {
  'site.delete': draw => {
    const sites = draw.networks().flatMap(({ id }) => draw.reads.plan.labelOf(id, 'site') ?? [])
    return {
      name: draw.existing(sites) ?? 'nowhere',
      withContents: draw.chance(0.8),
      ifContents: draw.rarely('stale', null),
      ...force(draw),
    }
  },
  'network.delete-with-contents': draw => ({
    ...draw.target(draw.networks()),
    ifContents: draw.rarely('stale', null),
    ...force(draw),
  }),
  'deletion.undo': draw => {
    const changes = draw.reads.changesAfter({ revision: 0, n: -1 }, ALL)
    const deletions = changes.filter(({ action }) => action === 'network.deleted')
    return { revision: draw.existing(deletions)?.revision ?? draw.oneOf(-1, 1, 1.5, 1e15) }
  },
  'creation.undo': draw => {
    const kind = draw.oneOf('network', 'network', 'network', 'pool', 'number-pool', 'vrf')
    const created = draw.existing(recentChanges(draw, `${kind}.created`))
    const revision = created?.revision ?? 1
    return { kind, id: created?.entityId ?? 1, ifRevision: revision, revision }
  },
  'merge.undo': draw => {
    const merges = recentChanges(draw, 'network.deleted').flatMap(({ revision }) => {
      const merge = mergeIn(retainedChangesOf({ reads: draw.reads } as View, revision))
      return merge === null ? [] : [{ id: merge.id, revision }]
    })
    const { id, revision } = draw.existing(merges) ?? { id: 1, revision: 1 }
    return { id, ifRevision: revision, revision }
  },
} satisfies Partial<Generators>
