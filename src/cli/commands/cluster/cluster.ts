// ipam cluster: the commands about the members.
import { Command } from 'commander'
import type { ProcessIo } from '../../context.js'
import { statusCommand } from './cluster-status.js'
import { confirmDataCommand } from './effects.js'
import { invitationCommands } from './invitations.js'
import { memberCommands } from './members.js'

export function clusterCommand(io: ProcessIo): Command {
  const cluster = new Command('cluster').addCommand(statusCommand(io))
  for (const command of [...invitationCommands(io), ...memberCommands(io), confirmDataCommand(io)])
    cluster.addCommand(command)
  return cluster
}
