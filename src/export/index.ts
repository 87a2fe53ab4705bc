// Writes the data in the formats of other programs.
export {
  claimEntry,
  fieldEntry,
  holdEntry,
  ipPoolEntry,
  type NatInside,
  natInsideId,
  natText,
  networkEntry,
  numberEntry,
  poolEntry,
  rangeEntry,
  recordEntry,
  regionEntry,
  reservationEntry,
  tagEntry,
  vrfEntry,
  zoneEntry,
} from './converters.js'
export {
  type Entry,
  type EntryField,
  type EntryKind,
  entryKinds,
  fieldsByEntryKind,
  hostDetailNames,
  laterColumns,
  STAMP_COLUMN,
} from './entry.js'
export type { ExportContext, Format } from './format.js'
export { BYTE_ORDER_MARK, csvText, escapeFormula } from './formats/table.js'
export { reverseZoneOf } from './formats/zone.js'
export { type FormatName, formats } from './formats.js'
export { isDnsName } from './host-names.js'
export { Shift, type ShiftPair } from './shift.js'
export { shiftSettings } from './shift-settings.js'
export { isAsExported, type Stamp, Stamps } from './stamp.js'
export { WARNINGS_KEPT_MAX, Warnings, warningCodes } from './warnings.js'
export { CellTooLong, makeWorkbook, WORKBOOK_ROWS_MAX, WORKBOOK_TYPE } from './workbook.js'
