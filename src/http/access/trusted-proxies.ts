// Finds the client in X-Forwarded-For: the rightmost address that is not a trusted proxy. Anything to its left is
// client-controlled.
import { BlockList, isIP } from 'node:net'

const HOPS_MAX = 32

export class TrustedProxies {
  readonly #ranges = new BlockList()

  /** @param ranges addresses and CIDRs, already validated with the configuration */
  constructor(ranges: readonly string[]) {
    for (const range of ranges) {
      const [address = '', length] = range.split('/')
      const family = familyOf(address)
      if (length === undefined) this.#ranges.addAddress(address, family)
      else this.#ranges.addSubnet(address, Number(length), family)
    }
  }

  /** @param peer the socket's remote address @param forwarded the raw X-Forwarded-For header */
  clientBehind(peer: string, forwarded: string): string {
    let client = peer
    for (const hop of forwarded.split(',').slice(-HOPS_MAX).reverse()) {
      if (!this.trusts(client)) return client
      const address = withoutPort(hop.trim())
      if (isIP(address) === 0) return client
      client = address
    }
    return client
  }

  /** Ignores the zone of a link-local address (`fe80::1%eth0`). */
  trusts(client: string): boolean {
    const [address = ''] = client.split('%', 1)
    return this.#ranges.check(address, familyOf(address))
  }
}

function familyOf(address: string): 'ipv4' | 'ipv6' {
  return address.includes(':') ? 'ipv6' : 'ipv4'
}

/** Some proxies write `192.0.2.1:4711` or `[2001:db8::1]:4711`. */
function withoutPort(text: string): string {
  const bracketed = /^\[([^\]]+)\](?::\d+)?$/.exec(text)
  if (bracketed !== null) return bracketed[1] ?? ''
  return /^[\d.]+:\d+$/.test(text) ? text.slice(0, text.indexOf(':')) : text
}
