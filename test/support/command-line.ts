// Runs the `ipam` command in this process and captures its output and exit code.
import { createProgram, runProgram } from '../../src/cli/index.js'

export type Run = { readonly code: number; readonly out: string; readonly err: string }

export async function ipam(
  args: readonly string[],
  environment: Record<string, string> = {},
  terminal: { readonly isTerminal: boolean; readonly columns: number | null } = {
    isTerminal: false,
    columns: null,
  },
  /** Called with each chunk as the command writes it to standard error. */
  onStderr: (text: string) => void = () => undefined,
): Promise<Run> {
  let out = ''
  let err = ''
  const io = {
    environment,
    stdout: (text: string) => {
      out += text
    },
    stderr: (text: string) => {
      err += text
      onStderr(text)
    },
    writeBytes: async (bytes: Uint8Array) => {
      out += Buffer.from(bytes).toString('latin1')
    },
    ...terminal,
  }
  const code = await runProgram(createProgram(io, []), args, io)
  return { code, out, err }
}
