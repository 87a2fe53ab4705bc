/** Bytes of a file that can be imported; the command line reads no larger one into memory. */
export const IMPORT_BYTES_MAX = 128 * 1024 * 1024
