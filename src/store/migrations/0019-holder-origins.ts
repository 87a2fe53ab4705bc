// Schema 19: claims store the origin of their holder in `details`. No table changes.
import type { Reverse } from './reverse.js'

/** The position of `holderOrigin` in the column `details`. */
const ORIGIN = 22
const HAS_ORIGIN = `json_array_length(details) > ${ORIGIN}`
const WITHOUT_ORIGIN = `details = json_remove(details, '$[${ORIGIN}]')`

/** It must run before `netboxFields0019Reverse`, which removes the positions before this one. */
export const holderOrigins0019Reverse: Reverse = {
  sql: `
UPDATE claims SET ${WITHOUT_ORIGIN} WHERE ${HAS_ORIGIN};
UPDATE past_allocations SET ${WITHOUT_ORIGIN} WHERE ${HAS_ORIGIN};
`,
  losses: { 'origins of holders': `claims WHERE ${HAS_ORIGIN}` },
  copies: 2,
}
