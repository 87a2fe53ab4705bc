// ipam set-aside: empties a stopped node's data directory without deleting anything, or puts such data back.
import { basename, dirname } from 'node:path'
import { Command } from 'commander'
import { pathExists, shellWord } from '../../lib/index.js'
import { CommandError, exitCodes, type ProcessIo } from '../index.js'
import { type DirectoryOptions, dataDirectoryOf, withDirectoryOptions } from './data-directory.js'

type SetAsideOptions = DirectoryOptions & { readonly putBack?: string; readonly json?: boolean }

export function setAsideCommand(io: ProcessIo): Command {
  return withDirectoryOptions(
    new Command('set-aside'),
    'directory of the Raft log and the database',
  )
    .option('--put-back <folder>', 'then bring back the data that was set aside in this folder')
    .option('--json', 'print the result as JSON')
    .action((options: SetAsideOptions) => setAside(options, io))
}

async function setAside(options: SetAsideOptions, io: ProcessIo): Promise<void> {
  const directory = dataDirectoryOf(options, io.environment)
  if (!pathExists(directory))
    throw new CommandError(`there is no directory ${directory}`, exitCodes.usage)
  const { folder, outcome } = await moveData(directory, options.putBack)
  const text = options.json
    ? JSON.stringify({ set_aside: folder }, null, 2)
    : [outcome, ...(await setAsideLines(directory, folder))].join('\n')
  io.stdout(`${text}\n`)
}

async function moveData(
  directory: string,
  putBack: string | undefined,
): Promise<{ readonly folder: string | null; readonly outcome: string }> {
  const { putDataBack, setDataAside } = await import('../../node/index.js')
  if (putBack === undefined)
    return {
      folder: await setDataAside(directory),
      outcome: `${directory} is ready for a new node.`,
    }
  const { setAside: folder, isResumed } = await putDataBack(directory, putBack)
  const outcome = isResumed
    ? `The interrupted move into ${directory} is now complete.`
    : `The data from ${putBack} is back in ${directory}.`
  return { folder, outcome }
}

/** Also lists the earlier folders, which are hidden and easy to forget. */
export async function setAsideLines(directory: string, folder: string | null): Promise<string[]> {
  const { listSetAsideFolders } = await import('../../node/index.js')
  const earlier = (await listSetAsideFolders(directory))
    .filter(path => path !== folder)
    .map(path => `earlier:  ${path}`)
  if (folder === null) return ['old data: there was none to set aside', ...earlier]
  return [
    `old data: set aside in ${folder}`,
    `          To undo this: ipam set-aside --data-dir ${shellWord(dirname(folder))} --put-back ${basename(folder)}`,
    ...earlier,
  ]
}
