// npm run bench -- deletion: a team member deletes a site of 3,900 hosts and undoes that, several times. Prints the longest
// block of any node's main thread, in CPU time. The first round runs code that V8 has not optimised yet, as a user's does.
// Environment (defaults): DELETION_NODES (3); DELETION_ROUNDS (3). IPAM_OLDER_PROGRAM adds an older build.
import { mkdtempSync, rmSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Daemon, makeCluster, projectRoot } from '../support/processes.js'
import { call } from '../system/http.js'
import { type Build, builds, printNodes, thisBuild } from './builds.js'
import { waitForIndex } from './search-index.js'
import { print } from './statistics.js'

const NODES = Number(process.env.DELETION_NODES ?? 3)
const ROUNDS = Number(process.env.DELETION_ROUNDS ?? 3)
const HOSTS = 3900
const HOSTS_PER_TRANSACTION = 100
const TARGET_MS = 200
const CIDR = '10.1.0.0/19'
const PASSWORD = 'Correct-horse-7'
const PROBE = join(projectRoot(), 'test/bench/company/block-probe.cjs')

type Api = <Body>(method: string, path: string, body?: object) => Promise<Body>

printNodes()
print(`Longest block in each round, against a target of ${TARGET_MS} ms`)
for (const build of builds) {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-deletion-'))
  const nodes = (await makeCluster({ directory, nodes: NODES, ...build })).map(withProbe)
  try {
    for (const node of nodes) node.start()
    await Promise.all(nodes.map(node => node.ready()))
    await measure(build, nodes)
  } finally {
    await Promise.all(nodes.map(node => node.end('SIGTERM')))
    rmSync(directory, { recursive: true })
  }
}

function withProbe(node: Daemon): Daemon {
  const environment = {
    BLOCK_PROBE_SOCKET: socketOf(node),
    IPAM_ADMIN_PASSWORD: PASSWORD,
    IPAM_LIMITS_ENABLED: 'false',
  }
  return new Daemon({ ...node.options, nodeArgs: ['--require', PROBE], environment })
}

function socketOf(node: Daemon): string {
  return `${node.options.logFile}.probe`
}

async function measure(build: Build, nodes: readonly Daemon[]): Promise<void> {
  const member = await addSite((nodes[0] as Daemon).url)
  const deletions: number[] = []
  const undos: number[] = []
  await longestBlockMs(nodes)
  for (let round = 0; round < ROUNDS; round++) {
    const path = '/api/v1/sites/berlin?with_contents=true'
    const { revision } = await member<{ revision: number }>('DELETE', path)
    deletions.push(await longestBlockMs(nodes))
    await member('POST', `/api/v1/changes/${revision}/undo`)
    undos.push(await longestBlockMs(nodes))
  }
  const name = build === thisBuild ? 'this build' : 'older program'
  print(`${name.padEnd(14)} deletion ${deletions.join(', ')} ms; undo ${undos.join(', ')} ms`)
}

/** Since the previous call. A search first makes sure that every node has applied all changes. */
async function longestBlockMs(nodes: readonly Daemon[]): Promise<number> {
  const blocks = nodes.map(async node => {
    await waitForIndex(node.url)
    return Number((await connect(socketOf(node)).toArray()).join(''))
  })
  return Math.round(Math.max(...(await Promise.all(blocks))))
}

/** @returns the API as the member who manages the site */
async function addSite(url: string): Promise<Api> {
  const admin = await signIn(url, 'admin')
  const network = { cidr: CIDR, site: 'berlin' }
  const { id } = await admin<{ id: string }>('POST', '/api/v1/networks', network)
  await admin('POST', '/api/v1/zones', { name: 'corp.example', networks: [CIDR], reverse: true })
  const user = { username: 'local', email: 'local@example.com', password: PASSWORD, role: 'member' }
  await admin('POST', '/api/users', user)
  await admin('POST', '/api/v1/grants', { user: 'local', scope: { cidr: CIDR }, level: 'manage' })
  const member = await signIn(url, 'local')
  const hostOf = (n: number): object => ({
    network_id: id,
    hostname: `host-${n}`,
    description: `Server ${n}`,
    tags: ['prod', 'linux'],
    custom_fields: { rack: `r${n % 40}`, asset: `A${n}` },
  })
  for (let first = 0; first < HOSTS; first += HOSTS_PER_TRANSACTION) {
    const steps = Array.from({ length: HOSTS_PER_TRANSACTION }, (_, n) => ({
      allocate: hostOf(first + n),
    }))
    await member('POST', '/api/v1/transactions', { steps })
  }
  return member
}

async function signIn(url: string, username: string): Promise<Api> {
  const headers: Record<string, string> = { 'request-timeout': '120' }
  const api: Api = async <Body>(method: string, path: string, body?: object) => {
    const answer = await call(url, path, { method, body, headers, timeoutMs: 120_000 })
    if (answer.status < 300) return answer.body as Body
    throw new Error(`${method} ${path}: ${answer.status} ${JSON.stringify(answer.body)}`)
  }
  const login = { username, password: PASSWORD }
  const { access_token } = await api<{ access_token: string }>('POST', '/api/auth/login', login)
  headers.authorization = `Bearer ${access_token}`
  return api
}
