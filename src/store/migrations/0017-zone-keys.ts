// Schema 17: the keys with which programs update a zone.

export const zoneKeys0017 = `
ALTER TABLE state ADD COLUMN last_zone_key_id INTEGER NOT NULL DEFAULT 0;
CREATE TABLE zone_keys (
  id INTEGER PRIMARY KEY, name TEXT NOT NULL, zone_id INTEGER NOT NULL, names TEXT NOT NULL, types TEXT NOT NULL,
  may_transfer INTEGER NOT NULL, user_id INTEGER, secret TEXT NOT NULL,
  created_ms INTEGER NOT NULL, revision INTEGER NOT NULL
) STRICT;
`
