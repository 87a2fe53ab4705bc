// Schema 19: what NetBox clients read back. Claims store their kept mask in `details`, so they need no column.

export const netboxFields0019 = `
ALTER TABLE networks ADD COLUMN aggregate TEXT;
ALTER TABLE networks ADD COLUMN scope_site TEXT;
ALTER TABLE ranges ADD COLUMN kept_mask INTEGER;
`
