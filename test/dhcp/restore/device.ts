// A DHCP client that uses its address for as long as it was told, and knows nothing of the ledger.
import { type Message, option } from '../messages.js'
import type { Reply, Site } from './site.js'

const DISCOVERS_MAX = 4
const RETRY_MS = 4000

export class Device {
  /** The address that it had last, which it may ask for again. */
  remembered: string | undefined
  /** Its firmware asks, and sends no identifier. */
  isBooting = false
  firmware = 'PXEClient:Arch:00000'
  #untilMs = 0

  constructor(
    readonly site: Site,
    readonly number: number,
    readonly id: readonly number[] | null,
  ) {}

  get address(): string | null {
    return this.#untilMs > this.site.nowMs ? (this.remembered ?? null) : null
  }

  /** @returns its new address */
  async join(requested?: string): Promise<string | null> {
    this.switchOff()
    for (let count = 0; count < DISCOVERS_MAX && this.address === null; count++) {
      const offer = await this.#send({ type: 'discover', ...(requested && { requested }) })
      if (offer === null) this.site.gateway.timeMs += RETRY_MS
      else await this.#request({ requested: offer.ip, server: this.site.server })
    }
    return this.address
  }

  /** @returns the type of the answer */
  renew(): Promise<string | null> {
    return this.#request({ ciaddr: this.remembered ?? '' })
  }

  /** Asks for the address that it remembers, whether or not it still uses it. */
  restart(): Promise<string | null> {
    return this.#request({ requested: this.remembered ?? '' })
  }

  async release(): Promise<void> {
    this.switchOff()
    await this.#send({ type: 'release', ciaddr: this.remembered ?? '' })
  }

  switchOff(): void {
    this.#untilMs = 0
  }

  async #request(fields: Omit<Message, 'type'>): Promise<string | null> {
    const reply = await this.#send({ type: 'request', ...fields })
    if (reply !== null) this.#untilMs = this.site.nowMs + reply.forMs
    if (reply?.type === 'ack') this.remembered = reply.ip
    return reply?.type ?? null
  }

  #send(message: Message): Promise<Reply | null> {
    const raw = this.isBooting ? option(60, this.firmware) : this.id && option(61, this.id)
    return this.site.ask({ ...message, client: this.number, ...(raw && { raw }) })
  }
}
