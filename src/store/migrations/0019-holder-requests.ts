// Schema 19: what each holder requested, so that the same request finds its resource after the plan has changed.
import type { Reverse } from './reverse.js'

export const holderRequests0019 = `
ALTER TABLE holders ADD COLUMN requested_in TEXT;
ALTER TABLE holders ADD COLUMN is_traced INTEGER;
ALTER TABLE holders ADD COLUMN requested_length INTEGER;
ALTER TABLE holders ADD COLUMN lease_ms INTEGER;
CREATE INDEX holders_displaced ON holders (name, kind) WHERE requested_in <> '[' || place_id || ']';
`

export const holderRequests0019Reverse: Reverse = {
  sql: `
DROP INDEX holders_displaced;
ALTER TABLE holders DROP COLUMN lease_ms;
ALTER TABLE holders DROP COLUMN requested_length;
ALTER TABLE holders DROP COLUMN is_traced;
ALTER TABLE holders DROP COLUMN requested_in;
`,
  losses: {
    'records of what holders requested':
      'holders WHERE coalesce(requested_in, is_traced, requested_length, lease_ms) IS NOT NULL',
  },
  copies: 2,
}
