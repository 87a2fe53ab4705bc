// Schema 19: which revisions form one action, and what the title of an import's action needs.

export const actions0019 = `
CREATE TABLE action_revisions (
  id INTEGER PRIMARY KEY, first_revision INTEGER NOT NULL, time_ms INTEGER NOT NULL, kind INTEGER NOT NULL, uid TEXT,
  user_id INTEGER, undoes INTEGER, undone_action INTEGER, name TEXT, row_count INTEGER, source_name TEXT,
  is_copy INTEGER NOT NULL
) STRICT;
CREATE INDEX action_revisions_by_action ON action_revisions (first_revision);
CREATE INDEX action_revisions_by_uid ON action_revisions (uid, kind, user_id) WHERE uid IS NOT NULL;
CREATE INDEX action_revisions_by_undone ON action_revisions (undone_action) WHERE undone_action IS NOT NULL;
ALTER TABLE imports ADD COLUMN row_count INTEGER;
ALTER TABLE imports ADD COLUMN is_copy INTEGER NOT NULL DEFAULT 0;
`
