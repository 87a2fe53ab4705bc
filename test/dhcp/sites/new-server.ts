// A real node that takes sites over by the command line, and is asked through a relay. Its sites must not overlap.
import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import type { Loss } from '../../../src/import/loss.js'
import { ipamProgram } from '../../support/processes.js'
import type { Lab, LabNode } from '../lab.js'
import type { Message } from '../messages.js'
import { interfacesOf, relayOf, type Site, type Visitor } from './site.js'
import { type Fields, type Line, Mailbox } from './visit.js'

export type NamedLoss = Omit<Loss, 'effect'>

/** After these a client asks again. */
const PASSING = ['lost', 'busy', 'late', 'overloaded', 'no-majority', 'too-often']
const LOST_MS = 10_000
const RETRY_MS = 1000
const TRIES_MAX = 10

export class NewServer implements Line {
  readonly #onSilence = new Map<string, (reason: string) => void>()

  private constructor(
    readonly lab: Lab,
    private readonly node: LabNode,
    private readonly mailbox: Mailbox,
  ) {
    const { child } = node.host.start(['tail', '-n+1', '-s0.02', '-f', node.daemon.options.logFile])
    createInterface(child.stdout as Readable).on('line', line => {
      if (!line.includes('"answer":null')) return
      const { mac, relay, message, reason } = JSON.parse(line)
      this.#onSilence.get(`${mac} ${relay} ${message}`)?.(reason)
    })
  }

  static async open(lab: Lab): Promise<NewServer> {
    const environment = {
      IPAM_LOG_LEVEL: 'debug',
      IPAM_DHCP_INTERFACES: 'e0',
      IPAM_DHCP_RELAYS: '0.0.0.0/1,128.0.0.0/1',
    }
    const [node] = await lab.startNodes(environment, 1)
    return new NewServer(lab, node, new Mailbox([await lab.router.udpSocket('0.0.0.0', 67)]))
  }

  /** @returns what the import says it leaves behind */
  async import(site: Site): Promise<NamedLoss[]> {
    await this.#importNames(site)
    const flags = interfacesOf(site).flatMap(({ cidr }) => ['--old-server', cidr])
    const output = await this.#ipam('import', site.file, '--yes', '--json', ...flags).catch(
      error => {
        // Some rows were refused. What that does to clients is for the judge to find.
        if (error.code === 1 && error.stdout) return error.stdout
        throw error
      },
    )
    return JSON.parse(output).left_behind
  }

  async takeOver(): Promise<void> {
    await this.#ipam('dhcp', 'set', '--all', '--take-over', '--yes', '--no-ping-check')
  }

  async addRelays(visitors: readonly Visitor[]): Promise<void> {
    const relays = [...new Set(visitors.map(relayOf))]
    await this.lab.router.ip(...relays.map(relay => `addr replace ${relay}/32 dev lo`))
  }

  /** Silence is what the node logs as such, however slow the machine is. */
  async ask(visitor: Visitor, message: Message): Promise<Fields> {
    const giaddr = relayOf(visitor)
    const key = `${visitor.mac} ${giaddr} ${message.type}`
    for (let tries = 0; tries < TRIES_MAX; tries++) {
      const outcome = await Promise.race([
        this.mailbox.send(this.node.address, visitor, { ...message, giaddr }),
        new Promise<string>(resolve => this.#onSilence.set(key, resolve)),
        sleep(LOST_MS, 'lost', { ref: false }),
      ])
      if (typeof outcome !== 'string') return outcome
      if (!PASSING.includes(outcome)) return {}
      await sleep(RETRY_MS)
    }
    throw new Error(`the node decided nothing for ${visitor.name} in ${visitor.network}`)
  }

  close(): void {
    this.mailbox.close()
  }

  async #importNames({ names = {} }: Site): Promise<void> {
    const zoneOf = (name: string): string => name.replace(/^[^.]+\./, '')
    for (const zone of new Set(Object.keys(names).map(zoneOf))) {
      const records = Object.entries(names)
        .filter(([name]) => zoneOf(name) === zone)
        .map(([name, address]) => `${name}. IN A ${address}\n`)
      const file = join(this.lab.directory, `${zone}.zone`)
      const head = `$ORIGIN ${zone}.\n$TTL 1h\n@ IN SOA ns keeper 1 2h 20m 2w 10m\n`
      writeFileSync(file, head + records.join(''))
      await this.#ipam('import', file, '--zones', '--outside', '--yes')
    }
  }

  async #ipam(...args: readonly string[]): Promise<string> {
    const env = { IPAM_SERVER: this.node.url, HOME: this.lab.directory }
    const options = { env, maxBuffer: Infinity }
    return (await promisify(execFile)(process.execPath, [ipamProgram(), ...args], options)).stdout
  }
}
