// The deterministic rules that every node applies. Pure: no clock, disk or network.
// biome-ignore-all lint/performance/noReExportAll: nothing is bundled, and `export *` keeps this list short

export * from './core/access/entities.js'
export type { ClaimGroup } from './core/access/holdings.js'
export * from './core/access/identities.js'
export * from './core/access/identity.js'
export * from './core/access/lost-access.js'
export * from './core/access/places.js'
export { NOT_SIGNED_IN, refusePrincipal } from './core/access/principal.js'
export { type Allowance, highestLevel, Rights, type Visible } from './core/access/rights.js'
export { isSignedInAdmin, rightsOfPrincipal } from './core/access/token-limits.js'
export * from './core/allocation-facts.js'
export {
  type AggregateFields,
  aggregateOf,
  aggregateText,
  hasOnlyAggregate,
  isAggregate,
  NO_AGGREGATE_FIELDS,
  parseAggregate,
} from './core/catalogue/aggregate-fields.js'
export {
  isDate,
  missingRequiredFields,
  VALUE_CHARACTERS_MAX,
} from './core/catalogue/custom-values.js'
export * from './core/catalogue/details.js'
export * from './core/catalogue/entities.js'
export type { SiteChange } from './core/catalogue/site-changes.js'
export { HOLD_HOURS_MAX } from './core/checks.js'
export { compareCidrs } from './core/choice/network-search.js'
export * from './core/choice/terms.js'
export type { WantedLabel } from './core/choice/wanted-label.js'
export { isUnheld } from './core/claims/address-holders.js'
export type { AllocationWarning } from './core/claims/allocation-warnings.js'
export * from './core/claims/holder.js'
export type { HolderFilter, HolderPageRequest } from './core/claims/holder-index.js'
export { checkHolder } from './core/claims/holders.js'
export {
  isKept,
  KEPT_PER_NETWORK_MAX,
  keeperOf,
} from './core/claims/import-reservations.js'
export {
  type KeptInRange,
  type KeptWarning,
  keptAddressesText,
  keptSpans,
  keptSpanText,
  splitKept,
} from './core/claims/kept-in-range.js'
export { ownMaskOf } from './core/claims/kept-masks.js'
export { DELETED_WITH_NETWORK } from './core/claims/network-reservations.js'
export * from './core/claims/range.js'
export * from './core/claims/reservation.js'
export { CLOUD_REASON_PREFIX, reservationText } from './core/claims/reservation-text.js'
export type { SourceMarks, SourceWarning } from './core/claims/source-marks.js'
export * from './core/commands.js'
export { invalid, reasonOfRefusal } from './core/decision.js'
export * from './core/dhcp/dhcp-fields.js'
export {
  checkRouter,
  domainTextOf,
  readDhcpTerms,
  readHostTerms,
  readRuleTerms,
} from './core/dhcp/dhcp-terms.js'
export { isHint } from './core/dhcp/hints.js'
export * from './core/dhcp/host.js'
export { readHostFacts } from './core/dhcp/host-facts.js'
export { checkHostTerms } from './core/dhcp/host-guards.js'
export type { HostWarning } from './core/dhcp/host-warnings.js'
export * from './core/dhcp/leases.js'
export * from './core/dhcp/promises.js'
export { fieldsOfRules, parseSpan, rulesOfFields, spanText } from './core/dhcp/rule-fields.js'
export * from './core/dhcp/scope.js'
export {
  optionsOfScope,
  routerOf,
  unfitCodes,
} from './core/dhcp/scope-options.js'
export { equipmentOf, isServer } from './core/dhcp/served.js'
export {
  SharedWires,
  WIRE_SCOPES_MAX,
  type Wire as SharedWire,
  wirePlaceOf,
} from './core/dhcp/shared-wires.js'
export * from './core/dhcp/unsure.js'
export { parseWirePlace } from './core/dhcp/wire-touches.js'
export * from './core/dns/name-fields.js'
export * from './core/dns/name-obstacles.js'
export { isOnlyName } from './core/dns/name-source.js'
export * from './core/dns/names.js'
export * from './core/dns/published.js'
export { isTtlCapped, shouldWarnOfTtlCap, ttlZoneIdFor } from './core/dns/ttl-rights.js'
export * from './core/entities.js'
export { expiryCutoffAt, pausedEndMs } from './core/expiry-grace.js'
export * from './core/history/action-revision.js'
export * from './core/history/change.js'
export { DamagedHistoryError } from './core/history/damaged-history-error.js'
export { allocationImage, claimText, clusterImage } from './core/history/images.js'
export { ACTION_PAUSE_MS_MAX } from './core/history/record-action.js'
export * from './core/hosts/ansible-settings.js'
export * from './core/hosts/host-names.js'
export { ANY_MANAGER, nameAuthorOf, SCOPED_TOKEN } from './core/hosts/name-author.js'
export * from './core/hosts/takeover-check.js'
export * from './core/outcomes.js'
export * from './core/ports.js'
export type { Reference } from './core/references/lookup.js'
export type { StoredReference } from './core/references/reference-index.js'
export { type ServerRole, serversIn, serversOfScope } from './core/references/servers.js'
export * from './core/region-facts.js'
export { isSealed, SEALED_PREFIX } from './core/sealed.js'
export { isPredecessor } from './core/taken.js'
export * from './core/warnings.js'
export * from './declarations/command.js'
export * from './declarations/command-versions.js'
export * from './declarations/field.js'
export * from './declarations/image.js'
export * from './declarations/limits.js'
export * from './declarations/name-codes.js'
export * from './declarations/names.js'
export * from './declarations/record.js'
export * from './declarations/record-types.js'
export * from './declarations/rows.js'
export {
  type AlertCondition,
  conditionsOfClaim,
  EXPIRY_WARNING_MS,
  isAlertCurrent,
  isPointToPoint,
  type NetworkUse,
  networkConditions,
} from './features/alerts/alert-conditions.js'
export * from './features/alerts/commands.js'
export * from './features/alerts/entities.js'
export * from './features/alerts/rows.js'
export * from './features/alerts/scope-conditions.js'
export { isOverdue, overdueFromMs, overdueNames } from './features/alerts/stopped-sources.js'
export * from './features/allocations/commands.js'
export { currentVrfId, type NetworkLookup } from './features/allocations/current-vrf.js'
export type { MoveWarning } from './features/allocations/moving.js'
export type { CatalogueView } from './features/catalogue/catalogue.js'
export * from './features/catalogue/commands.js'
export * from './features/catalogue/outcomes.js'
export * from './features/catalogue/rows.js'
export { checkMailHost } from './features/catalogue/settings.js'
export { mayRelabel, SITE_NOT_MANAGED } from './features/catalogue/site-rename.js'
export {
  subsetOfNetwork,
  subsetOfNumber,
  subsetOfTag,
  type TagSubset,
} from './features/catalogue/tag-subsets.js'
export type { TaggableKind, TagUsesView } from './features/catalogue/tag-uses.js'
export { taggableKinds, tagsIn } from './features/catalogue/tag-uses.js'
export * from './features/clock/commands.js'
export * from './features/clock/entities.js'
export * from './features/clock/rows.js'
export * from './features/cluster/commands.js'
export { checkJoining, type Joining } from './features/cluster/invitation-rules.js'
export {
  awaitsPartner,
  hasExpired,
  INVITATION_TTL_MS,
  INVITATIONS_MAX,
  type Invitation,
  invitationId,
  isRevoked,
  msUntilInvitationsEnd,
} from './features/cluster/invitations.js'
export { knownAddressOf, unknownAddressOf } from './features/cluster/unknown-address.js'
export { joinsAsVoter, shouldVote } from './features/cluster/voting.js'
export type {
  DeletionCommand,
  DeletionWarning,
  EnabledScopes,
  LeaseList,
} from './features/deletion/commands.js'
export { isRestorableDeletion } from './features/deletion/deleted.js'
export type { DeletionPreview } from './features/deletion/deletion-plan.js'
export { networkFromImage, rangeFromImage } from './features/deletion/from-images.js'
export { isPoolOfSite } from './features/deletion/site-vlans.js'
export * from './features/dhcp/commands.js'
export { RELAYS_MAX, relaysMaxAt, SELECTIONS_MAX } from './features/dhcp/dhcp-wires.js'
export * from './features/dhcp/scope-utilization.js'
export type { TakenOver } from './features/dhcp/take-over-preview.js'
export { ChangedZones } from './features/dns/changed-zones.js'
export * from './features/dns/data/record-data.js'
export { transferFaultOf } from './features/dns/data/transfer-faults.js'
export { wordsOfData } from './features/dns/data/words.js'
export { editedRecord } from './features/dns/dns-records.js'
export * from './features/dns/entities.js'
export { readRecord } from './features/dns/record-terms.js'
export * from './features/dns/serial-arithmetic.js'
export * from './features/dns/transferred.js'
export { actorOfKey } from './features/dns/updates/apply-update.js'
export * from './features/dns/updates/entities.js'
export { lossOfKey } from './features/dns/updates/zone-keys.js'
export { cidrsOfZone } from './features/dns/zone-indexes.js'
export * from './features/dns/zone-table.js'
export { changedZone, ZONE_LIST_LIMITS } from './features/dns/zone-terms.js'
export { newZone, readNewZoneName } from './features/dns/zones.js'
export * from './features/failures/entities.js'
export type { PendingRows, RowJob } from './features/failures/pending-rows.js'
export * from './features/identity/commands.js'
export * from './features/identity/outcomes.js'
export * from './features/imports/commands.js'
export * from './features/imports/entities.js'
export * from './features/imports/exceptions.js'
export * from './features/imports/outcomes.js'
export { parseSteps, parseUndoRecords, stepText } from './features/imports/part-text.js'
export type { ImportWarning } from './features/imports/row-warnings.js'
export * from './features/imports/rows.js'
export * from './features/imports/steps.js'
export { isPlaceholder } from './features/imports/succession/placeholders.js'
export * from './features/imports/succession/steps.js'
export { spanOfCreation } from './features/imports/succession/succession.js'
export * from './features/jobs/commands.js'
export * from './features/jobs/entities.js'
export * from './features/jobs/outcomes.js'
export * from './features/jobs/rows.js'
export * from './features/kinds.js'
export {
  type CarriedKind,
  type CarryObstacle,
  carryObstacles,
} from './features/networks/carry/zones-and-grants.js'
export * from './features/networks/commands.js'
export { GATEWAY_OF_STEP, gatewayAtEnd, isGatewayEnd } from './features/networks/gateway-ends.js'
export { SHOWN_MAX } from './features/networks/impact/counted-sample.js'
export type { Impact } from './features/networks/impact/impact.js'
export type { NetworkEffects } from './features/networks/network-effects.js'
export * from './features/networks/outcomes.js'
export * from './features/networks/reshape-commands.js'
export { shareVlan } from './features/networks/shared-link.js'
export type { Vlan } from './features/networks/vlan-links.js'
export { VLAN_ID_MAX } from './features/networks/vlan-links.js'
export { UNIQUE_RD_VERSION, VRFS_MAX } from './features/networks/vrfs.js'
export * from './features/numbers/commands.js'
export type { VrfUseWarning } from './features/numbers/vrf-uses.js'
export * from './features/personal/commands.js'
export * from './features/personal/entities.js'
export { type JsonObject, mergeJson } from './features/personal/json.js'
export * from './features/personal/outcomes.js'
export * from './features/personal/rows.js'
export * from './features/personal/rule-matching.js'
export * from './features/pools/commands.js'
export { mayReadEnded, type NetworkCommand } from './features/previews.js'
export * from './features/ranges/commands.js'
export * from './features/ranges/outcomes.js'
export * from './features/ranges/range-view.js'
export * from './features/regions/commands.js'
export { defaultCountries } from './features/regions/default-countries.js'
export * from './features/regions/entities.js'
export * from './features/regions/outcomes.js'
export * from './features/regions/region-view.js'
export * from './features/regions/rows.js'
export * from './features/reservations/commands.js'
export * from './features/reservations/outcomes.js'
export * from './features/reservations/rows.js'
export type { RestoreWarning } from './features/restoring/bring-back.js'
export { OVERDUE_TTL_MS } from './features/restoring/overdue-steps.js'
export type { TakenKind } from './features/restoring/taken-value.js'
export type { CreatedKind } from './features/reversals/commands.js'
export { type Merge, mergeIn } from './features/reversals/merged.js'
export * from './features/sightings/commands.js'
export * from './features/sightings/entities.js'
export * from './features/sightings/verdicts.js'
export * from './features/sources/entities.js'
export { ENTRY_SPANS_MAX, EntrySet } from './features/sources/entry-set.js'
export { failingSinceMs } from './features/sources/failures.js'
export * from './features/sources/outcomes.js'
export * from './features/sources/rows.js'
export { checkSourceName } from './features/sources/sources.js'
export * from './features/sources/steps.js'
export * from './features/teams/commands.js'
export type { GrantWarning } from './features/teams/grant-cuts.js'
export { grantFromImage, isGrantCut, withoutCutMarks } from './features/teams/grant-returns.js'
export * from './features/transactions/commands.js'
export * from './features/upkeep/commands.js'
export type { PrunableClaimSearch } from './features/upkeep/prune-ended.js'
export * from './features/webhooks/commands.js'
export * from './features/webhooks/credentials.js'
export * from './features/webhooks/entities.js'
export * from './features/webhooks/events.js'
export * from './features/webhooks/filter.js'
export * from './features/webhooks/lost-access.js'
export { isDisabledByFailures } from './features/webhooks/missed-events.js'
export * from './features/webhooks/position.js'
export * from './features/webhooks/rows.js'
export { checkWebhookUrl } from './features/webhooks/webhook-checks.js'
export * from './import-rehearsal.js'
export * from './ledger.js'
export * from './plan-view.js'
export {
  accessTo,
  commandTable,
  commandVersionOf,
  isPreviewable,
  isStepType,
  permissionOfStep,
  refuseCommand,
  UnknownCommandError,
} from './registry.js'
export * from './space/address/address-bytes.js'
export * from './space/address/address-text.js'
export { allowList } from './space/address/allow-list.js'
export * from './space/address/cidr-text.js'
export {
  addressFaultOf,
  explainInvalidAddress,
} from './space/address/explain-address.js'
export * from './space/address/family.js'
export * from './space/address/ipv4-text.js'
export { isLinkLocal, isLinkLocalGateway } from './space/address/link-local.js'
export * from './space/address/mac-text.js'
export * from './space/address/range.js'
export type { EndedClaim } from './space/free-space/block-choice.js'
export type { AddressUse } from './space/networks/address-use.js'
export { blocksOf } from './space/networks/free-blocks.js'
export { passesToNetworks } from './space/networks/labels.js'
export type { GroupAspect, NetworkGroup } from './space/networks/network-groups.js'
export { gatewayOf, intersectRanges } from './space/networks/network-node.js'
export { type Occupant, rangeOfOccupant } from './space/networks/occupants.js'
export { asNetwork } from './space/networks/outside-networks.js'
export { NEARLY_FULL_PERCENT, type OutsideRanges } from './space/networks/outside-ranges.js'
export { HOSTS_PER_REGION, isRegionCidr } from './space/networks/region-cidr.js'
export type { RegionFigures, RegionTotals } from './space/networks/region-figures.js'
export {
  formWithoutSymbols,
  type LabelKey,
  labelForm,
  labelKeys,
  labelSlugOf,
  withSpelledSymbols,
} from './space/networks/tag-forms.js'
export type { Nesting, RelatedNetworks } from './space/networks/tree-queries.js'
export { DEFAULT_VRF_ID, DEFAULT_VRF_NAME, rdOf } from './space/networks/vrf-table.js'
export {
  formatNumber,
  isReserved as isReservedNumber,
  parseNumber,
  VNI_MAX,
} from './space/numbers/number-format.js'
