// Decides which reasons of an import's rows are differences for `ipam import --check`, with or without a source.

/** The codes which say that an entry exists with other values than its row has, or that its address is in use. */
const DIFFERENCE_CODES: ReadonlySet<string | null> = new Set([
  'row-exists',
  'row-differs',
  'row-empty-here',
  'row-empty-in-file',
  'row-in-use',
  'row-in-use-as',
  'row-export-changed',
  'row-export-gone',
])

/** @param reason the clauses of a row that is left out */
export function reportsDifference(reason: readonly { readonly code: string | null }[]): boolean {
  return reason.some(({ code }) => DIFFERENCE_CODES.has(code))
}
