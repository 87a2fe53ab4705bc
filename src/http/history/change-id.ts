// /api identifies a change by one number, made from its revision and `n`, its index within that revision.
import { CHANGES_PER_REVISION, type Change } from '../../ledger/index.js'

/** Unique; later changes have higher numbers. A safe integer for revisions below 2^41. */
export function changeId({ revision, n }: Pick<Change, 'revision' | 'n'>): number {
  return revision * CHANGES_PER_REVISION + n
}
