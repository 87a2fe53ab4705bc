// Schema 13, sightings. Codes: source 0 ping, 1 neighbor, 2 snmp, 3 dhcp.
export const sightings0013 = `
CREATE TABLE sightings (
  vrf_id INTEGER NOT NULL, family INTEGER NOT NULL, address BLOB NOT NULL, mac TEXT, source INTEGER NOT NULL,
  first_seen_ms INTEGER NOT NULL, seen_ms INTEGER NOT NULL,
  PRIMARY KEY (vrf_id, family, address)
) STRICT, WITHOUT ROWID;
CREATE INDEX sightings_by_time ON sightings (seen_ms);
CREATE INDEX sightings_by_mac ON sightings (mac) WHERE mac IS NOT NULL;

CREATE TABLE scans (
  network_id INTEGER PRIMARY KEY, first_scan_ms INTEGER NOT NULL, last_scan_ms INTEGER NOT NULL
) STRICT;

ALTER TABLE reservations ADD COLUMN discovered INTEGER NOT NULL DEFAULT 0;
ALTER TABLE past_reservations ADD COLUMN discovered INTEGER NOT NULL DEFAULT 0;
CREATE INDEX reservations_discovered ON reservations (network_id, first, vrf_id, family) WHERE discovered = 1;
`
