// Schema 19: the entries that a source lists without owning them, and since when its runs fail.

export const sourceRuns0019 = `
ALTER TABLE sources ADD COLUMN also_listed TEXT;
ALTER TABLE sources ADD COLUMN is_incomplete INTEGER NOT NULL DEFAULT 0;
ALTER TABLE sources ADD COLUMN prior_success_ms INTEGER;
ALTER TABLE sources ADD COLUMN prior_failure_ms INTEGER;
ALTER TABLE imports ADD COLUMN source_also_listed TEXT;
ALTER TABLE imports ADD COLUMN source_is_incomplete INTEGER;
`
