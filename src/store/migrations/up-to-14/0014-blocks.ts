// History in blocks. This step only makes the tables; pack-history.ts fills the blocks, in slices.

export const blocks0014 = `
-- Consecutive lines of history, deflated. A line is either here or in changes. See tables/change-block.ts.
CREATE TABLE change_blocks (
  last INTEGER PRIMARY KEY,
  first INTEGER NOT NULL,
  line_count INTEGER NOT NULL,
  previous_hash BLOB NOT NULL,
  hash BLOB NOT NULL,
  first_ms REAL NOT NULL,
  times TEXT NOT NULL,
  lines BLOB NOT NULL
) STRICT;

-- The positions of each network's changes. It replaces an index, which could not look into blocks.
CREATE TABLE network_changes (
  position INTEGER PRIMARY KEY,
  network_id INTEGER NOT NULL
) STRICT;
CREATE INDEX network_changes_by_network ON network_changes (network_id);
INSERT INTO network_changes
  SELECT position, json_extract(line, '$[8]') FROM changes INDEXED BY changes_by_network
  WHERE instr(line, '","network",') > 0 AND json_valid(line) AND json_extract(line, '$[7]') = 'network'
    AND typeof(json_extract(line, '$[8]')) = 'integer';
DROP INDEX changes_by_network;
`
