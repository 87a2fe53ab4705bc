// /api identifies a change by one number, made from its revision and `n`, its index within that revision.
import type { Change } from '../../../ledger/index.js'

/** Upper bound on changes per log entry. Ids are safe integers for revisions below 2^41. */
const CHANGES_PER_ENTRY_MAX = 4096

/** Unique; later changes have higher numbers. */
export function changeId({ revision, n }: Pick<Change, 'revision' | 'n'>): number {
  return revision * CHANGES_PER_ENTRY_MAX + n
}
