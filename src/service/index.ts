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
  type CountedSlice,
  FinderBusyError,
  FinderFailedError,
  type FinderResult,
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
  SCHEMA_VERSION,
  ScanError,
  type SearchField,
  type Surroundings,
  splitSearchWords,
  systemDiskSpace,
} from '../store/index.js'
export {
  type Access,
  AS_IT_IS,
  type Caller,
  type Client,
  type Consistency,
  LINEARIZABLE,
} from './access.js'
export {
  allocationAt,
  freeRangesOf,
  isConflict,
  occupantPages,
} from './addresses.js'
export { allPages } from './all-pages.js'
export {
  allocationsAfter,
  type FilterTerm,
  findCandidates,
  readCandidates,
  type TermGroups,
  tagCountsIn,
} from './candidates.js'
export { startPosition, WHOLE_REVISION } from './changes/position.js'
export { changeSeenBy, isForEveryone } from './changes/readers.js'
export type { WatchEnd, WatchSink } from './changes/watcher.js'
export { resolvePairs } from './copy/places.js'
export { planCopy, requireTargetsStillEmpty } from './copy/plan-copy.js'
export {
  type DecisionQuestion,
  type DhcpDecision,
  type DhcpDesk,
  type GatheredDecisions,
  gatherDecisions,
  matcherOf,
  NO_MAC,
  plainHostname,
} from './dhcp-decisions.js'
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
} from './dhcp-explanation.js'
export {
  answeringIdAt,
  isScopeServed,
  notServedCodes,
  type Serving,
  servingOf,
} from './dhcp-serving.js'
export { ADDRESS_LIST_ENTRIES_MAX, readAddressList } from './exports/address-list.js'
export { scanExportEntries } from './exports/entries.js'
export { labelHistoryOf, type NameHistory, tagHistoryOf } from './exports/former-tags.js'
export { networksOverlapping } from './exports/narrowing.js'
export type { ExportFilter, ExportSelection } from './exports/selection.js'
export { factNames } from './fact-names.js'
export {
  countDataPoints,
  FORECAST_DAYS,
  type Forecast,
  forecastOf,
  forecastOfNetwork,
  POINTS_MIN,
} from './forecast.js'
export { gatewayHostOf, gatewayNameSteps, namingStep } from './gateway-names.js'
export { asNamesake, fullNameOf, HostNameRule, isLease, type Namesake } from './hosts/host-names.js'
export { namesakeReadings } from './hosts/namesake-reading.js'
export { freeKept } from './imports/free-kept.js'
export { cancelMovedCloudReservations } from './imports/moved-reservations.js'
export { readNameAddresses } from './imports/name-addresses.js'
export { rehearseUndo } from './imports/rehearse-undo.js'
export type { ListedLoss } from './imports/row-losses.js'
export {
  type ImportMetadata,
  planImport,
  planOfEarlierTry,
  type StoredPlan,
  type Uploader,
} from './imports/store-plan.js'
export { itemsOfList, lengthOfList } from './imports/stored-list.js'
export { StoredLosses } from './imports/stored-losses.js'
export {
  hasAllLabels,
  inheritedValues,
  type Labelled,
  listingWithLabels,
  withInheritedTags,
} from './labels.js'
export { LEFT_OUT_SHOWN_MAX, leftOutRecordsOf } from './left-out-records.js'
export { correctAddresses, votingField } from './members/addition.js'
export { type Attention, attentionCodes, attentionSeverities } from './members/attention.js'
export { memberChangeBlockedReason, NO_THIRD_NODE } from './members/blockers.js'
export {
  awaitRemoval,
  awaitVoting,
  requireLiveQuorum,
  requirePromotable,
  requireRemainingVoter,
  transferLeadership,
} from './members/checks.js'
export { type ConnectionError, connectionErrorOf } from './members/connection-error.js'
export { examineCluster, tryLeaderView } from './members/examine.js'
export {
  type Health,
  healthOf,
  type MemberReport,
} from './members/health.js'
export { invitesVoter, prepareInvitations } from './members/invitations.js'
export { admit, type Welcome } from './members/joining.js'
export type { Link as NodeLink } from './members/links.js'
export { nonVoterIdsOf } from './members/non-voters.js'
export type { SecretChange } from './members/secret-change.js'
export { secretChangeOf, secretNames, secretSteps } from './members/secret-change.js'
export type { Upgrade } from './members/upgrade.js'
export { describeHold, upgradeOf, warnOfLastHold } from './members/upgrade.js'
export {
  beginOidcSignIn,
  finishOidcSignIn,
  OIDC_FLOW_SECONDS,
  oidcLabel,
  openOidcFlow,
} from './oidc-sign-in.js'
export { defaultServiceOptions, type ServiceOptions } from './options.js'
export {
  areOneDevice,
  newNameBudget,
  otherAddressOf,
  otherFamilyNamesakesOf,
  otherFamilyNetworksOf,
} from './other-family.js'
export { isOwnOf, requireManage } from './own-things.js'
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
export { refusedSignIn } from './provider-sign-in.js'
export { rateLimitAddress } from './rate-limit-address.js'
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
  matchesRecord,
  matchesTerms,
  type Searchable,
  searchableNetwork,
  searchableRange,
} from './search-matcher.js'
export {
  indexTerms,
  onlyWord,
  type SearchTerms,
  type SearchWord,
  searchTerms,
} from './search-terms.js'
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
  callerOfToken,
  checkPassword,
  issueToken,
  signIn,
  type TokenFault,
  usesStoredPassword,
} from './sign-in.js'
export { poolsOfSite } from './site-pools.js'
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
export { sortInSlices } from './sort-in-slices.js'
export { dependsOnProvider } from './stored-password.js'
export { type DhcpReads, supposedReads } from './take-over/supposed-reads.js'
export { previewTakeOver, withoutTheirRanges } from './take-over/take-over.js'
export { type TakenWire, wiresToTakeOver } from './take-over/wires.js'
export { networksOf, TimeSlicer, upToLimit, visitInSlices } from './time-slicer.js'
export { undoRevision } from './undo/undo.js'
export { canRestoreDeletions, readUndoOffers } from './undo/undo-offers.js'
export type { View } from './view.js'
export { historyStartMs, type PastOccupant, type Tenure, whoHad } from './who-had.js'
export { keyWithSecret, newKeySecret, otherZonesOfKey, standingOfKey } from './zone-keys.js'
export { cidrOfWord, listZones } from './zone-list.js'
export { type PublishedName, readPublishedNames, readSortedNames } from './zone-names.js'
export {
  requireZone,
  zoneNetworksSeenBy,
  zoneSeenBy,
  zonesSeenBy,
} from './zones.js'
