// The search index of one open state database. It is kept up to date from `startIndexing` or the first query on; a query
// waits for the part that it needs, unless another member answers first. After a failure queries are refused with its
// cause, until an attempt has succeeded.
import { setImmediate } from 'node:timers/promises'
import { type Allocation, DamagedHistoryError } from '../../ledger/index.js'
import { type Deferred, deferred, orAborted } from '../../lib/index.js'
import type { Clock, Log } from '../../raft/index.js'
import type { ChangeRow, Occupant } from '../reads/reads.js'
import { SearchIndexBusyError, SearchIndexFailedError } from './errors.js'
import { BurstPause, type WriteProgress } from './indexing/burst-pause.js'
import type { CandidateQuery, Candidates, ListingPage, ListingQuery } from './listing-queries.js'
import {
  type Answers,
  type DayQuery,
  isSearch,
  type Reply,
  type SearchIndexPort,
  type SearchIndexQuery,
  type SearchIndexRequest,
} from './messages.js'
import { QueryDeadline } from './queries/query-deadline.js'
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
import type { IndexPart, SearchIndexPeers } from './shared-index.js'

/** How often the index is brought up to date. */
const CATCH_UP_INTERVAL_MS = 1000
/** The pause after a failure doubles up to this, because each attempt may build most of the index. */
const RETRY_PAUSE_MS_MAX = 300_000
/** How long a caller that can scan instead waits for the index: once it is built, and before that. */
const CANDIDATES_WAIT_MS = 5000
const CANDIDATES_BUILD_WAIT_MS = 100
/** A cancellation flag that is never set, for index updates, which belong to no single query. */
const NEVER_CANCELLED = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))

export type StateSearchIndexDependencies = {
  /** The channel to the engine that holds the index and runs the queries. */
  readonly port: SearchIndexPort
  /** Runs work that reads the state, once all applied entries are visible to other connections. */
  readonly whileReading: <T>(work: () => Promise<T>, signal: AbortSignal) => Promise<T>
  readonly progress: () => WriteProgress
  readonly clock: Clock
  readonly log: Log
}

export class StateSearchIndex implements SearchIndex {
  /** The members to ask while the index is being built; null on a standalone node. */
  peers: SearchIndexPeers | null = null
  readonly #dependencies: StateSearchIndexDependencies
  readonly #closing = new AbortController()
  readonly #pendingQueries = new Set<Promise<unknown>>()
  readonly #deadlines = new Set<QueryDeadline>()
  /** The queries that were passed to other members, each with the part that it lacks here. */
  readonly #peerQueries = new Map<AbortController, IndexPart>()
  readonly #burstPause = new BurstPause()
  /** The running catch-up, shared by all waiting queries. */
  #catchingUp: Promise<void> | null = null
  /** Set while searches wait; resolved when the occupants have caught up. */
  #occupantsReady: Deferred<void> | null = null
  /** How much of the index has been built. */
  #percent = 0
  /** Whether the occupants have caught up at least once. */
  #isBuilt = false
  /** Whether history has too. */
  #isHistoryBuilt = false
  /** The log index up to which the search index is known to be current. */
  #caughtUpIndex = 0
  #cancelCatchUpTimer: (() => void) | null = null
  #pauseMs = CATCH_UP_INTERVAL_MS
  #failure: SearchIndexFailedError | null = null

  constructor(dependencies: StateSearchIndexDependencies) {
    this.#dependencies = dependencies
  }

  addresses(query: AddressQuery, signal: AbortSignal): Promise<SearchIndexResult<Occupant>> {
    return this.#query({ type: 'addresses', query }, signal)
  }

  changes(query: ChangeQuery, signal: AbortSignal): Promise<SearchIndexResult<ChangeRow>> {
    return this.#query({ type: 'changes', query }, signal)
  }

  actions(query: ActionQuery, signal: AbortSignal): Promise<ActionSamples> {
    return this.#query({ type: 'actions', query }, signal)
  }

  periods(query: PeriodQuery, signal: AbortSignal): Promise<readonly HostPeriod[]> {
    return this.#query({ type: 'periods', query }, signal)
  }

  vrfsWithChanges(address: VrfsQuery, signal: AbortSignal): Promise<readonly number[]> {
    return this.#query({ type: 'vrfs', query: address }, signal)
  }

  /** The days on which there was activity, with their counts. */
  days(query: DayQuery, signal: AbortSignal): Promise<readonly DayCount[]> {
    return this.#query({ type: 'days', query }, signal)
  }

  /** Matches outside the default VRF. */
  searchOtherVrfs(query: OtherVrfQuery, signal: AbortSignal): Promise<readonly Occupant[]> {
    return this.#query({ type: 'elsewhere', query }, signal)
  }

  hosts(query: HostQuery, signal: AbortSignal): Promise<SearchIndexResult<Allocation>> {
    return this.#query({ type: 'hosts', query }, signal)
  }

  listing(query: ListingQuery, signal: AbortSignal): Promise<ListingPage> {
    return this.#query({ type: 'listing', query }, signal)
  }

  async candidates(query: CandidateQuery, signal: AbortSignal): Promise<Candidates> {
    const question = { type: 'candidates', query } as const
    const fromPeer = await this.#queryPeers(question, signal)
    if (fromPeer !== null) return fromPeer
    const timeout = new AbortController()
    const waitMs = this.#isBuilt ? CANDIDATES_WAIT_MS : CANDIDATES_BUILD_WAIT_MS
    const cancel = this.#dependencies.clock.after(waitMs, () => timeout.abort(this.#busyError()))
    try {
      return await this.queryLocally(question, AbortSignal.any([signal, timeout.signal]))
    } finally {
      cancel()
      this.startIndexing()
    }
  }

  regionDays(query: RegionDayQuery, signal: AbortSignal): Promise<readonly RegionDay[]> {
    return this.#query({ type: 'regionDays', query }, signal)
  }

  has(part: IndexPart): boolean {
    return this.#failure === null && (part === 'occupants' ? this.#isBuilt : this.#isHistoryBuilt)
  }

  failure(): string | null {
    return this.#failure?.reason ?? null
  }

  /** Rejects pending queries with `reason`. Resolves once the state is no longer in use. */
  async close(reason: Error): Promise<void> {
    this.#closing.abort(reason)
    for (const deadline of [...this.#deadlines]) deadline.abort(reason)
    this.#cancelCatchUpTimer?.()
    await this.#dependencies.port.close()
    await Promise.allSettled([this.#catchingUp, ...this.#pendingQueries])
  }

  async #query<Q extends SearchIndexQuery>(
    question: Q,
    signal: AbortSignal,
  ): Promise<Answers[Q['type']]> {
    if (this.peers === null) return this.queryLocally(question, signal)
    return (await this.#queryPeers(question, signal)) ?? this.queryLocally(question, signal)
  }

  /** Asks other members until the local build has got far enough or has failed. @returns null to query locally */
  async #queryPeers<Q extends SearchIndexQuery>(
    question: Q,
    signal: AbortSignal,
  ): Promise<Answers[Q['type']] | null> {
    const part = this.#missingPart(question)
    if (this.peers === null || part === null || this.#failure !== null) return null
    // Without an answer, a list scans for its candidates, and a search uses as much history as is indexed.
    const hasFallback = question.type === 'candidates' || (isSearch(question) && part === 'history')
    const stop = new AbortController()
    this.#peerQueries.set(stop, part)
    void this.#catchUp()
    this.startIndexing()
    try {
      const answer = await this.peers.query(question, {
        part,
        shouldRetry: !hasFallback,
        signal: AbortSignal.any([signal, stop.signal]),
      })
      if (answer === null && signal.aborted) throw this.#busyError()
      return answer as Answers[Q['type']] | null
    } finally {
      this.#peerQueries.delete(stop)
    }
  }

  #missingPart(question: SearchIndexQuery): IndexPart | null {
    if (isSearch(question) && !this.#isBuilt) return 'occupants'
    const readsHistory = !isSearch(question) || question.type === 'periods'
    return readsHistory && !this.#isHistoryBuilt ? 'history' : null
  }

  #recordProgress({ percent, hasOccupants, isCurrent }: Reply): void {
    this.#percent = percent
    this.#isBuilt ||= hasOccupants
    this.#isHistoryBuilt ||= isCurrent
    for (const [stop, part] of this.#peerQueries) if (this.has(part)) stop.abort()
  }

  async queryLocally<Q extends SearchIndexQuery>(
    question: Q,
    signal: AbortSignal,
  ): Promise<Answers[Q['type']]> {
    const deadline = new QueryDeadline(this.#dependencies.clock)
    const onAbort = () => deadline.abort(deadline.isPaused ? this.#busyError() : signal.reason)
    this.#deadlines.add(deadline)
    signal.addEventListener('abort', onAbort, { once: true })
    if (signal.aborted) onAbort()
    if (this.#closing.signal.aborted) deadline.abort(this.#closing.signal.reason)
    const result = this.#answer(question, deadline)
    this.#pendingQueries.add(result)
    try {
      return (await orAborted(result, deadline.signal)) as Answers[Q['type']]
    } finally {
      this.#pendingQueries.delete(result)
      this.#deadlines.delete(deadline)
      deadline.stop()
      signal.removeEventListener('abort', onAbort)
    }
  }

  #busyError(): SearchIndexBusyError {
    return new SearchIndexBusyError(this.#percent)
  }

  /** While the index is being built, only the caller's signal applies, not the query timeout. */
  async #answer(
    question: SearchIndexQuery,
    deadline: QueryDeadline,
  ): Promise<Answers[keyof Answers]> {
    const { signal } = deadline
    const cancelFlag = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))
    signal.addEventListener('abort', () => Atomics.store(cancelFlag, 0, 1), { once: true })
    const isSearchWaiting = isSearch(question)
    for (;;) {
      if (this.#failure !== null) throw this.#failure
      deadline.start()
      const reply = await this.#call({ question, cancelFlag, isSearchWaiting }, signal)
      this.#recordProgress(reply)
      this.startIndexing()
      if (reply.answer !== null) return reply.answer
      deadline.pause()
      await (isSearchWaiting ? this.#catchUpOccupants() : this.#catchUp())
      signal.throwIfAborted()
    }
  }

  #call(request: SearchIndexRequest, signal: AbortSignal): Promise<Reply> {
    const { port, whileReading } = this.#dependencies
    return whileReading(async () => {
      signal.throwIfAborted()
      this.#closing.signal.throwIfAborted()
      return port.call(request).catch(error => {
        // A query may also fail for reasons of its own, and damaged history has its own answer.
        const isOfIndex = request.question === null || error instanceof SearchIndexFailedError
        const isExplained = error instanceof DamagedHistoryError || this.#closing.signal.aborted
        throw isOfIndex && !isExplained ? this.#recordFailure(error) : error
      })
    }, signal)
  }

  #recordFailure(error: Error): SearchIndexFailedError {
    const failure =
      error instanceof SearchIndexFailedError ? error : new SearchIndexFailedError(error.message)
    this.#failure = failure
    this.#dependencies.log.error({ error: failure.reason }, 'the search index failed')
    this.startIndexing()
    return failure
  }

  #recordCaughtUp(progress: WriteProgress): void {
    if (this.#failure !== null) this.#dependencies.log.info({}, 'the search index works again')
    this.#caughtUpIndex = progress.appliedIndex
    this.#burstPause.noteIndexed(progress)
    this.#failure = null
    this.#pauseMs = CATCH_UP_INTERVAL_MS
  }

  #catchUp(): Promise<void> {
    this.#catchingUp ??= this.#runCatchUp().finally(() => {
      this.#catchingUp = null
      for (const stop of this.#peerQueries.keys()) stop.abort()
    })
    // Waiting queries see a failure. If none is waiting, the next query will run into it.
    this.#catchingUp.catch(() => {})
    return this.#catchingUp
  }

  #catchUpOccupants(): Promise<void> {
    this.#occupantsReady ??= deferred()
    return Promise.race([this.#occupantsReady.promise, this.#catchUp()])
  }

  async #runCatchUp(): Promise<void> {
    for (;;) {
      const progress = this.#dependencies.progress()
      const reply = await this.#call(
        {
          question: null,
          cancelFlag: NEVER_CANCELLED,
          isSearchWaiting: this.#occupantsReady !== null,
        },
        this.#closing.signal,
      )
      this.#recordProgress(reply)
      if (reply.hasOccupants) {
        this.#occupantsReady?.resolve()
        this.#occupantsReady = null
      }
      if (reply.isCurrent) this.#recordCaughtUp(progress)
      // `isTidy`: the index has no cleanup left to do.
      if (reply.isCurrent && reply.isTidy) return
      await setImmediate()
    }
  }

  /** Catches the index up once a second, starting a second from now; less often while that fails or writes burst. */
  startIndexing(): void {
    if (this.#cancelCatchUpTimer !== null || this.#closing.signal.aborted) return
    const { clock, progress, log } = this.#dependencies
    const tick = async (): Promise<void> => {
      try {
        const now = progress()
        const isDue = !this.#burstPause.shouldWait(now) && now.appliedIndex !== this.#caughtUpIndex
        if (this.#failure !== null || isDue) await this.#catchUp()
      } catch (error) {
        this.#pauseMs = Math.min(2 * this.#pauseMs, RETRY_PAUSE_MS_MAX)
        if (!(error instanceof SearchIndexFailedError) && !this.#closing.signal.aborted)
          log.warn({ error: String(error) }, 'the search index could not be updated')
      }
      this.#cancelCatchUpTimer = null
      this.startIndexing()
    }
    this.#cancelCatchUpTimer = clock.after(this.#pauseMs, () => void tick())
  }
}
