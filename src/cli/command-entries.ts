// The commands of the `ipam` program, each with its line of help. A command's module is loaded only when it is invoked.
import type { Command } from 'commander'
import type { ProcessIo } from './context.js'

export type CommandEntry = {
  readonly name: string
  readonly description: string
  readonly load: (io: ProcessIo) => Promise<Command>
  /** Left out of the help, as only scripts use it. */
  readonly hidden?: true
}

export const networkCommands: readonly CommandEntry[] = [
  {
    name: 'network',
    description: 'networks: CIDRs from which addresses are allocated',
    load: async io => (await import('./commands/network.js')).networkCommand(io),
  },
  {
    name: 'allocate',
    description: 'allocate the next free address, a run of them, a block, or a certain address',
    load: async io => (await import('./commands/allocate.js')).allocateCommand(io),
  },
  {
    name: 'edit',
    description: 'change the details of an allocation or a reservation',
    load: async io => (await import('./commands/edit.js')).editCommand(io),
  },
  {
    name: 'move',
    description: 'give a host another address, or several hosts another network or range',
    load: async io => (await import('./commands/move.js')).moveCommand(io),
  },
  {
    name: 'renew',
    description: 'set when an allocation or a reservation ends',
    load: async io => (await import('./commands/edit.js')).renewCommand(io),
  },
  {
    name: 'release',
    description: 'release an allocation, by its id, address, host name or holder',
    load: async io => (await import('./commands/allocation.js')).releaseCommand(io),
  },
  {
    name: 'list',
    description: 'list allocations',
    load: async io => (await import('./commands/allocation.js')).listCommand(io),
  },
  {
    name: 'holder',
    description: 'the names by which containers and pipelines hold addresses, networks and numbers',
    load: async io => (await import('./commands/holder.js')).holderCommand(io),
  },
  {
    name: 'search',
    description: 'find addresses, ranges, VLANs, networks and DNS names',
    load: async io => (await import('./commands/search.js')).searchCommand(io),
  },
  {
    name: 'who',
    description: 'who has an address, or had it at a given time',
    load: async io => (await import('./commands/who.js')).whoCommand(io),
  },
  {
    name: 'history',
    description: 'the latest changes, or the past of an address, MAC or name',
    load: async io => (await import('./commands/history.js')).historyCommand(io),
  },
  {
    name: 'undo',
    description: 'take back a change that ipam history shows',
    load: async io => (await import('./commands/history.js')).undoCommand(io),
  },
  {
    name: 'range',
    description: 'named parts of a network, such as for printers or DHCP',
    load: async io => (await import('./commands/range.js')).rangeCommand(io),
  },
  {
    name: 'vrf',
    description: 'VRFs: separate address spaces',
    load: async io => (await import('./commands/vrf.js')).vrfCommand(io),
  },
  {
    name: 'zone',
    description: 'DNS zones, in which host names are published',
    load: async io => (await import('./commands/zone.js')).zoneCommand(io),
  },
  {
    name: 'record',
    description: 'further DNS records of a zone, such as CNAME and MX',
    load: async io => (await import('./commands/record.js')).recordCommand(io),
  },
  {
    name: 'dhcp',
    description: 'DHCP scopes, their leases, and why a client got no address',
    load: async io => (await import('./commands/dhcp.js')).dhcpCommand(io),
  },
  {
    name: 'scan',
    description: 'find who is really on a network, so that their addresses are not handed out',
    load: async io => (await import('./commands/scan.js')).scanCommand(io),
  },
  {
    name: 'seen',
    description: 'what scans have found: unknown devices, silent addresses, other MACs',
    load: async io => (await import('./commands/seen.js')).seenCommand(io),
  },
  {
    name: 'reservation',
    description: 'addresses and CIDRs that are kept for later',
    load: async io => (await import('./commands/reservation.js')).reservationCommand(io),
  },
  {
    name: 'import',
    description: 'import a spreadsheet, or a file of another IPAM, a DHCP or a DNS server',
    load: async io => (await import('./commands/import.js')).importCommand(io),
  },
  {
    name: 'export',
    description:
      'export data to a file, for a spreadsheet, NetBox, a firewall, a DHCP or a DNS server',
    load: async io => (await import('./commands/export.js')).exportCommand(io),
  },
  {
    name: 'pool',
    description: 'pools of addresses: they hand out aligned blocks',
    load: async io => (await import('./commands/pool.js')).poolCommand(io),
  },
  {
    name: 'rtrd',
    description: 'pools of route targets or route distinguishers',
    load: async io => (await import('./commands/number-pool.js')).routeCommand(io),
  },
  {
    name: 'vlan',
    description: 'VLANs, with their names and networks',
    load: async io => (await import('./commands/vlan.js')).vlanCommand(io),
  },
  {
    name: 'number',
    description: 'pools of VLAN ids or AS numbers',
    load: async io => (await import('./commands/number-pool.js')).numberCommand(io),
  },
  {
    name: 'watch',
    description: 'print every change as it happens',
    load: async io => (await import('./commands/watch.js')).watchCommand(io),
  },
  {
    name: 'webhook',
    description: 'URLs to which changes are sent',
    load: async io => (await import('./commands/webhook.js')).webhookCommand(io),
  },
]

export const accountCommands: readonly CommandEntry[] = [
  {
    name: 'login',
    description: 'sign in, and keep server and token for later calls',
    load: async io => (await import('./commands/login.js')).loginCommand(io),
  },
  {
    name: 'logout',
    description: 'revoke the token of a profile, and forget it',
    load: async io => (await import('./commands/login.js')).logoutCommand(io),
  },
  {
    name: 'profile',
    description: 'list or switch the profiles saved by ipam login',
    load: async io => (await import('./commands/login.js')).profileCommand(io),
  },
  {
    name: 'user',
    description: 'users: who may do what',
    load: async io => (await import('./commands/user.js')).userCommand(io),
  },
  {
    name: 'team',
    description: 'teams: users and groups that share grants',
    load: async io => (await import('./commands/team.js')).teamCommand(io),
  },
  {
    name: 'grant',
    description: 'give a user or a team a VRF, a CIDR, a number pool or a zone',
    load: async io => (await import('./commands/grant.js')).grantCommand(io),
  },
  {
    name: 'access',
    description: 'what a user may do, and why',
    load: async io => (await import('./commands/grant.js')).accessCommand(io),
  },
  {
    name: 'token',
    description: 'permanent API tokens, given to programs instead of a password',
    load: async io => (await import('./commands/token.js')).tokenCommand(io),
  },
]

/** @param localClusterCommands commands under `cluster` that open a node on this machine */
export function operatorCommands(
  localClusterCommands: readonly CommandEntry['load'][],
): readonly CommandEntry[] {
  return [
    {
      name: 'cluster',
      description: 'the nodes of the cluster',
      load: async io => {
        const cluster = (await import('./commands/cluster.js')).clusterCommand(io)
        for (const load of localClusterCommands) cluster.addCommand(await load(io))
        return cluster
      },
    },
    {
      name: 'backup',
      description: 'save the whole state to one file while the cluster keeps running',
      load: async io => (await import('./commands/backup.js')).backupCommand(io),
    },
    {
      name: 'effects',
      description: 'whether leases end and history is pruned; off after a restore',
      load: async io => (await import('./commands/effects.js')).effectsCommand(io),
    },
    {
      name: 'clock',
      description: "the cluster's time, and leases that ended while all nodes were off",
      load: async io => (await import('./commands/clock.js')).clockCommand(io),
    },
    {
      name: 'docker-plugin',
      description: "give this host's Docker containers their addresses",
      load: async io => (await import('./commands/docker-plugin.js')).dockerPluginCommand(io),
    },
    {
      name: 'version',
      description: 'version of this program and of the server',
      load: async io => (await import('./commands/version.js')).versionCommand(io),
    },
  ]
}
