// This surface identifies a change by one number, made from its revision and position.
import type { Change } from '../../../ledger/index.js'

/** More than a log entry can write; revisions below 2^41 stay exact. */
const CHANGES_OF_ENTRY_MAX = 4096

/** Unique; later changes have higher numbers. */
export function changeId({ revision, n }: Pick<Change, 'revision' | 'n'>): number {
  return revision * CHANGES_OF_ENTRY_MAX + n
}
