/** The largest file that can be imported. The CLI does not read a larger one into memory. */
export const IMPORT_BYTES_MAX = 128 * 1024 * 1024
/** The number of files in one import. Together they may have IMPORT_BYTES_MAX. */
export const IMPORT_FILES_MAX = 100
