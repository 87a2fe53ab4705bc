// Schema 13, DNS: zones, their records, and the key of each claim's host name. `name_key_of` is the ledger's
// `nameKeyOf`. Codes: kind of scope 3 zone; type 0 A, 1 AAAA, 2 CNAME, 3 MX, 4 SRV, 5 TXT.
export const zones0013 = `
ALTER TABLE state ADD COLUMN last_zone_id INTEGER NOT NULL DEFAULT 0;
ALTER TABLE state ADD COLUMN last_record_id INTEGER NOT NULL DEFAULT 0;

CREATE TABLE zones (
  id INTEGER PRIMARY KEY, name TEXT NOT NULL, vrf_id INTEGER NOT NULL, networks TEXT NOT NULL, ttl INTEGER NOT NULL,
  ns TEXT NOT NULL, contact TEXT NOT NULL, secondaries TEXT NOT NULL, tsig_key TEXT, tsig_name TEXT, tsig_secret TEXT,
  changed INTEGER NOT NULL, floor INTEGER NOT NULL,
  created_ms INTEGER NOT NULL, updated_ms INTEGER NOT NULL, revision INTEGER NOT NULL
) STRICT;

CREATE TABLE dns_records (
  id INTEGER PRIMARY KEY, zone_id INTEGER NOT NULL, name TEXT NOT NULL, name_key TEXT NOT NULL, type INTEGER NOT NULL,
  data TEXT NOT NULL, created_ms INTEGER NOT NULL, revision INTEGER NOT NULL
) STRICT;
CREATE INDEX dns_records_by_zone ON dns_records (zone_id);
CREATE INDEX dns_records_by_name ON dns_records (name_key);

ALTER TABLE claims ADD COLUMN name_key TEXT;
UPDATE claims SET name_key = name_key_of(hostname) WHERE hostname IS NOT NULL;
CREATE INDEX claims_by_name ON claims (name_key) WHERE status = 0 AND name_key IS NOT NULL;
`
