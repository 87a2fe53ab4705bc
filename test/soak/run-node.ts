// Runs one of the soak's programs, and collects what it prints.
import { spawn } from 'node:child_process'
import { projectRoot } from '../support/processes.js'
import type { Ended } from './soak.js'

/** At the shallow depth, whatever this process has: the line that repeats a failure names none. */
export function runNode(args: readonly string[], seed: number): Promise<Ended> {
  const env = { ...process.env, IPAM_TEST_SEED: String(seed), IPAM_TEST_DEPTH: '' }
  const child = spawn(process.execPath, args, {
    cwd: projectRoot(),
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const stop = () => child.kill()
  process.once('exit', stop)
  let output = ''
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', text => {
      output += text
    })
  return new Promise((resolve, reject) => {
    child.once('error', reject)
    child.once('close', code => {
      process.off('exit', stop)
      resolve({ ok: code === 0, output })
    })
  })
}
