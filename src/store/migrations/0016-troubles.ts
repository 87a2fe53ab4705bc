// Schema 16: alerts about the cluster. All three columns are null for other alerts. Several can be open at once, one
// for each code and node.
import type { Reverse } from './reverse.js'

export const troubles0016 = `
ALTER TABLE alerts ADD COLUMN trouble_code TEXT;
ALTER TABLE alerts ADD COLUMN trouble_node_id INTEGER;
ALTER TABLE alerts ADD COLUMN trouble_message TEXT;
DROP INDEX alerts_open;
CREATE UNIQUE INDEX alerts_open
  ON alerts (kind, network_id, ifnull(allocation_id, 0), ifnull(trouble_code, ''), ifnull(trouble_node_id, -1))
  WHERE resolved_ms IS NULL;
`

export const troubles0016Reverse: Reverse = {
  sql: `
DROP INDEX alerts_open;
ALTER TABLE alerts DROP COLUMN trouble_message;
ALTER TABLE alerts DROP COLUMN trouble_node_id;
ALTER TABLE alerts DROP COLUMN trouble_code;
CREATE UNIQUE INDEX alerts_open ON alerts (kind, network_id, ifnull(allocation_id, 0)) WHERE resolved_ms IS NULL;
`,
  losses: {
    'alerts about the cluster': 'alerts WHERE trouble_code IS NOT NULL',
  },
}
