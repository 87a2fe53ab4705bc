// Exports addresses that have a MAC as static DHCP reservations.
import type { Entry } from '../entry.js'
import type { Format } from '../format.js'

type Fixed = { readonly ip: string; readonly mac: string; readonly hostname: string | null }

function fixedOf({ address, mac, hostname }: Entry): Fixed | null {
  if (mac === undefined) return null
  const name = hostname === undefined ? null : String(hostname).replace(/\.$/, '')
  return { ip: String(address), mac: String(mac), hostname: name }
}

const isV6 = (ip: string) => ip.includes(':')

function lines(extension: string, lineOf: (fixed: Fixed) => string | null): Format {
  return {
    mediaType: 'text/plain; charset=utf-8',
    extension,
    kinds: ['address'],
    isOfOneVrf: true,
    open: () => ({
      head: '',
      write: entries =>
        entries
          .map(fixedOf)
          .map(fixed => (fixed === null ? null : lineOf(fixed)))
          .filter(line => line !== null)
          .join(''),
      end: '',
    }),
  }
}

/** For `include` in dhcpd.conf. IPv4 only, as DHCPv6 identifies hosts by DUID. */
export const dhcpd = lines('conf', ({ ip, mac, hostname }) => {
  if (isV6(ip)) return null
  const named = hostname === null ? '' : ` option host-name "${hostname}";`
  // Declarations are named after the IP, as they must be unique and host names may not be.
  return `host ip-${ip.replaceAll('.', '-')} { hardware ethernet ${mac}; fixed-address ${ip};${named} }\n`
})

/** For --dhcp-hostsdir or --dhcp-hostsfile. */
export const dnsmasq = lines('dhcp-hosts', ({ ip, mac, hostname }) => {
  const parts = [mac, isV6(ip) ? `[${ip}]` : ip, ...(hostname === null ? [] : [hostname])]
  return `${parts.join(',')}\n`
})

/**
 * Kea ties leases to subnet ids, so an id must not depend on which other subnets are exported. The address in the middle
 * of a CIDR tells it from all others, except for a /32.
 */
function subnetIdOf(cidr: string): number {
  const [address = '', length] = cidr.split('/')
  const first = address.split('.').reduce((value, octet) => value * 256 + Number(octet), 0)
  return first + Math.floor(2 ** (31 - Number(length)))
}

/** A kea-dhcp4 configuration with subnets and their reservations. */
export const kea: Format = {
  mediaType: 'application/json; charset=utf-8',
  extension: 'json',
  kinds: ['address'],
  isOfOneVrf: true,
  open() {
    let network: string | null = null
    const ids = new Set<number>()
    /** Kea allows one reservation per MAC in each subnet. */
    let macs = new Set<string>()
    const write = (entry: Entry): string => {
      const fixed = fixedOf(entry)
      if (fixed === null || isV6(fixed.ip)) return ''
      let text = ''
      if (entry.network !== network) {
        if (network !== null) text += '\n  ]},\n'
        network = String(entry.network)
        macs = new Set()
        let id = subnetIdOf(network)
        while (ids.has(id)) id++
        ids.add(id)
        text += `  {"id": ${id}, "subnet": ${JSON.stringify(network)}, "reservations": [`
      }
      if (macs.has(fixed.mac)) return text
      const separator = macs.size === 0 ? '\n' : ',\n'
      macs.add(fixed.mac)
      const { ip, mac, hostname } = fixed
      const reservation = {
        'hw-address': mac,
        'ip-address': ip,
        ...(hostname !== null && { hostname }),
      }
      return `${text}${separator}    ${JSON.stringify(reservation)}`
    }
    return {
      head: '{"Dhcp4": {"subnet4": [\n',
      write: entries => entries.map(write).join(''),
      get end() {
        return `${network === null ? '' : '\n  ]}\n'}]}}\n`
      },
    }
  },
}
