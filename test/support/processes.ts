// Starts, kills and restarts real daemon processes on loopback, each with its own data directory.
import { type ChildProcess, spawn } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { createWriteStream, existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:net'
import { dirname, join } from 'node:path'
import type { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { fileURLToPath } from 'node:url'
import { pollPause } from './poll-pause.js'
import { claimPort } from './port-claims.js'

/** The directory of package.json, whether this file runs from the sources or from dist. */
export function projectRoot(): string {
  let directory = dirname(fileURLToPath(import.meta.url))
  while (!existsSync(join(directory, 'package.json'))) directory = dirname(directory)
  return directory
}

export function ipamProgram(): string {
  return join(projectRoot(), 'dist', 'bin', 'ipam.js')
}

/**
 * Below the ephemeral range (Linux: from 32768), where an outgoing connection could take a port just before the daemon
 * listens on it. Above 10080, the highest port to which `fetch` refuses to connect.
 */
const PORTS = { first: 10_100, last: 32_000 }
/** IPAM_TEST_PORTS=21000-21999 restricts the range, for several checkouts on one machine. */
const [envFirst, envLast] = (process.env.IPAM_TEST_PORTS ?? '').split('-').map(Number)
const PORT_TRIES_MAX = 1_000

/** Distinct ports that were free a moment ago, and that no other test gets. */
export async function freePorts(count: number, range = PORTS): Promise<number[]> {
  const { first, last } = envFirst && envLast ? { first: envFirst, last: envLast } : range
  const found = new Map<number, Server>()
  for (let tries = 0; found.size < count; tries++) {
    if (tries === PORT_TRIES_MAX) throw new Error(`no ${count} ports are free`)
    const port = randomInt(first, last)
    const server = (await claimPort(port)) ? await listenAt(port) : null
    if (server !== null) found.set(port, server)
  }
  await Promise.all([...found.values()].map(server => new Promise(done => server.close(done))))
  return [...found.keys()]
}

/** Resolves to null if the port is taken. */
function listenAt(port: number): Promise<Server | null> {
  const server = createServer()
  return new Promise(resolve => {
    server.once('error', () => resolve(null))
    server.listen(port, '127.0.0.1', () => resolve(server))
  })
}

export type DaemonOptions = {
  readonly args: readonly string[]
  readonly url: string
  /** Standard error goes there. */
  readonly logFile: string
  /** Standard output goes there; default: nowhere. */
  readonly outputFile?: string
  readonly nodeArgs?: readonly string[]
  readonly environment?: { readonly [name: string]: string }
  /** The program to run instead of this checkout's build. */
  readonly program?: string
  /** The `node` executable, if not the one that runs the test. */
  readonly node?: string
  /** A command that executes the rest of its line in its own process, such as `nsenter`. */
  readonly wrapper?: readonly string[]
}

const READY_MS_MAX = 120_000

async function appendTo(file: string | undefined, printed: Readable | null): Promise<void> {
  if (file === undefined || printed === null) return
  await pipeline(printed, createWriteStream(file, { flags: 'a' }))
}

/** One daemon process. */
export class Daemon {
  readonly options: DaemonOptions
  #child: ChildProcess | null = null
  #exit: Promise<number | string> = Promise.resolve(0)

  constructor(options: DaemonOptions) {
    this.options = options
  }

  get pid(): number {
    const pid = this.#child?.pid
    if (pid === undefined) throw new Error('the daemon is not running')
    return pid
  }

  get url(): string {
    return this.options.url
  }

  /** @param extraNodeArgs more arguments for the `node` executable, for this start only */
  start(extraNodeArgs: readonly string[] = []): void {
    const { nodeArgs = [], args, logFile, outputFile, environment } = this.options
    const { program = ipamProgram(), node = process.execPath, wrapper = [] } = this.options
    // The test runner puts its loaders into every child's NODE_OPTIONS. `env -u` unsets it, as in production.
    const command = [
      '-u',
      'NODE_OPTIONS',
      ...wrapper,
      node,
      ...nodeArgs,
      ...extraNodeArgs,
      program,
      'serve',
    ]
    const child = spawn('env', [...command, ...args], {
      stdio: ['ignore', outputFile === undefined ? 'ignore' : 'pipe', 'pipe'],
      // Loading extra CA certificates can double the startup time.
      env: { ...process.env, NODE_EXTRA_CA_CERTS: undefined, ...environment },
    })
    const written = [appendTo(outputFile, child.stdout), appendTo(logFile, child.stderr)]
    const ended = new Promise<number | string>(resolve =>
      child.once('exit', (code, signal) => resolve(code ?? signal ?? 0)),
    )
    this.#child = child
    // A process ends before its last lines have come through the pipe, and tests read those next.
    this.#exit = Promise.all(written).then(() => ended)
  }

  /** @returns exit code or signal name, once the process has ended and its files have all that it printed. */
  async end(signal: NodeJS.Signals): Promise<number | string> {
    this.signal(signal)
    return this.exited()
  }

  signal(signal: NodeJS.Signals): void {
    this.#child?.kill(signal)
  }

  exited(): Promise<number | string> {
    return this.#exit
  }

  /** Waits until /readyz says 200. @throws after two minutes, or when the process has ended. */
  async ready(pause = pollPause): Promise<void> {
    const startedMs = Date.now()
    let lastAnswer = 'nothing answered'
    while (Date.now() < startedMs + READY_MS_MAX) {
      const code = this.#child?.exitCode ?? this.#child?.signalCode ?? null
      if (code !== null)
        throw new Error(`${this.url} has ended with ${code}; see ${this.options.logFile}`)
      try {
        const response = await fetch(`${this.url}/readyz`, { signal: AbortSignal.timeout(10_000) })
        lastAnswer = await response.text()
        if (response.ok) return
      } catch (error) {
        lastAnswer = String(error)
      }
      await pause(startedMs)
    }
    throw new Error(
      `${this.url} was not ready in ${READY_MS_MAX} ms: ${lastAnswer}; see ${this.options.logFile}`,
    )
  }
}

/** A network namespace in which one node runs. */
export type Site = {
  /** The address at which the other sites reach it. */
  readonly address: string
  readonly wrapper: readonly string[]
  /** Makes a port of the site's loopback reachable from this process. */
  forward(port: number): Promise<void>
}

export type ClusterOptions = {
  readonly directory: string
  readonly nodes: number
  readonly clusterId?: number
  readonly nodeArgs?: readonly string[]
  readonly environment?: { readonly [name: string]: string }
  /** The program to run instead of this checkout's build. */
  readonly program?: string
  readonly node?: string
  /** The range from which free ports are picked. */
  readonly ports?: typeof PORTS
  /** One for each node. By default, all nodes run on this machine's loopback. */
  readonly sites?: readonly Site[]
}

/** `nodes` daemons with one configuration file, not started yet. */
export async function makeCluster(options: ClusterOptions): Promise<Daemon[]> {
  const { directory, nodes, clusterId = 100, sites = [] } = options
  mkdirSync(directory, { recursive: true })
  const ports = await freePorts(nodes * 2, options.ports)
  await Promise.all(sites.map((site, position) => site.forward(ports[position] as number)))
  const secretFile = join(directory, 'secret')
  writeFileSync(secretFile, 'a secret for tests only, long enough')
  const members = Array.from({ length: nodes }, (_, position) => ({
    nodeId: position + 1,
    api: `127.0.0.1:${ports[position]}`,
    raft: `${sites[position]?.address ?? '127.0.0.1'}:${ports[nodes + position]}`,
  }))
  const configFile = join(directory, 'cluster.yaml')
  const lines = members.map(
    ({ nodeId, api, raft }) =>
      `  - { node_id: ${nodeId}, raft_addr: "${raft}", api_addr: "${api}" }`,
  )
  writeFileSync(
    configFile,
    [`cluster_id: ${clusterId}`, `secret_file: ${secretFile}`, 'nodes:', ...lines, ''].join('\n'),
  )
  return members.map(({ nodeId, api }) => {
    const dataDirectory = join(directory, `node-${nodeId}`)
    return new Daemon({
      url: `http://${api}`,
      wrapper: sites[nodeId - 1]?.wrapper ?? [],
      logFile: join(directory, `node-${nodeId}.log`),
      args: ['--config', configFile, '--node', String(nodeId), '--data-dir', dataDirectory],
      ...(options.program === undefined ? {} : { program: options.program }),
      ...(options.node === undefined ? {} : { node: options.node }),
      ...(options.nodeArgs === undefined ? {} : { nodeArgs: options.nodeArgs }),
      ...(options.environment === undefined ? {} : { environment: options.environment }),
    })
  })
}

export function dataDirectoryOf(daemon: Daemon): string {
  const { args } = daemon.options
  return args[args.indexOf('--data-dir') + 1] as string
}
