// The commands that work on a local data directory rather than through the API. Each is loaded when it is called.
import type { CommandEntry } from '../index.js'

export { tellSystemd } from './tell-systemd.js'
export {
  describeRetention,
  type RestoreVerdict,
  verdictOnFile,
  verdictOnStream,
} from './trial-restore.js'

/** Loads `node:v8` only now, as that would slow down the start of every command. */
export async function keepHeapSmall(): Promise<void> {
  const heap = await import('./tune-heap.js')
  heap.keepHeapSmall()
}

export const localCommands: readonly CommandEntry[] = [
  {
    name: 'serve',
    description: 'run a node, standalone or in a cluster',
    load: async io => (await import('./serve.js')).serveCommand(io),
  },
  {
    name: 'check',
    description: "verify a stopped node's Raft log and database, or a backup",
    load: async io => (await import('./check.js')).checkCommand(io),
  },
  {
    name: 'restore',
    description: 'restore a backup as the first node of a new cluster',
    load: async io => (await import('./restore.js')).restoreCommand(io),
  },
  {
    name: 'set-aside',
    description: "empty a stopped node's data directory without deleting its data",
    load: async io => (await import('./set-aside.js')).setAsideCommand(io),
  },
  {
    name: 'downgrade',
    description: 'roll a stopped node back to the previous release, during an upgrade hold',
    load: async io => (await import('./downgrade.js')).downgradeCommand(io),
  },
  {
    name: 'vacuum',
    description: "reclaim the unused disk space in a stopped node's database and search index",
    load: async io => (await import('./vacuum.js')).vacuumCommand(io),
  },
]

/** Subcommands of `ipam cluster` that work on a local data directory. */
export const localClusterCommands: readonly CommandEntry['load'][] = [
  async io => (await import('./join.js')).joinCommand(io),
  async io => (await import('./init.js')).initCommand(io),
  async io => (await import('./recover.js')).recoverCommand(io),
  async io => (await import('./resume.js')).resumeCommand(io),
]
