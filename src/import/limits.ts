// Import limits other than file size. Exceeding one rejects the whole file immediately.

/** Maximum uncompressed size of a workbook. */
export const UNPACKED_BYTES_MAX = 256 * 1024 * 1024
/** Enough for a million addresses and their networks. */
export const ROWS_MAX = 1_100_000
/** Limit for networks, ranges and numbers. Unlike single addresses, they are kept uncompressed in memory. */
export const OTHER_ROWS_MAX = 100_000
/** Rows per sheet, including trailing empty ones. */
export const SHEET_ROWS_MAX = 200_000
export const COLUMNS_MAX = 1000
export const SHEETS_MAX = 200
export const CELL_CHARACTERS_MAX = 32_767
/** Time limit of the worker thread that parses a file. */
export const READING_MS_MAX = 120_000
/** Heap limit of that worker thread. */
export const HEAP_MB_MAX = 1024
