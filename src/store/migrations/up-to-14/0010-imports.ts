// Schema 10, second half: names for allocated numbers, and file imports, which are stored in parts (batches of rows).
// Codes of `state`: 0 filling (parts are still arriving), 1 planned, 2 applying, 3 applied, 4 stopped, 5 undoing,
// 6 undone.
// In `imports`: `about` is JSON for display; `filled` counts the parts received, `taken` the steps run, `made` the
// entities created or changed, and `kept` those that an undo left in place. `part` and `step` are the current position.
// In `import_parts`: `done` holds the undo records, and `news` the rows that did not go as planned.

export const imports0010 = `
ALTER TABLE number_claims ADD COLUMN name TEXT;
ALTER TABLE past_numbers ADD COLUMN name TEXT;

CREATE TABLE imports (
  uid TEXT PRIMARY KEY,
  user_id INTEGER,
  name TEXT,
  about TEXT NOT NULL,
  state INTEGER NOT NULL,
  part_count INTEGER NOT NULL,
  filled INTEGER NOT NULL,
  step_count INTEGER NOT NULL,
  part INTEGER NOT NULL,
  step INTEGER NOT NULL,
  taken INTEGER NOT NULL,
  refused INTEGER NOT NULL,
  made INTEGER NOT NULL,
  kept INTEGER NOT NULL,
  actor TEXT NOT NULL,
  actor_id INTEGER,
  client_address TEXT,
  created_ms INTEGER NOT NULL,
  ended_ms INTEGER,
  revision INTEGER NOT NULL
) STRICT;

CREATE TABLE import_parts (
  id TEXT PRIMARY KEY,
  rows TEXT NOT NULL,
  steps TEXT NOT NULL,
  done TEXT NOT NULL,
  news TEXT NOT NULL
) STRICT;
`
