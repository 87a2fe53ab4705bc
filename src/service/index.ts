// The application under every protocol. It also passes on the types and errors of the rooms below it that a protocol
// meets, as a protocol may not import those rooms.
export {
  API_TOKEN_PREFIX,
  findPasswordProblem,
  type IssuedToken,
  type OfficeFunction,
  officePermissions,
  passwordProblemMessages,
  permits,
  type RandomBytes,
  sha256,
  TooBusyError,
} from '../auth/index.js'
export {
  GatewayError,
  type LeaderView,
  type NodeFacts,
} from '../gateway/index.js'
export {
  type AddressOrder,
  type AlertReads,
  addressOrders,
  assertDiskSpace,
  beginningSpans,
  type ChangePosition,
  type ChangeQuery,
  type ChangeRow,
  type ChangeSubjectName,
  type CountedSlice,
  type HostPeriod,
  type HostQuery,
  type ListingOrder,
  type ListingPlace,
  type ListingQuery,
  type ListingState,
  listingOrders,
  listingStates,
  type NetworkCounts,
  NoRoomError,
  type Occupant,
  type OffsetPage,
  type OtherVrfQuery,
  occupantMatcher,
  type PageRequest,
  periodEnds,
  type Reads,
  type RegionDay,
  type ReservationFilter,
  rangeOfOccupant,
  type SampledChange,
  SCHEMA_VERSION,
  ScanError,
  type SearchField,
  SearchIndexBusyError,
  SearchIndexFailedError,
  type SearchIndexResult,
  type Surroundings,
  splitSearchWords,
  systemDiskSpace,
} from '../store/index.js'
export {
  beginOidcSignIn,
  finishOidcSignIn,
  identityToLink,
  OIDC_FLOW_SECONDS,
  oidcLabel,
  openOidcFlow,
} from './access/oidc-sign-in.js'
export { isOwnImport, isOwnOf, requireManage } from './access/ownership.js'
export { refusedSignIn } from './access/provider-sign-in.js'
export { rateLimitAddress } from './access/rate-limit-address.js'
export {
  requireSeenSource,
  type SeenSource,
  type SourceEntry,
  seenEntryPage,
  seenSourcePage,
  sourceAsSeen,
  sourceEntryTypes,
} from './access/seen-sources.js'
export {
  callerOfToken,
  checkPassword,
  issueToken,
  signIn,
  type TokenFault,
  usesStoredPassword,
} from './access/sign-in.js'
export { dependsOnProvider } from './access/stored-password.js'
export type {
  Access,
  Caller,
  Client,
} from './access.js'
export {
  allocationAt,
  freeRangesOf,
  isConflict,
  occupantPages,
} from './addresses/addresses.js'
export { factNames } from './addresses/fact-names.js'
export { gatewayHostOf, gatewayNameSteps, namingStep } from './addresses/gateway-names.js'
export { hostNameRuleFor } from './addresses/hosts/host-name-rule.js'
export { namesakeReadings } from './addresses/hosts/namesake-reading.js'
export {
  areOneDevice,
  newNameBudget,
  otherAddressOf,
  otherFamilyNamesakesOf,
  otherFamilyNetworksOf,
} from './addresses/other-family.js'
export { allPages } from './all-pages.js'
export { approximateBytes } from './approximate-bytes.js'
export { correctAddresses } from './cluster/addition.js'
export { type Attention, attentionCodes, attentionSeverities } from './cluster/attention.js'
export { memberChangeBlockedReason, NO_THIRD_NODE } from './cluster/blockers.js'
export {
  awaitRemoval,
  awaitVoting,
  requireLiveQuorum,
  requirePromotable,
  requireRemainingVoter,
  transferLeadership,
} from './cluster/checks.js'
export { type ConnectionError, connectionErrorOf } from './cluster/connection-error.js'
export { examineCluster, tryLeaderView } from './cluster/examine.js'
export {
  type Health,
  healthOf,
  type MemberReport,
} from './cluster/health.js'
export { invitesVoter, prepareInvitations } from './cluster/invitations.js'
export { admit, type Welcome } from './cluster/joining.js'
export type { Link as NodeLink } from './cluster/links.js'
export { nonVoterIdsOf } from './cluster/non-voters.js'
export type { SecretChange } from './cluster/secret-change.js'
export { secretChangeOf, secretNames, secretSteps } from './cluster/secret-change.js'
export type { Upgrade } from './cluster/upgrade.js'
export { describeHold, requireRemainingHold, upgradeOf, warnOfLastHold } from './cluster/upgrade.js'
export { type Consistency, LINEARIZABLE, LOCAL_READ } from './consistency.js'
export {
  type DecisionQuestion,
  type DhcpDecision,
  type DhcpDesk,
  type GatheredDecisions,
  gatherDecisions,
  matcherOf,
  NO_MAC,
  plainHostname,
} from './dhcp/dhcp-decisions.js'
export {
  answeringAt,
  answeringNetwork,
  type DhcpExplanation,
  type ExplainedOffer,
  type ExplainedOption,
  type ExplainedReply,
  explainClient,
  type SettingSource,
  type Sourced,
  type SupposedClient,
  type SupposedState,
  settingSources,
  supposedWires,
  type UnsentOption,
  unsentReasons,
} from './dhcp/dhcp-explanation.js'
export {
  answeringIdAt,
  isScopeServed,
  notServedCodes,
  type Serving,
  servingOf,
} from './dhcp/dhcp-serving.js'
export { type DhcpReads, supposedReads } from './dhcp/take-over/supposed-reads.js'
export { previewTakeOver, withoutTheirRanges } from './dhcp/take-over/take-over.js'
export { type TakenWire, wiresToTakeOver } from './dhcp/take-over/wires.js'
export { publisherOf, recordOf } from './dns/history-records.js'
export { LEFT_OUT_SHOWN_MAX, leftOutRecordsOf } from './dns/left-out-records.js'
export { NameRecords } from './dns/name-records.js'
export { POSITION_PATTERN, readRecordSetChanges } from './dns/record-set-changes.js'
export {
  NAMESAKES_READ_MAX,
  type NameSets,
  PAGE_START_PATTERN,
  RECORD_SET_TYPES,
  readRecordSetPage,
} from './dns/record-sets.js'
export { keyWithSecret, newKeySecret, otherZonesOfKey, standingOfKey } from './dns/zone-keys.js'
export { cidrOfWord, indexAfterZone, listZones } from './dns/zone-list.js'
export { type PublishedName, readPublishedNames, readSortedNames } from './dns/zone-names.js'
export {
  requireZone,
  zoneNetworksSeenBy,
  zoneSeenBy,
  zonesSeenBy,
} from './dns/zones.js'
export { dryRun, dryRunOfDeletion, dryRunOfNetworks } from './dry-run.js'
export { ADDRESS_LIST_ENTRIES_MAX, readAddressList } from './exports/address-list.js'
export { scanExportEntries } from './exports/entries.js'
export {
  type AskingList,
  hadEntries,
  isKnownFieldValue,
  isKnownOwner,
  labelHistoryOf,
  type NameHistory,
  tagHistoryOf,
  wasLabelLost,
} from './exports/former-tags.js'
export { networksOverlapping } from './exports/narrowing.js'
export { findOtherVrf } from './exports/other-vrfs.js'
export type { ExportFilter, ExportSelection } from './exports/selection.js'
export {
  type Action,
  type ActionChange,
  type ActionImport,
  containsNetwork,
  inRevision,
  readActions,
  readRevisions,
  restoresNetwork,
} from './history/changes/actions.js'
export { startPosition, WHOLE_REVISION } from './history/changes/position.js'
export { changeSeenBy, isForEveryone } from './history/changes/readers.js'
export { ANY_CHANGE } from './history/changes/search-changes.js'
export type { WatchEnd, WatchSink } from './history/changes/watcher.js'
export { type Conflict, planActionUndo } from './history/undo/action/action-plan.js'
export { partsOf } from './history/undo/action/commands.js'
export { totalOf, type UndoCounts } from './history/undo/action/counts.js'
export {
  countImportUndo,
  importOfAction,
  stayingRowsOf,
} from './history/undo/action/import-action.js'
export { UNDO_CHANGES_MAX } from './history/undo/action/read-action.js'
export { type UndoReport, undoAction } from './history/undo/action/undo-action.js'
export { isChangedSince, undoRevision } from './history/undo/undo.js'
export { type ActionSample, readActionOffers, readUndoOffers } from './history/undo/undo-offers.js'
export { historyStartMs, type PastOccupant, type Tenure, whoHad } from './history/who-had.js'
export { freeKept } from './imports/free-kept.js'
export { cancelMovedCloudReservations } from './imports/moved-reservations.js'
export { readNameAddresses } from './imports/name-addresses.js'
export { rehearseUndo } from './imports/rehearse-undo.js'
export type { ListedLoss } from './imports/row-losses.js'
export {
  notableRows,
  planSourceRun,
  type RunKeys,
  type RunRequest,
  sourceToRun,
  type UnstoredRun,
} from './imports/source-run.js'
export {
  type ImportMetadata,
  planImport,
  planOfEarlierTry,
  type StoredPlan,
  type Uploader,
} from './imports/store-plan.js'
export { itemsOfList, lengthOfList } from './imports/stored-list.js'
export { StoredLosses } from './imports/stored-losses.js'
export type { MemoryBudget, MemoryReservation } from './memory-budget.js'
export { resolvePairs } from './networks/copy/places.js'
export { planCopy, requireTargetsStillEmpty } from './networks/copy/plan-copy.js'
export {
  countDataPoints,
  FORECAST_DAYS,
  type Forecast,
  forecastOf,
  forecastOfNetwork,
  POINTS_MIN,
} from './networks/forecast.js'
export { GroupSummaries, hasGroups } from './networks/group-summaries.js'
export { inTreeOrder } from './networks/tree-order.js'
export { defaultServiceOptions, type ServiceOptions } from './options.js'
export { type IsOutdated, planAndRetry } from './plan-and-retry.js'
export type {
  Admission,
  ClusterFacts,
  IdentityTools,
  MemberAddress,
  RaftStatusView,
  RaftView,
  SecretFacts,
  ServiceClock,
} from './ports.js'
export { NOBODY, type Reading, ReadQueue } from './read-queue.js'
export {
  expectResult,
  Refused,
  type ResultOf,
  replayedFrom,
  resultOf,
  type ServiceRefusal,
  ServiceRefused,
} from './refusals.js'
export { requireVersion } from './require-version.js'
export {
  allocationsAfter,
  candidateBatches,
  type FilterTerm,
  findCandidates,
  readCandidates,
  type TermGroups,
  tagCountsIn,
} from './search/candidates.js'
export {
  labelTextsOf,
  networksForTerms,
  networksWithWords,
  prepareNetworkTexts,
} from './search/network-texts.js'
export {
  matchesRecord,
  matchesTerms,
  type Searchable,
  searchableNetwork,
  searchableRange,
} from './search/search-matcher.js'
export {
  indexTerms,
  onlyWord,
  type SearchTerms,
  type SearchWord,
  searchTerms,
  typedPrefix,
} from './search/search-terms.js'
export { Service } from './service.js'
export {
  actionsFor,
  commandOfAction,
  type SightingAction,
  sightingActions,
} from './sightings/actions.js'
export {
  type Finding,
  readFindings,
  type ScanSummary,
  summarizeScans,
} from './sightings/findings.js'
export { reportSightings } from './sightings/report.js'
export {
  hasAllLabels,
  inheritedValues,
  type Labelled,
  listingWithLabels,
  withInheritedTags,
} from './sites/labels.js'
export {
  readSiteOverview,
  type SiteNetwork,
  type SiteOverview,
  SiteTotals,
  type SiteVlan,
} from './sites/overview.js'
export { type PlannedRename, planSiteRename } from './sites/rename.js'
export { planSiteRenameUndo, siteRenameAt } from './sites/rename-history.js'
export { type RenameSummary, readRenameSummary, summaryOfPlan } from './sites/rename-summary.js'
export { poolsOfSite } from './sites/site-pools.js'
export { siteRootsOf } from './sites/site-roots.js'
export { sortInSlices } from './sort-in-slices.js'
export {
  type NetworkCandidates,
  networksIn,
  networksOf,
  TimeSlicer,
  upToLimit,
  visitInSlices,
} from './time-slicer.js'
export type { View } from './view.js'
export { prepareTagUses } from './visibility/tag-uses.js'
