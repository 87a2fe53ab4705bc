// npm run cluster: three nodes on loopback with fresh data, for trying things out; they stop together.
import { type ChildProcess, spawn } from 'node:child_process'
import { randomBytes, randomInt } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { formatHostPort, type HostPort, parseHostPort } from '../src/config/index.js'

const NODES = [1, 2, 3] as const
const DEFAULT_PORT = 8081
const DEFAULT_RAFT_PORT = 5001
const POLL_MS = 200
const CLUSTER_ID_MAX = 2 ** 31

const first = firstAddress()
const apiAddresses = NODES.map(id => ({ host: first.host, port: first.port + id - 1 }))
const raftAddresses = await chooseRaftAddresses()
await exitIfPortsTaken()

/** Random, to distinguish this cluster from another one listening on the same port. */
const clusterId = randomInt(1, CLUSTER_ID_MAX)
const directory = mkdtempSync(join(tmpdir(), 'ipam-cluster-'))
writeFileSync(join(directory, 'secret'), randomBytes(32).toString('hex'), { mode: 0o600 })
writeFileSync(
  join(directory, 'cluster.yaml'),
  [
    `cluster_id: ${clusterId}`,
    `secret_file: ${join(directory, 'secret')}`,
    'log: { level: warn }',
    'nodes:',
    ...NODES.map(id => {
      const [raft, api] = [addressOf(raftAddresses, id), addressOf(apiAddresses, id)]
      return `  - { node_id: ${id}, raft_addr: "${raft}", api_addr: "${api}" }`
    }),
  ].join('\n'),
)

const program = fileURLToPath(new URL('../bin/ipam.js', import.meta.url))
// The nodes' stdout is discarded, so the first admin's password is generated here.
const password = process.env.IPAM_ADMIN_PASSWORD || randomBytes(12).toString('base64url')
const environment = { ...process.env, IPAM_ADMIN_PASSWORD: password }
const children = new Map<number, ChildProcess>()
let stopping = false

for (const id of NODES) {
  const args = ['--config', join(directory, 'cluster.yaml'), '--node', String(id)]
  const child = spawn(
    process.execPath,
    [...process.execArgv, program, 'serve', ...args, '--data-dir', join(directory, `node-${id}`)],
    { stdio: ['ignore', 'ignore', 'inherit'], env: environment },
  )
  children.set(id, child)
  printLine(`node ${id}: http://${addressOf(apiAddresses, id)}, process ${child.pid}`)
  child.once('exit', code => {
    children.delete(id)
    if (!stopping) printLine(`node ${id} ended (${code ?? 'killed'}); the others go on`)
    if (children.size === 0) {
      rmSync(directory, { recursive: true, force: true })
      process.exit(stopping ? 0 : 1)
    }
  })
}
for (const signal of ['SIGINT', 'SIGTERM'] as const) {
  process.on(signal, () => {
    stopping = true
    for (const child of children.values()) child.kill('SIGTERM')
  })
}

if (!process.env.IPAM_ADMIN_PASSWORD) printLine(`sign in as admin with the password ${password}`)

let announcedLeaderId = 0
setInterval(() => void announceLeader(), POLL_MS).unref()

async function announceLeader(): Promise<void> {
  for (const id of children.keys()) {
    try {
      const response = await fetch(`http://${addressOf(apiAddresses, id)}/api/v1/cluster/status`)
      const status = (await response.json()) as { cluster_id: number; leader_id: number | null }
      if (status.cluster_id !== clusterId) continue
      if (!status.leader_id || status.leader_id === announcedLeaderId) return
      announcedLeaderId = status.leader_id
      printLine(`node ${announcedLeaderId} leads`)
      return
    } catch {
      // Not up yet, or just killed; try the next node.
    }
  }
}

/** Where the first node listens; the others take the two ports after it. */
function firstAddress(): HostPort {
  const options = { listen: { type: 'string' }, port: { type: 'string' } } as const
  try {
    const { listen, port } = parseArgs({ options }).values
    const wanted = listen ?? `127.0.0.1:${port ?? (process.env.PORT || DEFAULT_PORT)}`
    const address = parseHostPort(wanted)
    if (address !== null && address.port > 0 && address.port <= 65_533) return address
    return exitWithError(
      `${wanted} is not an address with three usable ports; try --listen 127.0.0.1:8090`,
    )
  } catch (error) {
    return exitWithError(
      `${(error as Error).message}\nnpm run cluster takes --listen HOST:PORT and --port PORT`,
    )
  }
}

/** Only the nodes use these ports, so any free ones will do if the defaults are taken. */
async function chooseRaftAddresses(): Promise<HostPort[]> {
  const defaults = NODES.map(id => ({ host: '127.0.0.1', port: DEFAULT_RAFT_PORT + id - 1 }))
  const free = await Promise.all(defaults.map(listenOnce))
  if (!free.includes(null)) return defaults
  const chosen = await Promise.all(NODES.map(() => listenOnce({ host: '127.0.0.1', port: 0 })))
  return chosen.map(port => ({ host: '127.0.0.1', port: port ?? 0 }))
}

async function exitIfPortsTaken(): Promise<void> {
  for (const address of apiAddresses) {
    if ((await listenOnce(address)) !== null) continue
    const other = formatHostPort({ host: first.host, port: first.port === 8090 ? 8100 : 8090 })
    exitWithError(
      `${formatHostPort(address)} is taken, perhaps by another cluster. Choose three other ports: npm run cluster -- --listen ${other}`,
    )
  }
}

/** Binds the port and releases it again. @returns the port, or null if it is in use */
function listenOnce({ host, port }: HostPort): Promise<number | null> {
  const server = createServer()
  return new Promise(resolve => {
    server.once('error', ({ code, message }: NodeJS.ErrnoException) =>
      code === 'EADDRINUSE'
        ? resolve(null)
        : exitWithError(`${message}. Choose another: npm run cluster -- --listen 127.0.0.1:8090`),
    )
    server.listen({ host, port }, () => {
      const address = server.address()
      server.close(() => resolve(typeof address === 'object' ? (address?.port ?? null) : null))
    })
  })
}

function addressOf(addresses: readonly HostPort[], id: number): string {
  return formatHostPort(addresses[id - 1] as HostPort)
}

function exitWithError(reason: string): never {
  process.stderr.write(`${reason}\n`)
  process.exit(1)
}

function printLine(line: string): void {
  process.stdout.write(`${line}\n`)
}
