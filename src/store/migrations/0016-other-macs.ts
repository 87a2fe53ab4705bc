// Schema 16: finds live allocations by their further MACs. An index of `claims` cannot, as a row may have several.

export const otherMacs0016 = `
CREATE TABLE other_macs (
  other_mac TEXT NOT NULL,
  network_id INTEGER NOT NULL,
  id INTEGER NOT NULL,
  PRIMARY KEY (other_mac, network_id, id)
) STRICT, WITHOUT ROWID;
`
