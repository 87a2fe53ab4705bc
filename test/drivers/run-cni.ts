// Runs a CNI plugin as a container runtime does.
import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'

export const cniProgram = join(projectRoot(), 'dist', 'bin', 'ipam-cni.js')

export type CniOutput = {
  readonly ips?: readonly { readonly address: string }[]
  readonly code?: number
  readonly msg?: string
}
export type CniResult = { readonly exit: number | null; readonly output: CniOutput | null }

/** @param input a configuration, or its text @param command default: ours */
export async function runCni(
  environment: NodeJS.ProcessEnv,
  input: unknown,
  [program, ...args]: readonly [string, ...string[]] = [process.execPath, cniProgram],
): Promise<CniResult> {
  const env = { CNI_IFNAME: 'eth0', CNI_CONTAINERID: 'c1', ...environment }
  const child = spawn(program, args, { env, stdio: ['pipe', 'pipe', 'inherit'] })
  child.stdin.end(typeof input === 'string' ? input : JSON.stringify(input))
  let text = ''
  child.stdout.on('data', bytes => {
    text += bytes
  })
  const exit = await new Promise<number | null>(resolve => child.once('close', resolve))
  return { exit, output: text === '' ? null : JSON.parse(text) }
}

export function addressesOf({ output }: CniResult): string[] {
  if (output?.ips === undefined) throw new Error(`no addresses: ${JSON.stringify(output)}`)
  return output.ips.map(({ address }) => address)
}
