// Exports addresses that have a MAC as static DHCP reservations.
import { type CustomFields, rulesOfFields, scopeOfFields } from '../../ledger/index.js'
import { IMPORTED_TAG, isFailure } from '../../lib/index.js'
import { addressesText, type Entry, publishedNameOf } from '../entry.js'
import type { Format } from '../format.js'
import { isDnsmasqName, isDnsName, withoutFinalDot } from '../host-names.js'
import type { Warnings } from '../warnings.js'
import { dhcpdStatements, dnsmasqParts, ownSettingsOf, withholdsName } from './host-settings.js'

export type StaticLease = {
  readonly ip: string
  readonly macs: readonly string[]
  readonly hostname: string | null
  /** Its further MACs that a lower address has. */
  readonly takenMacs: readonly string[]
}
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
    const others = (entry.other_macs ?? []) as readonly string[]
    const takenMacs = others.filter(other => ipByMac.has(other))
    const macs = [mac, ...others.filter(other => !ipByMac.has(other))]
    for (const one of macs) ipByMac.set(one, ip)
    const name = publishedNameOf(entry)
    const hostname = name === null ? null : withoutFinalDot(name)
    if (hostname === null || server.isName(hostname))
      return { lease: { ip, macs, takenMacs, hostname } }
    return {
      lease: { ip, macs, takenMacs, hostname: null },
      warning: warnings.add('bad-name', ip, hostname),
    }
  }
}

/** @returns the warning, if anything of the host is left out */
export function warnOfLeftOut(
  warnings: Warnings,
  { ip, takenMacs }: StaticLease,
  settings: readonly string[] = [],
): string | undefined {
  const names = [...settings, ...takenMacs].join(', ')
  return names === '' ? undefined : warnings.add('host-settings', ip, names)
}

/**
 * No format of another server has a scope's shared wire, or all of its rules.
 * @param lostRules the names of the rules that the format cannot hold; by default, all
 * @returns the warnings about the entry's network
 */
export function warnOfScope(
  warnings: Warnings,
  { network, dhcp_settings: settings }: Entry,
  lostRules?: readonly string[],
): string[] {
  if (settings === undefined) return []
  const read = rulesOfFields(settings as CustomFields)
  const allRules = isFailure(read) ? ['dhcp_rules'] : read.rules.map(({ name }) => name)
  const leftOut = [
    ['rules', lostRules ?? allRules],
    ['shared-wire', scopeOfFields(settings as CustomFields).sharesWireWith ?? []],
  ] as const
  return leftOut
    .filter(([, names]) => names.length > 0)
    .map(([code, names]) => warnings.add(code, String(network), names.join(', ')))
}

type Lines = { readonly text: string; readonly leftOut: readonly string[] | undefined }

function lineFormat(
  extension: string,
  server: Server,
  linesOf: (lease: StaticLease, entry: Entry) => Lines,
): Format {
  const comment = (warning: string | undefined) => (warning === undefined ? '' : `# ${warning}\n`)
  return {
    mediaType: 'text/plain; charset=utf-8',
    extension,
    kinds: ['address', 'range'],
    isSingleVrf: true,
    handsOutAddresses: true,
    open({ warnings }) {
      const check = leaseChecker(server, warnings)
      let network: Entry['network']
      const textOf = (entry: Entry): string => {
        const { lease, warning } = check(entry)
        if (lease === undefined) return comment(warning)
        const { text, leftOut } = linesOf(lease, entry)
        const ofScope = entry.network === network ? [] : warnOfScope(warnings, entry)
        network = entry.network
        const all = [...ofScope, warning, warnOfLeftOut(warnings, lease, leftOut)]
        return all.map(comment).join('') + text
      }
      return { head: '', write: entries => entries.map(textOf).join(''), end: '' }
    },
  }
}

/** ISC's dhcpd and Kea. IPv4 only, as DHCPv6 identifies hosts by DUID. */
export const iscServer: Server = { isName: isDnsName, hasIpv6: false }

/** For `include` in dhcpd.conf. A host's routes need its network's gateway. */
export const dhcpd = lineFormat('conf', iscServer, declarationsOf)

function declarationsOf({ ip, macs, hostname }: StaticLease, entry: Entry): Lines {
  const own = ownSettingsOf(entry)
  const settings = own && dhcpdStatements(entry, own)
  const statements = [
    `fixed-address ${ip}`,
    ...(hostname === null || withholdsName(own) ? [] : [`option host-name "${hostname}"`]),
    ...(settings?.carried ?? []),
  ].join('; ')
  // Declarations are named after the IP, as they must be unique and host names may not be.
  const name = `ip-${ip.replaceAll('.', '-')}`
  const lines = macs.map(
    (mac, at) =>
      `host ${at === 0 ? name : `${name}-${at + 1}`} { hardware ethernet ${mac}; ${statements}; }\n`,
  )
  return { text: lines.join(''), leftOut: settings?.leftOut }
}

/** For --dhcp-hostsdir or --dhcp-hostsfile. */
export const dnsmasq = lineFormat(
  'dhcp-hosts',
  { isName: isDnsmasqName, hasIpv6: true },
  ({ ip, macs, hostname }, entry) => {
    const own = ownSettingsOf(entry)
    const settings = own && dnsmasqParts(own)
    const parts = macs.concat(isV6(ip) ? `[${ip}]` : ip, hostname ?? [], settings?.carried ?? [])
    return { text: `${parts.join(',')}\n`, leftOut: settings?.leftOut }
  },
)
