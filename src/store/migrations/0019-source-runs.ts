// Schema 19: the entries that a source lists without owning them, and since when its runs fail.
import type { Reverse } from './reverse.js'

export const sourceRuns0019 = `
ALTER TABLE sources ADD COLUMN also_listed TEXT;
ALTER TABLE sources ADD COLUMN is_incomplete INTEGER NOT NULL DEFAULT 0;
ALTER TABLE sources ADD COLUMN prior_success_ms INTEGER;
ALTER TABLE sources ADD COLUMN prior_failure_ms INTEGER;
ALTER TABLE imports ADD COLUMN source_also_listed TEXT;
ALTER TABLE imports ADD COLUMN source_is_incomplete INTEGER;
`

export const sourceRuns0019Reverse: Reverse = {
  sql: `
ALTER TABLE imports DROP COLUMN source_is_incomplete;
ALTER TABLE imports DROP COLUMN source_also_listed;
ALTER TABLE sources DROP COLUMN prior_failure_ms;
ALTER TABLE sources DROP COLUMN prior_success_ms;
ALTER TABLE sources DROP COLUMN is_incomplete;
ALTER TABLE sources DROP COLUMN also_listed;
`,
  losses: {
    "records of sources' earlier runs":
      'sources WHERE coalesce(also_listed, prior_success_ms, prior_failure_ms) IS NOT NULL OR is_incomplete',
    "records of what sources' imports list":
      'imports WHERE coalesce(source_also_listed, source_is_incomplete) IS NOT NULL',
  },
  copies: 1,
}
