// Names the right command when somebody types the word that another product has for it.
import { UsageError } from './errors.js'

/** The words, and the advice for each of them. */
export const OTHER_WORDS: readonly (readonly [words: readonly string[], advice: string])[] = [
  [
    ['subnet', 'subnets', 'prefix', 'prefixes', 'aggregate', 'supernet', 'net', 'cidr'],
    'Subnets and prefixes are networks. Use: ipam network add, ipam network list or ipam help network',
  ],
  [
    ['ip', 'ips', 'ip-address', 'address', 'addresses', 'host', 'hosts', 'allocation'],
    'For addresses, use: ipam allocate, ipam list, ipam who, ipam edit or ipam release',
  ],
  [
    ['assign', 'create', 'new'],
    'To add an address, use: ipam allocate. To add a subnet: ipam network add',
  ],
  [
    ['remove', 'rm'],
    'To free an address, use: ipam release. To delete a subnet: ipam network delete',
  ],
  [
    ['next', 'free', 'available', 'network next', 'network available', 'network allocate'],
    'To list free prefixes, use: ipam network free CIDR\nTo take the next free subnet: ipam network add --parent CIDR --prefix-length 26\nTo take the next free address: ipam allocate CIDR\nWith --dry-run, the last two only show what they would take.',
  ],
  [['reserve'], 'To reserve an address or a CIDR, use: ipam reservation add'],
  [['find', 'lookup'], 'To find anything, use: ipam search WORD'],
  [['audit', 'log', 'changelog'], 'For the audit log, use: ipam history'],
  [
    ['utilization', 'utilisation', 'usage'],
    'To list the fullest networks, use: ipam network list --sort -full',
  ],
  [['dns'], 'For DNS, use: ipam zone or ipam record'],
  [['lease', 'leases'], 'For DHCP leases, use: ipam dhcp leases'],
  [
    ['status', 'health', 'node', 'nodes'],
    'For the nodes and their health, use: ipam cluster status',
  ],
  [['start', 'server', 'daemon'], 'To run a node, use: ipam serve'],
  [['whoami'], 'To show your user name, role and permissions, use: ipam access check'],
  [
    ['rt', 'rd', 'route-target', 'route-targets', 'route-distinguisher'],
    "For pools of route targets and route distinguishers, use: ipam rtrd. To set a VRF's own: ipam vrf edit",
  ],
  [
    ['asn', 'asns', 'as-number', 'vlan-group', 'vlan-pool'],
    'For pools of AS numbers and VLAN ids, use: ipam number',
  ],
  [
    ['vni', 'vnis', 'vxlan'],
    'For pools of VXLAN network identifiers, use: ipam number create NAME vni FIRST LAST',
  ],
  [
    ['discover', 'discovery', 'discovered', 'devices'],
    'To discover devices, use: ipam scan. To review the results: ipam seen',
  ],
  [
    ['reset', 'wipe'],
    "To empty a stopped node's data directory and keep a copy, use: ipam set-aside",
  ],
  [['job', 'jobs', 'background-jobs'], 'To show or switch the background jobs, use: ipam effects'],
  [
    ['cluster delete'],
    'To remove a node, use: ipam cluster remove ID. To withdraw an invitation: ipam cluster revoke ID',
  ],
  [
    ['seen delete'],
    'To release a silent address, use: ipam seen release. To delete scan results: ipam seen forget',
  ],
]

/** @param path the words after `ipam` or `ipam help` @throws UsageError if they begin with one of `OTHER_WORDS` */
export function refuseOtherWords(path: readonly string[]): void {
  for (const name of [path.slice(0, 1).join(), path.slice(0, 2).join(' ')]) {
    const [, advice] = OTHER_WORDS.find(([words]) => words.includes(name)) ?? []
    if (advice !== undefined) throw new UsageError(`unknown command '${name}'\n${advice}`)
  }
}
