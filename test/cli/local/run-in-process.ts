// Unlike `ipam` of the test support, this has the commands that work on a data directory.
import { createProgram, type ProcessIo, runProgram } from '../../../src/cli/index.js'
import { localClusterCommands, localCommands } from '../../../src/cli/local/index.js'
import type { Run } from '../../support/command-line.js'

export async function runInProcess(
  args: readonly string[],
  environment: ProcessIo['environment'] = {},
): Promise<Run> {
  const out: string[] = []
  const err: string[] = []
  const io: ProcessIo = {
    environment,
    stdout: text => void out.push(text),
    stderr: text => void err.push(text),
    writeBytes: async bytes => void out.push(Buffer.from(bytes).toString()),
    isTerminal: false,
  }
  const code = await runProgram(createProgram(io, localCommands, localClusterCommands), args, io)
  return { code, out: out.join(''), err: err.join('') }
}
