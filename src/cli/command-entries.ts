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
    description: 'manage networks (subnets), from which addresses are allocated',
    load: async io => (await import('./commands/networks/network.js')).networkCommand(io),
  },
  {
    name: 'allocate',
    description:
      'allocate the next free address, a specific address, a run of consecutive addresses or an aligned block',
    load: async io => (await import('./commands/addresses/allocate.js')).allocateCommand(io),
  },
  {
    name: 'edit',
    description: 'change the details of allocations and reservations',
    load: async io => (await import('./commands/addresses/edit.js')).editCommand(io),
  },
  {
    name: 'move',
    description: 'renumber hosts: move them to another address, network or range',
    load: async io => (await import('./commands/addresses/move.js')).moveCommand(io),
  },
  {
    name: 'renew',
    description: 'set when an allocation or a reservation expires',
    load: async io => (await import('./commands/addresses/edit.js')).renewCommand(io),
  },
  {
    name: 'release',
    description: 'release allocations, by id, address, host name or holder',
    load: async io => (await import('./commands/addresses/release.js')).releaseCommand(io),
  },
  {
    name: 'list',
    description: 'list allocations',
    load: async io => (await import('./commands/addresses/allocation.js')).listCommand(io),
  },
  {
    name: 'holder',
    description:
      'list holders: the names under which containers and pipelines allocate addresses, networks and numbers',
    load: async io => (await import('./commands/addresses/holder.js')).holderCommand(io),
  },
  {
    name: 'search',
    description: 'find addresses, ranges, VLANs, networks and DNS names',
    load: async io => (await import('./commands/search.js')).searchCommand(io),
  },
  {
    name: 'who',
    description: 'show who has an address, or who had it at a given time',
    load: async io => (await import('./commands/history/who.js')).whoCommand(io),
  },
  {
    name: 'history',
    description: 'show the audit log, or the history of an address, MAC or host name',
    load: async io => (await import('./commands/history/history.js')).historyCommand(io),
  },
  {
    name: 'undo',
    description: 'revert an action listed by ipam history',
    load: async io => (await import('./commands/history/undo.js')).undoCommand(io),
  },
  {
    name: 'range',
    description: 'manage ranges: named parts of a network, such as for printers or DHCP',
    load: async io => (await import('./commands/addresses/range.js')).rangeCommand(io),
  },
  {
    name: 'site',
    description: 'manage sites: the networks, VLANs and addresses of one location',
    load: async io => (await import('./commands/site.js')).siteCommand(io),
  },
  {
    name: 'vrf',
    description: 'manage VRFs (separate address spaces)',
    load: async io => (await import('./commands/networks/vrf.js')).vrfCommand(io),
  },
  {
    name: 'zone',
    description: 'manage DNS zones, in which host names are published',
    load: async io => (await import('./commands/dns/zone.js')).zoneCommand(io),
  },
  {
    name: 'record',
    description: 'manage additional DNS records, such as CNAME and MX',
    load: async io => (await import('./commands/dns/record.js')).recordCommand(io),
  },
  {
    name: 'dhcp',
    description: 'manage DHCP scopes and leases, and troubleshoot clients',
    load: async io => (await import('./commands/dhcp/dhcp.js')).dhcpCommand(io),
  },
  {
    name: 'scan',
    description:
      'discover the devices on a network, so that their addresses are not allocated to others',
    load: async io => (await import('./commands/sightings/scan.js')).scanCommand(io),
  },
  {
    name: 'seen',
    description: 'review discovery results: unknown devices, silent addresses and MAC mismatches',
    load: async io => (await import('./commands/sightings/seen.js')).seenCommand(io),
  },
  {
    name: 'reservation',
    description: 'reserve addresses and CIDRs for later use',
    load: async io => (await import('./commands/addresses/reservation.js')).reservationCommand(io),
  },
  {
    name: 'import',
    description:
      'import a spreadsheet, or migrate from another IPAM, a DHCP server or a DNS server',
    load: async io => (await import('./commands/imports/import.js')).importCommand(io),
  },
  {
    name: 'source',
    description: 'list, show and forget the sources that own imported entries',
    load: async io => (await import('./commands/imports/source.js')).sourceCommand(io),
  },
  {
    name: 'export',
    description:
      'export data to a file, for a spreadsheet, NetBox, a firewall, a DHCP or a DNS server',
    load: async io => (await import('./commands/export.js')).exportCommand(io),
  },
  {
    name: 'pool',
    description: 'manage address pools, from which aligned blocks are allocated',
    load: async io => (await import('./commands/pools/pool.js')).poolCommand(io),
  },
  {
    name: 'rtrd',
    description: 'manage pools of route targets or route distinguishers',
    load: async io => (await import('./commands/pools/number-pool.js')).routeCommand(io),
  },
  {
    name: 'vlan',
    description: 'manage VLANs',
    load: async io => (await import('./commands/pools/vlan.js')).vlanCommand(io),
  },
  {
    name: 'number',
    description: 'manage pools of VLAN ids, VXLAN ids (VNIs) or AS numbers',
    load: async io => (await import('./commands/pools/number-pool.js')).numberCommand(io),
  },
  {
    name: 'watch',
    description: 'print every change as it happens',
    load: async io => (await import('./commands/history/watch.js')).watchCommand(io),
  },
  {
    name: 'webhook',
    description: 'manage webhooks, which send changes to a URL',
    load: async io => (await import('./commands/webhook.js')).webhookCommand(io),
  },
]

export const accountCommands: readonly CommandEntry[] = [
  {
    name: 'login',
    description: 'sign in, and save the server and token as a profile',
    load: async io => (await import('./commands/access/login.js')).loginCommand(io),
  },
  {
    name: 'logout',
    description: "revoke a profile's token and delete the profile",
    load: async io => (await import('./commands/access/login.js')).logoutCommand(io),
  },
  {
    name: 'profile',
    description: 'list or switch the profiles saved by ipam login',
    load: async io => (await import('./commands/access/login.js')).profileCommand(io),
  },
  {
    name: 'user',
    description: 'manage users, service accounts and their roles',
    load: async io => (await import('./commands/access/user.js')).userCommand(io),
  },
  {
    name: 'team',
    description: 'manage teams: users and groups that share grants',
    load: async io => (await import('./commands/access/team.js')).teamCommand(io),
  },
  {
    name: 'grant',
    description: 'manage permissions on a VRF, CIDR, number pool or zone',
    load: async io => (await import('./commands/access/grant.js')).grantCommand(io),
  },
  {
    name: 'access',
    description: "show a user's effective permissions",
    load: async io => (await import('./commands/access/grant.js')).accessCommand(io),
  },
  {
    name: 'token',
    description: 'manage API tokens, with which programs authenticate',
    load: async io => (await import('./commands/access/token.js')).tokenCommand(io),
  },
]

/** @param localClusterCommands commands under `cluster` that open a node on this machine */
export function operatorCommands(
  localClusterCommands: readonly CommandEntry['load'][],
): readonly CommandEntry[] {
  return [
    {
      name: 'cluster',
      description: 'create a cluster, show its status and manage its nodes',
      load: async io => {
        const cluster = (await import('./commands/cluster/cluster.js')).clusterCommand(io)
        for (const load of localClusterCommands) cluster.addCommand(await load(io))
        return cluster
      },
    },
    {
      name: 'backup',
      description: 'back up all data to one file while the cluster is running',
      load: async io => (await import('./commands/cluster/backup.js')).backupCommand(io),
    },
    {
      name: 'effects',
      description:
        'show or switch background jobs, such as lease expiry and audit log pruning (off after a restore)',
      load: async io => (await import('./commands/cluster/effects.js')).effectsCommand(io),
    },
    {
      name: 'clock',
      description: 'show the cluster time, and handle leases that expired during an outage',
      load: async io => (await import('./commands/cluster/clock.js')).clockCommand(io),
    },
    {
      name: 'docker-plugin',
      description: "run the IPAM driver for this host's Docker containers",
      load: async io => (await import('./commands/docker-plugin.js')).dockerPluginCommand(io),
    },
    {
      name: 'version',
      description: 'show the versions of the CLI and the server',
      load: async io => (await import('./commands/version.js')).versionCommand(io),
    },
  ]
}
