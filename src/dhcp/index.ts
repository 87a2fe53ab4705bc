// The DHCPv4 server. A node loads it only if `dhcp.interfaces` is set.

export { loadExplainer } from './load-explainer.js'
export { DhcpServer } from './server.js'
