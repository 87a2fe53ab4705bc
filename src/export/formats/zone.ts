// DNS zone files, forward and reverse.
import { type Address, parseAddress } from '../../ledger/index.js'
import { addressesText, type Entry, publishedNameOf } from '../entry.js'
import type { ExportContext, Format } from '../format.js'
import { isBindName, withoutFinalDot } from '../host-names.js'
import { servedZoneWriter } from './served-zone.js'

/** The TTL of all records, and of negative answers. */
const TTL_SECONDS = 300

function zoneHeader(zone: string, { revision }: ExportContext): string {
  // The serial is 32 bits wide and wraps around (RFC 1982). Refresh, retry and expire times follow it, in seconds.
  const soa = `localhost. hostmaster.localhost. ${revision % 2 ** 32} 3600 600 604800 ${TTL_SECONDS}`
  return `$ORIGIN ${zone}.\n$TTL ${TTL_SECONDS}\n@\tIN SOA\t${soa}\n@\tIN NS\tlocalhost.\n`
}

function zoneFormat(
  zoneOf: (context: ExportContext) => string,
  recordOf: (entry: Entry, zone: string, context: ExportContext) => string,
): Format {
  return {
    mediaType: 'text/dns; charset=utf-8',
    extension: 'zone',
    kinds: ['address', 'range'],
    isSingleVrf: true,
    open(context) {
      if (context.servedZone !== null) return servedZoneWriter(context.servedZone, context.warnings)
      const zone = zoneOf(context)
      return {
        head: zoneHeader(zone, context),
        write: entries =>
          entries
            .filter(entry => publishedNameOf(entry) !== null)
            .map(entry =>
              entry.entry === 'range'
                ? `; ${context.warnings.add('run', addressesText(entry))}\n`
                : recordOf(entry, zone, context),
            )
            .join(''),
        end: '',
      }
    },
  }
}

/** The forward zone. Hosts in other domains are left out. */
export const zone = zoneFormat(
  ({ domain }) => domain?.toLowerCase() ?? 'localdomain',
  ({ address, hostname }, zone, { warnings }) => {
    const fqdn = qualifiedName(String(hostname), zone)
    const name =
      fqdn === zone ? '@' : fqdn.endsWith(`.${zone}`) ? fqdn.slice(0, -zone.length - 1) : null
    // BIND allows a wildcard as the first label of an owner name.
    const isGood = isBindName(fqdn.replace(/^\*\./, 'x.'))
    if (name === null || !isGood)
      return `; ${warnings.add(isGood ? 'other-domain' : 'bad-name', String(address), fqdn)}\n`
    return `${name}\tIN ${String(address).includes(':') ? 'AAAA' : 'A'}\t${address}\n`
  },
)

export const reverseZone = zoneFormat(
  ({ reverseZone }) => reverseZone ?? 'arpa',
  ({ address, hostname }, zone, { domain, warnings }) => {
    const parsed = parseAddress(String(address))
    const name = parsed === null ? '' : reverseName(parsed)
    if (!name.endsWith(`.${zone}`)) return ''
    const target = qualifiedName(String(hostname), domain)
    if (!isBindName(target)) return `; ${warnings.add('bad-name', String(address), target)}\n`
    return `${name.slice(0, -zone.length - 1)}\tIN PTR\t${target}.\n`
  },
)

function qualifiedName(hostname: string, domain: string | null): string {
  const name = withoutFinalDot(hostname.toLowerCase())
  return domain === null || name.includes('.') ? name : `${name}.${domain}`
}

/** For example, `5.0.0.10.in-addr.arpa` for 10.0.0.5. */
function reverseName({ family, value }: Address): string {
  const [count, bits, root] = family === 4 ? [4, 8n, 'in-addr.arpa'] : [32, 4n, 'ip6.arpa']
  const mask = (1n << bits) - 1n
  const parts = Array.from(
    { length: count },
    (_, index) => (value >> (BigInt(index) * bits)) & mask,
  )
  return `${parts.map(part => part.toString(family === 4 ? 10 : 16)).join('.')}.${root}`
}

/** The smallest reverse zone containing the network, e.g. `2.1.10.in-addr.arpa` for 10.1.2.0/26. */
export function reverseZoneOf(first: Address, prefixLength: number): string {
  const bits = first.family === 4 ? 8 : 4
  const hostLabels = Math.ceil(((first.family === 4 ? 32 : 128) - prefixLength) / bits)
  // Drop at least one label, as the zone must be above the host records.
  return reverseName(first).split('.').slice(Math.max(hostLabels, 1)).join('.')
}
