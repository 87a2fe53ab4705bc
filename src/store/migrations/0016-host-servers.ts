// Schema 16: the routers and servers that the DHCP settings of live addresses name, which no new client may lease.

export const hostServers0016 = `
CREATE TABLE host_servers (
  ip TEXT NOT NULL,
  network_id INTEGER NOT NULL,
  id INTEGER NOT NULL,
  PRIMARY KEY (ip, network_id, id)
) STRICT, WITHOUT ROWID;
`
