// Runs Debian's BIND on a port of loopback, with zones and views that can differ from one start to the next.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import type { Server } from '../../../src/dns-push/index.js'
import { freePorts } from '../../support/processes.js'
import { temporaryDirectory } from '../../system/cluster-of-three.js'
import { until } from '../../system/until.js'

/** The key `other` stands for everybody else who writes to the server. */
export const POLICY =
  'update-policy { grant ipam zonesub A AAAA PTR CNAME; grant other zonesub ANY; };'

export class LoopbackBind {
  readonly server: Server
  #stop: (() => Promise<unknown>) | null = null

  private constructor(
    readonly directory: string,
    port: number,
  ) {
    this.server = { host: '127.0.0.1', port, label: `127.0.0.1:${port}` }
  }

  /** It is not started yet. */
  static async create(t: Test, algorithm = 'hmac-sha256'): Promise<LoopbackBind> {
    const [port = 0] = await freePorts(1)
    const bind = new LoopbackBind(join(temporaryDirectory(t), 'bind'), port)
    t.teardown(() => bind.stop())
    mkdirSync(bind.directory)
    for (const name of ['ipam', 'other'])
      writeFileSync(
        bind.keyFile(name),
        execFileSync('/usr/sbin/tsig-keygen', ['-a', algorithm, name]),
      )
    return bind
  }

  keyFile(name = 'ipam'): string {
    return join(this.directory, `${name}.key`)
  }

  /** Writes the file of an empty zone. @returns its statement */
  zone(name: string, settings = POLICY, file = name): string {
    const records = '@ 60 SOA localhost. hostmaster.invalid. 1 60 10 604800 5\n@ 60 NS localhost.\n'
    writeFileSync(join(this.directory, `${file}.db`), records)
    return `zone "${name}" { type primary; file "${file}.db"; ${settings} };\n`
  }

  /** Stops it first if it is running. */
  async start(statements: string): Promise<void> {
    await this.stop()
    const file = join(this.directory, 'named.conf')
    const configuration = [
      `include "${this.keyFile()}"; include "${this.keyFile('other')}"; controls { };`,
      `options { directory "${this.directory}"; pid-file none; session-keyfile none; recursion no; notify no;`,
      `  listen-on port ${this.server.port} { 127.0.0.1; }; listen-on-v6 { none; };`,
      '  dnssec-validation no; allow-transfer { any; }; };',
      statements,
    ]
    writeFileSync(file, configuration.join('\n'))
    const named = spawn('/usr/sbin/named', ['-g', '-4', '-n', '2', '-c', file])
    const ended = once(named, 'exit')
    let log = ''
    named.stderr.on('data', bytes => {
      log += bytes
    })
    this.#stop = () => {
      named.kill()
      return ended
    }
    await until('BIND has its zones', () => {
      if (/ running\n/.test(log)) return true
      throw new Error(log.slice(-1000))
    })
  }

  async stop(): Promise<void> {
    await this.#stop?.()
    this.#stop = null
  }

  /** Somebody else adds records, such as `pc.corp.example A 10.1.9.5`. */
  addForeign(zone: string, ...records: readonly string[]): void {
    const updates = records.map(record => `update add ${record.replace(' ', ' 60 ')}\n`)
    const input = `server 127.0.0.1 ${this.server.port}\nzone ${zone}\n${updates.join('')}send\n`
    execFileSync('nsupdate', ['-v', '-k', this.keyFile('other')], { input })
  }

  /** The zone in the view of the push's key, in the form of `addForeign`, without its SOA, NS and DNSSEC records. */
  records(zone: string): string[] {
    const server = ['@127.0.0.1', '-p', `${this.server.port}`, '-k', this.keyFile()]
    const text = execFileSync('dig', ['-r', ...server, zone, 'AXFR'], { encoding: 'utf8' })
    if (!text.includes('XFR size')) throw new Error(`the transfer failed: ${text}`)
    return [...text.matchAll(/^(\S+)\.\s+\d+\s+IN\s+(A|AAAA|PTR|CNAME|TXT)\s+(.*?)\.?$/gm)]
      .map(match => match.slice(1).join(' '))
      .sort()
  }
}
