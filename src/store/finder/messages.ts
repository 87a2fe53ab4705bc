// Requests to the search index and its replies, with or without a worker thread.
import type { Allocation } from '../../ledger/index.js'
import type {
  AddressQuery,
  ChangeQuery,
  ChangeRow,
  DayCount,
  Found,
  HostQuery,
  Occupant,
  OtherVrfQuery,
  RegionDay,
  RegionDayQuery,
} from '../reads.js'

export type DayQuery = {
  readonly networkId: number | null
  readonly fromDay: number
  readonly toDay: number
}

export type FinderQuery =
  | { readonly type: 'addresses'; readonly query: AddressQuery }
  | { readonly type: 'changes'; readonly query: ChangeQuery }
  | { readonly type: 'days'; readonly query: DayQuery }
  /** A search outside the default VRF. */
  | { readonly type: 'elsewhere'; readonly query: OtherVrfQuery }
  | { readonly type: 'hosts'; readonly query: HostQuery }
  | { readonly type: 'regionDays'; readonly query: RegionDayQuery }

export type Answers = {
  addresses: Found<Occupant>
  changes: Found<ChangeRow>
  days: readonly DayCount[]
  elsewhere: readonly Occupant[]
  hosts: Found<Allocation>
  regionDays: readonly RegionDay[]
}

/** `answer` is null if the index has not caught up yet. `isTidy` means no cleanup remains. */
export type Reply = {
  readonly answer: Answers[keyof Answers] | null
  readonly isCurrent: boolean
  readonly isTidy: boolean
  readonly percent: number
}

/** A null `question` only updates the index for one time slice. `cancelFlag[0]` is set to 1 to cancel the query. */
export type FinderRequest = {
  readonly question: FinderQuery | null
  readonly cancelFlag: Int32Array
}

/** Access to the index, on a worker or on this thread. */
export interface FinderPort {
  /** The caller must first commit the state's open transaction. */
  call(request: FinderRequest): Promise<Reply>
  /** Resolves once the state is no longer in use. */
  close(): Promise<void>
}

export type FinderPaths = {
  /** The state's database. */
  readonly statePath: string
  readonly finderPath: string
}

export type ToFinder =
  | { readonly type: 'call'; readonly call: number; readonly request: FinderRequest }
  | { readonly type: 'stop' }
export type FromFinder =
  | { readonly call: number; readonly reply: Reply }
  | { readonly call: number; readonly error: Error }
