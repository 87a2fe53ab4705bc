// Sentences for the warnings about imports, and about import reservations inside a new range or run.
import type { ImportWarning, KeptWarning } from '../../ledger/index.js'
import type { Sentences } from './sentences.js'

export const keptWarnings: Sentences<ImportWarning | KeptWarning> = {
  'too-many-warnings': () =>
    'There are too many warnings to show them all, so other rows may have some too.',
  'import-reservations-stay': ({ addresses }) =>
    `The range skips addresses that an imported file mentions: ${addresses}. If one is unused, cancel its reservation.`,
  'import-reservations-ended': ({ addresses }) =>
    `Addresses that an imported file mentions are no longer reserved: ${addresses}. Check that no device uses them.`,
}
