// A single node on a generated data directory.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { COMPANY_PASSWORD } from '../../support/company.js'
import { Daemon, type DaemonOptions, freePorts } from '../../support/processes.js'
import { call } from '../../system/http.js'
import type { Build } from '../builds.js'
import { waitForIndex } from '../search-index.js'

type Settings = Pick<DaemonOptions, 'nodeArgs' | 'environment'> & { readonly isCluster?: boolean }

const TIMEOUT_MS = 120_000

const running = new Set<Daemon>()
process.on('exit', () => {
  for (const daemon of running) daemon.signal('SIGKILL')
})

export class AgedNode {
  private constructor(
    readonly daemon: Daemon,
    private readonly headers: Record<string, string>,
  ) {}

  static async start(data: string, build: Build, settings: Settings = {}): Promise<AgedNode> {
    const [listen = '', peer = ''] = (await freePorts(2)).map(port => `127.0.0.1:${port}`)
    const args = settings.isCluster ? configureCluster(data, listen, peer) : ['--listen', listen]
    const logFile = `${data}.log`
    const daemon = new Daemon({
      ...build,
      ...settings,
      url: `http://${listen}`,
      logFile,
      args: ['--data-dir', data, ...args],
      environment: {
        IPAM_AUTH_CORE: 'required',
        IPAM_LIMITS_ENABLED: 'false',
        // The default of one year would prune most of the generated history.
        IPAM_HISTORY_RETENTION: '3650d',
        ...settings.environment,
      },
    })
    running.add(daemon)
    daemon.start()
    await daemon.ready().catch(cause => {
      throw new Error(readFileSync(logFile, 'utf8').slice(-2000), { cause })
    })
    const body = { username: 'admin', password: COMPANY_PASSWORD }
    const login = await call(daemon.url, '/api/auth/login', { method: 'POST', body })
    if (login.status !== 200) throw new Error(`The admin cannot sign in: ${login.status}`)
    const token = (login.body as { access_token: string }).access_token
    return new AgedNode(daemon, { authorization: `Bearer ${token}` })
  }

  /** Sends a request as the admin. @throws unless it succeeds */
  readonly api = async (method: string, path: string, body?: object): Promise<unknown> => {
    const headers = { ...this.headers, 'request-timeout': String(TIMEOUT_MS / 1000) }
    const answer = await call(this.daemon.url, path, {
      method,
      body,
      headers,
      timeoutMs: TIMEOUT_MS,
    })
    if (answer.status < 300) return answer.body
    throw new Error(`${method} ${path}: ${answer.status} ${JSON.stringify(answer.body)}`)
  }

  async indexed(): Promise<void> {
    await waitForIndex(this.daemon.url, this.headers)
  }

  async stop(): Promise<void> {
    await this.daemon.end('SIGTERM')
    running.delete(this.daemon)
  }
}

/** Writes the configuration of a cluster with one member. @returns the arguments that select it */
function configureCluster(data: string, listen: string, peer: string): string[] {
  const file = `${data}.yaml`
  const nodes = [{ node_id: 1, raft_addr: peer, api_addr: listen }]
  writeFileSync(file, JSON.stringify({ cluster_id: 1, secret_file: join(data, 'secret'), nodes }))
  return ['--config', file, '--node', '1']
}
