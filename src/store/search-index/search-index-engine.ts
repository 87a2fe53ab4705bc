// Runs queries on the search index. Each call first spends one time slice updating the index. If the index has then
// caught up with the state database, the query runs. Both happen in one read transaction on that database.
import type { Allocation } from '../../ledger/index.js'
import { removeDatabase } from '../directory-layout.js'
import { type Database, isDiskError } from '../open.js'
import { ChangeScope } from '../reads/change-scope.js'
import type { Occupant } from '../reads/reads.js'
import { SearchIndexFailedError } from './errors.js'
import { HistoryReader } from './indexing/history-reader.js'
import { IndexTransaction } from './indexing/index-transaction.js'
import { IndexUpdater } from './indexing/index-updater.js'
import { OccupantRows } from './indexing/occupant-rows.js'
import { ScopeTable } from './indexing/scope-table.js'
import {
  type Answers,
  isSearch,
  type Reply,
  type SearchIndexQuery,
  type SearchIndexRequest,
} from './messages.js'
import { OtherVrfIndex } from './other-vrf-index.js'
import { ActionSearch, type SampledPosition } from './queries/action-search.js'
import { AddressSearch } from './queries/address-search.js'
import { ChangeSearch, type SearchedHistory } from './queries/change-search.js'
import { DaySearch } from './queries/day-search.js'
import type { CancellationCheck, FoundIds } from './queries/found-ids.js'
import { HostSearch } from './queries/host-search.js'
import { ListingSearch } from './queries/listing-search.js'
import { PeriodSearch } from './queries/period-search.js'
import { RegionDaySearch } from './queries/region-day-search.js'
import type { RevisionSamples } from './queries/revision-samples.js'
import { openSearchIndexDatabase } from './search-index-database.js'
import type {
  ActionQuery,
  ActionSample,
  ActionSamples,
  AddressQuery,
  ChangeQuery,
  HostQuery,
  SampledChange,
  SearchIndexResult,
} from './search-index-queries.js'

/** Query timeout. */
export const QUERY_TIMEOUT_MS = 10_000
/** More than a client may ask for: a numbered page is read with the rows around the page before it. */
const PAGE_MAX = 5000
/** For more candidates than this, only the ids are sent. */
const CANDIDATE_ROWS_MAX = 1000

type Tables = {
  readonly db: Database
  readonly transaction: IndexTransaction
  readonly updater: IndexUpdater
  readonly scope: ScopeTable
  readonly addresses: AddressSearch
  readonly actions: ActionSearch
  readonly changes: ChangeSearch
  /** Daily counts of allocations and releases. */
  readonly days: DaySearch
  /** Text search outside the default VRF. */
  readonly elsewhere: OtherVrfIndex
  readonly hosts: HostSearch
  readonly listing: ListingSearch
  readonly periods: PeriodSearch
  /** Daily counts of regions and hosts that were added and removed. */
  readonly regionDays: RegionDaySearch
}

export class SearchIndexEngine {
  readonly #state: Database
  readonly #path: string | null
  readonly #rows: OccupantRows
  /** Reads the history, which is a hash chain of changes. */
  readonly #chain: HistoryReader
  readonly #changeScope: ChangeScope
  #tables: Tables | null = null
  /** Damaged history fails every attempt to index it. After a failure, each slice is therefore committed at once. */
  #hasFailed = false

  /**
   * @param state only read from; stays open when the engine is closed
   * @param path the index file; null for an in-memory index
   */
  constructor(state: Database, path: string | null) {
    this.#state = state
    this.#path = path
    this.#rows = new OccupantRows(state)
    this.#chain = new HistoryReader(state)
    this.#changeScope = new ChangeScope(state)
  }

  /** @throws SearchIndexFailedError if SQLite or the disk fails, after discarding the index so that the next call rebuilds it */
  call(request: SearchIndexRequest): Reply {
    const deadlineMs = performance.now() + QUERY_TIMEOUT_MS
    const checkDeadline = () => {
      if (Atomics.load(request.cancelFlag, 0) !== 0) throw new Error('The query was cancelled.')
      if (performance.now() > deadlineMs) throw new Error('The query took too long.')
    }
    try {
      return this.#inStateTransaction(() => this.#step(request, checkDeadline))
    } catch (error) {
      if (this.#tables?.transaction.hasRolledBack) {
        this.#hasFailed = true
        this.#closeWithoutCommit()
      }
      const { code, syscall, message } = error as NodeJS.ErrnoException
      if (syscall !== undefined) throw new SearchIndexFailedError(message)
      if (!String(code).startsWith('SQLITE')) throw error
      this.#discardIndex()
      throw new SearchIndexFailedError(`${message} (${code})`)
    }
  }

  close(): void {
    try {
      this.#tables?.transaction.commit()
    } catch (error) {
      // A full disk must not keep the node from stopping. The next start indexes the lost slices again.
      if (!isDiskError(error)) throw error
    } finally {
      this.#closeWithoutCommit()
    }
  }

  #closeWithoutCommit(): void {
    this.#tables?.db.close()
    this.#tables = null
  }

  /** An in-memory state needs no transaction: it has one connection, and calls are synchronous. */
  #inStateTransaction<T>(work: () => T): T {
    return this.#state.memory ? work() : this.#state.transaction(work)()
  }

  #step(
    { question, isSearchWaiting }: SearchIndexRequest,
    checkDeadline: CancellationCheck,
  ): Reply {
    const tables = this.#ensureOpen()
    const { updater } = tables
    const before = updater.status()
    // A search for periods gives history one slice, so that it finds what has just ended.
    const skipsHistory = isSearchWaiting && question?.type !== 'periods'
    if (!(skipsHistory ? before.hasOccupants : before.isCurrent)) updater.advance(skipsHistory)
    const status = updater.status()
    // Cleanup runs only when there is no query and the index is current. `tidy()` returns whether more remains.
    const isTidy = question !== null || !status.isCurrent || !updater.tidy()
    const isReady =
      question !== null && (isSearch(question) ? status.hasOccupants : status.isCurrent)
    const answer = isReady ? this.#answer(tables, question, checkDeadline) : null
    return { ...status, answer, isTidy }
  }

  #ensureOpen(): Tables {
    this.#tables ??= this.#open()
    if (this.#tables.updater.matchesState()) return this.#tables
    this.#discardIndex()
    this.#tables = this.#open()
    return this.#tables
  }

  #open(): Tables {
    const db = openSearchIndexDatabase(this.#path)
    const elsewhere = new OtherVrfIndex(db, this.#rows)
    // The searches of the history use the in-memory database that the scope's table attaches.
    const scope = new ScopeTable(db)
    const changes = new ChangeSearch(db)
    const transaction = new IndexTransaction(db, { isEager: db.memory || this.#hasFailed })
    return {
      db,
      transaction,
      elsewhere,
      scope,
      changes,
      actions: new ActionSearch(db, this.#state, changes),
      updater: new IndexUpdater(db, {
        state: this.#state,
        rows: this.#rows,
        elsewhere,
        transaction,
      }),
      addresses: new AddressSearch(db),
      days: new DaySearch(db),
      hosts: new HostSearch(db),
      listing: new ListingSearch(db),
      periods: new PeriodSearch(db, { state: this.#state, rows: this.#rows }),
      regionDays: new RegionDaySearch(db),
    }
  }

  #discardIndex(): void {
    this.#closeWithoutCommit()
    if (this.#path !== null) removeDatabase(this.#path)
  }

  #answer(
    tables: Tables,
    question: SearchIndexQuery,
    checkDeadline: CancellationCheck,
  ): Answers[SearchIndexQuery['type']] {
    if ('scope' in question.query && question.query.scope) tables.scope.load(question.query.scope)
    switch (question.type) {
      case 'actions':
        return this.#actions(tables, question.query, checkDeadline)
      case 'addresses':
        return this.#occupants(tables, question.query, checkDeadline)
      case 'candidates': {
        const deleted = tables.updater.deletedNetworks()
        const ids = tables.listing.candidates(question.query, deleted, checkDeadline)
        const rows =
          ids.length > CANDIDATE_ROWS_MAX
            ? null
            : ids.flatMap(id => this.#rows.allocation(id) ?? [])
        return { ids: Float64Array.from(ids), rows }
      }
      case 'changes':
        return this.#changes(tables, question.query, checkDeadline)
      case 'days':
        return tables.days.find(question.query)
      case 'elsewhere': {
        const found = tables.elsewhere.find(question.query, checkDeadline)
        return found
          .map(({ kind, ref }) => this.#rows.occupant(kind, ref))
          .filter(row => row !== null)
      }
      case 'hosts':
        return this.#hosts(tables, question.query, checkDeadline)
      case 'listing': {
        const deleted = tables.updater.deletedNetworks()
        const { references, ...page } = tables.listing.find(question.query, deleted, checkDeadline)
        const rows = references.map(({ kind, ref }) => this.#rows.occupant(kind, ref))
        return { ...page, rows: rows.filter(row => row !== null) }
      }
      case 'periods':
        return tables.periods.find(question.query, checkDeadline)
      case 'regionDays':
        return tables.regionDays.find(question.query)
      case 'vrfs':
        return tables.changes.vrfsAt(question.query, checkDeadline)
    }
  }

  #occupants(
    { addresses, updater }: Tables,
    query: AddressQuery,
    checkDeadline: CancellationCheck,
  ): SearchIndexResult<Occupant> {
    const bounded = { ...query, limit: Math.min(query.limit, PAGE_MAX) }
    const { ids, ...found } = addresses.find(bounded, updater.deletedNetworks(), checkDeadline)
    // An id in the index maps to the occupant's kind and its id in the state (`ref`).
    const references = ids.map(id => addresses.reference(id))
    const rows = references.map(([kind, ref]) => this.#rows.occupant(kind, ref))
    return { ...found, rows: rows.filter(row => row !== null) }
  }

  #hosts(
    { hosts, addresses, updater }: Tables,
    query: HostQuery,
    checkDeadline: CancellationCheck,
  ): SearchIndexResult<Allocation> {
    const bounded = { ...query, limit: Math.min(query.limit, PAGE_MAX) }
    const { ids, ...found } = hosts.find(bounded, updater.deletedNetworks(), checkDeadline)
    const rows = ids.map(id => this.#rows.allocation(addresses.reference(id)[1]))
    return { ...found, rows: rows.filter(row => row !== null) }
  }

  #changes(
    { actions, changes }: Tables,
    query: ChangeQuery,
    checkDeadline: CancellationCheck,
  ): SearchIndexResult<SampledChange> {
    const bounded = { ...query, limit: Math.min(query.limit, PAGE_MAX) }
    const history = this.#historyFor(query, checkDeadline)
    const { ids, omitted, ...found }: FoundIds & Partial<RevisionSamples> =
      query.actionOf === undefined
        ? changes.find(bounded, history)
        : actions.findChanges(query.actionOf, bounded, history)
    const rows = ids.map(position => {
      const seen = this.#read(query, position, omitted?.get(position))
      return seen && query.subjects ? { ...seen, subject: changes.subjectAt(position) } : seen
    })
    return { ...found, rows: rows.filter(row => row !== null) }
  }

  #actions(
    { actions }: Tables,
    query: ActionQuery,
    checkDeadline: CancellationCheck,
  ): ActionSamples {
    const found = actions.find(query, this.#historyFor(query, checkDeadline))
    const read = ({ changes, isCut, undone }: ActionSample<SampledPosition>): ActionSample => ({
      changes: changes.flatMap(each => this.#read(query, each.position, each.omitted) ?? []),
      isCut,
      ...(undone && { undone: read(undone) }),
    })
    return { ...found, actions: found.actions.map(read) }
  }

  #historyFor(query: Pick<ChangeQuery, 'scope'>, tick: CancellationCheck): SearchedHistory {
    // The anchor is the last change that was pruned from history.
    const { anchorPosition, changeCount } = this.#chain.ends()
    const isShown = (position: number): boolean => this.#read(query, position) !== null
    return { after: anchorPosition, count: changeCount, tick, isShown }
  }

  /** @returns null if the scope does not show the change */
  #read(
    { scope }: Pick<ChangeQuery, 'scope'>,
    position: number,
    omitted?: number,
  ): SampledChange | null {
    const change = this.#chain.at(position)
    const seen = change && scope ? this.#changeScope.seenIn(scope, change) : change
    return seen === null || omitted === undefined ? seen : { ...seen, omitted }
  }
}
