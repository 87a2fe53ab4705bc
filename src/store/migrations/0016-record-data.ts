// Schema 16: finds the DNS records that point to an address or a name, and gives records and a zone's NS their own TTL.
// More codes of types: 6 PTR, 7 NS, 8 CAA, 9 SSHFP, 10 TLSA, and for any other its number plus 1000.

export const recordData0016 = `
CREATE INDEX dns_records_by_data ON dns_records (type, data);
ALTER TABLE dns_records ADD COLUMN ttl INTEGER;
ALTER TABLE dns_records ADD COLUMN strings TEXT;
ALTER TABLE zones ADD COLUMN ns_ttl INTEGER;
`
