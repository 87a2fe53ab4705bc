// Reads files of other programs, and plans what an import would change.

export { type DayOrder, dayOrders } from './cells/date-cell.js'
export { type CellCorrection, type Choices, type ColumnUse, noChoices } from './choices.js'
export {
  type Clause,
  type CodeWith,
  clause,
  english,
  type Sentence,
  uncoded,
} from './clauses/clause.js'
export { type Spans, sentenceFrom, spansOf } from './clauses/spans.js'
export type { Unread } from './completeness/unread-addresses.js'
export { routesIn } from './formats/dhcp/option-values.js'
export { LastReading } from './last-reading.js'
export { formatFamilyOf, type Listing } from './listing.js'
export { type Loss, lossKinds } from './loss.js'
export { readOldServer } from './old-server.js'
export { type ListPiece, packList, unpackList } from './packed-list.js'
export { PackedRows, RowPacker } from './packed-rows.js'
export { groupKept, type KeptGroup } from './plan/addresses/kept-groups.js'
export type { KeptAddress } from './plan/addresses/mentions.js'
export { isDhcpMarker } from './plan/dns/client-names.js'
export { isCloudReservation } from './plan/networks/cloud-networks.js'
export { makePlan } from './plan/plan.js'
export { type Counts, PART_ROWS, PlanParts, partsOfRows } from './plan/plan-parts.js'
export {
  grantList,
  type PlanNeed,
  type PlanRequest,
  type RehearsedPlan,
  rehearsedPlan,
} from './plan/rehearsed-plan.js'
export { afterExclusions, isExcluded } from './plan/sources/exclusions.js'
export { type ListingFault, ListingRefused, requireFittingListing } from './plan/sources/guards.js'
export type { FieldAuthors, SourceEntry, SourceTerms } from './plan/sources/types.js'
export { type Reason, reasonOf, type ShownRow, unpackRows } from './plan/stored-rows.js'
export {
  type ExportedObject,
  type FieldChange,
  type Holder,
  importResults,
  type MergeMode,
  mergeModes,
  type NumberPoolView,
  type PlannedRow,
  type PlanningState,
  type PlanOptions,
  type RowResult,
  results,
  sourceResults,
} from './plan/types.js'
export type { NamedFile } from './read-files.js'
export { type OpenReader, type PackedDhcp, readInProcess } from './read-in-process.js'
export { FileRefused } from './refusal.js'
export type { AddressItem, Item } from './rows.js'
export { rowTypes } from './rows.js'
export type { FileColumn } from './tables/file-columns.js'
export { meaningNames } from './tables/header-words.js'
export { encodings } from './text.js'
export type { NameQuestion } from './wanted-names.js'
