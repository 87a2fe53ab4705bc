// Schema 19: what NetBox clients read back. Claims store their kept mask in `details`, so they need no column.
import type { Reverse } from './reverse.js'

/** The position of `keptMask` in the column `details`. Schema 18 has neither it nor the position before it. */
const KEPT_MASK = 21
const HAS_KEPT_MASK = `json_array_length(details) > ${KEPT_MASK}`
const WITHOUT_KEPT_MASK = `details = json_remove(details, '$[${KEPT_MASK}]', '$[${KEPT_MASK - 1}]')`

export const netboxFields0019 = `
ALTER TABLE networks ADD COLUMN aggregate TEXT;
ALTER TABLE networks ADD COLUMN scope_site TEXT;
ALTER TABLE ranges ADD COLUMN kept_mask INTEGER;
`

export const netboxFields0019Reverse: Reverse = {
  sql: `
UPDATE claims SET ${WITHOUT_KEPT_MASK} WHERE ${HAS_KEPT_MASK};
UPDATE past_allocations SET ${WITHOUT_KEPT_MASK} WHERE ${HAS_KEPT_MASK};
ALTER TABLE ranges DROP COLUMN kept_mask;
ALTER TABLE networks DROP COLUMN scope_site;
ALTER TABLE networks DROP COLUMN aggregate;
`,
  losses: {
    'aggregates with fields of their own': 'networks WHERE aggregate IS NOT NULL',
    'kept masks of addresses': `claims WHERE details ->> '$[${KEPT_MASK}]' IS NOT NULL`,
    'kept masks of ranges': 'ranges WHERE kept_mask IS NOT NULL',
  },
  copies: 2,
}
