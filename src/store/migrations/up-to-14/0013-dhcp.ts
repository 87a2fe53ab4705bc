// Schema 13, DHCP: a network's scope as JSON, null if it has none. `claims_by_mac` finds the static addresses.
export const dhcp0013 = `
ALTER TABLE networks ADD COLUMN dhcp TEXT;
`
