// Keeps search working across snapshot installs. Each new state gets its own finder (search service), using the same
// index file.
import type { Allocation } from '../../ledger/index.js'
import type { ChangeRow, Occupant } from '../reads/reads.js'
import { FinderBusyError } from './finder-busy-error.js'
import type {
  AddressQuery,
  ChangeQuery,
  DayCount,
  Finder,
  FinderResult,
  HostPeriod,
  HostQuery,
  OtherVrfQuery,
  PeriodQuery,
  RegionDay,
  RegionDayQuery,
  VrfsQuery,
} from './finder-queries.js'
import type { CandidateQuery, Candidates, ListingPage, ListingQuery } from './listing-queries.js'
import type { DayQuery, FinderQuery } from './messages.js'
import type { FinderAnswer, FinderPeers, IndexPart, SharedIndex } from './shared-index.js'
import type { StateFinder } from './state-finder.js'

export class StoreFinder implements Finder, SharedIndex {
  readonly #open: () => StateFinder
  #current: StateFinder | null = null
  #closing: Promise<void> = Promise.resolve()
  #peers: FinderPeers | null = null
  #isClosed = false

  /** @param open creates a finder for the current state */
  constructor(open: () => StateFinder) {
    this.#open = open
  }

  addresses(query: AddressQuery, signal: AbortSignal): Promise<FinderResult<Occupant>> {
    return this.#query(finder => finder.addresses(query, signal), signal)
  }

  changes(query: ChangeQuery, signal: AbortSignal): Promise<FinderResult<ChangeRow>> {
    return this.#query(finder => finder.changes(query, signal), signal)
  }

  periods(query: PeriodQuery, signal: AbortSignal): Promise<readonly HostPeriod[]> {
    return this.#query(finder => finder.periods(query, signal), signal)
  }

  vrfsWithChanges(address: VrfsQuery, signal: AbortSignal): Promise<readonly number[]> {
    return this.#query(finder => finder.vrfsWithChanges(address, signal), signal)
  }

  /** How many allocations began and ended, per network and day. */
  days(query: DayQuery, signal: AbortSignal): Promise<readonly DayCount[]> {
    return this.#query(finder => finder.days(query, signal), signal)
  }

  /** Searches the VRFs other than the default one. */
  searchOtherVrfs(query: OtherVrfQuery, signal: AbortSignal): Promise<readonly Occupant[]> {
    return this.#query(finder => finder.searchOtherVrfs(query, signal), signal)
  }

  hosts(query: HostQuery, signal: AbortSignal): Promise<FinderResult<Allocation>> {
    return this.#query(finder => finder.hosts(query, signal), signal)
  }

  listing(query: ListingQuery, signal: AbortSignal): Promise<ListingPage> {
    return this.#query(finder => finder.listing(query, signal), signal)
  }

  candidates(query: CandidateQuery, signal: AbortSignal): Promise<Candidates> {
    return this.#query(finder => finder.candidates(query, signal), signal)
  }

  /** How many regions and hosts were created and removed, per day. */
  regionDays(query: RegionDayQuery, signal: AbortSignal): Promise<readonly RegionDay[]> {
    return this.#query(finder => finder.regionDays(query, signal), signal)
  }

  usePeers(peers: FinderPeers): void {
    this.#peers = peers
  }

  has(part: IndexPart): boolean {
    return this.#current?.has(part) ?? false
  }

  queryLocally(question: FinderQuery, signal: AbortSignal): Promise<FinderAnswer> {
    return this.#query(finder => finder.queryLocally(question, signal), signal)
  }

  /** Why the index failed, until it has been built again; otherwise null. */
  failure(): string | null {
    return this.#current?.failure() ?? null
  }

  /** Starts keeping the index up to date, as the first query would. */
  async startIndexing(): Promise<void> {
    ;(await this.#finder()).startIndexing()
  }

  /** Call after a snapshot has replaced the state. Resolves once the old state is no longer being read. */
  onStateReplaced(): Promise<void> {
    // The index must be rebuilt, so pending queries are told that it is 0 % done.
    return this.#close(new FinderBusyError(0))
  }

  /** Closes the finder permanently. */
  close(): Promise<void> {
    this.#isClosed = true
    return this.#close(closedError())
  }

  /** A query interrupted by a snapshot install is retried on the new state. */
  async #query<T>(run: (finder: StateFinder) => Promise<T>, signal: AbortSignal): Promise<T> {
    for (;;) {
      const finder = await this.#finder()
      try {
        return await run(finder)
      } catch (error) {
        const wasStateReplaced = error instanceof FinderBusyError && finder !== this.#current
        if (!wasStateReplaced || signal.aborted) throw error
      }
    }
  }

  async #finder(): Promise<StateFinder> {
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
