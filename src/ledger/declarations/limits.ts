// How large one command may be.

/** The most steps in one bulk command, and the most items in one request. */
export const BULK_STEPS_MAX = 400

/** The most database rows that one command, or one step of a transaction, may write. */
export const COMMAND_ROWS_MAX = 1000

/** The room that history has for one log entry. Must never change, as positions are on disk. */
export const CHANGES_PER_REVISION = 4096

/** A list of `BULK_STEPS_MAX` prefixes, each of which is checked, resized, moved and edited. */
export const TRANSACTION_STEPS_MAX = 4 * BULK_STEPS_MAX

/** Just below `CHANGES_PER_REVISION`. */
export const TRANSACTION_ROWS_MAX = 4000

/** The most bytes of images that one command may record. 3,900 hosts with a few custom fields each take about half. */
export const CHANGE_BYTES_MAX = 8 * 2 ** 20

/** A batch of a background job ends once it has recorded this many bytes. */
export const BATCH_BYTES = 2 * 2 ** 20

/** A device that is seen again within this time keeps its sighting unchanged. */
export const SIGHTING_REFRESH_MS = 3_600_000

/** An address that scans have missed for this long is silent. */
export const SILENT_AFTER_MS = 24 * 3_600_000
