// Keeps a socket open on each configured interface that can be served. The interfaces are polled, because they may
// appear, disappear or change their addresses at any time.

import type { Socket } from 'node:dgram'
import { formatIpv4 } from '../../ledger/index.js'
import type { Log } from '../../lib/index.js'
import { BROADCAST, type PacketSummary } from './message-codec.js'
import { ReceivingInterfaces } from './receiving-interface.js'
import { bind, CannotServe, findWires, isBound, isOnWire, type Wire } from './sockets.js'

/** An interface that is being served. `watcher` is the extra socket that identifies the broadcasts that it receives. */
export type Port = Wire & { readonly socket: Socket; readonly watcher: Socket | null }

const POLL_INTERVAL_MS = 2000

export class Ports {
  readonly arrivals = new ReceivingInterfaces()
  /** The interfaces that are being served. The array is replaced, never modified, so callers may keep it. */
  open: readonly Port[] = []
  /** All IPv4 addresses of the interfaces that are up. */
  addresses: readonly string[] = []
  hasUnseenInterface = false
  /** The last problem that was logged for each interface that is not served. */
  #problems = new Map<string, string>()
  #broadcasts: Socket | null = null
  #timer: NodeJS.Timeout | undefined
  #isClosed = false

  /** @param onSocket is called for each new socket; `port` is null for the broadcast socket */
  constructor(
    private readonly interfaces: readonly string[],
    private readonly log: Log,
    private readonly onSocket: (socket: Socket, port: Port | null) => void,
  ) {}

  /** @throws CannotServe for a problem that will not go away by itself, such as a port that is in use */
  async listen(): Promise<void> {
    const { interfaces, log } = this
    if (process.platform !== 'linux')
      throw new CannotServe(interfaces.join(', '), 'that needs Linux')
    const problems = await this.#syncInterfaces()
    const permanent = problems.find(({ mayPass }) => !mayPass)
    if (permanent !== undefined) throw permanent
    this.#broadcasts = await bind(interfaces.join(', '), BROADCAST)
    this.onSocket(this.#broadcasts, null)
    this.#warn(problems)
    if (isBound(0))
      log.warn(
        { interfaces },
        'another DHCP server or relay runs on this machine: keep it off these interfaces',
      )
    this.#schedulePoll()
  }

  /**
   * The interfaces on which to handle a broadcast. If the receiving interface is unknown, it is inferred from the
   * subnet of the relay's source address, or of the server identifier that the client names. Failing that, a client's
   * packet is handled on every interface, because the client receives only the reply on its own segment. A relayed
   * packet is handled on just one, because the relay would receive every reply.
   * @param receivedOn the name of the receiving interface, or null if it is unknown
   */
  ofBroadcast(
    { giaddr, serverId = 0 }: PacketSummary & { readonly serverId?: number },
    source: number,
    receivedOn: string | null = null,
  ): readonly Port[] {
    const addressOnSegment = giaddr === 0 ? serverId : source
    const receiving = this.open.find(port =>
      receivedOn === null
        ? addressOnSegment !== 0 && isOnWire(port, addressOnSegment)
        : port.name === receivedOn,
    )
    if (receiving !== undefined) return [receiving]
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

  #schedulePoll(): void {
    if (this.#isClosed) return
    this.#timer = setTimeout(async () => {
      this.#warn(await this.#syncInterfaces())
      this.#schedulePoll()
    }, POLL_INTERVAL_MS).unref()
  }

  /**
   * Opens and closes sockets to match the current interfaces.
   * @returns the problems of the interfaces that cannot be served
   */
  async #syncInterfaces(): Promise<CannotServe[]> {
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
        this.onSocket(port.socket, port)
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

  /** Logs a problem only when it first appears or changes, not at every poll. */
  #warn(problems: readonly CannotServe[]): void {
    for (const { interfaceName, reason } of problems)
      if (this.#problems.get(interfaceName) !== firstSentenceOf(reason))
        this.log.warn(
          { interface: interfaceName, reason },
          'an interface of dhcp.interfaces is not served until this is fixed',
        )
    this.#problems = new Map(
      problems.map(({ interfaceName, reason }) => [interfaceName, firstSentenceOf(reason)]),
    )
  }
}

/**
 * Problems are compared by their first sentence, because the rest may list the machine's other interfaces, which change
 * whenever a container starts or stops.
 */
function firstSentenceOf(reason: string): string {
  return reason.split('. ', 1)[0] ?? reason
}

function isSame(a: Wire, b: Wire): boolean {
  return a.name === b.name && a.address === b.address && a.mask === b.mask
}
