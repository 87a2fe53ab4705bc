// Schema 2: stores the row counts of history and idempotency records, so that enforcing their limits needs no table
// scan.

export const rowCounts0002 = `
ALTER TABLE state ADD COLUMN change_count INTEGER NOT NULL DEFAULT 0;
ALTER TABLE state ADD COLUMN idempotency_count INTEGER NOT NULL DEFAULT 0;
UPDATE state SET change_count = (SELECT count(*) FROM changes),
  idempotency_count = (SELECT count(*) FROM idempotency);
`
