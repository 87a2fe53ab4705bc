// Schema 16: finds the DNS records that point to an address or a name.
export const recordData0016 = `
CREATE INDEX dns_records_by_data ON dns_records (type, data);
`
