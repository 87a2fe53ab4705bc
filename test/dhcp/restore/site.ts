// A scope on a real store, its responder, and devices that answer probes. The store can be put back to a backup.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Echo } from '../../../src/dhcp/probing/prober.js'
import { Responder } from '../../../src/dhcp/responder.js'
import { type Request, readRequest } from '../../../src/dhcp/transport/message-codec.js'
import type { Command, DhcpScope, Outcome } from '../../../src/ledger/index.js'
import { installAsCurrentState, resetStateForNewCluster } from '../../../src/store/index.js'
import { client, serve } from '../../ledger/dhcp-commands.js'
import { range } from '../../ledger/range-commands.js'
import { createSubnet } from '../../store/sample-commands.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { type Message, numberOf, packet, readReply, textOf } from '../messages.js'
import { Device } from './device.js'

export const LEASE_MS = 3_600_000
export const ip = (last: number): string => `10.1.0.${last}`
export const FIRST = 100
const ASKING_MS = 8000

export type Reply = { readonly type: string; readonly ip: string; readonly forMs: number }
/** Old entries of the node's neighbour table, by address. */
type Neighbours = ReadonlyMap<
  string,
  { readonly number: number; readonly seenMs: number; askedMs?: number }
>
type Backup = {
  readonly state: Uint8Array
  readonly timeMs: number
  readonly neighbours: Neighbours
}
/** `keepsNeighbours`: at a restore, the node's table still has the devices of the backup. */
type Layout = {
  readonly size: number
  readonly isRelayed?: boolean
  readonly keepsNeighbours?: boolean
}

export class Site {
  readonly devices: Device[] = []
  readonly trace: string[] = []
  /** Of the last decision. */
  reason = ''
  canProbe = true
  #neighbours: Neighbours = new Map()
  #responder = this.#newResponder()
  readonly #folder = mkdtempSync(join(tmpdir(), 'ipam-site-'))

  private constructor(
    public gateway: StoreGateway,
    readonly layout: Layout,
  ) {}

  static async open(layout: Layout): Promise<Site> {
    const site = new Site(await StoreGateway.open(), layout)
    site.apply(createSubnet('10.1.0.0/24', { gateway: ip(1) }))
    site.apply(range(1, ip(FIRST), ip(FIRST + layout.size - 1)))
    site.setScope({})
    return site
  }

  get nowMs(): number {
    return this.gateway.timeMs
  }

  get server(): string {
    return this.layout.isRelayed ? '10.9.0.11' : ip(11)
  }

  /** @param number gives its MAC @param id its client identifier */
  addDevice(number = this.devices.length + 1, id: readonly number[] | null = null): Device {
    const device = new Device(this, number, id)
    this.devices.push(device)
    return device
  }

  usersOf(address: string): Device[] {
    return this.devices.filter(device => device.address === address)
  }

  setScope(settings: Partial<DhcpScope>): Outcome {
    return this.apply(serve(1, { rangeIds: [1], leaseSeconds: LEASE_MS / 1000, ...settings }))
  }

  apply(command: Command): Outcome {
    const outcome = this.gateway.apply(command)
    if (command.type !== 'expire')
      this.trace.push(`${JSON.stringify(command)}: ${outcome.ok || outcome.refusal.code}`)
    return outcome
  }

  backUp(): Backup {
    this.trace.push('backup')
    const neighbours = new Map(
      this.devices.map(({ address, number }) => [address ?? '', { number, seenMs: this.nowMs }]),
    )
    return { state: this.gateway.store.serialize(), timeMs: this.nowMs, neighbours }
  }

  async restore(
    { state, timeMs, neighbours }: Backup,
    action: 'cluster.restored' | 'cluster.recovered' = 'cluster.restored',
  ): Promise<void> {
    const [{ nowMs }, directory] = [this, mkdtempSync(join(this.#folder, 'data-'))]
    const path = join(this.#folder, 'backup.db')
    writeFileSync(path, state)
    const member = { nodeId: 1, raftAddress: '', apiAddress: '', dataUuid: 'd-2' }
    const effectsOff = action === 'cluster.restored'
    const mark = resetStateForNewCluster(path, {
      action,
      clusterUuid: 'c-2',
      member,
      removed: [],
      effectsOff,
      isConfirmed: true,
      termAbove: 0,
      nowMs,
    })
    await installAsCurrentState(directory, path, mark)
    await this.gateway.store.close()
    this.gateway = await StoreGateway.open(directory)
    this.gateway.timeMs = nowMs
    this.#responder = this.#newResponder()
    if (this.layout.keepsNeighbours) this.#neighbours = neighbours
    this.trace.push(action)
    // As the first leader does.
    const corrections = this.gateway.store.reads.cluster()?.time?.corrections ?? 0
    if (nowMs > timeMs)
      this.apply({ type: 'clock.set', how: 'standstill', byMs: nowMs - timeMs, corrections })
    this.apply({ type: 'clock.move', rowsMax: 1000 })
  }

  async ask(message: Message): Promise<Reply | null> {
    const giaddr = this.layout.isRelayed && !message.ciaddr ? ip(1) : undefined
    const request = readRequest(packet({ ...message, ...(giaddr && { giaddr }) })) as Request
    const source = request.giaddr || request.ciaddr
    const port = { local: numberOf(this.server), name: 'e0', mask: 0xffffff00 }
    const answer = await this.#responder.handle(request, {
      ...port,
      source,
      isBroadcast: source === 0,
      mayHaveWaited: false,
    })
    this.trace.push(
      `${JSON.stringify(message)}: ${answer?.type} ${textOf(answer?.yiaddr ?? 0)} ${this.reason}`,
    )
    return (
      answer && {
        type: answer.type,
        ip: textOf(answer.yiaddr),
        forMs: 1000 * (readReply(answer.bytes).seconds ?? 0),
      }
    )
  }

  async close(): Promise<void> {
    await this.gateway.store.close()
    rmSync(this.#folder, { recursive: true })
  }

  #echoAt(address: number): Echo {
    const [user] = this.usersOf(textOf(address))
    const old = this.#neighbours.get(textOf(address))
    if (old !== undefined) old.askedMs ??= this.nowMs
    // The ping goes to the MAC of the entry, until the kernel has asked again.
    if (old !== undefined && this.nowMs < Number(old.askedMs) + ASKING_MS) {
      const isPinged = user?.number === old.number
      return {
        isAnswered: isPinged,
        isPinged,
        mac: client(old.number).mac,
        macAgeMs: this.nowMs - old.seenMs,
        routerMac: null,
      }
    }
    const mac = user && !this.layout.isRelayed ? client(user.number).mac : null
    return {
      isAnswered: user !== undefined,
      isPinged: user !== undefined,
      mac,
      macAgeMs: 0,
      routerMac: null,
    }
  }

  #newResponder(): Responder {
    const site = this
    return new Responder({
      prober: {
        get canProbe() {
          return site.canProbe
        },
        probe: async address => this.#echoAt(address),
        close: () => {},
      },
      access: {
        get view() {
          return site.gateway.store
        },
        submitUnchecked: async command => this.gateway.apply(command),
      },
      decided: ({ reason }) => {
        this.reason = reason
      },
      now: () => this.nowMs,
      drop: () => {},
      log: { warn: () => {} },
    })
  }
}
