// What the clients believe, by true time: no two of them may hold an unexpired ACK for one address, unless an
// administrator handed it over.
import { ANSWER_MS } from './wire.js'

type Ack = { readonly ip: string; readonly sinceMs: number; readonly untilMs: number }

export class AckWatch {
  readonly findings: string[] = []
  readonly counts = { 'DHCP leases': 0, 'DHCP renewals': 0, 'DHCP addresses reused': 0 }
  readonly #acks = new Map<string, Ack>()
  readonly #lastClients = new Map<string, string>()
  /** By address, when it was last handed over. */
  readonly #handOversMs = new Map<string, number>()

  /** @param laptop the clients that are interfaces of one device, and so may share an address */
  constructor(
    private readonly nowMs: () => number,
    private readonly laptop: readonly string[],
  ) {}

  /** The lease counts from the arrival of the ACK, which is the latest that any client counts it from. */
  acknowledged(client: string, ip: string, forMs: number): void {
    const nowMs = this.nowMs()
    // An ACK from before the hand-over may still have been on its way.
    const excusedMs = (this.#handOversMs.get(ip) ?? -Infinity) + ANSWER_MS
    const device = this.laptop.includes(client) ? this.laptop : [client]
    for (const [other, ack] of this.#acks)
      if (
        !device.includes(other) &&
        ack.ip === ip &&
        ack.untilMs > nowMs &&
        ack.sinceMs > excusedMs
      )
        this.findings.push(
          `${client} got ${ip}, which ${other} holds for another ${Math.round(ack.untilMs - nowMs)} ms`,
        )
    this.counts[this.#acks.get(client)?.ip === ip ? 'DHCP renewals' : 'DHCP leases'] += 1
    if ((this.#lastClients.get(ip) ?? client) !== client) this.counts['DHCP addresses reused'] += 1
    this.#lastClients.set(ip, client)
    this.#acks.set(client, { ip, sinceMs: nowMs, untilMs: nowMs + forMs })
  }

  handedOver(ip: string): void {
    this.#handOversMs.set(ip, this.nowMs())
  }

  /** The client has stopped using its address. */
  dropped(client: string): void {
    this.#acks.delete(client)
  }

  /** How long until the next ACK runs out; 0 if there is none. */
  get untilNextEndMs(): number {
    const left = [...this.#acks.values()].map(({ untilMs }) => untilMs - this.nowMs())
    return left.length === 0 ? 0 : Math.min(...left)
  }
}
