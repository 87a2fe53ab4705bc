// Generators of the commands that delete a site or a network with its contents, and that undo a deletion.
import type { Generators } from './draw.js'
import { ALL } from './plan-checks.js'

export const deletionGenerators = {
  'site.delete': draw => {
    const sites = draw.networks().flatMap(({ id }) => draw.reads.plan.labelOf(id, 'site') ?? [])
    return {
      name: draw.existing(sites) ?? 'nowhere',
      withContents: draw.chance(0.8),
      ifContents: draw.rarely('stale', null),
    }
  },
  'network.delete-with-contents': draw => ({
    ...draw.target(draw.networks()),
    ifContents: draw.rarely('stale', null),
  }),
  'deletion.undo': draw => {
    const changes = draw.reads.changesAfter({ revision: 0, n: -1 }, ALL)
    const deletions = changes.filter(({ action }) => action === 'network.deleted')
    return { revision: draw.existing(deletions)?.revision ?? draw.oneOf(-1, 1, 1.5, 1e15) }
  },
} satisfies Partial<Generators>
