// Schema 18: the renames and deletions of sites, by which a restored object finds its site's current name.

export const siteChanges0018 = `
CREATE TABLE site_changes (
  id INTEGER PRIMARY KEY, time_ms INTEGER NOT NULL, names TEXT NOT NULL, new_name TEXT, undone_by INTEGER
) STRICT;
`
