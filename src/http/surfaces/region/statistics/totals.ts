// Counts of regions (10.X.Y.0/24 networks) and their hosts for each X, cached per applied index.
import type { RegionTotals } from '../../../../ledger/index.js'
import type { App } from '../../../app.js'
import type { Call } from '../../../call.js'

type CacheEntry = { readonly appliedIndex: number; readonly totals: RegionTotals }

const cache = new WeakMap<App, CacheEntry>()

/** Reads this node's state as it is, so call `call.awaitRead` first. */
export function regionTotals({ app, view }: Call): RegionTotals {
  const appliedIndex = view.appliedIndex()
  const cached = cache.get(app)
  if (cached?.appliedIndex === appliedIndex) return cached.totals
  const totals = view.reads.regions.regionTotals()
  cache.set(app, { appliedIndex, totals })
  return totals
}
