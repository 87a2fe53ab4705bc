// The filtered view of the store for a confined caller. Every method of the store is listed here or in another file of
// this folder, so a new method is a compile error until its filtering has been defined.
import { setImmediate as nextTurn } from 'node:timers/promises'
import { type Allocation, type DnsRecord, PUBLISHERS_MAX } from '../../ledger/index.js'
import type { PageRequest, Reads, Scans, StoreView } from '../../store/index.js'
import type { View } from '../view.js'
import { scopedChanges } from './changes.js'
import { scopedContents } from './contents.js'
import { scopedHolderPage } from './holders.js'
import { scopedIdentities } from './identities.js'
import { scopedNetworks } from './networks.js'
import { scopedPools } from './pools.js'
import { scopedSearchIndex } from './search-index.js'
import { scopedSources } from './sources.js'
import { scopedTagUses } from './tag-uses.js'
import { closed, closedBut, type Visibility } from './visibility.js'

const SCAN_PAGE_ROWS = 500
/** How many records with the same data are searched for those that are visible. */
const RECORDS_SEARCHED_MAX = 2000

/** Valid until a snapshot replaces `store.reads`. */
export function scopedView(store: StoreView, visibility: Visibility): View {
  const reads = scopedReads(visibility)
  return {
    reads,
    scans: scopedScans(store.scans, reads, visibility),
    searchIndex: scopedSearchIndex(store, visibility),
    searchIndexFailure: () => store.searchIndexFailure(),
    appliedIndex: () => store.appliedIndex(),
  }
}

function scopedReads(visibility: Visibility): Reads {
  const { whole } = visibility
  const refuse = closed(visibility)
  const visibleRecords = (records: Iterable<DnsRecord>) =>
    [...records].filter(({ zoneId }) => visibility.showsZone(zoneId))
  const reads: Reads = {
    ...scopedNetworks(visibility),
    ...scopedContents(visibility),
    ...scopedPools(visibility),
    ...scopedChanges(visibility),
    cluster: () => whole.cluster(),
    catalogue: () => whole.catalogue(),
    identities: () => scopedIdentities(visibility),
    tagUses: visibility.untilNextEntry(() => scopedTagUses(visibility, reads)),
    inNetworks: refuse,
    sources: scopedSources(visibility),
    holderPage: scopedHolderPage(visibility),
    holderRows: closedBut(visibility, {}),
    // The zones are not filtered, because any of them can determine the DNS name of a visible allocation. Code that
    // shows zones to the caller must get them from `zonesSeenBy`.
    zones: () => whole.zones(),
    names: closedBut(visibility, {
      hasCname: whole.names.hasCname,
      claimsNamed: visibility.eachUntilNextEntry((key: string) =>
        visibleAllocationsNamed(visibility, key),
      ),
      otherClaimsNamed: (keys, id) =>
        whole.names.otherClaimsNamed(keys, id).filter(claim => visibility.showsContent(claim)),
      recordsNamed: key => visibleRecords(whole.names.recordsNamed(key)),
      recordsBelow: key => visibleRecords(whole.names.recordsBelow(key)),
      recordsTo: (type, data, limit) =>
        visibleRecords(whole.names.recordsTo(type, data, RECORDS_SEARCHED_MAX)).slice(0, limit),
      recordPage: (id, page) => (visibility.showsZone(id) ? whole.names.recordPage(id, page) : []),
      zoneIdsWithRecords: () =>
        [...visibility.visible.zoneIds]
          .filter(id => whole.names.recordCount(id) > 0)
          .sort((a, b) => a - b),
      recordCount: id => (visibility.showsZone(id) ? whole.names.recordCount(id) : 0),
    }),
    publishersNamed: refuse,
    together: refuse,
    hasPendingDeletions: refuse,
    nextDueMs: refuse,
    expiredCountAt: refuse,
    pendingRows: refuse,
    hasHadOtherVrfs: refuse,
    retentionStats: refuse,
    searchPast: refuse,
    rows: closedBut(visibility, {
      numberPools: closedBut(visibility, {
        byKey: (id: number) => (visibility.showsPool(id) ? whole.rows.numberPools.byKey(id) : null),
      }),
    }),
    regions: closedBut(visibility, {
      reservationByUid: uid => {
        const reservation = whole.regions.reservationByUid(uid)
        return reservation !== null && visibility.showsContent(reservation) ? reservation : null
      },
      regionAt: address => {
        const region = whole.regions.regionAt(address)
        return region !== null && visibility.showsNetwork(region) ? region : null
      },
    }),
    personal: closedBut(visibility, {}),
    jobs: closedBut(visibility, {}),
    actions: closedBut(visibility, {}),
  }
  return reads
}

/**
 * The visible allocations with this name. Only the first `PUBLISHERS_MAX` allocations are examined, so that a large
 * number of hidden ones cannot make the lookup slow.
 */
function visibleAllocationsNamed(visibility: Visibility, key: string): Allocation[] {
  const first: Allocation[] = []
  for (const claim of visibility.whole.names.claimsNamed(key))
    if (first.push(claim) === PUBLISHERS_MAX) break
  return first.filter(claim => visibility.showsContent(claim))
}

/** A list that spans networks or pools is read one page at a time, so it does not come from a single transaction. */
function scopedScans(scans: Scans, reads: Reads, visibility: Visibility): Scans {
  const byId = ({ id }: { readonly id: number }) => id
  return {
    networks: (vrfId, signal) =>
      visibility.showsWholeVrf(vrfId)
        ? scans.networks(vrfId, signal)
        : paged(page => reads.networkPage(vrfId, page), byId, signal),
    allocations: (filter, signal) =>
      paged(page => reads.allocationPage(filter, page), byId, signal),
    blocks: (id, signal) => (reads.poolFigures(id) ? scans.blocks(id, signal) : nothing()),
    numbers: (id, signal) => (visibility.showsPool(id) ? scans.numbers(id, signal) : nothing()),
    pools: signal => paged(reads.poolPage, ({ pool }) => pool?.id ?? 0, signal),
    numberPools: (kinds, signal) => paged(page => reads.numberPoolPage(kinds, page), byId, signal),
    misplacedClaims: closed(visibility),
    zone: closed(visibility),
    stateHash: closed(visibility),
  }
}

async function* nothing(): AsyncGenerator<never> {
  yield* []
}

async function* paged<Row>(
  read: (page: PageRequest) => readonly Row[],
  positionOf: (row: Row) => number,
  signal: AbortSignal,
): AsyncGenerator<readonly Row[]> {
  for (let afterId = 0; ; await nextTurn()) {
    signal.throwIfAborted()
    const rows = read({ afterId, limit: SCAN_PAGE_ROWS })
    const last = rows.at(-1)
    if (last === undefined) return
    yield rows
    afterId = positionOf(last)
  }
}
