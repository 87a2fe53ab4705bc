// Three real nodes beside a company's DNS server, set up as docs/use/dns-push.md describes, and the real command.
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { Test } from 'tap'
import type { Running } from '../../dhcp/host.js'
import { needsLab } from '../../dhcp/lab.js'
import { ipam } from '../../support/command-line.js'
import { type Daemon, ipamProgram, makeCluster } from '../../support/processes.js'
import { noSamba } from '../../support/samba.js'
import { killOnTeardown, leaderAmong, temporaryDirectory } from '../../system/cluster-of-three.js'
import { call } from '../../system/http.js'
import { until } from '../../system/until.js'
import { startBindServer } from '../servers/bind.js'
import { answersOf, type CompanyServer, ZONE } from '../servers/company-server.js'
import { startDomainController } from '../servers/domain-controller.js'

export const ZONES = [ZONE, '10.1.0.0/16', 'fd00:1::/48']
const ADMIN = { username: 'admin', password: 'a password for these tests' }

/** Another account has written these. The first two have the name and the address of a host in ipam. */
const FOREIGN = [
  'pc-7.corp.example A 10.1.9.50',
  '40.1.1.10.in-addr.arpa PTR kiosk.corp.example',
  'portal.corp.example CNAME pc-7.corp.example',
  '*.apps.corp.example A 10.1.9.80',
]

export const BIND = {
  name: 'BIND',
  skip: needsLab('named', 'dig', 'nsupdate').skip,
  async start(t: Test, directory: string): Promise<CompanyServer> {
    const server = await startBindServer(directory)
    t.teardown(() => server.host.close())
    return server
  },
}
export const SAMBA = {
  name: 'Samba',
  skip: noSamba || needsLab('ldapmodify', 'kinit', 'dig', 'nsupdate').skip,
  start: startDomainController,
}

export type PushOptions = {
  /** Variables such as `PATH=/bin`, which replace the usual ones. */
  readonly environment?: readonly string[]
  /** Replaces the options that name the server and the credential. */
  readonly target?: readonly string[]
}

export class Lab<Server extends CompanyServer = CompanyServer> {
  readonly directory: string
  readonly server: Server
  readonly daemons: readonly Daemon[]
  readonly state: string
  #adminToken = ''
  #pushToken = ''

  private constructor(directory: string, server: Server, daemons: readonly Daemon[]) {
    this.directory = directory
    this.server = server
    this.daemons = daemons
    this.state = join(directory, 'state')
  }

  /** @param program runs the nodes instead of this checkout's build */
  static async start<Server extends CompanyServer>(
    t: Test,
    kind: { start(t: Test, directory: string): Promise<Server> },
    program?: string,
  ): Promise<Lab<Server>> {
    const directory = temporaryDirectory(t)
    const server = await kind.start(t, directory)
    const { host } = server
    const forward = (port: number): Promise<void> => host.forward(port)
    const daemons = await makeCluster({
      directory,
      nodes: 3,
      sites: Array(3).fill({ address: '127.0.0.1', wrapper: host.wrapper, forward }),
      environment: { IPAM_AUTH_CORE: 'required', IPAM_ADMIN_PASSWORD: ADMIN.password },
      ...(program === undefined ? {} : { program }),
    })
    killOnTeardown(t, daemons)
    for (const daemon of daemons) daemon.start()
    await Promise.all(daemons.map(daemon => daemon.ready()))
    const lab = new Lab(directory, server, daemons)
    await lab.#setUp()
    return lab
  }

  async #setUp(): Promise<void> {
    this.#adminToken = await until('the admin can sign in', async () => {
      const { url } = this.daemons[0] as Daemon
      const { body } = await call(url, '/api/auth/login', { method: 'POST', body: ADMIN })
      return (body as { access_token?: string }).access_token ?? null
    })
    for (const cidr of ['10.1.0.0/16', 'fd00:1::/64']) await this.ipam(`network add ${cidr}`)
    await this.ipam(`zone add ${ZONE} --networks 10.1.0.0/16,fd00:1::/48 --reverse`)
    await this.ipam('user add dns-push --service')
    await this.ipam('grant add vrf:default --user dns-push --level view')
    for (const zone of [ZONE, '1.10.in-addr.arpa', '0.0.0.0.1.0.0.0.0.0.d.f.ip6.arpa'])
      await this.ipam(`grant add zone:${zone} --user dns-push --level view`)
    this.#pushToken = JSON.parse(await this.ipam('token create --for dns-push --json')).token
    for (const record of FOREIGN)
      await this.server.writeForeign(`add ${record.replace(' ', ' 60 ')}`)
  }

  get #urls(): string {
    return this.daemons.map(({ url }) => url).join(',')
  }

  get #headers(): { authorization: string } {
    return { authorization: `Bearer ${this.#adminToken}` }
  }

  /** Runs a command as the admin. @returns its output @throws unless it succeeds */
  async ipam(line: string): Promise<string> {
    const environment = { IPAM_SERVER: this.#urls, IPAM_API_TOKEN: this.#adminToken }
    const { code, out, err } = await ipam(line.split(' '), environment)
    if (code !== 0) throw new Error(`ipam ${line} ended with ${code}: ${out}${err}`)
    return out
  }

  /** Repeats a write of the admin on one node after another until it succeeds. It is applied once. */
  write(method: string, path: string, body: object): Promise<{ id: string }> {
    const headers = { ...this.#headers, 'idempotency-key': randomUUID() }
    let tries = 0
    return until(`${method} ${path} succeeds`, async () => {
      const { url } = this.daemons[tries++ % this.daemons.length] as Daemon
      const answer = await call(url, `/api/v1/${path}`, { method, body, headers })
      if (answer.status >= 300) throw new Error(JSON.stringify(answer.body))
      return answer.body as { id: string }
    })
  }

  leader(): Promise<Daemon> {
    return leaderAmong(this.daemons, { headers: this.#headers })
  }

  startPush(flags: readonly string[] = [], options: PushOptions = {}): Running {
    const { environment = [], target = this.server.options } = options
    return this.server.host.start([
      ...['env', `IPAM_SERVER=${this.#urls}`, `IPAM_API_TOKEN=${this.#pushToken}`],
      ...[`HOME=${this.directory}`, ...this.server.environment, ...environment],
      ...[process.execPath, ipamProgram(), 'zone', 'push', ...ZONES, ...target],
      ...['--state', this.state, ...flags],
    ])
  }

  /** Runs the command to its end, and checks its exit code. @returns its output */
  async push(t: Test, code: number, flags?: string[], options?: PushOptions): Promise<string> {
    const running = this.startPush(flags, options)
    t.equal(await running.exited, code, `zone push ${flags?.join(' ') ?? ''} exits with ${code}`, {
      output: running.output(),
    })
    return running.output()
  }

  dig(...questions: readonly string[]): Promise<string[]> {
    return answersOf(this.server.host, questions)
  }

  /** Waits until the server gives exactly these answers. */
  async shows(questions: readonly string[], expected: readonly string[]): Promise<void> {
    await until(`the server answers ${expected.join(', ')}`, async () => {
      const answers = await this.dig(...questions)
      if (isDeepStrictEqual(answers, [...expected].sort())) return true
      throw new Error(`it answers ${answers.join(', ')}`)
    })
  }

  async checkForeign(t: Test): Promise<void> {
    const questions = FOREIGN.map(record => record.split(' ').slice(0, 2).join(' '))
    t.same(await this.dig(...questions), [...FOREIGN].sort(), 'foreign records are unchanged')
  }
}

/** The questions for a host's address and PTR records, and the answers if they are published. */
export function recordsOf(label: string, ip: string): { questions: string[]; answers: string[] } {
  const name = `${label}.${ZONE}`
  const type = ip.includes(':') ? 'AAAA' : 'A'
  return {
    questions: [`${name} ${type}`, `${reverseNameOf(ip)} PTR`],
    answers: [`${name} ${type} ${ip}`, `${reverseNameOf(ip)} PTR ${name}`].sort(),
  }
}

/** An IPv6 address must have the form fd00:1::N. */
function reverseNameOf(ip: string): string {
  if (!ip.includes(':')) return `${ip.split('.').reverse().join('.')}.in-addr.arpa`
  const digits = `fd000001${ip.replace('fd00:1::', '').padStart(24, '0')}`
  return `${[...digits].reverse().join('.')}.ip6.arpa`
}
