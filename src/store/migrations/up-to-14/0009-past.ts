// Schema 9: indexes ended allocations, numbers and reservations by the revision at which they ended, so that they can
// be deleted together with their history.

export const past0009 = `
CREATE INDEX past_allocations_by_revision ON past_allocations (revision);
CREATE INDEX past_numbers_by_revision ON past_numbers (revision);
CREATE INDEX past_reservations_by_revision ON past_reservations (revision);
`
