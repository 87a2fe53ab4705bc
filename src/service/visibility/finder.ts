// The finder for a confined caller: the scope is part of each query, so pages and totals are right.
import type { Finder, FinderScope, StoreView } from '../../store/index.js'
import { closed, type Sight } from './visibility.js'

export function scopedFinder(store: Pick<StoreView, 'finder'>, sight: Sight): Finder {
  const currentScope = sight.untilNextEntry(() => scopedFinderScope(sight))
  /** The finder answers from a later state. If a network has come to lie around the scope by then, it is asked again. */
  async function inScope<Answer>(ask: (scope: FinderScope) => Promise<Answer>): Promise<Answer> {
    for (;;) {
      const scope = currentScope()
      const answer = await ask(scope)
      const parentIds = new Set(scope.parentIds)
      if (currentScope().parentIds.every(id => parentIds.has(id))) return answer
    }
  }
  return {
    addresses: (query, signal) =>
      inScope(scope => store.finder.addresses({ ...query, scope }, signal)),
    searchOtherVrfs: (query, signal) =>
      inScope(scope => store.finder.searchOtherVrfs({ ...query, scope }, signal)),
    listing: (query, signal) => inScope(scope => store.finder.listing({ ...query, scope }, signal)),
    candidates: (query, signal) =>
      inScope(scope => store.finder.candidates({ ...query, scope }, signal)),
    changes: (query, signal) => store.finder.changes({ ...query, scope: sight.visible }, signal),
    periods: (query, signal) => store.finder.periods({ ...query, scope: sight.visible }, signal),
    vrfsWithChanges: (address, signal) =>
      store.finder.vrfsWithChanges({ ...address, among: sight.vrfIds() }, signal),
    days: async (query, signal) => {
      const days = await store.finder.days(query, signal)
      return days.filter(({ networkId }) => {
        const network = sight.whole.network(networkId)
        return network !== null && sight.showsNetwork(network)
      })
    },
    hosts: closed(sight),
    regionDays: closed(sight),
  }
}

export function scopedFinderScope({ visible, whole }: Sight): FinderScope {
  const parents = [...visible.cidrs].flatMap(([vrfId, cidrs]) =>
    cidrs.flatMap(cidr => whole.surroundings(vrfId, cidr, 0).containing),
  )
  return { ...visible, parentIds: [...new Set(parents.map(({ id }) => id))] }
}
