// Decides what each column holds: its header proposes a meaning, and its cells must not contradict it.
// That meaning is the column's "use"; `first` and `last` are the ends of a range. A header's "label" says which of a
// host's addresses it is about: "ilo" in "iLO IP". `isAboutOtherHost` matches headers such as "Gateway" or "DNS".
import { readAddresses, readMask } from './address-cell.js'
import type { ColumnUse } from './choices.js'
import { addressLabelOf, isAboutOtherHost, macLabelOf } from './header-labels.js'
import { type ColumnMeaning, meaningOf, normalizeHeader } from './header-words.js'
import { type Cell, isEmpty, type SheetRow, textOf } from './sheet.js'
import { isShortAddress } from './short-address.js'

/** `use` is null for an unrecognized column, which is skipped. */
export type Column = { readonly use: ColumnUse | null; readonly title: string }
/** The user's column mappings, keyed by column title. */
export type ColumnMappings = { readonly [title: string]: ColumnUse }

/** A column being classified. `isChosen`: the user mapped it. `values` are its first non-empty cells. */
type Candidate = {
  use: ColumnUse | null
  readonly title: string
  readonly isChosen: boolean
  readonly values: readonly string[]
}

const SAMPLE_VALUES = 100
const MAC = /^([0-9a-f]{2}[:-]){5}[0-9a-f]{2}$|^([0-9a-f]{4}\.){2}[0-9a-f]{4}$/i
const HOSTNAME = /^(?=.*[a-z])[a-z0-9_-]+(\.[a-z0-9_-]+)*$/i
const ASSIGNMENT_TYPE = /^(?:static|dynamic|dhcp|reserved|both)$/i
/** "Range" in English, German and French. */
const RANGE_HEADER = /range|bereich|plage/i
const NETWORK_NAME_HEADER = /^(?:subnet|network|netz)/i
const DNS_HEADER = /dns|fqdn|hostname/

export function useOf(title: string, chosen: ColumnMappings): ColumnUse | null {
  return (Object.hasOwn(chosen, title) ? chosen[title] : undefined) ?? meaningOf(title)
}

export function isAddress(cell: Cell | undefined): boolean {
  return readAddresses(cell).some(one => one.kind !== 'unclear')
}

/** @param titles '' for a column to ignore @param hasHeaders if false, every meaning is guessed from the cells */
export function columnsOf(
  titles: readonly string[],
  rows: readonly SheetRow[],
  chosen: ColumnMappings,
  hasHeaders: boolean,
): Column[] {
  const columns = titles.map((title, at) => ({
    title,
    use: useOf(title, chosen),
    isChosen: Object.hasOwn(chosen, title),
    values: title === '' ? [] : sampleOf(rows, at),
  }))
  const undecided = columns.filter(({ isChosen, values }) => !isChosen && values.length > 0)
  for (const column of undecided) column.use = correctedUse(column, columns)
  for (const column of undecided) column.use ??= useFromLabel(column, columns)
  dropRepeatedUses(columns)
  for (const column of undecided) {
    if (column.use !== null || meaningOf(column.title) !== null) continue
    const guessed = guessFromValues(column, hasHeaders)
    if (!columns.some(({ use }) => use === guessed)) column.use = guessed
  }
  return columns.map(({ use, title }) => ({ use, title }))
}

function sampleOf(rows: readonly SheetRow[], at: number): string[] {
  const values: string[] = []
  for (const { cells } of rows) {
    if (!isEmpty(cells[at]) && values.push(textOf(cells[at])) === SAMPLE_VALUES) break
  }
  return values
}

const mostly = (values: readonly string[], fits: (text: string) => boolean) =>
  values.filter(fits).length > values.length / 2
const isRepetitive = (values: readonly string[]) => new Set(values).size <= values.length / 2
const looksLikeAddress = (text: string) => /^\d+(\.\d+){3}/.test(text) || isAddress(text)
const isDottedMask = (text: string) => text.startsWith('255.') && readMask(text, '') !== null
const isIpv6 = (text: string) => text.includes(':') && isAddress(text)
const isMask = (text: string) => isDottedMask(text) || /^\/\d{1,3}$/.test(text)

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
      if (values.some(looksLikeAddress) || !hasOther('network')) return use
      return hasOther('address') ? null : 'hostname'
    case 'hostname':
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
    default:
      return use
  }
}

/** Recognizes "iLO IP" and "iLO MAC". An extra column whose addresses repeat is about a shared device; skip it. */
function useFromLabel(column: Candidate, all: readonly Candidate[]): ColumnMeaning | null {
  const { title, values } = column
  const has = (meaning: ColumnMeaning) => all.some(({ use }) => use === meaning)
  if (macLabelOf(title) !== null) return hasMatchingAddressColumn(title, all) ? 'mac' : null
  if (!isHostAddressHeader(title)) return null
  if (!values.some(looksLikeAddress) || values.some(isDottedMask)) return null
  // In a list of networks, an address column after the network column is not a host: it may be the firewall's address.
  const followsNetwork = all.slice(0, all.indexOf(column)).some(({ use }) => use === 'network')
  if (followsNetwork && !has('address') && !has('mac')) return null
  return has('address') && (isRepetitive(values) || has('clientId')) ? null : 'address'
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
 * These may repeat: address columns, the MAC columns that go with them, and IPv6 columns in a list of networks.
 */
function dropRepeatedUses(columns: readonly Candidate[]): void {
  // Priority: has values, then mapped by the user, then a DNS name over other names.
  const rank = ({ use, title, values, isChosen }: Candidate) =>
    (values.length > 0 ? 4 : 0) +
    (isChosen ? 2 : 0) +
    (use === 'hostname' && DNS_HEADER.test(normalizeHeader(title)) ? 1 : 0)
  const taken = new Set<ColumnUse>()
  const isNetworkList = !columns.some(({ use }) => use === 'address' || use === 'first')
  const hasDevice = columns.some(({ use }) => use === 'device')
  for (const column of columns.toSorted((one, other) => rank(other) - rank(one))) {
    const { use, title, values } = column
    if (use === null || use === 'field' || use === 'none') continue
    if (use === 'network' && isNetworkList && values.length > 0 && values.every(isIpv6)) continue
    if (use === 'mac' && hasMatchingAddressColumn(title, columns)) continue
    if (taken.has(use) && !(use === 'address' && values.length > 0))
      column.use = use === 'hostname' && !hasDevice && !taken.has('device') ? 'device' : null
    if (column.use !== null) taken.add(column.use)
  }
}

/** If the table has known headers, a column with an unknown one is only recognized when it holds MAC addresses. */
function guessFromValues({ title, values }: Candidate, hasHeaders: boolean): ColumnMeaning | null {
  if (mostly(values, text => MAC.test(text))) return 'mac'
  if (hasHeaders) return null
  if (mostly(values, isDottedMask)) return 'mask'
  if (mostly(values, looksLikeAddress)) return isAboutOtherHost(title) ? null : 'address'
  // Host names are mostly unique, so a column of repeated values is something else.
  if (mostly(values, text => HOSTNAME.test(text))) return isRepetitive(values) ? null : 'hostname'
  return mostly(values, text => text.includes(' ')) ? 'description' : null
}
