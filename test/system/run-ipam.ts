// Runs one command of the built program in a child process, and returns its exit code and all its output.
import { spawn } from 'node:child_process'
import { ipamProgram } from '../support/processes.js'

export async function runIpam(
  ...args: readonly string[]
): Promise<{ readonly code: number | null; readonly text: string }> {
  const child = spawn(process.execPath, [ipamProgram(), ...args])
  let text = ''
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (bytes: Buffer) => {
      text += bytes.toString()
    })
  const code = await new Promise<number | null>(resolve => child.once('close', resolve))
  return { code, text }
}
