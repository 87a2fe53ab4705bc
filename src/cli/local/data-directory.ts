// How the commands that work on a stopped node find its data directory: as `ipam serve` does.
import { statSync } from 'node:fs'
import type { Command } from 'commander'
import { ConfigError, loadDataDirectory, loadGivenOptions } from '../../config/index.js'
import { CommandError, exitCodes, type ProcessIo } from '../index.js'

export type DirectoryOptions = { readonly dataDir?: string; readonly config?: string }

export function withDirectoryOptions(command: Command, meaning: string): Command {
  return command
    .option('--data-dir <dir>', `${meaning} (IPAM_DATA_DIR; default: as for ipam serve)`)
    .option('--config <file>', 'cluster.yaml, for its data_dir (IPAM_CONFIG)')
}

/** @throws CommandError */
export function dataDirectoryOf(
  { dataDir, config }: DirectoryOptions,
  environment: ProcessIo['environment'],
): string {
  // A broken configuration must not keep anybody from a directory that they name.
  if (dataDir !== undefined) return dataDir
  const file = config ?? environment.IPAM_CONFIG ?? null
  try {
    return loadDataDirectory({ file, environment, flags: {} })
  } catch (error) {
    if (error instanceof ConfigError) throw new CommandError(error.message, exitCodes.usage)
    throw error
  }
}

/** The id with which `ipam serve` would open the directory. @throws CommandError */
export function configuredNodeId(
  { config }: DirectoryOptions,
  environment: ProcessIo['environment'],
): number {
  const file = config ?? environment.IPAM_CONFIG ?? null
  try {
    return (loadGivenOptions({ file, environment, flags: {} }).node as number | undefined) ?? 1
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    throw new CommandError(`${error.message}. Correct that, or give --node-id`, exitCodes.usage)
  }
}

/** The service could not read the files that root writes. */
export function becomeOwnerOf(directory: string): void {
  const { uid, gid } = statSync(directory)
  if (process.getuid?.() !== 0 || uid === 0) return
  process.setgid?.(gid)
  process.setuid?.(uid)
}
