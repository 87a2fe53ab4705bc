// Exports addresses that have a MAC as static DHCP reservations.
import type { Entry } from '../entry.js'
import type { Format } from '../format.js'

type StaticLease = { readonly ip: string; readonly mac: string; readonly hostname: string | null }

function staticLeaseOf({ address, mac, hostname }: Entry): StaticLease | null {
  if (mac === undefined) return null
  const name = hostname === undefined ? null : String(hostname).replace(/\.$/, '')
  return { ip: String(address), mac: String(mac), hostname: name }
}

const isV6 = (ip: string) => ip.includes(':')

function lineFormat(extension: string, lineOf: (lease: StaticLease) => string | null): Format {
  return {
    mediaType: 'text/plain; charset=utf-8',
    extension,
    kinds: ['address'],
    isSingleVrf: true,
    open: () => ({
      head: '',
      write: entries =>
        entries
          .map(staticLeaseOf)
          .map(lease => (lease === null ? null : lineOf(lease)))
          .filter(line => line !== null)
          .join(''),
      end: '',
    }),
  }
}

/** For `include` in dhcpd.conf. IPv4 only, as DHCPv6 identifies hosts by DUID. */
export const dhcpd = lineFormat('conf', ({ ip, mac, hostname }) => {
  if (isV6(ip)) return null
  const hostNameOption = hostname === null ? '' : ` option host-name "${hostname}";`
  // Declarations are named after the IP, as they must be unique and host names may not be.
  return `host ip-${ip.replaceAll('.', '-')} { hardware ethernet ${mac}; fixed-address ${ip};${hostNameOption} }\n`
})

/** For --dhcp-hostsdir or --dhcp-hostsfile. */
export const dnsmasq = lineFormat('dhcp-hosts', ({ ip, mac, hostname }) => {
  const parts = [mac, isV6(ip) ? `[${ip}]` : ip, ...(hostname === null ? [] : [hostname])]
  return `${parts.join(',')}\n`
})

/**
 * Kea ties leases to subnet ids, so an id must not depend on which other subnets are exported. The id is the CIDR's
 * middle address as a number. Only a /32 can have the same one as another CIDR.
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
  isSingleVrf: true,
  open() {
    let network: string | null = null
    const ids = new Set<number>()
    /** Kea allows one reservation per MAC in each subnet. */
    let macs = new Set<string>()
    const write = (entry: Entry): string => {
      const lease = staticLeaseOf(entry)
      // Kea reserves an address only in a subnet.
      if (lease === null || isV6(lease.ip) || entry.outside) return ''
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
      if (macs.has(lease.mac)) return text
      const separator = macs.size === 0 ? '\n' : ',\n'
      macs.add(lease.mac)
      const { ip, mac, hostname } = lease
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
