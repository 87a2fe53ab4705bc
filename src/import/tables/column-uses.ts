// Decides what each column holds: its header proposes a meaning, and its cells must not contradict it.
// That meaning is the column's "use"; `first` and `last` are the ends of a range. A header's "label" says which of a
// host's addresses it is about: "ilo" in "iLO IP". `isAboutOtherHost` matches headers such as "Gateway" or "DNS".

import { asNetwork, readAddresses, readMask } from '../cells/address-cell.js'
import { isShortAddress } from '../cells/short-address.js'
import { readTargets } from '../cells/targets-cell.js'
import { readVlan } from '../cells/vlan-cell.js'
import type { ColumnUse } from '../choices.js'
import {
  addressLabelOf,
  hintOf,
  isAboutOtherHost,
  isAboutOtherNetwork,
  macLabelOf,
} from './header-labels.js'
import { type ColumnMeaning, meaningOf, normalizeHeader } from './header-words.js'
import { samplerOf } from './row-sample.js'
import { type Cell, type SheetRow, textOf } from './sheet.js'
import type { SheetRows } from './sheet-rows.js'
import { bareDirectionOf, isTargetMeaning } from './target-columns.js'

/** `use` is null for an unrecognized column, which is skipped. `isGuessed`: only its cells gave it a use. */
export type Column = {
  readonly use: ColumnUse | null
  readonly title: string
  readonly isGuessed?: boolean
}
/** The user's column mappings, keyed by column title. */
export type ColumnMappings = { readonly [title: string]: ColumnUse }

/** A column being classified. `isChosen`: the user mapped it. `values` are its cells in the rows of `sample`. */
type Candidate = {
  use: ColumnUse | null
  readonly title: string
  readonly isChosen: boolean
  readonly at: number
  readonly sample: readonly SheetRow[]
  readonly values: readonly string[]
}

const MAC = /^([0-9a-f]{2}[:-]){5}[0-9a-f]{2}$|^([0-9a-f]{4}\.){2}[0-9a-f]{4}$/i
const HOSTNAME = /^(?=.*[a-z])[a-z0-9_-]+(\.[a-z0-9_-]+)*$/i
const ASSIGNMENT_TYPE = /^(?:static|dynamic|dhcp|reserved|both)$/i
/** "Range" in English, German and French. */
const RANGE_HEADER = /range|bereich|plage/i
const NETWORK_NAME_HEADER = /^(?:subnet|network|netz)/i
const NAME_HEADER = /(?:host|device|node|system|machine|server)(?: ?name| ?id)?$/i
const SECRET_HEADER = /pass|pwd|secret|key|token|community/i
const USABLE_END = /usable|host|^(?:first|last)ipaddress|adresse$/
const FLAG = /^(?:yes|no|true|false|ja|nein|[xyn✓✔])$/i
const VM_HEADER = /^(?:vm|virtualmachine)/
const DNS_HEADER = /dns|fqdn|hostname/

export function useOf(title: string, chosen: ColumnMappings): ColumnUse | null {
  return (Object.hasOwn(chosen, title) ? chosen[title] : undefined) ?? meaningOf(title)
}

export function isAddress(cell: Cell | undefined): boolean {
  return readAddresses(cell).some(one => one.kind !== 'unclear')
}

/** @param titles '' for a column to ignore @param hasHeaders whether the headers are mostly known ones */
export function columnsOf(
  titles: readonly string[],
  rows: SheetRows,
  chosen: ColumnMappings,
  hasHeaders: boolean,
): Column[] {
  const sampleOf = samplerOf(rows)
  const columns = titles.map((title, at): Candidate => {
    const sample = title === '' ? [] : sampleOf(at)
    const values = sample.map(({ cells }) => textOf(cells[at]))
    const isChosen = Object.hasOwn(chosen, title)
    return { title, at, use: useOf(title, chosen), isChosen, sample, values }
  })
  const undecided = columns.filter(({ isChosen, values }) => !isChosen && values.length > 0)
  const unknown = undecided.filter(({ use }) => use === null)
  const guessed = new Set<Candidate>()
  const guess = (meaningFor: (column: Candidate, all: Candidate[]) => ColumnMeaning | null) => {
    for (const column of unknown.filter(({ use }) => use === null)) {
      column.use = meaningFor(column, columns)
      if (column.use !== null) guessed.add(column)
    }
  }
  // Networks come first, as they decide what the headers beside them mean.
  guess(guessMask)
  guess(guessNetwork)
  for (const column of undecided) column.use = correctedUse(column, columns)
  guess(guessFromHint)
  guess(guessTargets)
  for (const column of undecided) column.use ??= useFromLabel(column, columns)
  dropRepeatedUses(columns, guessed)
  guess(guessMac)
  guess(guessAddress)
  guess((column, all) => guessText(column, all, hasHeaders))
  for (const column of undecided) {
    column.use = useBesideOthers(column, columns)
    if (column.use === 'vlan' && isBareNumber(column.title)) guessed.add(column)
  }
  return columns.map(one => ({ use: one.use, title: one.title, isGuessed: guessed.has(one) }))
}

const mostly = (values: readonly string[], fits: (text: string) => boolean) =>
  values.filter(fits).length > values.length / 2
const isRepetitive = (values: readonly string[]) => new Set(values).size <= values.length / 2
const looksLikeAddress = (text: string) => /^\d+(\.\d+){3}/.test(text) || isAddress(text)
const isDottedMask = (text: string) => text.startsWith('255.') && readMask(text, '') !== null
const isIpv6 = (text: string) => text.includes(':') && isAddress(text)
const isMask = (text: string) => isDottedMask(text) || /^\/\d{1,3}$/.test(text)
const isNetwork = (text: string) => readAddresses(text)[0]?.kind === 'network'
const isVlan = (text: string) => readVlan(text).id !== null
const isUnknownList = ({ use, values }: Candidate) => use === null && mostly(values, isAddress)
const withUse = (all: readonly Candidate[], ...uses: ColumnUse[]) =>
  all.find(({ use }) => uses.includes(use as ColumnUse))

/** Corrects headers that have several meanings, such as "Subnet" above masks or "DNS" above name servers. */
function correctedUse(column: Candidate, all: readonly Candidate[]): ColumnUse | null {
  const { use, title, values } = column
  // Whether another column has one of these uses and contains addresses.
  const hasOther = (...uses: ColumnUse[]) =>
    all.some(
      other =>
        other !== column &&
        (uses.includes(other.use as ColumnUse) ||
          (uses.includes('address') && isHostAddressHeader(other.title))) &&
        other.values.some(looksLikeAddress),
    )
  // Beside a network column, "IP range" only repeats that network. Beside a host's address, a range or a network name
  // describes the network, not the host.
  if (use === 'address' && RANGE_HEADER.test(title) && hasOther('address', 'network')) return null
  if (use === 'first' && /dhcp/i.test(title) && hasOther('address')) return null
  if (use === 'hostname' && NETWORK_NAME_HEADER.test(title) && hasOther('address')) return null
  switch (use) {
    case 'network':
      if (mostly(values, isMask)) return 'mask'
      if (/cidr|prefix/i.test(title) && mostly(values, text => /^\d{1,3}$/.test(text)))
        return 'mask'
      if (values.some(looksLikeAddress)) return use
      if (hasOther('address')) return null
      if (hasOther('network')) return 'hostname'
      // It only names what an unknown column beside it holds.
      return !hasOther('address', 'first') && all.some(isUnknownList) ? 'description' : use
    case 'vlan': {
      // "VLAN" holds the names if another column, such as "VLAN ID", holds the numbers.
      const hasNumbers = (one: Candidate): boolean =>
        one.use === 'vlan' && !isBareNumber(one.title) && mostly(one.values, isVlan)
      if (mostly(values, isVlan) || !all.some(hasNumbers)) return use
      const hasNames = mostly(values, text => /\p{L}/u.test(text))
      return hasNames && !withUse(all, 'vlanName') ? 'vlanName' : null
    }
    case 'vni':
      // Under "VXLAN", a table may only say yes or no.
      return mostly(values, text => FLAG.test(text)) ? null : use
    case 'routeTargets':
      // A table of names and targets may list the targets themselves instead of VRFs.
      return withUse(all, 'rd', 'vrf', 'importTargets', 'exportTargets') ? use : null
    case 'interface':
      return mostly(values, text => /^vlan \d/i.test(text)) && !withUse(all, 'vlan') ? 'vlan' : use
    case 'mask':
      return mostly(values, isNetwork) ? 'network' : use
    case 'hostname':
      // A count of name servers, or whether there is a record.
      if (/^dns$/i.test(title) && mostly(values, text => FLAG.test(text) || /^\d+$/.test(text)))
        return null
      if (!mostly(values, isAddress)) return use
      return hasOther('address', 'network', 'first') || isAboutOtherHost(title) ? null : 'address'
    case 'address':
      return values.some(looksLikeAddress) ||
        !hasOther('address', 'network', 'first') ||
        (!hasOther('address') && values.some(isShortAddress))
        ? use
        : null
    case 'first':
    case 'last':
      // These ends only repeat a network that the row gives whole.
      if (USABLE_END.test(normalizeHeader(title)) && (hasOther('address') || givesNetworks(all)))
        return null
      return values.some(text => looksLikeAddress(text) || isShortAddress(text)) ||
        !hasOther('address', 'network')
        ? use
        : null
    case 'deviceType':
      // A "Type" of static or dynamic is a status. "Both" is Windows DHCP's reservation type (DHCP and BOOTP).
      if (!values.every(text => ASSIGNMENT_TYPE.test(text))) return use
      return values.includes('Both') || all.some(other => other.use === 'status') ? null : 'status'
    case 'status':
      // A count of used or free addresses.
      return mostly(values, text => /^[\d.,]+ ?%?$/.test(text)) && hasOther('network') ? null : use
    case 'location': {
      // NetBox says in another column what a prefix's scope is.
      const types = all.find(one => normalizeHeader(one.title) === 'scopetype')?.values ?? []
      return /^scope/i.test(title) && types.length > 0 && types.every(type => /\bsite$/i.test(type))
        ? 'site'
        : use
    }
    default:
      return use
  }
}

function givesNetworks(all: readonly Candidate[]): boolean {
  const hasMasks = all.some(({ use, values }) => use === 'mask' || mostly(values, isMask))
  return all.some(
    ({ use, values }) => use === 'network' && values.some(hasMasks ? looksLikeAddress : isNetwork),
  )
}

const isBareNumber = (title: string): boolean => normalizeHeader(title) === 'number'

/** Drops the uses that depend on what the table turned out to list. */
function useBesideOthers({ use, title }: Candidate, all: readonly Candidate[]): ColumnUse | null {
  const hasAddresses = withUse(all, 'address', 'network', 'first') !== undefined
  // phpIPAM lists VLANs under "Number". Beside addresses, it counts the rows.
  if (use === 'vlan' && isBareNumber(title) && hasAddresses) return null
  // Networks are not linked to VNIs, so beside them the column is an ordinary one.
  if (use === 'vni' && hasAddresses) return null
  // In a list of switch ports, the name is not the VLAN's.
  const isOfDevice = NAME_HEADER.test(title) || withUse(all, 'port', 'interface', 'mac')
  return use === 'hostname' && !hasAddresses && withUse(all, 'vlan') && isOfDevice ? null : use
}

function guessFromHint(
  { title, values }: Candidate,
  all: readonly Candidate[],
): ColumnMeaning | null {
  if (/^pool$/i.test(title) && values.every(text => /^(?:true|false)$/i.test(text)))
    return 'allUsable'
  const hint = hintOf(title)
  const hasSubject =
    all.some(one => isHostAddressHeader(one.title)) || withUse(all, 'address', 'network', 'first')
  if (hint === null || !hasSubject) return null
  const rivals = all.filter(one => one.use === hint && !isBareNumber(one.title))
  if (rivals.some(one => mostly(one.values, isIpv6) === mostly(values, isIpv6))) return null
  const fits = (text: string): boolean =>
    hint === 'vlan' ? isVlan(text) : readAddresses(text)[0]?.kind === 'address'
  return mostly(values, fits) ? hint : null
}

/** Recognizes "iLO IP" and "iLO MAC". An extra column whose addresses repeat is about a shared device; skip it. */
function useFromLabel(column: Candidate, all: readonly Candidate[]): ColumnMeaning | null {
  const { title, values } = column
  const has = (meaning: ColumnMeaning) => all.some(({ use }) => use === meaning)
  if (macLabelOf(title) !== null) return hasMatchingAddressColumn(title, all) ? 'mac' : null
  if (!isHostAddressHeader(title)) return null
  if (!values.some(looksLikeAddress) || values.some(isDottedMask)) return null
  if (belongsToNetwork(column, all)) return null
  return has('address') && (isRepetitive(values) || has('clientId')) ? null : 'address'
}

/** In a list of networks, an address column after the network column is not a host: it may be the firewall's address. */
function belongsToNetwork(
  { at, title, sample, values }: Candidate,
  all: readonly Candidate[],
): boolean {
  // Under a header that says nothing, several rows show the same for a column before it.
  const isAnywhere = addressLabelOf(title) === null && values.length > 1
  const network = withUse(isAnywhere ? all : all.slice(0, at), 'network')
  if (network === undefined || withUse(all, 'address', 'mac')) return false
  // A list of hosts names the same network beside several addresses.
  const networks = new Set(sample.map(({ cells }) => textOf(cells[network.at])))
  return networks.size >= new Set(values).size
}

function isHostAddressHeader(title: string): boolean {
  return addressLabelOf(title) !== null && !isAboutOtherHost(title)
}

function hasMatchingAddressColumn(macTitle: string, all: readonly Candidate[]): boolean {
  const label = macLabelOf(macTitle)
  return Boolean(label) && all.some(({ title }) => addressLabelOf(title) === label)
}

/**
 * Of several columns with one use, only the highest ranked keeps it; a second host name column becomes the device name.
 * These may repeat: address columns, the MAC columns that go with them, route targets, and in a list of networks its IPv6
 * and guessed ones.
 */
function dropRepeatedUses(columns: readonly Candidate[], guessed: ReadonlySet<Candidate>): void {
  const isNetworkList = !columns.some(({ use }) => use === 'address' || use === 'first')
  // Priority: has values, then mapped by the user, then what its header and cells suggest.
  const rank = (column: Candidate): number =>
    (column.values.length > 0 ? 100 : 0) +
    (column.isChosen ? 50 : 0) +
    (column.use === 'hostname' ? rankAsName(column, isNetworkList) : 0) -
    (isBareNumber(column.title) ? 1 : 0)
  const taken = new Set<ColumnUse>()
  swapHostAndGuest(columns)
  const hasDevice = columns.some(({ use }) => use === 'device')
  for (const column of columns.toSorted((one, other) => rank(other) - rank(one))) {
    const { use, title, values } = column
    if (use === null || use === 'field' || use === 'none' || isTargetMeaning(use)) continue
    if (use === 'network' && isNetworkList && values.length > 0 && values.every(isIpv6)) continue
    if (use === 'network' && isNetworkList && guessed.has(column)) continue
    if (use === 'gateway' && values.length > 0 && values.every(isIpv6)) continue
    if (use === 'mac' && hasMatchingAddressColumn(title, columns)) continue
    if (taken.has(use) && !(use === 'address' && values.length > 0))
      column.use = use === 'hostname' && !hasDevice && !taken.has('device') ? 'device' : null
    if (column.use !== null) taken.add(column.use)
  }
}

/** A host is best named by DNS, and then as a virtual machine. A network is not named by DNS. */
function rankAsName({ title, values }: Candidate, isNetworkList: boolean): number {
  const header = normalizeHeader(title)
  if (DNS_HEADER.test(header)) return isNetworkList ? -1 : isRepetitive(values) ? 2 : 4
  return VM_HEADER.test(header) ? 3 : isRepetitive(values) ? 0 : 1
}

/** Beside "VM", "Host" is the machine that it runs on. */
function swapHostAndGuest(columns: readonly Candidate[]): void {
  const find = (header: RegExp): Candidate | undefined =>
    columns.find(
      one => !one.isChosen && one.values.length > 0 && header.test(normalizeHeader(one.title)),
    )
  const [host, guest] = [find(/^(?:host|server)$/), find(VM_HEADER)]
  if (host?.use === 'hostname' && guest?.use === 'device')
    [host.use, guest.use] = ['device', 'hostname']
}

function guessMask({ values }: Candidate, all: readonly Candidate[]): ColumnMeaning | null {
  return mostly(values, isMask) && !withUse(all, 'mask') ? 'mask' : null
}

function guessTargets(
  { title, values }: Candidate,
  all: readonly Candidate[],
): ColumnMeaning | null {
  const hasTargets = values.some(text => readTargets(text).targets.length > 0)
  return hasTargets && withUse(all, 'rd', 'vrf') ? bareDirectionOf(title) : null
}

function guessMac({ values }: Candidate, all: readonly Candidate[]): ColumnMeaning | null {
  return mostly(values, text => MAC.test(text)) && !withUse(all, 'mac') ? 'mac' : null
}

/** CIDRs, or addresses that the row's mask shows to be networks. A further column that repeats holds their parents. */
function guessNetwork(column: Candidate, all: readonly Candidate[]): ColumnMeaning | null {
  const { title, values, sample } = column
  // NetBox's list of VLANs refers to their prefixes, which it exports separately.
  if (normalizeHeader(title) === 'prefixes' && withUse(all, 'vlan')) return null
  const maskAt = withUse(all, 'mask')?.at ?? -1
  const kinds = values.map((text, n) => {
    const [parsed] = readAddresses(text)
    if (parsed?.kind !== 'address') return parsed?.kind
    const length = readMask(textOf(sample[n]?.cells[maskAt]), parsed.ip)
    return length !== null && asNetwork(parsed.ip, length) ? 'network' : 'address'
  })
  // A column that also has hosts is an address column, which may hold both.
  if (kinds.includes('address') || !mostly(kinds.map(String), kind => kind === 'network'))
    return null
  const isFurther = all.some(one => one.use === 'network' && one.values.some(looksLikeAddress))
  return isAboutOtherNetwork(title) || (isFurther && isRepetitive(values)) ? null : 'network'
}

function guessAddress(column: Candidate, all: readonly Candidate[]): ColumnMeaning | null {
  const { title, values } = column
  // Masks and wildcard masks only look like addresses.
  if (!mostly(values, text => looksLikeAddress(text) && !/^(?:255|0)\./.test(text))) return null
  if (withUse(all, 'first', 'asn', 'rd', 'clientId') || belongsToNetwork(column, all)) return null
  if (values.every(isNetwork)) return null
  const isForeign = isAboutOtherHost(title) || isAboutOtherNetwork(title)
  const main = withUse(all, 'address')
  if (main === undefined) {
    // "Remote end IP" is what a table lists if it lists nothing else.
    const isSubject = addressLabelOf(title) !== null && !withUse(all, 'network', 'vlan')
    return isSubject || !isForeign ? 'address' : null
  }
  if (isForeign || isRepetitive(values)) return null
  // Without any header, nothing says whose a second address of the same family is.
  const isOtherFamily = mostly(values, isIpv6) !== mostly(main.values, isIpv6)
  return isOtherFamily || !/^column \d+$/.test(title) ? 'address' : null
}

/** Among known headers, any word could pass for a name, so it must stand first or have a header that hints at a host. */
function guessText(
  { at, title, values }: Candidate,
  all: readonly Candidate[],
  hasHeaders: boolean,
): ColumnMeaning | null {
  if (SECRET_HEADER.test(title) || mostly(values, text => isAddress(text) || MAC.test(text)))
    return null
  const isFirst = all.findIndex(one => one.values.some(text => !/^\d+$/.test(text))) === at
  if (hasHeaders && (withUse(all, 'hostname', 'device') || !(isFirst || NAME_HEADER.test(title))))
    return null
  if (mostly(values, text => HOSTNAME.test(text)))
    // Host names are mostly unique, so a column of repeated values is something else.
    return isRepetitive(values) || withUse(all, 'hostname') ? null : 'hostname'
  const isText = mostly(values, text => /\p{L}/u.test(text))
  return isText && !withUse(all, 'description') ? 'description' : null
}
