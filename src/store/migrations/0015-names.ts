// Schema 15: finds the leases whose clients chose a name, however many other allocations have it. In `details`, 7 is
// `dhcp` and 10 is `isNamed`.
export const names0015 = `
CREATE INDEX claims_by_client_name ON claims (name_key) WHERE status = 0 AND name_key IS NOT NULL
  AND mac IS NOT NULL AND details ->> '$[7]' IS NOT NULL AND details ->> '$[10]' IS NULL;
`
