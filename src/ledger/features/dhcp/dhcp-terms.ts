// Checks the settings of a DHCP scope, and gives them in canonical form.
import { isFailure } from '../../../lib/index.js'
import { invalid, type Refused } from '../../core/decision.js'
import { DHCP_LEASE_SECONDS, type DhcpScope, NO_BOOT } from '../../core/dhcp/scope.js'
import { dnsNameOf } from '../../core/names/names.js'
import { formatAddress, parseAddress } from '../../space/address/address-text.js'
import { formatCidr, parseCidr } from '../../space/address/cidr-text.js'

/** Of servers, search domains, routes and options. */
export const DHCP_LIST_MAX = 32
/** The server sets these itself, or from other settings. */
const OWN_OPTIONS = [1, 3, 6, 15, 42, 50, 51, 52, 53, 54, 55, 57, 58, 59, 61, 81, 82, 119, 121]
const OPTION_HEX = /^(?:[0-9a-f]{2}){0,1024}$/i
/** The field `file` has 128 bytes, with a closing zero. */
const BOOT_FILE = /^[ -~]{1,127}$/

/** All but the ranges, which need the network. */
export function readDhcpTerms(scope: DhcpScope): DhcpScope | Refused {
  const refusals: Refused[] = []
  const refuse = (field: string, value: unknown, reason: string): string => {
    refusals.push(invalid(field, value, reason))
    return ''
  }
  const address = (field: string, text: string) => {
    const parsed = parseAddress(text)
    if (parsed?.family === 4) return formatAddress(4, parsed.value)
    return refuse(field, text, 'must be an IPv4 address')
  }
  const name = (field: string, text: string) =>
    dnsNameOf(text) ?? refuse(field, text, 'must be a DNS name')
  const cidr = (text: string) => {
    const parsed = parseCidr(text)
    if (isFailure(parsed)) return refuse('routes', text, parsed.reason)
    return parsed.family === 4 ? formatCidr(parsed) : refuse('routes', text, 'must be IPv4')
  }
  const list = <Item>(
    field: string,
    items: readonly Item[],
    read: (field: string, item: Item) => Item,
  ) => {
    if (items.length > DHCP_LIST_MAX)
      refuse(field, items.length, `must have at most ${DHCP_LIST_MAX} entries`)
    return items.slice(0, DHCP_LIST_MAX).map(item => read(field, item))
  }
  const file = (kind: 'ipxe' | 'bios' | 'uefi' | 'arm64') => {
    const text = boot[kind]
    if (text === null || BOOT_FILE.test(text)) return text
    return refuse(`boot.${kind}`, text, 'must be 1 to 127 printable ASCII characters')
  }
  const { leaseSeconds, domain } = scope
  const { min, max } = DHCP_LEASE_SECONDS
  if (!Number.isInteger(leaseSeconds) || leaseSeconds < min || leaseSeconds > max)
    refuse(
      'lease_time',
      leaseSeconds,
      `must be from ${min} to ${max} seconds (2 minutes to 7 days)`,
    )
  const boot = scope.boot ?? NO_BOOT
  const server = boot.server === null ? null : address('boot.server', boot.server)
  const files = { ipxe: file('ipxe'), bios: file('bios'), uefi: file('uefi'), arm64: file('arm64') }
  const terms: DhcpScope = {
    rangeIds: [...new Set(scope.rangeIds)],
    leaseSeconds,
    dnsServers: list('dns_servers', scope.dnsServers, address),
    domain: domain === null ? null : name('domain', domain),
    ntpServers: list('ntp_servers', scope.ntpServers, address),
    search: list('search', scope.search, name),
    routes: list('routes', scope.routes, (field, route) => {
      return { cidr: cidr(route.cidr), via: address(field, route.via) }
    }),
    options: list('options', scope.options, (field, { code, hex }) => {
      const reason = whyNotOption(scope, code, hex)
      if (reason !== null) refuse(field, code, reason)
      return { code, hex: hex.toLowerCase() }
    }),
    ignoreClientId: scope.ignoreClientId,
    boot: server !== null || Object.values(files).some(Boolean) ? { server, ...files } : null,
    ...(scope.pingCheck !== undefined && { pingCheck: scope.pingCheck }),
  }
  return refusals[0] ?? terms
}

function whyNotOption({ options }: DhcpScope, code: number, hex: string): string | null {
  if (!Number.isInteger(code) || code < 1 || code > 254) return 'must be a code from 1 to 254'
  if (OWN_OPTIONS.includes(code))
    return "is set by the server, from the network's gateway or the scope's other settings"
  if (options.filter(other => other.code === code).length > 1) return 'is given twice'
  return OPTION_HEX.test(hex) ? null : 'must have up to 1,024 bytes, as pairs of hexadecimal digits'
}
