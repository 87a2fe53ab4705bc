// A DHCP client after RFC 2131 that also reboots, releases, declines, or falls silent and uses its address to the end.
import type { AckWatch } from './ack-watch.js'
import { ANSWER_MS, type Answer, type Wire } from './wire.js'

export type ClientDependencies = {
  readonly wire: Wire
  readonly watch: AckWatch
  readonly random: () => number
  readonly nowMs: () => number
  readonly trace: (line: string) => void
}

/** A client without an address asks often from this long before another's runs out, to get it as early as it can. */
const EAGER_MS = 60_000

export class DhcpClient {
  constructor(
    private readonly mac: string,
    private readonly dependencies: ClientDependencies,
  ) {}

  /** Goes on as long as the simulation's clock does. */
  async run(): Promise<never> {
    const { wire, watch, random } = this.dependencies
    const { mac } = this
    for (;;) {
      const offer = await wire.ask({ type: 'discover', mac })
      const ack =
        offer && (await wire.ask({ type: 'request', mac, wanted: offer.ip, server: offer.server }))
      if (ack?.type === 'ack') await this.#use(ack)
      watch.dropped(mac)
      const restMs = ack?.type === 'ack' ? EAGER_MS : (watch.untilNextEndMs - EAGER_MS) * random()
      await wire.sleep(Math.max(ANSWER_MS, restMs))
    }
  }

  /** Returns when the client has stopped using the address. */
  async #use(first: Answer): Promise<void> {
    const { wire, watch, random, nowMs, trace } = this.dependencies
    const { mac } = this
    for (let ack: Answer | null = first; ack?.type === 'ack';) {
      const { ip, server, leaseMs }: Answer = ack
      const endMs = nowMs() + leaseMs
      trace(`${mac} has ${ip} from node ${server}`)
      watch.acknowledged(mac, ip, leaseMs)
      const dice = random()
      if (dice < 0.4) return wire.sleep(leaseMs)
      if (dice < 0.55) {
        const type = dice < 0.42 ? 'decline' : 'release'
        await wire.sleep((random() * leaseMs) / 2)
        trace(`${mac} sends a ${type} of ${ip}`)
        watch.dropped(mac)
        await wire.ask({
          type,
          mac,
          server,
          ...(type === 'decline' ? { wanted: ip } : { own: ip }),
        })
        return
      }
      await wire.sleep(leaseMs / 2)
      const claim = dice < 0.65 ? { wanted: ip } : { own: ip }
      ack = await wire.ask({ type: 'request', mac, ...claim }, 'own' in claim ? server : null)
      while (ack === null && nowMs() < endMs) {
        await wire.sleep(leaseMs / 8)
        ack = await wire.ask({ type: 'request', mac, ...claim })
      }
    }
  }
}
