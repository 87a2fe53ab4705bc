// A cluster as the manual sets it up: nodes from `init` and `join`, with TLS, behind HAProxy, and under writers.
import { execFile } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { mkdirSync, mkdtempSync, readFileSync } from 'node:fs'
import { request } from 'node:https'
import { join } from 'node:path'
import { text as readText } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import type { Test } from 'tap'
import type { Api } from '../../src/client/index.js'
import { type Haproxy, startHaproxy } from '../support/haproxy.js'
import { Daemon, freePorts } from '../support/processes.js'
import { killOnTeardown, temporaryDirectory } from './cluster-of-three.js'
import { bashBlocks } from './doc-code-blocks.js'
import { ADMIN_PASSWORD, ipam, type Machine, machineAt } from './join-machines.js'
import { until } from './until.js'

const WRITERS = 3
const WRITER_PAUSE_MS = 100

/** `home` is where its administrator works. */
export type Member = Machine & {
  readonly id: number
  readonly dnsPort: number
  readonly home: string
}
export type Reply = { readonly status: number; readonly text: string }
type Asking = {
  readonly method?: string
  readonly body?: object
  readonly token?: string
  /** Default: the balancer. */
  readonly at?: Member
}

export async function shell(script: string, cwd: string): Promise<string> {
  // With a socket as its input, bash would read the user's .bashrc.
  return (await promisify(execFile)('bash', ['--norc', '-ec', script], { cwd })).stdout
}

export class ServedCluster {
  readonly home: string
  readonly members: Member[] = []
  /** What the writers got in place of an address. They repeat nothing. */
  readonly failures: string[] = []
  readonly allocated: string[] = []
  /** The CAs that clients trust. */
  ca = ''
  readonly #t: Test
  readonly #inFlight = new Set<Promise<unknown>>()
  #balancer: Haproxy | null = null
  #apiToken = ''
  #writers: Promise<void>[] = []
  #isWriting = false

  private constructor(t: Test) {
    this.#t = t
    t.teardown(() => this.#balancer?.stop())
    this.home = temporaryDirectory(t)
  }

  static async start(t: Test): Promise<ServedCluster> {
    const cluster = new ServedCluster(t)
    const first = await cluster.#newMember()
    await cluster.#succeed('cluster', 'init', ...first.flags)
    cluster.ca = readFileSync(join(first.directory, 'ca.pem'), 'utf8')
    first.daemon.start()
    const token = await until('the admin signs in', () => cluster.signIn(first))
    const asking = { method: 'POST', body: {}, token, at: first }
    cluster.#apiToken = (await cluster.json<{ token: string }>('/api/v1/tokens', asking)).token
    await cluster.join(first)
    await cluster.join(first)
    await until('three nodes vote', async () => {
      const { members } = await cluster.status(first)
      return members.filter(({ role }) => role !== 'learner').length === 3
    })
    await cluster.renewBalancer(first)
    await cluster.#startWriters()
    return cluster
  }

  /** Invites a new machine, and starts it. @param flags for `ipam cluster invite` */
  async join(inviter: Member, ...flags: string[]): Promise<Member> {
    const printed = await this.ipam(inviter, 'cluster', 'invite', ...flags)
    const token = /ipam cluster join (\S+)/.exec(printed)?.[1] ?? printed
    const member = await this.#newMember()
    await this.#succeed('cluster', 'join', token, ...member.flags)
    member.daemon.start()
    await this.ready(member)
    return member
  }

  /** Runs a command as the admin. @returns what it prints */
  ipam({ daemon, directory }: Member, ...args: string[]): Promise<string> {
    const access = ['--ca', join(directory, 'ca.pem'), '--token', this.#apiToken]
    return this.#succeed(...args, '--server', daemon.url, ...access)
  }

  /** Gives this node's ca.pem to the clients, and to a new balancer, whose certificate is signed there. */
  async renewBalancer({ directory }: Member): Promise<void> {
    const folder = mkdtempSync(join(this.home, 'balancer-'))
    const lines = bashBlocks('docs/operate/load-balancer.md').find(block =>
      block.includes('CN=balancer'),
    )
    const script = String(lines)
      .replaceAll('/etc/ipam', directory)
      .replace('DNS:ipam.example.com', 'IP:127.0.0.1')
    await shell(`${script}cat server.pem server.key > ipam.pem`, folder)
    const tls = { cert: join(folder, 'ipam.pem'), ca: join(folder, 'ca.pem') }
    const urls = this.members.map(({ daemon }) => daemon.url)
    const former = this.#balancer
    this.#balancer = await startHaproxy(urls, tls)
    this.ca = readFileSync(tls.ca, 'utf8')
    await Promise.allSettled(this.#inFlight)
    await former?.stop()
  }

  /** Each request has a connection of its own, and so meets the certificates of that moment. */
  ask(path: string, { method = 'GET', body, token, at }: Asking = {}): Promise<Reply> {
    const bearer = token ?? this.#apiToken
    const headers = {
      ...(bearer !== '' && { authorization: `Bearer ${bearer}` }),
      ...(body && { 'content-type': 'application/json' }),
      ...(path === '/api/v1/allocations' && { 'idempotency-key': randomUUID() }),
    }
    const url = `${at?.daemon.url ?? this.#balancer?.url}${path}`
    const reply = new Promise<Reply>((resolve, reject) => {
      request(url, { method, headers, ca: this.ca, agent: false }, response => {
        readText(response).then(text => resolve({ status: response.statusCode ?? 0, text }), reject)
      })
        .on('error', reject)
        .end(body && JSON.stringify(body))
    })
    this.#inFlight.add(reply)
    return reply.finally(() => this.#inFlight.delete(reply))
  }

  /** @throws unless the request succeeds */
  async json<Body>(path: string, asking: Asking = {}): Promise<Body> {
    const { status, text } = await this.ask(path, asking)
    if (status >= 300) throw new Error(`${path} answered ${status}: ${text}`)
    return JSON.parse(text)
  }

  async signIn(at: Member): Promise<string> {
    const body = { username: 'admin', password: ADMIN_PASSWORD }
    const asking = { method: 'POST', body, token: '', at }
    return (await this.json<{ access_token: string }>('/api/auth/login', asking)).access_token
  }

  status(at: Member): Promise<Api.ClusterStatus> {
    return this.json('/api/v1/cluster/status', { at })
  }

  async ready(at: Member): Promise<void> {
    await until(
      `node ${at.id} is ready`,
      async () => (await this.ask('/readyz', { at })).status === 200,
    )
  }

  async restart({ daemon }: Member): Promise<void> {
    await daemon.end('SIGTERM')
    daemon.start()
  }

  async moreWrites(): Promise<void> {
    const goal = this.allocated.length + 2 * WRITERS
    await until('more writes are acknowledged', () => this.allocated.length >= goal)
  }

  async stopWriters(): Promise<void> {
    this.#isWriting = false
    await Promise.all(this.#writers)
  }

  async #startWriters(): Promise<void> {
    const asking = { method: 'POST', body: { cidr: '10.0.0.0/16' } }
    const { id } = await this.json<{ id: string }>('/api/v1/networks', asking)
    this.#isWriting = true
    this.#writers = Array.from({ length: WRITERS }, () => this.#write(id))
    this.#t.teardown(() => this.stopWriters())
  }

  async #write(networkId: string): Promise<void> {
    const asking = { method: 'POST', body: { network_id: networkId } }
    while (this.#isWriting) {
      await this.json<{ ip: string }>('/api/v1/allocations', asking).then(
        ({ ip }) => this.allocated.push(ip),
        error => this.failures.push(String(error)),
      )
      await sleep(WRITER_PAUSE_MS)
    }
  }

  async #newMember(): Promise<Member> {
    const id = this.members.length + 1
    const [port, raftPort, dnsPort] = (await freePorts(3)) as [number, number, number]
    const machine = machineAt(join(this.home, `node-${id}`), { port, raftPort })
    const { options } = machine.daemon
    const environment = {
      ...options.environment,
      IPAM_DNS_LISTEN: `127.0.0.1:${dnsPort}`,
      IPAM_HTTP_TRUSTED_PROXIES: '127.0.0.1',
      IPAM_ALERTS_SMTP_TLS: 'offered',
    }
    const daemon = new Daemon({ ...options, environment })
    killOnTeardown(this.#t, [daemon])
    const member = { ...machine, daemon, id, dnsPort, home: join(this.home, `admin-${id}`) }
    mkdirSync(member.home)
    this.members.push(member)
    return member
  }

  async #succeed(...args: string[]): Promise<string> {
    const { code, stdout, text } = await ipam(this.home, args)
    if (code !== 0) throw new Error(`ipam ${args.join(' ')} ended with ${code}: ${text}`)
    return stdout
  }
}
