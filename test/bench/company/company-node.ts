// A single node that holds a generated company, and the measurement of one request to it.
import { readFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { COMPANY_PASSWORD } from '../../support/company.js'
import { Daemon, freePorts, projectRoot } from '../../support/processes.js'
import { call } from '../../system/http.js'
import type { Build } from '../builds.js'
import { processorTime, threadsTime } from '../processor-time.js'
import { waitForIndex } from '../search-index.js'

export type User = 'admin' | 'local'
export type Environment = Readonly<Record<string, string>>
export type Sample = {
  /** 0 if the request was cancelled at the cap. */
  readonly status: number
  readonly cpuMs: number
  readonly blockMs: number
}
export type MeasuredRequest = {
  readonly user: User
  readonly path: string
  /** Default: POST if there is a body, and GET otherwise. */
  readonly method?: string
  /** A string is sent as CSV. */
  readonly body?: object | string | undefined
  /** Takes the place of the user's token. */
  readonly token?: string | undefined
}
export type Reply = {
  readonly text: string
  readonly revision: string | null
}

const PROBE = join(projectRoot(), 'test/bench/company/block-probe.cjs')
const POLL_MS = 200
/** A node that uses less CPU time than this between two polls is idle. */
const IDLE_MICROSECONDS = 8000
const IDLE_POLLS_MAX = 15
const RUNNING_POLLS_MAX = 20
/** The coarse count adds up two figures with steps of 10 ms. */
const COARSE_ERROR_MS = 20
const TOKEN_REUSE_MS = 300_000

export class CompanyNode {
  readonly #logins = new Map<User, { token: Promise<string>; untilMs: number }>()

  private constructor(
    readonly daemon: Daemon,
    readonly socket: string,
  ) {}

  /** The node is not started yet. */
  static async at(data: string, build: Build, environment: Environment = {}): Promise<CompanyNode> {
    const listen = `127.0.0.1:${(await freePorts(1))[0]}`
    const socket = `${data}.probe`
    const daemon = new Daemon({
      ...build,
      url: `http://${listen}`,
      logFile: `${data}.log`,
      nodeArgs: ['--require', PROBE],
      args: ['--data-dir', data, '--listen', listen],
      environment: {
        BLOCK_PROBE_SOCKET: socket,
        IPAM_ADMIN_PASSWORD: COMPANY_PASSWORD,
        IPAM_AUTH_CORE: 'required',
        IPAM_LIMITS_ENABLED: 'false',
        ...environment,
      },
    })
    return new CompanyNode(daemon, socket)
  }

  async start(): Promise<void> {
    this.daemon.start()
    // The log is deleted when the benchmark exits.
    await this.daemon.ready().catch(cause => {
      throw new Error(readFileSync(this.daemon.options.logFile, 'utf8').slice(-2000), { cause })
    })
    await this.indexed()
  }

  async indexed(): Promise<void> {
    // With the long Request-Timeout, the node would hold the request for longer than the client waits.
    await waitForIndex(this.daemon.url, { authorization: `Bearer ${await this.tokenOf('admin')}` })
  }

  /** Sends a request as the admin. @throws unless it succeeds */
  readonly api = async (method: string, path: string, body?: object): Promise<unknown> => {
    const headers = await this.#headersOf('admin')
    const answer = await call(this.daemon.url, path, { method, body, headers })
    if (answer.status < 300) return answer.body
    throw new Error(`${method} ${path}: ${answer.status} ${JSON.stringify(answer.body)}`)
  }

  /** Gets a path, or posts a file to it, and discards the answer. @throws unless it succeeds */
  async send(user: User, path: string, file?: string): Promise<void> {
    const headers = await this.#headersOf(user)
    const post = file !== undefined && { method: 'POST', body: file }
    const response = await fetch(this.daemon.url + path, { ...post, headers })
    const text = await response.text()
    if (!response.ok) throw new Error(`${path}: ${response.status} ${text}`)
  }

  /** Edits a host at a site that no measured page or request is about. */
  async editDistantHost(): Promise<void> {
    const hosts = await this.api('GET', '/api/v1/allocations?hostname=site001-phone-6')
    const [{ id }] = hosts as [{ id: string }]
    await this.api('PATCH', `/api/v1/allocations/${id}`, { description: `Edit ${Date.now()}` })
  }

  /** @param capMs the CPU time after which the request is cancelled */
  async measure(request: MeasuredRequest, capMs: number): Promise<Sample & Reply> {
    const { pid, url } = this.daemon
    const { user, path, body, token, method = body ? 'POST' : 'GET' } = request
    const isFile = typeof body === 'string'
    const headers = {
      ...(await this.#headersOf(user)),
      ...(token && { authorization: `Bearer ${token}` }),
      'content-type': isFile ? 'text/csv' : 'application/json',
    }
    const sent = { method, headers, body: isFile ? body : (JSON.stringify(body) ?? null) }
    const cap = new AbortController()
    await this.#longestBlockMs()
    const coarseStart = processorTime(pid)
    const exactStart = await settledThreadsTime(pid)
    const coarseMs = () => (processorTime(pid) - coarseStart) / 1000
    const timer = setInterval(() => coarseMs() > capMs && cap.abort(), POLL_MS)
    let status = 0
    let reply: Reply = { text: '', revision: null }
    try {
      const response = await fetch(url + path, { ...sent, signal: cap.signal })
      reply = { text: await response.text(), revision: response.headers.get('ipam-revision') }
      status = response.status
    } catch (error) {
      if (!cap.signal.aborted) throw error
    } finally {
      clearInterval(timer)
    }
    // The exact count omits a worker thread that has ended.
    const exactMs = ((await settledThreadsTime(pid)) - exactStart) / 1000
    const cpuMs = exactMs > Math.max(0, coarseMs() - COARSE_ERROR_MS) ? exactMs : coarseMs()
    const blockMs = await this.#longestBlockMs()
    if (status === 0) await this.#endCancelledWork()
    return { status, cpuMs, blockMs, ...reply }
  }

  /** Waits for the search index, whose work would otherwise count towards the next request. @returns the CPU time */
  async catchUp(): Promise<number> {
    const start = threadsTime(this.daemon.pid)
    await this.api('GET', '/api/v1/addresses/192.0.2.1/history')
    return Math.max(0, (await settledThreadsTime(this.daemon.pid)) - start) / 1000
  }

  /** @returns false if the node is still busy after the last poll */
  async becomesIdle(pollsMax = IDLE_POLLS_MAX): Promise<boolean> {
    for (let poll = 0; poll < pollsMax; poll++) {
      const before = threadsTime(this.daemon.pid)
      await sleep(POLL_MS)
      if (threadsTime(this.daemon.pid) - before < IDLE_MICROSECONDS) return true
    }
    return false
  }

  /** Restarts the node if it keeps working on a cancelled request, which would count towards the next one. */
  async #endCancelledWork(): Promise<void> {
    if (await this.becomesIdle()) return
    await this.daemon.end('SIGTERM')
    await this.start()
  }

  async #longestBlockMs(): Promise<number> {
    return Number((await connect(this.socket).toArray()).join(''))
  }

  async #headersOf(username: User): Promise<Record<string, string>> {
    return { authorization: `Bearer ${await this.tokenOf(username)}`, 'request-timeout': '120' }
  }

  /** Concurrent callers share one sign-in, because a node refuses many at once. */
  tokenOf(username: User): Promise<string> {
    let login = this.#logins.get(username)
    if (login === undefined || login.untilMs < Date.now()) {
      login = { token: this.#signIn(username), untilMs: Date.now() + TOKEN_REUSE_MS }
      this.#logins.set(username, login)
    }
    return login.token
  }

  async #signIn(username: User): Promise<string> {
    const body = { username, password: COMPANY_PASSWORD }
    const answer = await call(this.daemon.url, '/api/auth/login', { method: 'POST', body })
    if (answer.status !== 200) throw new Error(`${username} cannot sign in: ${answer.status}`)
    return (answer.body as { access_token: string }).access_token
  }
}

/** The kernel's count lags by milliseconds while a thread runs, so this first lets the main thread go to sleep. */
async function settledThreadsTime(pid: number): Promise<number> {
  const isRunning = () => readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') R ')
  for (let poll = 0; poll < RUNNING_POLLS_MAX && isRunning(); poll++) await sleep(1)
  return threadsTime(pid)
}
