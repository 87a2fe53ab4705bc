// Schema 15: a restore or an admin can set a zone's serial, which then differs from the revision by an offset.
export const serials0015 = `
ALTER TABLE zones ADD COLUMN serial_offset INTEGER;
`
