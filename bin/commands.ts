// Runs the command line of this process.
import { once } from 'node:events'
import { createProgram, exitCodes, onLargeWork, runProgram } from '../src/cli/index.js'
import { keepHeapSmall, localClusterCommands, localCommands } from '../src/cli/local/index.js'

const { stdout, stderr } = process
const processIo = {
  environment: process.env,
  stdout: (text: string) => void stdout.write(text),
  stderr: (text: string) => void stderr.write(text),
  writeBytes: async (bytes: Uint8Array) => {
    if (!stdout.write(bytes)) await once(stdout, 'drain')
  },
  // After a failed write, the handler below ends the process.
  flushStdout: () =>
    new Promise<void>(resolve => stdout.write('', error => error == null && resolve())),
  isTerminal: stderr.isTTY === true,
  columns: stdout.isTTY ? stdout.columns : null,
}
const isDaemon = process.argv[2] === 'serve'
// EPIPE (`ipam list | head`) counts as success, except for a backup, which must be complete. The daemon keeps running.
stdout.on('error', (error: NodeJS.ErrnoException) => {
  const isResultLost = process.argv.includes('--check') && error.code !== 'EPIPE'
  if (isDaemon && !isResultLost) return
  const isHarmless = error.code === 'EPIPE' && !process.argv.includes('backup')
  if (!isHarmless) stderr.write(`error: the output cannot be written: ${error.message}\n`)
  process.exit(isHarmless ? exitCodes.done : exitCodes.refused)
})
stderr.on('error', () => {
  if (!isDaemon) process.exit(exitCodes.refused)
})

onLargeWork(() => void keepHeapSmall())

const program = createProgram(processIo, localCommands, localClusterCommands)
// Default to failure, in case the event loop drains while the command is still pending.
process.exitCode = exitCodes.refused
void runProgram(program, process.argv.slice(2), processIo).then(exitCode => {
  process.exitCode = exitCode
})
