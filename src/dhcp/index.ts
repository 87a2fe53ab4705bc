// The DHCPv4 server. A node loads it only if `dhcp.interfaces` is set.
export { DhcpServer } from './server.js'
