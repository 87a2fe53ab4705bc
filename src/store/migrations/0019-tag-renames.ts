// Schema 19: the renames of tag definitions, by which a restored object finds the current name of its tenant or site.

export const tagRenames0019 = `
CREATE TABLE tag_renames (
  id INTEGER PRIMARY KEY, time_ms INTEGER NOT NULL, old_names TEXT NOT NULL, new_names TEXT NOT NULL
) STRICT;
`
