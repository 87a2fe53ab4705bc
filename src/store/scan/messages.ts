// Messages between the main thread and the state worker, which runs scans (long reads), hashes and checkpoints.
import type { StateSlice } from '../../lib/index.js'
import type { ScanPage, ScanSource } from './scan-source.js'
import type { StateHash } from './state-hash.js'

export type WorkerOptions = { readonly databasePath: string; readonly cacheBytes: number }

/** `scan` is a caller-assigned id for a scan or hash. */
export type WorkerRequest =
  | { readonly type: 'open'; readonly scan: number; readonly source: ScanSource }
  | { readonly type: 'next'; readonly scan: number }
  | { readonly type: 'close'; readonly scan: number }
  | { readonly type: 'hash'; readonly scan: number; readonly slice?: StateSlice | undefined }
  /** The write-ahead log is always synced, but copied only if at least `pagesMin` of its pages wait for that. */
  | { readonly type: 'checkpoint'; readonly pagesMin: number }
  | ({ readonly type: 'reset' } & WalReset)
  /** Does nothing. The reply shows that the worker has opened the file. */
  | { readonly type: 'connect' }
  | { readonly type: 'stop' }

export type CheckpointReport = {
  /** Applied index that is known to survive a power cut. */
  readonly durableIndex: number
  /** Pages in the write-ahead log since it was last reset, and how many of them are in the database file. */
  readonly walPages: number
  readonly movedPages: number
}

export type WalReset = {
  /** A larger file is cut to this size. Writing into an existing file is cheaper than growing it again. */
  readonly keptBytes: number
}

/** The reply type for each request. */
export type WorkerAnswers = {
  /** The total row count, for lists that report one up front. */
  open: number | null
  next: ScanPage
  close: null
  hash: StateHash
  checkpoint: CheckpointReport
  /** Whether the write-ahead log was restarted. */
  reset: boolean
  connect: null
  stop: null
}

/** `call` is an id that matches a reply to its request. */
export type ToWorker = { readonly call: number; readonly request: WorkerRequest }
export type FromWorker =
  | { readonly call: number; readonly answer: WorkerAnswers[keyof WorkerAnswers] }
  | { readonly call: number; readonly error: Error }
