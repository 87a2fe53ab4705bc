// The options of the DNS server.
import { BlockList, isIP } from 'node:net'
import type { OptionValues } from './load.js'
import type { OptionSpec } from './option-table.js'
import { ConfigError, formatHostPort, type HostPort } from './values.js'

export const dnsOptions = [
  {
    key: 'dns.listen',
    type: 'addresses',
    default: null,
    unset: 'no DNS server',
    help: 'Addresses on which this node serves DNS over UDP and TCP, such as 10.0.0.11:53. Use specific addresses, not 0.0.0.0',
  },
  {
    key: 'dns.allow',
    type: 'ranges',
    default: '127.0.0.0/8,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,::1,fc00::/7',
    help: 'Addresses and CIDRs of the clients that may send queries, including secondaries. Other clients receive no response',
  },
  {
    key: 'dns.stale_for',
    type: 'duration',
    default: '6h',
    min: 0,
    help: 'How long a node that cannot reach a quorum continues to answer queries for the names in its own, possibly stale, data. 0s disables stale answers',
  },
  {
    key: 'dns.updates_per_minute',
    type: 'integer',
    default: 15_000,
    min: 1,
    help: 'Maximum dynamic DNS updates a minute that this node accepts with one key. Further updates receive SERVFAIL',
  },
] as const satisfies readonly OptionSpec[]

export type DnsConfig = {
  /** Empty = no server. */
  readonly listen: readonly HostPort[]
  readonly allow: readonly string[]
  readonly staleForMs: number
  readonly updatesPerMinute: number
}

/** @throws ConfigError */
export function dnsOf(values: OptionValues): DnsConfig {
  const listen = (values['dns.listen'] as readonly HostPort[] | null) ?? []
  for (const address of listen) {
    const problem = problemOf(address)
    if (problem !== null)
      throw new ConfigError(`dns.listen cannot be ${formatHostPort(address)}: ${problem}`)
  }
  const allow = values['dns.allow'] as readonly string[]
  const staleForMs = values['dns.stale_for'] as number
  return { listen, allow, staleForMs, updatesPerMinute: values['dns.updates_per_minute'] as number }
}

function problemOf({ host, port }: HostPort): string | null {
  if (isIP(host) === 0) return 'give an IP address, such as 127.0.0.1:5300'
  if (port === 0) return 'give a port, such as 53'
  const wildcards = new BlockList()
  wildcards.addAddress('0.0.0.0')
  wildcards.addAddress('::', 'ipv6')
  return wildcards.check(host, isIP(host) === 6 ? 'ipv6' : 'ipv4')
    ? 'answers could leave from another address than was asked. List the exact addresses, such as 10.0.0.11:53'
    : null
}
