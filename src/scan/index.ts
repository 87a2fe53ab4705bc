// What `ipam scan` needs, and the programs with which DHCP probes.
export type { Sighting } from './findings.js'
export { type Neighbour, PING_TIMEOUT_MS, pingEach, readNeighbourTable } from './programs.js'
export { type Report, Reporter } from './reporter.js'
export { type ScanEvents, type ScanOptions, scan } from './scan.js'
export { snmpAccessOf } from './snmp-access.js'
export { parseTargets, type Target } from './targets.js'
