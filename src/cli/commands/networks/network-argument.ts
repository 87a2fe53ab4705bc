// The command-line argument that identifies a network by id or CIDR.
import type { Command } from 'commander'
import { named } from '../../named-argument.js'

export const NETWORKS_PATH = '/api/v1/networks'

/** Adds the network argument and --vrf to a command. */
export function withNetworkArgument(command: Command): Command {
  return command
    .addArgument(named('<id|cidr>', 'networks', 'such as net-1 or 10.0.0.0/24'))
    .option('--vrf <name>', 'VRF to look up the CIDR in')
}
