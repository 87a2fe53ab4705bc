// The authoritative DNS server. A node loads it only if `dns.listen` is set.
export { DnsServer } from './server.js'
