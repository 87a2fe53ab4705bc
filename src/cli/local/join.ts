// ipam cluster join: declared apart from its work, which every other `ipam cluster` command would load for nothing.
import { Command } from 'commander'
import { type ProcessIo, positiveNumber } from '../index.js'
import { type MachineOptions, withMachineOptions } from './machine.js'

export type JoinOptions = MachineOptions & { readonly timeout: number }

const DEFAULT_TIMEOUT_SECONDS = 60

export function joinCommand(io: ProcessIo): Command {
  return (
    withMachineOptions(new Command('join'))
      .description('join this machine to a cluster, using an invitation')
      // Several words, as a paste may have wrapped it.
      .argument('[token...]', 'from ipam cluster invite (default: read from standard input)')
      .option(
        '--timeout <seconds>',
        'how long to wait for a leader, and for this node to finish joining',
        positiveNumber,
        DEFAULT_TIMEOUT_SECONDS,
      )
      .action(async (words: string[], options: JoinOptions) =>
        (await import('./join-cluster.js')).joinCluster(words.join(' '), options, io),
      )
  )
}
