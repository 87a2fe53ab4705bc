// Runs scripts with pynetbox, NetBox's own client for Python.
import { spawn, spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'

/** The system Python, because Debian's python3-pynetbox is installed only for it. */
const PYTHON = '/usr/bin/python3'

/** The reason to skip tests that need pynetbox, or false if it is installed. */
export const pynetboxSkipReason: string | false =
  spawnSync(PYTHON, ['-c', 'import pynetbox']).status !== 0 && 'python3-pynetbox is missing'

/** @param name a script in test/netbox @returns its standard output @throws Error if the script fails */
export async function runPython(name: string, args: readonly string[]): Promise<string> {
  const script = join(projectRoot(), 'test', 'netbox', name)
  const child = spawn(PYTHON, [script, ...args])
  let [stdout, stderr] = ['', '']
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    stdout += text
  })
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    stderr += text
  })
  const code = await new Promise(resolve => child.once('close', resolve))
  if (code !== 0) throw new Error(`${name} ended with ${code}: ${stderr}`)
  return stdout
}
