// ipam cluster init: declared apart from its work, which every other `ipam cluster` command would load for nothing.
import { Command } from 'commander'
import type { ProcessIo } from '../index.js'
import { type MachineOptions, withMachineOptions } from './machine.js'

export type InitOptions = MachineOptions & { readonly yes?: boolean }

export function initCommand(io: ProcessIo): Command {
  return withMachineOptions(new Command('init'))
    .description('make this machine the first node of a cluster; a single node keeps its data')
    .option('-y, --yes', 'do not prompt for confirmation')
    .action(async (options: InitOptions) =>
      (await import('./init-cluster.js')).initCluster(options, io),
    )
}
