// A wire on which a test says who answers probes.
import type { Echo, Prober } from '../../../src/dhcp/probing/prober.js'
import { textOf } from '../messages.js'

export const ROUTER_MAC = '02:00:00:00:ff:01'

export class FakeProber implements Prober {
  canProbe = true
  /** The MAC of the device at each address; null behind a relay. */
  readonly devices = new Map<string, string | null>()
  /** MACs that the neighbour table remembers, of devices that do not answer. */
  readonly remembered = new Map<string, string>()
  /** MACs that answer only ARP. */
  readonly dropsPings = new Set<string | null>()
  readonly probed: string[] = []
  /** Awaited during each probe. */
  meanwhile: () => Promise<unknown> = () => Promise.resolve()

  async probe(address: number): Promise<Echo> {
    const ip = textOf(address)
    this.probed.push(ip)
    await this.meanwhile()
    const mac = this.devices.get(ip) ?? this.remembered.get(ip) ?? null
    const isAnswered = this.devices.has(ip)
    return {
      isAnswered,
      isPinged: isAnswered && !this.dropsPings.has(mac),
      mac,
      macAgeMs: 0,
      routerMac: ROUTER_MAC,
    }
  }

  close(): void {}
}
