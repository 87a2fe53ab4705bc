// Test helpers: clone this checkout, and prepare the clone as `npm start` does.
import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'
import { environmentWithoutTestHooks, runBash } from './workflow.js'

type Outcome = { readonly exitCode: number | null; readonly printed: string }

export function prepare(
  clone: string,
  options: {
    environment?: NodeJS.ProcessEnv
    user?: number
  } = {},
): Promise<Outcome> {
  const { environment = {}, user } = options
  const args = [join(clone, 'bin', 'prepare.mjs'), 'program']
  const child = spawn(process.execPath, args, {
    cwd: clone,
    stdio: ['ignore', 'ignore', 'pipe'],
    env: { ...environmentWithoutTestHooks(), npm_config_prefer_offline: 'true', ...environment },
    ...(user === undefined ? {} : { uid: user, gid: user }),
  })
  let printed = ''
  child.stderr.on('data', (chunk: Buffer) => {
    printed += chunk.toString()
  })
  return new Promise((resolve, reject) => {
    child.once('error', reject)
    child.once('close', exitCode => resolve({ exitCode, printed }))
  })
}

export async function cloneInto(directory: string): Promise<string> {
  const clone = join(directory, 'ipam')
  const { exitCode, errors } = await runBash(
    `git clone -q --depth 1 'file://${projectRoot()}' '${clone}'`,
  )
  if (exitCode !== 0) throw new Error(errors)
  return clone
}
