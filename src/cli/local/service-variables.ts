// A command that works on the service's data directory must see the node's options as the service does. Some of them,
// such as the node id, may be set only in the unit or in node.env.
import { realpathSync } from 'node:fs'
import { resolve } from 'node:path'
import { pathExists } from '../../lib/index.js'
import type { ProcessIo } from '../index.js'
import { type DirectoryOptions, dataDirectoryOf } from './data-directory.js'
import { readServiceVariables } from './service-unit.js'

type Variables = ProcessIo['environment']

/**
 * Adds the service's variables if the command names the service's data directory. Flags and the caller's own variables
 * take precedence. Any other directory, such as that of a restore drill, is unaffected.
 */
export async function withServiceVariables(
  options: DirectoryOptions,
  io: ProcessIo,
): Promise<ProcessIo> {
  const directory = dataDirectoryOf(options, io.environment)
  const service = await readServiceVariables()
  if (service === null) return io
  const variables = variablesFor(directory, service.environment)
  if (variables === null) return io
  for (const problem of service.problems)
    io.stderr(`warning: some of the service's variables are ignored: ${problem}\n`)
  return { ...io, environment: { ...variables, ...io.environment } }
}

/** @returns null unless `directory` is the service's */
function variablesFor(directory: string, all: Variables): Variables | null {
  const canonical = (path: string) => (pathExists(path) ? realpathSync(path) : resolve(path))
  try {
    const { IPAM_CONFIG: configFile, ...others } = all
    // On a new machine, the configuration may not have been written yet.
    const variables = configFile && pathExists(configFile) ? all : others
    const configured = variables.IPAM_DATA_DIR ?? dataDirectoryOf({}, variables)
    return canonical(resolve('/', configured)) === canonical(directory) ? variables : null
  } catch {
    // A service whose configuration is broken or unreadable must not block work on another directory.
    return null
  }
}
