// Schema 13, holders: their names as JSON on what they hold, null if there are none, and the index of the live ones.
export const holders0013 = `
ALTER TABLE claims ADD COLUMN holders TEXT;
ALTER TABLE past_allocations ADD COLUMN holders TEXT;
ALTER TABLE number_claims ADD COLUMN holders TEXT;
ALTER TABLE past_numbers ADD COLUMN holders TEXT;
ALTER TABLE networks ADD COLUMN holders TEXT;

CREATE TABLE holders (
  name TEXT NOT NULL,
  kind INTEGER NOT NULL,
  place_id INTEGER NOT NULL,
  id INTEGER NOT NULL,
  revision INTEGER NOT NULL,
  PRIMARY KEY (name, kind, place_id, id)
) STRICT, WITHOUT ROWID;
CREATE INDEX holders_by_place ON holders (place_id, name, kind, id);
`
