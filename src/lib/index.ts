// Small helpers shared by at least two modules.
export {
  type ActionTitle,
  type TitleFields,
  type TitleKind,
  type TitleVerb,
  titleCodes,
  titleKinds,
  titleText,
  titleVerbs,
} from './action-titles.js'
export { Activities, activities, type LongestActivity } from './activities.js'
export { parseAsdot } from './asdot.js'
export { AssertionError, assert, unreachable } from './assert.js'
export { CapExceeded, CappedProcess, type Caps, PIECE_BYTES } from './capped-process.js'
export { BACKUP_KEY_FILE, type BackupKeyFile } from './cluster/backup-key.js'
export {
  decodeJoinToken,
  encodeJoinToken,
  JOIN_SECRET_BYTES,
  type JoinToken,
} from './cluster/join-token.js'
export { lastHoldWarning, mayHaveLastHold } from './cluster/last-upgrade-hold.js'
export { MEMBERS_FILE, memberUrl, votersFirst } from './cluster/member-url.js'
export { nodeList } from './cluster/node-list.js'
export { NODE_REQUEST_HEADER } from './cluster/node-request.js'
export {
  canStore,
  hasCaughtUp,
  keepsUp,
  LOG_WAIT_MS_MAX,
  type LogProgress,
  preferServing,
} from './cluster/progress.js'
export { PREVIOUS_RELEASE, type Release } from './cluster/releases.js'
export type { MemberSecrets, SecretReport } from './cluster/secret-report.js'
export {
  acceptsSecret,
  canLink,
  isSecretReport,
  lacksSecretInUse,
  SECRET_REFUSAL_LENGTH_MAX,
} from './cluster/secret-report.js'
export type { SliceCursor, SliceProgress, SliceResult, StateSlice } from './cluster/state-slice.js'
export { commaSeparated } from './comma-separated.js'
export { poolTurns } from './concurrency/thread-pool.js'
export { Turns } from './concurrency/turns.js'
export type { Deferred } from './deferred.js'
export { deferred } from './deferred.js'
export {
  addressesIn,
  compressedNameBytesOf,
  encodeWords,
  hexOf,
  hexOfAddress,
  nameBytesOf,
  namesIn,
  type OptionSpelling,
  textOf,
} from './dhcp/options/option-bytes.js'
export {
  codeOfOption,
  TIMER_OPTIONS,
  whyNotCode,
} from './dhcp/options/option-codes.js'
export {
  layOutOptions,
  optionSizeOf,
  type SizedOption,
  spareRoomOf,
} from './dhcp/options/option-layout.js'
export {
  type OptionDefinition,
  type OptionType,
  standardOption,
  usualOption,
} from './dhcp/options/option-table.js'
export {
  type GivenOption,
  OPTION_TYPES,
  optionText,
  type RawOption,
  readOption,
  shownOption,
  timerIn,
} from './dhcp/options/option-texts.js'
export {
  type Boot,
  type BootChoice,
  bootAfter,
  bootFor,
  bootToRestore,
  HTTP_CLIENT,
  isBootUrl,
  NO_BOOT,
} from './dhcp/settings/boot.js'
export {
  DHCP_LEASE_SECONDS,
  DHCP_LIST_MAX,
  LONG_LEASE_SECONDS_MAX,
  leaseTimeText,
  NO_ROUTER,
  parseSeconds,
  SETTINGS_VERSION,
} from './dhcp/settings/forms.js'
export {
  checkedHost,
  type HostSettings,
  hostFrom,
  hostSettings,
  withHostSettings,
} from './dhcp/settings/host-settings.js'
export {
  checkedRules,
  type DhcpRule,
  RULES_CHARACTERS_MAX,
  RULES_MAX,
  ruleSettingsOf,
  rules as ruleForm,
  settingsOfRule,
} from './dhcp/settings/rule-form.js'
export {
  bytesOfText,
  PATTERN_KEYS,
  type PatternKey,
  patternKeys,
  patternOf,
  type RuleMatch,
  readPattern,
} from './dhcp/settings/rule-match.js'
export {
  hasShape,
  type SettingChecks,
  type SettingShape,
  STORED_OPTION,
} from './dhcp/settings/setting.js'
export {
  isAsIfAbsent,
  type ScopeSetting,
  type ScopeValues,
  scopeFrom,
  scopeSettings,
  settingIn,
} from './dhcp/settings/table.js'
export { type ExportFormat, exportFormats } from './export-formats.js'
export { type Failure, isFailure } from './failure.js'
export { FastHistogram, type HistogramSeries } from './fast-histogram.js'
export { foldCase } from './fold-case.js'
export { IMPORT_BYTES_MAX, IMPORT_FILES_MAX } from './import-size.js'
export {
  EXPANDED_BYTES_MAX,
  expandIncludes,
  type IncludeOpener,
  IncludesRefused,
  includesTooLarge,
  lineBreaksIn,
  type OpenedFile,
  type TextPiece,
  type UploadedInclude,
} from './includes/expansion.js'
export { includeSyntaxOf } from './includes/recognition.js'
export {
  type Include,
  type IncludeSyntax,
  withoutSecrets,
  ZONE_INCLUDE_MARKS,
} from './includes/syntax.js'
export { lazy } from './lazy.js'
export type { Log } from './log.js'
export {
  aggregateMarker,
  aggregateMarkerRemoval,
  builtInDetails,
  builtInFields,
  fieldRoleOf,
  hiddenMarker,
  IMPORTED_TAG,
  isMadeAsAggregate,
  isMarkedHidden,
  isMarkedRange,
  RD_FIELD,
  rangeMarker,
  rdIn,
  searchableValues,
} from './markers.js'
export {
  ASN_MAX,
  type HiddenPool,
  hiddenAsnPool,
  hiddenTargetPool,
  hiddenVlanPool,
  qualifiedPoolName,
  type StoredFieldDefaults,
  storedFieldChanges,
  storedFieldsOf,
  VID_MAX,
} from './netbox-fields.js'
export { omitUndefined } from './omit-undefined.js'
export { orAborted } from './or-aborted.js'
export { isMissingFile, pathExists } from './path-exists.js'
export { escapeControls } from './plain-text.js'
export { reportsDifference } from './reasons/import-difference.js'
export {
  asReason,
  because,
  becauseIt,
  type Reason,
  type ReasonCode,
  reasonWith,
  type Why,
  withSubject,
} from './reasons/reason.js'
export { storedReason } from './reasons/stored-reason.js'
export { addressFaults } from './reasons/templates.js'
export { releaseBytes } from './release-bytes.js'
export { replaceFile, replaceFileAsync } from './replace-file.js'
export {
  CLAIMS_RELEASED_PER_DELETE_MAX,
  isRestorableKind,
  isRestorablePool,
} from './restorable-pools.js'
export { roughDuration } from './rough-duration.js'
export {
  canonicalRouteValue,
  parseRouteValue,
  type RouteKind,
  type RouteValue,
  routeValuesIn,
  type TargetDirection,
  targetsIn,
} from './route-values.js'
export { shellWord } from './shell-word.js'
export { skippedText } from './skipped-text.js'
export { firstAtOrAfter } from './sorted.js'
export {
  anyValueKeyOf,
  anyValuePattern,
  DEFAULT_STATUS,
  type EntryKey,
  entryKeyOf,
  isLabelRemoval,
  isPlain,
  matchesTagPattern,
  networkStatuses,
  type ReferenceKey,
  referencePaths,
  slugOf,
  statusOf,
  tagKeyOf,
  tagsAfter,
  tagValue,
  unnamedLabels,
  withLabelRemovals,
} from './tag-fields.js'
export { fillTemplate, type Placeholders } from './template.js'
export { timestamp } from './timestamp.js'
export {
  authorityFault,
  fingerprintOf,
  issueCertificate,
  JOIN_SERVER_NAME,
  type KeyedCertificate,
  makeAuthority,
} from './tls/authority.js'
export {
  CERTIFICATE_WARNING_MS,
  type CertificateEnd,
  certificateEndWords,
  isCertificateEnd,
} from './tls/certificate-end.js'
export {
  type CertificateFault,
  peerCertificateFault,
  serverCertificateFault,
} from './tls/certificate-fault.js'
export { addressCheckFor, checkAddressesByDefault } from './tls/server-address.js'
export { issuedCertificateFault, unpermittedHosts } from './tls/trial-certificate.js'
export { deliveryUuid, idFromUuid, type UuidKind, uuidFromId } from './uuids.js'
export { valueAt } from './value-at.js'
export { programCommit, programRoot, softwareVersion } from './version.js'
export { vlanMention } from './vlan-mention.js'
export { isWildcardAddress } from './wildcard-address.js'
export { SMALL_HEAP, startWorker } from './worker-thread.js'
export type { Writable } from './writable.js'
