// Keeps search working across snapshot installs. Each new state gets its own search index, using the same
// index file.
import type { Allocation } from '../../ledger/index.js'
import type { ChangeRow, Occupant } from '../reads/reads.js'
import { SearchIndexBusyError } from './errors.js'
import type { CandidateQuery, Candidates, ListingPage, ListingQuery } from './listing-queries.js'
import type { DayQuery, SearchIndexQuery } from './messages.js'
import type {
  ActionQuery,
  ActionSamples,
  AddressQuery,
  ChangeQuery,
  DayCount,
  HostPeriod,
  HostQuery,
  OtherVrfQuery,
  PeriodQuery,
  RegionDay,
  RegionDayQuery,
  SearchIndex,
  SearchIndexResult,
  VrfsQuery,
} from './search-index-queries.js'
import type { IndexPart, SearchIndexAnswer, SearchIndexPeers, SharedIndex } from './shared-index.js'
import type { StateSearchIndex } from './state-search-index.js'

export class StoreSearchIndex implements SearchIndex, SharedIndex {
  readonly #open: () => StateSearchIndex
  #current: StateSearchIndex | null = null
  #closing: Promise<void> = Promise.resolve()
  #peers: SearchIndexPeers | null = null
  #isClosed = false

  /** @param open creates a search index for the current state */
  constructor(open: () => StateSearchIndex) {
    this.#open = open
  }

  addresses(query: AddressQuery, signal: AbortSignal): Promise<SearchIndexResult<Occupant>> {
    return this.#query(searchIndex => searchIndex.addresses(query, signal), signal)
  }

  changes(query: ChangeQuery, signal: AbortSignal): Promise<SearchIndexResult<ChangeRow>> {
    return this.#query(searchIndex => searchIndex.changes(query, signal), signal)
  }

  actions(query: ActionQuery, signal: AbortSignal): Promise<ActionSamples> {
    return this.#query(searchIndex => searchIndex.actions(query, signal), signal)
  }

  periods(query: PeriodQuery, signal: AbortSignal): Promise<readonly HostPeriod[]> {
    return this.#query(searchIndex => searchIndex.periods(query, signal), signal)
  }

  vrfsWithChanges(address: VrfsQuery, signal: AbortSignal): Promise<readonly number[]> {
    return this.#query(searchIndex => searchIndex.vrfsWithChanges(address, signal), signal)
  }

  /** How many allocations began and ended, per network and day. */
  days(query: DayQuery, signal: AbortSignal): Promise<readonly DayCount[]> {
    return this.#query(searchIndex => searchIndex.days(query, signal), signal)
  }

  /** Searches the VRFs other than the default one. */
  searchOtherVrfs(query: OtherVrfQuery, signal: AbortSignal): Promise<readonly Occupant[]> {
    return this.#query(searchIndex => searchIndex.searchOtherVrfs(query, signal), signal)
  }

  hosts(query: HostQuery, signal: AbortSignal): Promise<SearchIndexResult<Allocation>> {
    return this.#query(searchIndex => searchIndex.hosts(query, signal), signal)
  }

  listing(query: ListingQuery, signal: AbortSignal): Promise<ListingPage> {
    return this.#query(searchIndex => searchIndex.listing(query, signal), signal)
  }

  candidates(query: CandidateQuery, signal: AbortSignal): Promise<Candidates> {
    return this.#query(searchIndex => searchIndex.candidates(query, signal), signal)
  }

  /** How many regions and hosts were created and removed, per day. */
  regionDays(query: RegionDayQuery, signal: AbortSignal): Promise<readonly RegionDay[]> {
    return this.#query(searchIndex => searchIndex.regionDays(query, signal), signal)
  }

  usePeers(peers: SearchIndexPeers): void {
    this.#peers = peers
  }

  has(part: IndexPart): boolean {
    return this.#current?.has(part) ?? false
  }

  queryLocally(question: SearchIndexQuery, signal: AbortSignal): Promise<SearchIndexAnswer> {
    return this.#query(searchIndex => searchIndex.queryLocally(question, signal), signal)
  }

  /** Why the index failed, until it has been built again; otherwise null. */
  failure(): string | null {
    return this.#current?.failure() ?? null
  }

  /** Starts keeping the index up to date, as the first query would. */
  async startIndexing(): Promise<void> {
    ;(await this.#searchIndex()).startIndexing()
  }

  /** Call after a snapshot has replaced the state. Resolves once the old state is no longer being read. */
  onStateReplaced(): Promise<void> {
    // The index must be rebuilt, so pending queries are told that it is 0 % done.
    return this.#close(new SearchIndexBusyError(0))
  }

  /** Closes the search index permanently. */
  close(): Promise<void> {
    this.#isClosed = true
    return this.#close(closedError())
  }

  /** A query interrupted by a snapshot install is retried on the new state. */
  async #query<T>(
    run: (searchIndex: StateSearchIndex) => Promise<T>,
    signal: AbortSignal,
  ): Promise<T> {
    for (;;) {
      const searchIndex = await this.#searchIndex()
      try {
        return await run(searchIndex)
      } catch (error) {
        const wasStateReplaced =
          error instanceof SearchIndexBusyError && searchIndex !== this.#current
        if (!wasStateReplaced || signal.aborted) throw error
      }
    }
  }

  async #searchIndex(): Promise<StateSearchIndex> {
    await this.#closing
    if (this.#isClosed) throw closedError()
    this.#current ??= this.#open()
    this.#current.peers = this.#peers
    return this.#current
  }

  #close(reason: Error): Promise<void> {
    const last = this.#current
    this.#current = null
    const previousClose = this.#closing
    this.#closing = previousClose.then(() => last?.close(reason))
    return this.#closing
  }
}

function closedError(): Error {
  return new Error('The state was closed.')
}
