// Requests to the search index and its replies, with or without a worker thread.
import type { Allocation } from '../../ledger/index.js'
import type { ChangeRow, Occupant } from '../reads/reads.js'
import type { CandidateQuery, Candidates, ListingPage, ListingQuery } from './listing-queries.js'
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
  SearchIndexResult,
  VrfsQuery,
} from './search-index-queries.js'

/** Asks for the number of allocations and releases per day. */
export type DayQuery = {
  readonly networkId: number | null
  /** Days since 1970-01-01, as is `toDay`. */
  readonly fromDay: number
  readonly toDay: number
}

export type SearchIndexQuery =
  | { readonly type: 'actions'; readonly query: ActionQuery }
  | { readonly type: 'addresses'; readonly query: AddressQuery }
  | { readonly type: 'candidates'; readonly query: CandidateQuery }
  | { readonly type: 'changes'; readonly query: ChangeQuery }
  | { readonly type: 'days'; readonly query: DayQuery }
  /** A search outside the default VRF. */
  | { readonly type: 'elsewhere'; readonly query: OtherVrfQuery }
  | { readonly type: 'hosts'; readonly query: HostQuery }
  | { readonly type: 'listing'; readonly query: ListingQuery }
  | { readonly type: 'periods'; readonly query: PeriodQuery }
  | { readonly type: 'regionDays'; readonly query: RegionDayQuery }
  | { readonly type: 'vrfs'; readonly query: VrfsQuery }

/** Whether the question needs only the occupants, and so does not wait for the index of history. */
export function isSearch({ type, query }: SearchIndexQuery): boolean {
  if (type === 'periods') return query.isForSearch
  return !['actions', 'changes', 'days', 'regionDays', 'vrfs'].includes(type)
}

export type Answers = {
  actions: ActionSamples
  addresses: SearchIndexResult<Occupant>
  candidates: Candidates
  changes: SearchIndexResult<ChangeRow>
  days: readonly DayCount[]
  elsewhere: readonly Occupant[]
  hosts: SearchIndexResult<Allocation>
  listing: ListingPage
  periods: readonly HostPeriod[]
  regionDays: readonly RegionDay[]
  vrfs: readonly number[]
}

export type Reply = {
  /** null if the index has not caught up yet, or if there was no question. */
  readonly answer: Answers[keyof Answers] | null
  /** Whether the occupants have caught up with the state. */
  readonly hasOccupants: boolean
  /** Whether history has too. */
  readonly isCurrent: boolean
  /** Whether the index has no cleanup left to do. */
  readonly isTidy: boolean
  /** Progress in building the index. */
  readonly percent: number
}

/** With a null `question`, the search index only indexes for one time slice. Set `cancelFlag[0]` to 1 to cancel. */
export type SearchIndexRequest = {
  readonly question: SearchIndexQuery | null
  readonly cancelFlag: Int32Array
  /** If so, the slice is spent on the occupants alone. */
  readonly isSearchWaiting: boolean
}

/** Access to the index, on a worker or on this thread. */
export interface SearchIndexPort {
  /** The caller must first commit the state's open transaction. */
  call(request: SearchIndexRequest): Promise<Reply>
  /** Resolves once the search index no longer uses the state's database. */
  close(): Promise<void>
}

export type SearchIndexPaths = {
  /** The state's database. */
  readonly statePath: string
  readonly searchIndexPath: string
}

/** Messages to and from the worker thread. The number `call` pairs a reply with its request. */
export type ToSearchIndex =
  | { readonly type: 'call'; readonly call: number; readonly request: SearchIndexRequest }
  | { readonly type: 'stop' }
export type FromSearchIndex =
  | { readonly call: number; readonly reply: Reply }
  | { readonly call: number; readonly error: Error }
  /** The message of a DamagedHistoryError, whose class would be lost between threads. */
  | { readonly call: number; readonly damage: string }
  /** Likewise the reason of a SearchIndexFailedError. */
  | { readonly call: number; readonly failure: string }
