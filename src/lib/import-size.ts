/** The largest file that can be imported. The CLI does not read a larger one into memory. */
export const IMPORT_BYTES_MAX = 128 * 1024 * 1024
