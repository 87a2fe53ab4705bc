// Exports addresses that have a MAC as static DHCP reservations.
import { IMPORTED_TAG } from '../../lib/index.js'
import { addressesText, type Entry, publishedNameOf } from '../entry.js'
import type { Format } from '../format.js'
import { isDnsmasqName, isDnsName, withoutFinalDot } from '../host-names.js'
import type { Warnings } from '../warnings.js'

type StaticLease = { readonly ip: string; readonly mac: string; readonly hostname: string | null }
type Server = { readonly isName: (name: string) => boolean; readonly hasIpv6: boolean }
/** What a server can take of an entry, and the warning about the rest. */
type Checked = { readonly lease?: StaticLease; readonly warning?: string }

/** Kea refuses a whole file that reserves one of these. */
const UNUSABLE = ['0.0.0.0', '255.255.255.255']

export const isV6 = (ip: string) => ip.includes(':')

export const hasDhcpTag = ({ tags }: Entry) => [tags].flat().includes(IMPORTED_TAG)

/** Whether it has a MAC, and is no lease of our server or of an imported one. */
export function isStatic(entry: Entry): boolean {
  const isImportedLease = entry.expires_at !== undefined && hasDhcpTag(entry)
  return entry.mac !== undefined && !entry.dhcp && !isImportedLease
}

/** @returns a function for the entries of one file, in order */
export function leaseChecker(server: Server, warnings: Warnings): (entry: Entry) => Checked {
  let network: Entry['network']
  /** A server gives a MAC one address in each network. */
  const ipByMac = new Map<string, string>()
  return entry => {
    if (!isStatic(entry)) return {}
    const [ip, mac] = [addressesText(entry), String(entry.mac)]
    if (entry.entry === 'range') return { warning: warnings.add('run', ip) }
    if (isV6(ip) && !server.hasIpv6) return { warning: warnings.add('ipv4-only', ip) }
    if (UNUSABLE.includes(ip)) return { warning: warnings.add('unusable', ip) }
    if (entry.network !== network || entry.outside) ipByMac.clear()
    network = entry.network
    const first = ipByMac.get(mac)
    if (first !== undefined) return { warning: warnings.add('same-mac', ip, first) }
    ipByMac.set(mac, ip)
    const name = publishedNameOf(entry)
    const hostname = name === null ? null : withoutFinalDot(name)
    if (hostname === null || server.isName(hostname)) return { lease: { ip, mac, hostname } }
    return { lease: { ip, mac, hostname: null }, warning: warnings.add('bad-name', ip, hostname) }
  }
}

function lineFormat(
  extension: string,
  server: Server,
  lineOf: (lease: StaticLease) => string,
): Format {
  const textOf = ({ lease, warning }: Checked) =>
    (warning === undefined ? '' : `# ${warning}\n`) + (lease === undefined ? '' : lineOf(lease))
  return {
    mediaType: 'text/plain; charset=utf-8',
    extension,
    kinds: ['address', 'range'],
    isSingleVrf: true,
    open({ warnings }) {
      const check = leaseChecker(server, warnings)
      return { head: '', write: entries => entries.map(check).map(textOf).join(''), end: '' }
    },
  }
}

/** ISC's dhcpd and Kea. IPv4 only, as DHCPv6 identifies hosts by DUID. */
export const iscServer: Server = { isName: isDnsName, hasIpv6: false }

/** For `include` in dhcpd.conf. */
export const dhcpd = lineFormat('conf', iscServer, ({ ip, mac, hostname }) => {
  const hostNameOption = hostname === null ? '' : ` option host-name "${hostname}";`
  // Declarations are named after the IP, as they must be unique and host names may not be.
  return `host ip-${ip.replaceAll('.', '-')} { hardware ethernet ${mac}; fixed-address ${ip};${hostNameOption} }\n`
})

/** For --dhcp-hostsdir or --dhcp-hostsfile. */
export const dnsmasq = lineFormat(
  'dhcp-hosts',
  { isName: isDnsmasqName, hasIpv6: true },
  ({ ip, mac, hostname }) => {
    const parts = [mac, isV6(ip) ? `[${ip}]` : ip, ...(hostname === null ? [] : [hostname])]
    return `${parts.join(',')}\n`
  },
)
