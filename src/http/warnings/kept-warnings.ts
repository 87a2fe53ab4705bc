// Sentences for the warnings about import reservations inside a new range or run.
import type { KeptWarning } from '../../ledger/index.js'
import type { Sentences } from './sentences.js'

export const keptWarnings: Sentences<KeptWarning> = {
  'import-reservations-stay': ({ addresses }) =>
    `The range skips addresses that an imported file mentions: ${addresses}. If one is unused, cancel its reservation.`,
  'import-reservations-ended': ({ addresses }) =>
    `Addresses that an imported file mentions are no longer reserved: ${addresses}. Check that no device uses them.`,
}
