// Schema 12: ranges, the hidden networks for addresses outside every network, and new fields of networks and
// reservations. A reservation's details are one JSON array, or null. The indexes find the outside addresses of a NAT,
// and the addresses of a network that share a MAC.

export const ranges0012 = `
CREATE TABLE ranges (
  id INTEGER PRIMARY KEY, network_id INTEGER NOT NULL, vrf_id INTEGER NOT NULL, family INTEGER NOT NULL,
  first BLOB NOT NULL, last BLOB NOT NULL, name TEXT, description TEXT, tags TEXT NOT NULL,
  custom_fields TEXT NOT NULL, created_ms INTEGER NOT NULL, updated_ms INTEGER NOT NULL, revision INTEGER NOT NULL
) STRICT;

CREATE TABLE outside_networks (
  id INTEGER PRIMARY KEY, vrf_id INTEGER NOT NULL, family INTEGER NOT NULL, created_ms INTEGER NOT NULL,
  revision INTEGER NOT NULL
) STRICT;

ALTER TABLE networks ADD COLUMN subnet_vlan_claim_id INTEGER;
ALTER TABLE networks ADD COLUMN all_usable INTEGER NOT NULL DEFAULT 0;
ALTER TABLE reservations ADD COLUMN details TEXT;
ALTER TABLE past_reservations ADD COLUMN details TEXT;

CREATE INDEX claims_by_mac ON claims (network_id, mac) WHERE status = 0 AND mac IS NOT NULL;
CREATE INDEX claims_by_nat_inside ON claims (details ->> '$[2].nat_inside')
  WHERE status = 0 AND details LIKE '%"nat_inside":%';
`
