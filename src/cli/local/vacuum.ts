// ipam vacuum: compacts and converts the databases of a stopped node. Without --yes, it only reports.
import { Command } from 'commander'
import { pathExists } from '../../lib/index.js'
import type { VacuumedFile } from '../../node/index.js'
import { CommandError, exitCodes, type ProcessIo } from '../index.js'
import {
  becomeOwnerOf,
  type DirectoryOptions,
  dataDirectoryOf,
  withDirectoryOptions,
} from './data-directory.js'

type VacuumOptions = DirectoryOptions & {
  readonly dryRun?: boolean
  readonly yes?: boolean
  readonly json?: boolean
}

export function vacuumCommand(io: ProcessIo): Command {
  return withDirectoryOptions(new Command('vacuum'), 'directory of the Raft log and the database')
    .option('--dry-run', 'only estimate the new sizes, and check the free disk space')
    .option('--yes', 'compact the database and the search index; no data is lost')
    .option('--json', 'print the report as JSON')
    .action((options: VacuumOptions) => vacuum(options, io))
}

async function vacuum(options: VacuumOptions, io: ProcessIo): Promise<void> {
  const dataDir = dataDirectoryOf(options, io.environment)
  if (!pathExists(dataDir))
    throw new CommandError(`there is no directory ${dataDir}`, exitCodes.usage)
  const { loadDriver, vacuumDirectory } = await import('../../node/index.js')
  loadDriver()
  becomeOwnerOf(dataDir)
  const isDryRun = options.dryRun === true || options.yes !== true
  const files = await vacuumDirectory(dataDir, { isDryRun }).catch(error => {
    const { message, code } = error as NodeJS.ErrnoException
    if (code === 'directory-in-use')
      throw new CommandError(`${dataDir} is in use: stop the node first`, exitCodes.refused)
    const outcome = isDryRun ? 'nothing was changed' : 'the vacuum did not finish; no data was lost'
    throw new CommandError(`${outcome}. ${message}`, exitCodes.refused)
  })
  if (options.json) io.stdout(`${JSON.stringify({ files, isDone: !isDryRun }, null, 2)}\n`)
  else for (const file of files) io.stdout(`${describe(file, isDryRun)}\n`)
  if (isDryRun && !options.dryRun)
    throw new CommandError('nothing was changed; to go ahead, pass --yes', exitCodes.usage)
}

function describe(file: VacuumedFile, isDryRun: boolean): string {
  const before = megabytes(file.bytesBefore)
  const after = megabytes(file.bytesAfter)
  if (!isDryRun) return `${file.name}: was ${before}, is now ${after}; shrinks automatically`
  const mode = file.wasIncremental ? 'shrinks automatically' : 'cannot shrink until it is converted'
  return `${file.name}: ${before}, of which ${after} are in use; ${mode}`
}

function megabytes(bytes: number): string {
  return `${(bytes / 1e6).toFixed(1)} MB`
}
