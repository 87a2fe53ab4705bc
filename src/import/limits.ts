// What a file may have beside its size; beyond it the whole file is refused at once.

/** What a workbook may be when unpacked. */
export const UNPACKED_BYTES_MAX = 256 * 1024 * 1024
/** A million addresses, and their networks. */
export const ROWS_MAX = 1_100_000
/** Of these, all that are no single addresses: a plan keeps them in memory as they are. */
export const OTHER_ROWS_MAX = 100_000
/** Rows of a workbook's sheet, the empty ones below its last entry included. */
export const SHEET_ROWS_MAX = 200_000
export const COLUMNS_MAX = 1000
export const SHEETS_MAX = 200
export const CELL_CHARACTERS_MAX = 32_767
export const READING_MS_MAX = 120_000
export const HEAP_MB_MAX = 1024
