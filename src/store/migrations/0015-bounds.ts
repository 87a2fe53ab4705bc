// Schema 15: finds a network's few DHCP leases, static clients and imported scopes, however much else it holds.
// In `details`, 7 is `dhcp`, and 8 the promises: pairs of MAC and end, the latest first.
export const bounds0015 = `
CREATE INDEX claims_leased ON claims (network_id, first) WHERE details ->> '$[7]' IS NOT NULL;
CREATE INDEX claims_with_client ON claims (network_id, first)
  WHERE (mac IS NOT NULL OR details ->> '$[8]' IS NOT NULL) AND details ->> '$[7]' IS NULL;
CREATE INDEX claims_by_promise ON claims (network_id, details ->> '$[8][0][1]')
  WHERE details ->> '$[8][0][1]' IS NOT NULL AND details ->> '$[7]' IS NULL;
CREATE INDEX claims_imported ON claims (network_id, first)
  WHERE status = 0 AND instr(tags, '"status=dhcp"') > 0 AND details ->> '$[7]' IS NULL;
`
