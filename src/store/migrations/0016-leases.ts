// Schema 16: leases get their addresses at random, so in the order of those, each dirtied a page of its own. Within a
// /16 they now lie in the order of their ids.

export const leases0016 = `
DROP INDEX claims_leased;
CREATE INDEX claims_leased ON claims (network_id, substr(first, 1, 14), id, first, status)
  WHERE details ->> '$[7]' IS NOT NULL;
`
