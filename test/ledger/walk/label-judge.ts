// A filter by site must give exactly the addresses that show this site, for an admin and for each member. It asks the
// real search index, which follows the episode through its moves, splits and merges.
import { deepStrictEqual } from 'node:assert'
import { tagValue } from '../../../src/lib/index.js'
import { inheritedValues, listedLabel } from '../../../src/service/sites/labels.js'
import { scopedSearchIndexScope } from '../../../src/service/visibility/search-index.js'
import { scopedView } from '../../../src/service/visibility/view.js'
import { Visibility } from '../../../src/service/visibility/visibility.js'
import type {
  ListingPage,
  ListingQuery,
  Occupant,
  Reads,
  StoreView,
} from '../../../src/store/index.js'
import type { Database } from '../../../src/store/open.js'
import { SearchIndexEngine } from '../../../src/store/search-index/search-index-engine.js'
import { inheritedLabel } from '../slow-choice.js'
import { ALL } from './plan-checks.js'

const SITES = ['a', 'b']
const EVERYTHING: ListingQuery = {
  ...{ text: '', vlanId: null, vrfId: null, within: null, states: [], tags: [] },
  ...{ owner: null, field: null, order: 'ip', descending: false, after: null, limit: ALL },
}

export class LabelJudge {
  /** What the last check has seen. */
  events: string[] = []
  readonly #reads: Reads
  readonly #searchIndex: SearchIndexEngine

  constructor(db: Database, reads: Reads) {
    this.#reads = reads
    this.#searchIndex = new SearchIndexEngine(db, null)
  }

  /** The rows must have been flushed. @throws what is wrong */
  check(): void {
    const whole = this.#reads
    this.events = []
    if (SITES.every(site => whole.tagUses().count(`site=${site}`, 'network') === 0)) return
    this.#checkAs('an admin', whole, EVERYTHING)
    for (const { id, role } of whole.rows.users.all()) {
      const rights = whole.identities().rightsOf(id, null)
      if (role !== 'member' || rights.visible === null) continue
      const store = { reads: whole, appliedIndex: () => 0 } as StoreView
      const visibility = new Visibility(rights, store)
      const query = { ...EVERYTHING, scope: scopedSearchIndexScope(visibility) }
      this.#checkAs('a member', scopedView(store, visibility).reads, query)
    }
  }

  close(): void {
    this.#searchIndex.close()
  }

  #checkAs(who: string, reads: Reads, query: ListingQuery): void {
    const { rows } = this.#list(query)
    const shown = rows.map(row => this.#siteShown(row, reads, who))
    for (const site of SITES) {
      const labels = [listedLabel(reads.plan.wantedLabel('site', site), reads)]
      const found = this.#list({ ...query, labels })
      const expected = rows.filter((_, index) => shown[index] === site)
      deepStrictEqual(
        [found.rows, found.total],
        [expected, expected.length],
        `the addresses of site ${site}, for ${who}`,
      )
    }
  }

  #siteShown(row: Occupant, reads: Reads, who: string): string | null {
    const thing = labelledOf(row)
    const own = tagValue(thing.tags, 'site')
    const inherited = new Map(inheritedValues(thing, reads)).get('site') ?? null
    const network = this.#reads.network(thing.networkId ?? 0)
    // A network passes its site on even if the caller cannot see it.
    const all = network === null ? [] : [...this.#reads.networksInTreeOrder(network.vrfId)]
    const around =
      network !== null && !network.isOutside ? inheritedLabel(network, 'site', all) : null
    deepStrictEqual(own ?? inherited, own ?? around, `the site that an address shows to ${who}`)
    const isFromOuter = inherited !== null && tagValue(network?.tags ?? [], 'site') === null
    if (isFromOuter) this.events.push(`${who} lists an address by the site of an outer network`)
    return own ?? inherited
  }

  #list(query: ListingQuery): ListingPage {
    const question = { type: 'listing', query } as const
    for (;;) {
      const request = { question, cancelFlag: new Int32Array(1), isSearchWaiting: true }
      const { answer } = this.#searchIndex.call(request)
      if (answer !== null) return answer as ListingPage
    }
  }
}

function labelledOf(row: Occupant): { tags: readonly string[]; networkId: number | null } {
  if (row.kind === 'gateway') throw new Error('the listing has a gateway')
  if (row.kind === 'reservation')
    return { tags: row.reservation.details?.tags ?? [], networkId: row.reservation.networkId }
  return {
    tags: row.kind === 'hold' ? [] : row.allocation.tags,
    networkId: row.allocation.networkId,
  }
}
