// Schema 16: alerts about the cluster. All three columns are null for other alerts. Several can be open at once, one
// for each code and node.

export const troubles0016 = `
ALTER TABLE alerts ADD COLUMN trouble_code TEXT;
ALTER TABLE alerts ADD COLUMN trouble_node_id INTEGER;
ALTER TABLE alerts ADD COLUMN trouble_message TEXT;
DROP INDEX alerts_open;
CREATE UNIQUE INDEX alerts_open
  ON alerts (kind, network_id, ifnull(allocation_id, 0), ifnull(trouble_code, ''), ifnull(trouble_node_id, -1))
  WHERE resolved_ms IS NULL;
`
