// Stops and starts this machine's node for `ipam cluster init` and `join`, and looks after its data directory.
import { lchown, readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { pathExists, shellWord } from '../../lib/index.js'
import type { DirectoryContents } from '../../node/index.js'
import { CommandError, exitCodes, type ProcessIo } from '../index.js'
import type { Machine } from './machine.js'
import { awaitService, launchService, stopService } from './service-unit.js'

const HELD_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** May be called while the node runs. */
export async function contentsOf({ dataDirectory }: Machine): Promise<DirectoryContents> {
  return (await import('../../node/index.js')).readDirectoryContents(dataDirectory)
}

/**
 * Runs `work` while no node runs on the data directory. The service is started again after it; if it fails, only a
 * service that ran before. Ctrl-C is ignored meanwhile, so `work` must be short.
 * @throws CommandError if the user's own node is running
 */
export async function whileStopped<T>(machine: Machine, work: () => Promise<T>): Promise<T> {
  const { service, dataDirectory } = machine
  const { isDirectoryInUse } = await import('../../node/index.js')
  const ignore = () => {}
  for (const signal of HELD_SIGNALS) process.on(signal, ignore)
  let shouldRun = false
  try {
    shouldRun = service !== null && (await stopService())
    if (await isDirectoryInUse(dataDirectory))
      throw new CommandError(
        `a node is running on ${dataDirectory}. Stop it, and run this again`,
        exitCodes.refused,
      )
    const result = await work()
    shouldRun = service !== null
    return result
  } finally {
    try {
      await returnDataToOwner(machine)
      if (shouldRun) await launchService()
    } finally {
      for (const signal of HELD_SIGNALS) process.off(signal, ignore)
    }
  }
}

/** What root has written in the data directory must belong to the user who runs the node. */
async function returnDataToOwner({ dataDirectory, service }: Machine): Promise<void> {
  if (process.getuid?.() !== 0 || !pathExists(dataDirectory)) return
  const { uid, gid } = service?.owner ?? (await stat(dataDirectory))
  const give = async (folder: string): Promise<void> => {
    for (const entry of await readdir(folder, { withFileTypes: true })) {
      if (entry.name === 'lost+found') continue
      if (entry.isDirectory()) await give(join(folder, entry.name))
      await lchown(join(folder, entry.name), uid, gid)
    }
  }
  if (uid === 0) return
  await give(dataDirectory)
  await lchown(`${dataDirectory}/.`, uid, gid)
}

/** Call it while the node is stopped. @returns where the data is now */
export async function moveDataAside({ dataDirectory }: Machine): Promise<string> {
  return (await import('../../node/index.js')).moveContentsAside(dataDirectory)
}

/** After `whileStopped`: waits until the service is ready, or says how to start the node. @throws CommandError */
export async function startNode(machine: Machine, { stdout }: ProcessIo): Promise<void> {
  if (machine.service !== null) return awaitService()
  stdout(`Start the node, now and from now on, with:\n  ${startLine(machine)}\n`)
}

export function startLine({ service, configFile }: Machine): string {
  return service === null ? `ipam serve --config ${shellWord(configFile)}` : 'systemctl start ipam'
}
