// The commands that work on a local data directory rather than through the API. Each is loaded when it is called.
import type { CommandEntry } from '../index.js'

export { tellSystemd } from './tell-systemd.js'
export { type RestoreVerdict, verdictOnFile, verdictOnStream } from './trial-restore.js'

export const localCommands: readonly CommandEntry[] = [
  {
    name: 'serve',
    description: 'run a node: standalone, or one of a cluster',
    load: async io => (await import('./serve.js')).serveCommand(io),
  },
  {
    name: 'check',
    description: 'verify the log and the state of a stopped node, or a backup',
    load: async io => (await import('./check.js')).checkCommand(io),
  },
  {
    name: 'restore',
    description: 'restore a backup into an empty directory, as the first member of a new cluster',
    load: async io => (await import('./restore.js')).restoreCommand(io),
  },
  {
    name: 'downgrade',
    description: 'prepare a stopped node for an earlier release, while the upgrade is held',
    load: async io => (await import('./downgrade.js')).downgradeCommand(io),
  },
]

/** Subcommands of `ipam cluster` that work on a local data directory. */
export const localClusterCommands: readonly CommandEntry['load'][] = [
  async io => (await import('./join.js')).joinCommand(io),
  async io => (await import('./init.js')).initCommand(io),
  async io => (await import('./recover.js')).recoverCommand(io),
  async io => (await import('./resume.js')).resumeCommand(io),
]
