// Schema 10: tracks expiry times ("ends") that must be shifted when cluster time is corrected. Codes: list 0 recent
// (set since the last downtime), 1 moving (still to be shifted); kind 0 allocation, 1 reservation, 2 API token, 3
// share.

export const ends0010 = `
CREATE TABLE ends (
  list INTEGER NOT NULL,
  kind INTEGER NOT NULL,
  id INTEGER NOT NULL,
  PRIMARY KEY (list, kind, id)
) STRICT, WITHOUT ROWID;
`
