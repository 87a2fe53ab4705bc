// Opens the sockets of `dns.listen`, and keeps trying an address that the machine does not have yet.
import type { Log } from '../lib/index.js'
import type { Receiver } from './asker.js'
import { listenTcp } from './tcp.js'
import { listenUdp } from './udp.js'

export type Address = { readonly host: string; readonly port: number }

/** A floating address gets questions as soon as it arrives, and a try costs one system call. */
const RETRY_MS = 1000
const NO_SUCH_ADDRESS = 'EADDRNOTAVAIL'

export class Listeners {
  readonly #addresses: readonly Address[]
  readonly #receiver: Receiver
  readonly #log: Log
  readonly #closers: (() => void)[] = []
  /** The addresses without sockets, each with the system's code for its last failure. */
  readonly #waiting = new Map<Address, string>()
  #retry: NodeJS.Timeout | undefined
  #isClosed = false

  constructor(addresses: readonly Address[], receiver: Receiver, log: Log) {
    this.#addresses = addresses
    this.#receiver = receiver
    this.#log = log
  }

  /** @throws an error with a sentence for the operator, unless the address is only missing */
  async open(): Promise<void> {
    for (const address of this.#addresses) {
      const cause = await this.#tryToListen(address)
      if (cause === null) continue
      if (cause.code !== NO_SUCH_ADDRESS) throw new Error(explain(address, cause), { cause })
      this.#noteFailure(address, cause)
    }
    const listen = this.listening()
    if (listen.length > 0) this.#log.info({ listen }, 'listening for DNS questions')
    this.#retryLater()
  }

  listening(): Address[] {
    return this.#addresses.filter(address => !this.#waiting.has(address))
  }

  /** Each as `host:port`, with the system's code for why it has no sockets. */
  waiting(): [address: string, code: string][] {
    return [...this.#waiting].map(([{ host, port }, code]) => [
      host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`,
      code,
    ])
  }

  close(): void {
    this.#isClosed = true
    clearTimeout(this.#retry)
    for (const close of this.#closers.splice(0)) close()
  }

  #retryLater(): void {
    if (this.#isClosed || this.#waiting.size === 0) return
    this.#retry = setTimeout(() => void this.#retryAll(), RETRY_MS)
  }

  /** No failure ends the node now, as it serves all else. */
  async #retryAll(): Promise<void> {
    for (const address of this.#waiting.keys()) {
      const failure = await this.#tryToListen(address)
      if (this.#isClosed) return this.close()
      if (failure !== null) this.#noteFailure(address, failure)
      else {
        this.#waiting.delete(address)
        this.#log.info({ listen: [address] }, 'listening for DNS questions')
      }
    }
    this.#retryLater()
  }

  /** Opens both UDP and TCP, or neither. @returns the system's error; null if it listens */
  async #tryToListen(address: Address): Promise<NodeJS.ErrnoException | null> {
    let closeUdp: (() => void) | undefined
    try {
      closeUdp = await listenUdp(address, this.#receiver)
      const closeTcp = await listenTcp(address, this.#receiver)
      this.#closers.push(closeUdp, closeTcp)
      return null
    } catch (error) {
      closeUdp?.()
      return error as Error
    }
  }

  #noteFailure(address: Address, error: NodeJS.ErrnoException): void {
    const code = error.code ?? error.message
    if (this.#waiting.get(address) === code) return
    this.#waiting.set(address, code)
    const level = code === NO_SUCH_ADDRESS ? 'warn' : 'error'
    this.#log[level]({ reason: explain(address, error) }, 'no DNS on one address; will keep trying')
  }
}

function explain({ host, port }: Address, error: NodeJS.ErrnoException): string {
  const reasons: { readonly [code: string]: string } = {
    EADDRINUSE: 'another program or node uses it. Stop that, or choose another address or port',
    EACCES:
      'ports below 1024 need the capability CAP_NET_BIND_SERVICE. Give it to the node, or choose a port such as 5300',
    [NO_SUCH_ADDRESS]: 'this machine has no such address',
  }
  return `cannot answer DNS on ${host}, port ${port} (dns.listen): ${reasons[error.code ?? ''] ?? error.message}`
}
