// The options of the DHCP server.
import type { OptionValues } from './load.js'
import type { OptionSpec } from './option-table.js'
import { ConfigError } from './values.js'

/** Where the system does not tell by which a broadcast came, it is handled once for each. */
const INTERFACES_MAX = 64

export const dhcpOptions = [
  {
    key: 'dhcp.interfaces',
    type: 'texts',
    default: null,
    unset: 'no DHCP server',
    help: `Interfaces on which this node serves DHCP, such as eth0. List up to ${INTERFACES_MAX}, each on a different segment and with an IPv4 address. An interface that is missing or down is served as soon as it comes up. Linux only`,
  },
  {
    key: 'dhcp.relays',
    type: 'ranges',
    default: null,
    unset: 'no relay is answered',
    help: "Addresses and CIDRs of the allowed DHCP relays. Include both a relay's source address and its address in the clients' network (giaddr)",
  },
] as const satisfies readonly OptionSpec[]

export type DhcpConfig = {
  /** Empty = no server. */
  readonly interfaces: readonly string[]
  readonly relays: readonly string[]
}

/** @throws ConfigError */
export function dhcpOf(values: OptionValues): DhcpConfig {
  const interfaces = [...new Set(values['dhcp.interfaces'] as readonly string[] | null)]
  if (interfaces.length > INTERFACES_MAX)
    throw new ConfigError(
      `dhcp.interfaces can have ${INTERFACES_MAX} interfaces, not ${interfaces.length}: serve the other networks through a relay`,
    )
  const relays = (values['dhcp.relays'] as readonly string[] | null) ?? []
  const ipv6 = relays.find(range => range.includes(':'))
  if (ipv6 !== undefined) throw new ConfigError(`dhcp.relays must be IPv4, not ${ipv6}`)
  return { interfaces, relays }
}
