// Generators of the commands that delete a site or a network with its contents, and that undo a deletion.
import { FORCED_DELETION_VERSION } from '../../../src/ledger/index.js'
import type { Draw, Generators } from './draw.js'
import { ALL } from './plan-checks.js'

function canForce({ reads }: Draw): boolean {
  return (reads.cluster()?.commandVersion ?? 1) >= FORCED_DELETION_VERSION
}

function force(draw: Draw): { force?: boolean } {
  return canForce(draw) && draw.chance(0.4) ? { force: draw.chance(0.9) } : {}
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
} satisfies Partial<Generators>
