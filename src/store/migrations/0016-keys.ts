// Schema 16: idempotency records lie in the order of their time, so that a new one goes on the last page. They are
// found through `key_blocks`: see src/store/keys.
import { fingerprintOf, KeyBlock } from '../keys/key-entries.js'
import type { Database } from '../open.js'

export const keys0016 = `
CREATE TABLE key_blocks (
  id INTEGER PRIMARY KEY,
  last_ms INTEGER NOT NULL,
  entries BLOB NOT NULL CHECK (length(entries) % 12 = 0 AND length(entries) <= 4032)
) STRICT;
CREATE INDEX key_blocks_by_time ON key_blocks (last_ms);
INSERT INTO key_blocks (last_ms, entries)
  SELECT max(time_ms), key_block(scope_hash, time_ms)
  FROM (SELECT scope_hash, time_ms, (row_number() OVER (ORDER BY time_ms) - 1) / 336 AS block FROM idempotency)
  GROUP BY block;
CREATE TABLE idempotency_in_order (
  scope_hash TEXT NOT NULL,
  request_hash TEXT NOT NULL,
  time_ms INTEGER NOT NULL,
  outcome BLOB NOT NULL,
  PRIMARY KEY (time_ms, scope_hash)
) STRICT, WITHOUT ROWID;
INSERT INTO idempotency_in_order SELECT * FROM idempotency ORDER BY time_ms, scope_hash;
DROP TABLE idempotency;
ALTER TABLE idempotency_in_order RENAME TO idempotency;
`

export function defineKeyBlock(db: Database): void {
  const add = (block: KeyBlock, key: string, timeMs: number) =>
    block.add(fingerprintOf(key), timeMs)
  // The driver's types know only aggregates of one argument.
  db.aggregate('key_block', {
    start: () => new KeyBlock(),
    step: add as never,
    result: ({ bytes }: KeyBlock) => bytes,
  })
}
