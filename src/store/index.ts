// The replicated state in SQLite, and its read APIs.

export { rangeOfOccupant } from '../ledger/index.js'
export { checkStateInProcess } from './check/check-in-process.js'
export type { CheckOptions, CheckReport } from './check/check-state.js'
export { checkState, checkStateFile } from './check/check-state.js'
export type { CheckArea, CheckFinding } from './check/findings.js'
export { readMisplacedNotes } from './check/misplaced-notes.js'
export { decodeRequest, encodeRequest, versionOfOwnRequest } from './codec/request-codec.js'
export {
  assertRoomToConvert,
  convertState,
  inspectSchema,
  removeDerivedFiles,
} from './convert-to-older-schema.js'
export { removeDatabase, searchIndexFile, syncPath } from './directory-layout.js'
export type { Preview, PreviewQuestion } from './dry-run/preview.js'
export type { Rehearsal } from './dry-run/rehearsals.js'
export { SCHEMA_VERSION } from './migrations/index.js'
export { loadDriver } from './open.js'
export { migrateStateFile } from './open-state.js'
export type { NotificationFilter, PersonalReads } from './reads/personal-view.js'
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
} from './reads/reads.js'
export type { SourceCounts, SourceEntryPage, SourceReads } from './reads/source-reads.js'
export { cidrsOverlapping } from './reads/visible-cidrs.js'
export type { WebhookReads } from './reads/webhook-view.js'
export { type LongRule, readLongRules } from './restore/long-rules.js'
export type { NewClusterOptions, OfflineState } from './restore/new-cluster-state.js'
export {
  installAsCurrentState,
  REVISIONS_SKIPPED,
  readOfflineState,
  readStateFile,
  resetStateForNewCluster,
} from './restore/new-cluster-state.js'
export { originFindings } from './restore/origin-findings.js'
export type { SealedKind, SealedValue } from './restore/sealed-values.js'
export {
  readSealedValues,
  replaceSealedValues,
} from './restore/sealed-values.js'
export { readStateUsage } from './restore/state-usage.js'
export { ScanError } from './scan/scan-slots.js'
export type { CountedSlice, Scans } from './scan/scans.js'
export { SearchIndexBusyError, SearchIndexFailedError } from './search-index/errors.js'
export {
  lostFieldKey,
  lostLabelKey,
  lostOwnerKey,
  lostTagKey,
} from './search-index/indexing/loss-table.js'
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
} from './search-index/listing-queries.js'
export type { SearchIndexQuery } from './search-index/messages.js'
export { occupantMatcher, splitSearchWords } from './search-index/occupant-words.js'
export { beginningSpans, beginningTest } from './search-index/queries/partial-addresses.js'
export type {
  ActionQuery,
  ActionSample,
  ActionSamples,
  AddressOrder,
  AddressQuery,
  ChangeQuery,
  ChangeSubjectName,
  DayCount,
  HostOrder,
  HostPeriod,
  HostQuery,
  OtherVrfQuery,
  RegionDay,
  RegionDayQuery,
  SampledChange,
  SearchField,
  SearchIndex,
  SearchIndexResult,
  SearchIndexScope,
} from './search-index/search-index-queries.js'
export { addressOrders, periodEnds } from './search-index/search-index-queries.js'
export type {
  IndexPart,
  PeerQueryOptions,
  SearchIndexAnswer,
  SearchIndexPeers,
  SharedIndex,
} from './search-index/shared-index.js'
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
