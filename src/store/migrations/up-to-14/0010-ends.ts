// Schema 10: tracks expiry times ("ends") that must be shifted when the cluster's clock is corrected.
// `list`: 0 = set since the cluster was last down, 1 = still to be shifted.
// `kind`: 0 = allocation, 1 = reservation, 2 = API token, 3 = share.

export const ends0010 = `
CREATE TABLE ends (
  list INTEGER NOT NULL,
  kind INTEGER NOT NULL,
  id INTEGER NOT NULL,
  PRIMARY KEY (list, kind, id)
) STRICT, WITHOUT ROWID;
`
