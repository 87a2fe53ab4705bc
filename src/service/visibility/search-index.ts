// The search index for a confined caller: the scope is part of each query, so pages and totals are right.
import type { SearchIndex, SearchIndexScope, StoreView } from '../../store/index.js'
import { closed, type Visibility } from './visibility.js'

export function scopedSearchIndex(
  store: Pick<StoreView, 'searchIndex'>,
  visibility: Visibility,
): SearchIndex {
  const currentScope = visibility.untilNextEntry(() => scopedSearchIndexScope(visibility))
  /** The search index answers from a later state. If a network has come to lie around the scope by then, it is asked again. */
  async function inScope<Answer>(
    ask: (scope: SearchIndexScope) => Promise<Answer>,
  ): Promise<Answer> {
    for (;;) {
      const scope = currentScope()
      const answer = await ask(scope)
      const parentIds = new Set(scope.parentIds)
      if (currentScope().parentIds.every(id => parentIds.has(id))) return answer
    }
  }
  return {
    addresses: (query, signal) =>
      inScope(scope => store.searchIndex.addresses({ ...query, scope }, signal)),
    searchOtherVrfs: (query, signal) =>
      inScope(scope => store.searchIndex.searchOtherVrfs({ ...query, scope }, signal)),
    listing: (query, signal) =>
      inScope(scope => store.searchIndex.listing({ ...query, scope }, signal)),
    candidates: (query, signal) =>
      inScope(scope => store.searchIndex.candidates({ ...query, scope }, signal)),
    changes: (query, signal) =>
      store.searchIndex.changes({ ...query, scope: visibility.visible }, signal),
    actions: (query, signal) =>
      store.searchIndex.actions({ ...query, scope: visibility.visible }, signal),
    periods: (query, signal) =>
      store.searchIndex.periods({ ...query, scope: visibility.visible }, signal),
    vrfsWithChanges: (address, signal) =>
      store.searchIndex.vrfsWithChanges({ ...address, among: visibility.vrfIds() }, signal),
    days: async (query, signal) => {
      const days = await store.searchIndex.days(query, signal)
      return days.filter(({ networkId }) => {
        const network = visibility.whole.network(networkId)
        return network !== null && visibility.showsNetwork(network)
      })
    },
    hosts: closed(visibility),
    regionDays: closed(visibility),
  }
}

export function scopedSearchIndexScope({ visible, whole }: Visibility): SearchIndexScope {
  const parents = [...visible.cidrs].flatMap(([vrfId, cidrs]) =>
    cidrs.flatMap(cidr => whole.surroundings(vrfId, cidr, 0).containing),
  )
  return { ...visible, parentIds: [...new Set(parents.map(({ id }) => id))] }
}
