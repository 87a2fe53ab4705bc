// ipam cluster resume: lets a node serve again that stopped because a restored or recovered cluster serves in its place.
import { Command } from 'commander'
import { pathExists } from '../../lib/index.js'
import type { RecoveredNode } from '../../node/index.js'
import { CommandError, exitCodes, type ProcessIo } from '../index.js'
import {
  becomeOwnerOf,
  type DirectoryOptions,
  dataDirectoryOf,
  withDirectoryOptions,
} from './data-directory.js'

export function resumeCommand({ stdout, environment }: ProcessIo): Command {
  return withDirectoryOptions(new Command('resume'), 'directory of the Raft log and the database')
    .description('let a stopped node serve again, if recovering its cluster was a mistake')
    .action(async (options: DirectoryOptions) => {
      const dataDir = dataDirectoryOf(options, environment)
      if (!pathExists(dataDir))
        throw new CommandError(`there is no directory ${dataDir}`, exitCodes.usage)
      const { liftStop } = await import('../../node/index.js')
      becomeOwnerOf(dataDir)
      const recovered = await liftStop(dataDir)
      stdout(
        recovered === null
          ? 'No recovery has stopped this node, and nothing was changed.\n'
          : describe(recovered),
      )
    })
}

function describe({ nodeId, raftAddress, sibling, working }: RecoveredNode): string {
  if (sibling !== undefined || working !== undefined)
    return `This node serves again from its next start. Do this on one machine only.\nBefore you start it, stop the other cluster (node ${nodeId} at ${raftAddress}), and take it out of the balancer. What was written there is missing here.\n`
  return `This node serves again from its next start. Do the same on the other nodes that were stopped.\nBefore you start them, stop the recovered cluster (node ${nodeId} at ${raftAddress}), and take it out of the balancer. What was written there since the recovery is missing here.\n`
}
