// Schema 16: finds the DNS records that point to an address or a name, and gives records and a zone's NS their own TTL.
// More codes of types: 6 PTR, 7 NS, 8 CAA, 9 SSHFP, 10 TLSA, and for any other its number plus 1000.
import type { Reverse } from './reverse.js'

export const recordData0016 = `
CREATE INDEX dns_records_by_data ON dns_records (type, data);
ALTER TABLE dns_records ADD COLUMN ttl INTEGER;
ALTER TABLE dns_records ADD COLUMN strings TEXT;
ALTER TABLE zones ADD COLUMN ns_ttl INTEGER;
`

export const recordData0016Reverse: Reverse = {
  sql: `
DROP INDEX dns_records_by_data;
ALTER TABLE dns_records DROP COLUMN strings;
ALTER TABLE dns_records DROP COLUMN ttl;
ALTER TABLE zones DROP COLUMN ns_ttl;
`,
  losses: {
    'DNS records of a newer type or form':
      'dns_records WHERE type > 5 OR ttl IS NOT NULL OR strings IS NOT NULL',
    'zones with a TTL for their NS': 'zones WHERE ns_ttl IS NOT NULL',
  },
}
