// A region (a network 10.X.Y.0/24) found by a search. One page may mean checking thousands of regions, so values are
// computed only when needed.
import type { RegionFigures } from '../../../../ledger/index.js'
import type { Call } from '../../../call.js'
import type { Region } from '../lookup.js'
import { figuresOf } from '../regions/region-view.js'
import { regionRelevance, type Sortable } from './search-order.js'
import type { SearchQuery } from './search-query.js'

export class RegionHit implements Sortable {
  readonly type = 'region'
  readonly hostname = null
  readonly relevance: number
  /** X · 256 + Y of the region 10.X.Y.0/24. */
  readonly key: number
  readonly #call: Call
  #cachedUsage: RegionFigures | null = null

  constructor(
    call: Call,
    /** The network. Its own `region` property holds the region's name, owner and status. */
    readonly region: Region,
    query: SearchQuery,
  ) {
    this.#call = call
    this.key = (Number(region.first) >>> 8) & 0xffff
    this.relevance = regionRelevance(region.region.name, query)
  }

  get regionName(): string {
    return this.region.region.name
  }

  get address(): bigint {
    return this.region.first
  }

  get createdMs(): number {
    return this.region.region.createdMs
  }

  get country(): string | null {
    return this.#country?.name ?? null
  }

  get countryCode(): string | null {
    return this.#country?.code ?? null
  }

  /** The number of addresses in use. */
  get allocated(): number {
    return this.#usage.allocated
  }

  get hosts(): number {
    return this.#usage.hosts
  }

  get #country() {
    return this.#call.view.reads.regions.countryOfX(this.key >>> 8)
  }

  /** Read once, so that sorting stays consistent. */
  get #usage(): RegionFigures {
    this.#cachedUsage ??= figuresOf(this.#call, this.region.id)
    return this.#cachedUsage
  }
}
