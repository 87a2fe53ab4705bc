// The store as other modules see it, and its options.

import type { ImportTrial, Outcome, RehearsalTerms, Surprise } from '../ledger/index.js'
import type { Release } from '../lib/index.js'
import type { Clock, Log, Membership, SnapshotSource } from '../raft/index.js'
import type { Preview, PreviewQuestion } from './dry-run/preview.js'
import type { Rehearsal, RehearsalRoom } from './dry-run/rehearsals.js'
import type { Reads } from './reads/reads.js'
import type { Scans } from './scan/scans.js'
import type { SearchIndex } from './search-index/search-index-queries.js'
import type { InstallStep } from './snapshot/file-snapshots.js'
import type { DiskSpace } from './snapshot/no-room-error.js'

/** Identifies an applied request and gives its outcome. Duplicate requests are reported too. */
export type AppliedRequest = {
  /** One run of the node that submitted the request. `start` counts how often that node has started. */
  readonly session: { readonly nodeId: number; readonly start: number }
  /** The request's number within the session. */
  readonly sequence: number
  readonly outcome: Outcome
}

export type StoreOptions = {
  /** Directory of the node's state; `:memory:` for tests. */
  readonly directory: string
  /** Size of SQLite's page cache. */
  readonly cachePagesBytes: number
}

export type OpenStoreOptions = StoreOptions & {
  /** Used only if the node has applied nothing yet; after that, the stored membership wins. */
  readonly initialMembership: Membership
  /** Initial content for `:memory:`, from another store's `serialize`. */
  readonly image?: Uint8Array
  /** Time between two checkpoints; default 1,000 ms. */
  readonly checkpointMs?: number
  /** The write-ahead log is restarted above this size; default 128 MiB. */
  readonly walBytesMax?: number
  /** Scan timeout; default 600,000 ms. */
  readonly scanMsMax?: number
}

export type StoreDependencies = {
  readonly log: Log
  /** Defaults to the system clock. */
  readonly clock?: Clock
  /** Called once, at the first failure, whoever met it. From then on every use of the store throws. */
  readonly onFailure?: (error: Error) => void
  /** Called for each command that met a bug in a rule, even if it worked at the second try. */
  readonly onRuleFailure?: () => void
  /** Reports free disk space; defaults to asking the operating system. */
  readonly room?: DiskSpace
  /** Called before each disk operation of a snapshot install, so tests can simulate a crash there. */
  readonly onInstallStep?: (step: InstallStep) => void
}

/** The store's public interface. The Store class also implements raft's StateMachine. */
export interface StoreView {
  readonly reads: Reads
  /** Long reads, streamed from a worker thread. */
  readonly scans: Scans
  /** The search index. */
  readonly searchIndex: SearchIndex
  /** Why the search index failed, until it has been built again; otherwise null. */
  searchIndexFailure(): string | null
  /** Unused space inside the state's file. */
  freeBytes(): number
  /** After a disk failure every read throws. The node is then stopping, and reports the cause itself. */
  hasFailed(): boolean
  /** A rule threw, and the ledger's memory is being loaded again. Until then `reads` may show a part of its work. */
  readonly isLoading: boolean
  /** Index of the last applied entry. */
  appliedIndex(): number
  /** The cluster's time as of the last applied entry, ms since 1970. */
  appliedTimeMs(): number
  /**
   * The node's latest applied session (run): its start count, and the lowest sequence number that it may still be
   * awaiting.
   */
  session(nodeId: number): { readonly start: number; readonly awaitedFrom: number } | null
  /** The listener gets each applied batch's outcomes, in log order. Returns an unsubscribe function. */
  onApplied(listener: (requests: readonly AppliedRequest[]) => void): () => void
  /**
   * Snapshots the state at `leastIndex` or later, without blocking writes. The copy is kept until released.
   * @throws NoRoomError or an I/O error; the state itself is unaffected
   */
  take(leastIndex: number): Promise<SnapshotSource>
  /**
   * Like `take`, but makes a new copy of the current state, with the schema of an older release.
   * @throws NoRoomError, or a readable error if the conversion fails or would lose data
   */
  takeConverted(release: Release): Promise<SnapshotSource>
  /**
   * Copies the state as it is now, for the steps of an import to be tried on. The caller closes the result.
   * @throws NoRoomError, the signal's reason, or an I/O error; the state itself is unaffected
   */
  rehearse(terms: RehearsalTerms, room: RehearsalRoom, signal: AbortSignal): Promise<Rehearsal>
  /**
   * Runs a command's rule on the main thread, and rolls it back. Not while `isLoading`.
   * @returns null if the command needs `previewOnCopy` @throws the signal's reason, or what a bug in the rule causes
   */
  tryPreview(question: PreviewQuestion, signal: AbortSignal): Promise<Preview | null>
  /** The same for an import. @returns the surprises of each part, and then the warnings; null if it needs `rehearse` */
  tryImport(trial: ImportTrial, signal: AbortSignal): Promise<Surprise[][] | null>
  /**
   * Runs a command's rule in another thread, on a copy of the state. It takes a scan slot meanwhile.
   * @throws NoRoomError, ScanError, the signal's reason, or an I/O error; the state itself is unaffected
   */
  previewOnCopy(question: PreviewQuestion, signal: AbortSignal): Promise<Preview>
}
