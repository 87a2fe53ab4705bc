// The replicated state in SQLite, and its read APIs.

export { rangeOfOccupant } from '../ledger/index.js'
export { checkStateInProcess } from './check/check-in-process.js'
export { checkStateInThread } from './check/check-in-thread.js'
export type { CheckOptions, CheckReport } from './check/check-state.js'
export { checkState, checkStateFile } from './check/check-state.js'
export type { CheckArea, CheckFinding } from './check/findings.js'
export { readMisplacedNotes } from './check/misplaced-notes.js'
export { decodeRequest, encodeRequest, predecodeRequest } from './codec/request-codec.js'
export { finderFile, removeDatabase, syncPath } from './directory-layout.js'
export { lostLabelKey, lostTagKey } from './finder/loss-table.js'
export type { FinderQuery } from './finder/messages.js'
export { occupantMatcher, splitSearchWords } from './finder/occupant-words.js'
export { beginningSpans, beginningTest } from './finder/partial-addresses.js'
export type {
  FinderAnswer,
  FinderPeers,
  IndexPart,
  PeerQueryOptions,
  SharedIndex,
} from './finder/shared-index.js'
export { FinderBusyError } from './finder-busy-error.js'
export { FinderFailedError } from './finder-failed-error.js'
export type {
  AddressOrder,
  AddressQuery,
  ChangeQuery,
  DayCount,
  Finder,
  FinderResult,
  FinderScope,
  HostOrder,
  HostPeriod,
  HostQuery,
  OtherVrfQuery,
  RegionDay,
  RegionDayQuery,
  SearchField,
} from './finder-queries.js'
export { addressOrders, periodEnds } from './finder-queries.js'
export {
  type CandidateQuery,
  type Candidates,
  type IndexTerm,
  type ListedLabel,
  type ListingOrder,
  type ListingPage,
  type ListingPlace,
  type ListingQuery,
  type ListingState,
  listingOrders,
  listingStates,
} from './listing-queries.js'
export { SCHEMA_VERSION } from './migrations/index.js'
export {
  assertRoomToConvert,
  convertState,
  inspectSchema,
  removeDerivedFiles,
} from './older-state.js'
export { loadDriver } from './open.js'
export { migrateStateFile } from './open-state.js'
export type { NotificationFilter, PersonalReads } from './personal-view.js'
export type {
  AddressReads,
  AlertReads,
  AllocationFilter,
  ChangePosition,
  ChangeRow,
  HistoryReads,
  JobReads,
  NetworkCounts,
  NetworkReads,
  NumberReads,
  Occupant,
  OffsetPage,
  PageRequest,
  PageWithTotal,
  PlanReads,
  PoolReads,
  Reads,
  RegionReads,
  ReservationFilter,
  RetentionStats,
  Surroundings,
} from './reads.js'
export { type LongRule, readLongRules } from './refound/long-rules.js'
export type { NewClusterOptions, OfflineState } from './refound/refound-state.js'
export {
  installAsCurrentState,
  REVISIONS_SKIPPED,
  readOfflineState,
  readStateFile,
  resetStateForNewCluster,
} from './refound/refound-state.js'
export type { SealedKind, SealedValue } from './refound/sealed-values.js'
export {
  inspectSealedValues,
  readSealedValues,
  replaceSealedValues,
} from './refound/sealed-values.js'
export { readStateUsage } from './refound/state-usage.js'
export type { Rehearsal } from './rehearsal/rehearsals.js'
export { ScanError } from './scan/scan-slots.js'
export type { CountedSlice, Scans } from './scan/scans.js'
export { assertDiskSpace, NoRoomError, systemDiskSpace } from './snapshot/no-room-error.js'
export { Store } from './store.js'
export type {
  AppliedRequest,
  OpenStoreOptions,
  StoreDependencies,
  StoreOptions,
  StoreView,
} from './types.js'
export { assertRoomToRewrite, readFileSpace, rewriteFile } from './vacuum/rewrite-file.js'
export { cidrsOverlapping } from './visible-cidrs.js'
export type { WebhookReads } from './webhook-view.js'
