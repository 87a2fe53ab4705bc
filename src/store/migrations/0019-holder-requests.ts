// Schema 19: what each holder requested, so that the same request finds its resource after the plan has changed.

export const holderRequests0019 = `
ALTER TABLE holders ADD COLUMN requested_in TEXT;
ALTER TABLE holders ADD COLUMN is_traced INTEGER;
ALTER TABLE holders ADD COLUMN requested_length INTEGER;
ALTER TABLE holders ADD COLUMN lease_ms INTEGER;
CREATE INDEX holders_displaced ON holders (name, kind) WHERE requested_in <> '[' || place_id || ']';
`
