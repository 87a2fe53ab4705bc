// Schema 19: the value 5 of a reservation's column `discovered` marks a former gateway. No table changes.
import type { Reverse } from './reverse.js'

/** A former gateway becomes an import reservation, so automatic choice still skips it. */
export const formerGateways0019Reverse: Reverse = {
  sql: `
UPDATE reservations SET discovered = 3 WHERE discovered = 5;
UPDATE past_reservations SET discovered = 3 WHERE discovered = 5;
`,
  copies: 1,
}
