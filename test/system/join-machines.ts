// Machines on loopback for the tests of `ipam cluster join`, and what can go wrong between them.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { connect, createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import { decodeJoinToken, encodeJoinToken, isFailure, type JoinToken } from '../../src/lib/index.js'
import { Daemon, ipamProgram } from '../support/processes.js'

export type Ending = {
  readonly code: number | null
  readonly stdout: string
  readonly text: string
}
export type Running = Promise<Ending> & { interrupt(): void }
export type RunOptions = { readonly nodeArgs?: readonly string[]; readonly stdin?: string }

export const ADMIN_PASSWORD = 'a password for tests only'

/** @param home holds the profile of `ipam login` */
export function ipam(home: string, args: readonly string[], options: RunOptions = {}): Running {
  const child = spawn(process.execPath, [...(options.nodeArgs ?? []), ipamProgram(), ...args], {
    cwd: home,
    env: { HOME: home, IPAM_ADMIN_PASSWORD: ADMIN_PASSWORD, IPAM_PASSWORD: ADMIN_PASSWORD },
  })
  child.stdin.end(options.stdin ?? '')
  let [stdout, text] = ['', '']
  child.stdout.on('data', bytes => {
    stdout += bytes
  })
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', bytes => {
      text += bytes
    })
  const ending = once(child, 'close').then(([code]) => ({ code, stdout, text }))
  return Object.assign(ending, { interrupt: () => void child.kill('SIGINT') })
}

export type Machine = {
  readonly directory: string
  readonly port: number
  readonly raftPort: number
  /** For `init` and `join`. */
  readonly flags: readonly string[]
  /** Started as they say. */
  readonly daemon: Daemon
}

export function machineAt(
  directory: string,
  { port, raftPort }: Pick<Machine, 'port' | 'raftPort'>,
): Machine {
  const ports = ['--port', String(port), '--raft-port', String(raftPort)]
  const daemon = new Daemon({
    args: ['--config', join(directory, 'cluster.yaml')],
    url: `https://127.0.0.1:${port}`,
    logFile: `${directory}.log`,
    outputFile: `${directory}.log`,
    environment: { IPAM_LOG_LEVEL: 'debug' },
  })
  const flags = ['--dir', directory, '--address', '127.0.0.1', ...ports]
  return { directory, port, raftPort, flags, daemon }
}

/** Arguments of `node` with which its connections to this port fail, as behind a firewall. */
export function firewallArgs(port: number): string[] {
  const script = `
    import { Socket } from 'node:net'
    const connect = Socket.prototype.connect
    Socket.prototype.connect = function (...given) {
      const [target] = given.flat()
      if (Number(target?.port ?? target) !== ${port}) return connect.apply(this, given)
      const error = Object.assign(new Error('connect EHOSTUNREACH'), { code: 'EHOSTUNREACH' })
      return this.destroy(error)
    }`
  return ['--import', `data:text/javascript,${encodeURIComponent(script)}`]
}

export function contentOf(token: string): JoinToken {
  const content = decodeJoinToken(token)
  if (isFailure(content)) throw new Error(content.problem)
  return content
}

/** The same invitation, as if the members' addresses led to these ports. */
export function leadingTo(token: string, ...ports: readonly number[]): string {
  return encodeJoinToken({ ...contentOf(token), addresses: ports.map(port => `127.0.0.1:${port}`) })
}

/**
 * A way to a member that passes the rehearsal, and loses the answer to the next request: the admission.
 * @returns a function that breaks the way for good
 */
export async function loseAdmission(port: number, member: Machine): Promise<() => void> {
  const sockets: Socket[] = []
  const server = createServer(client => {
    const isLosing = sockets.length > 0
    const upstream = connect(member.port, '127.0.0.1')
    for (const socket of [client, upstream]) sockets.push(socket.on('error', () => {}))
    client.pipe(upstream)
    upstream.pipe(client)
    // In TLS 1.3 the client speaks a second time once it has all that it needs to send its request.
    if (isLosing) upstream.once('data', () => client.once('data', () => upstream.unpipe(client)))
  })
  await once(server.listen(port, '127.0.0.1'), 'listening')
  return () => {
    server.close()
    for (const socket of sockets) socket.destroy()
  }
}
