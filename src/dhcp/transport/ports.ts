// Keeps a socket on each chosen interface that can be served, while interfaces come, go and change their addresses.

import type { Socket } from 'node:dgram'
import { formatIpv4 } from '../../ledger/index.js'
import type { Log } from '../../lib/index.js'
import { BROADCAST, type Heard } from './message-codec.js'
import { Arrivals } from './receiving-interface.js'
import { bind, CannotServe, findWires, isBound, isOnWire, type Wire } from './sockets.js'

/** `watcher` tells which broadcasts came by this interface. */
export type Port = Wire & { readonly socket: Socket; readonly watcher: Socket | null }

const LOOK_EVERY_MS = 2000

export class Ports {
  readonly arrivals = new Arrivals()
  /** Replaced when it changes. */
  open: readonly Port[] = []
  /** All IPv4 addresses of the interfaces that are up. */
  addresses: readonly string[] = []
  hasUnseenInterface = false
  /** What the log last said of each interface that is not served. */
  #problems = new Map<string, string>()
  #broadcasts: Socket | null = null
  #timer: NodeJS.Timeout | undefined
  #isClosed = false

  /** @param hear gets each new socket; its port is null for the socket of broadcasts */
  constructor(
    private readonly interfaces: readonly string[],
    private readonly log: Log,
    private readonly hear: (socket: Socket, port: Port | null) => void,
  ) {}

  /** @throws CannotServe for what waiting does not mend, such as a port in use */
  async listen(): Promise<void> {
    const { interfaces, log } = this
    if (process.platform !== 'linux')
      throw new CannotServe(interfaces.join(', '), 'that needs Linux')
    const problems = await this.#look()
    const lasting = problems.find(({ mayPass }) => !mayPass)
    if (lasting !== undefined) throw lasting
    this.#broadcasts = await bind(interfaces.join(', '), BROADCAST)
    this.hear(this.#broadcasts, null)
    this.#warn(problems)
    if (isBound(0))
      log.warn(
        { interfaces },
        'another DHCP server or relay runs on this machine: keep it off these interfaces',
      )
    this.#lookLater()
  }

  /**
   * Those by which a broadcast may have come. A client hears only the answer on its own wire, and the server that it
   * names is there. A relay would hear them all.
   * @param by the interface, if it is known
   */
  ofBroadcast(
    { giaddr, serverId = 0 }: Heard & { readonly serverId?: number },
    source: number,
    by: string | null = null,
  ): readonly Port[] {
    const hint = giaddr === 0 ? serverId : source
    const near = this.open.find(port =>
      by === null ? hint !== 0 && isOnWire(port, hint) : port.name === by,
    )
    if (near !== undefined) return [near]
    return giaddr === 0 ? this.open : this.open.slice(0, 1)
  }

  has(socket: Socket): boolean {
    return this.open.some(port => port.socket === socket)
  }

  close(): void {
    this.#isClosed = true
    clearTimeout(this.#timer)
    this.#broadcasts?.close()
    this.#broadcasts = null
    this.#closeAllBut([])
  }

  #lookLater(): void {
    if (this.#isClosed) return
    this.#timer = setTimeout(async () => {
      this.#warn(await this.#look())
      this.#lookLater()
    }, LOOK_EVERY_MS).unref()
  }

  /** @returns why the other interfaces are not served */
  async #look(): Promise<CannotServe[]> {
    const { wires, addresses, problems } = findWires(this.interfaces)
    this.addresses = addresses
    this.hasUnseenInterface = problems.some(({ mayPass }) => mayPass)
    this.#closeAllBut(wires)
    const added: Port[] = []
    for (const wire of wires.filter(wire => !this.open.some(port => isSame(port, wire))))
      try {
        const socket = await bind(wire.name, wire.address)
        const watcher = this.interfaces.length > 1 ? await this.arrivals.watch(wire.name) : null
        const port = { ...wire, socket, watcher }
        this.hear(port.socket, port)
        this.open = [...this.open, port]
        added.push(port)
      } catch (error) {
        problems.push(
          error instanceof CannotServe ? error : new CannotServe(wire.name, String(error)),
        )
      }
    if (this.#isClosed) this.#closeAllBut([])
    else if (added.length > 0) {
      const interfaces = added.map(({ name }) => name)
      const addresses = added.map(({ address }) => formatIpv4(address))
      this.log.info({ interfaces, addresses }, 'listening for DHCP clients')
      if (this.interfaces.length > 1 && added.some(({ watcher }) => watcher === null))
        this.log.warn(
          { interfaces },
          'this system does not tell by which interface a DHCP broadcast came, so each is answered on all',
        )
    }
    return problems
  }

  #closeAllBut(wires: readonly Wire[]): void {
    const gone = this.open.filter(port => !wires.some(wire => isSame(port, wire)))
    this.open = this.open.filter(port => !gone.includes(port))
    for (const { socket, watcher } of gone) {
      socket.close()
      watcher?.close()
    }
  }

  /** Once for each change. */
  #warn(problems: readonly CannotServe[]): void {
    for (const { interfaceName, reason } of problems)
      if (this.#problems.get(interfaceName) !== gistOf(reason))
        this.log.warn(
          { interface: interfaceName, reason },
          'an interface of dhcp.interfaces is not served until this is mended',
        )
    this.#problems = new Map(
      problems.map(({ interfaceName, reason }) => [interfaceName, gistOf(reason)]),
    )
  }
}

/** The rest may list the machine's other interfaces, which come and go with containers. */
function gistOf(reason: string): string {
  return reason.split('. ', 1)[0] ?? reason
}

function isSame(a: Wire, b: Wire): boolean {
  return a.name === b.name && a.address === b.address && a.mask === b.mask
}
