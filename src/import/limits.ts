// Import limits other than file size. Exceeding one rejects the whole file immediately.
import type { Caps } from '../lib/index.js'

/** Maximum uncompressed size of a workbook. */
export const UNPACKED_BYTES_MAX = 256 * 1024 * 1024
/** Cells of an XLSX workbook that are not empty, in all its sheets. */
export const CELLS_MAX = 10_000_000
/** Enough for a million addresses and their networks. */
export const ROWS_MAX = 1_100_000
/** Limit for networks, ranges and numbers. Unlike single addresses, they are kept uncompressed in memory. */
export const OTHER_ROWS_MAX = 100_000
/** A longer range that a file only mentions gets a named range instead of import reservations. */
export const MENTIONED_RANGE_MAX = 1024
/** So does a range beyond these totals, which leave room for the reservations of single addresses. */
export const MENTIONED_IN_NETWORK_MAX = 2048
export const MENTIONED_IN_FILE_MAX = 50_000
/** Reservations for the free parts of one cloud network, and for a whole listing. Exceeding them refuses nothing. */
export const CLOUD_PARTS_MAX = 256
export const CLOUD_RESERVATIONS_MAX = 10_000
/** Rows per sheet, including trailing empty ones. */
export const SHEET_ROWS_MAX = 200_000
export const COLUMNS_MAX = 1000
export const SHEETS_MAX = 200
export const CELL_CHARACTERS_MAX = 32_767
/** Names that are looked up in the ledger. Further ones count as unknown. */
export const NAMES_MAX = 100_000
/** Of a DHCP server's file: the settings of all subnets, pools and hosts, with those that each inherits. */
export const DHCP_SETTINGS_MAX = 20_000_000
/** Of turning its conditions into rules, a few seconds. Further ones are listed as lost. */
export const DHCP_RULE_STEPS_MAX = 5_000_000
/** What all `$GENERATE` statements of a zone file, or all ranges of an Ansible inventory, stand for. */
export const GENERATED_RECORDS_MAX = 100_000
export const GENERATED_CHARACTERS_MAX = 32 * 1024 * 1024
/** For the process that parses a file. */
export const READING_CAPS: Caps = { memoryMb: 2048, timeMs: 120_000 }

// A small file can stand for much text, as when many rows refer to one string. These limit what the node gets back from
// the process. Rows are measured as JSON.

/** One row. The stored fields of an entry take a quarter of this. */
export const ROW_CHARACTERS_MAX = 256 * 1024
export const ROWS_CHARACTERS_MAX = 1024 * 1024 * 1024
/** All rows when compressed, which is how the node holds them. */
export const PACKED_BYTES_MAX = 128 * 1024 * 1024
/** The node holds networks, ranges and numbers uncompressed. Their text may take this share of its heap. */
export const OTHER_ROWS_HEAP_SHARE = 1 / 8
/** The notes on a file, and the titles of its columns. */
export const METADATA_BYTES_MAX = 64 * 1024
