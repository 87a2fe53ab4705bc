// Starts nsupdate and the Kerberos tools, without a shell and without the secrets in this process's environment.
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { PushError } from './errors.js'

const PACKAGES = { nsupdate: 'bind9-dnsutils', kinit: 'krb5-user', klist: 'krb5-user' } as const
const TIMEOUT_MS = 40_000

type Program = keyof typeof PACKAGES
export type Environment = { readonly [name: string]: string | undefined }
export type Launch = { readonly env: Environment; readonly cwd: string }
export type Ending = { readonly isSuccess: boolean; readonly out: string; readonly err: string }

export function startProgram(
  program: Program,
  args: readonly string[],
  { env, cwd }: Launch,
): ChildProcessWithoutNullStreams {
  // Messages are recognised by their English text. In its own process group, the program is spared by Ctrl-C.
  const child = spawn(program, args, { cwd, env: { LC_ALL: 'C', ...env }, detached: true })
  // A program that has ended is noticed by its `close` event.
  child.stdin.on('error', () => {})
  return child
}

/** Runs a program without input. @throws PushError if it cannot be started, or the signal's reason */
export function runProgram(
  program: Program,
  args: readonly string[],
  launch: Launch,
  signal: AbortSignal,
): Promise<Ending> {
  signal.throwIfAborted()
  return new Promise((resolve, reject) => {
    const child = startProgram(program, args, launch)
    const kill = () => child.kill('SIGKILL')
    const timer = setTimeout(kill, TIMEOUT_MS)
    let out = ''
    let err = ''
    signal.addEventListener('abort', kill)
    child.stdin.end()
    child.stdout.on('data', bytes => {
      out += bytes
    })
    child.stderr.on('data', bytes => {
      err += bytes
    })
    child.on('error', error => reject(startFailure(program, error)))
    child.on('close', code => {
      clearTimeout(timer)
      signal.removeEventListener('abort', kill)
      if (signal.aborted) reject(signal.reason)
      else resolve({ isSuccess: code === 0, out, err: child.killed ? 'timed out' : oneLine(err) })
    })
  })
}

export function startFailure(program: Program, error: NodeJS.ErrnoException): PushError {
  return new PushError(
    error.code === 'ENOENT'
      ? `${program} is missing: install the package ${PACKAGES[program]}`
      : `cannot run ${program}: ${error.message}`,
  )
}

export function oneLine(text: string): string {
  return text.replace(/\s+/g, ' ').trim()
}
