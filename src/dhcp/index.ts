// The DHCPv4 server. A node starts it only if `dhcp.interfaces` is set, but any node can explain an offer.

export { explainOffer } from './diagnostics/explain.js'
export { DhcpServer } from './server.js'
