// Schema 15: a MAC is found in whichever network has it, since a scope also serves the networks inside it.
// And an address's last client is found, who needs no probe.
export const promises0015 = `
DROP INDEX claims_by_mac;
CREATE INDEX claims_by_mac ON claims (mac, network_id) WHERE status = 0 AND mac IS NOT NULL;
CREATE INDEX past_clients_by_address ON past_allocations (network_id, first, revision) WHERE mac IS NOT NULL;
`
