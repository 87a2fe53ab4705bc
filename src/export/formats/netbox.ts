// CSV files for NetBox's bulk import, one per object type. NetBox rejects unknown tags, tenants and VLANs, so those
// values go in the comments column.
import { type AddressRange, parseAddress, rangesOverlap } from '../../ledger/index.js'
import { type Entry, type EntryField, type EntryKind, entryFieldText } from '../entry.js'
import type { Format } from '../format.js'
import { BYTE_ORDER_MARK, type Cells, csvText } from './table.js'

const DESCRIPTION_MAX = 200

const fieldLabels: { readonly [Field in EntryField]?: string } = {
  name: 'Name',
  owner: 'Owner',
  mac: 'MAC',
  device_type: 'Device type',
  location: 'Location',
  vlan: 'VLAN',
  vlan_pool: 'VLAN group',
  expires_at: 'Until',
  tags: 'Tags',
}

/** Stateful row generator for one file. */
type RowBuilder = {
  readonly rowsOf: (entry: Entry) => readonly Cells[]
  /** Rows that can only be emitted after all entries have been seen. */
  readonly flush?: () => readonly Cells[]
}

function netboxFormat(
  kinds: readonly EntryKind[],
  header: readonly string[],
  createBuilder: () => RowBuilder,
): Format {
  return {
    mediaType: 'text/csv; charset=utf-8; header=present',
    extension: 'csv',
    kinds,
    open() {
      const { rowsOf, flush = () => [] } = createBuilder()
      return {
        // NetBox ignores the BOM, and it makes the file open with the right encoding elsewhere.
        head: BYTE_ORDER_MARK + csvText([header]),
        write: entries => csvText(entries.flatMap(rowsOf)),
        get end() {
          return csvText(flush())
        },
      }
    },
  }
}

export const netboxVrfs = netboxFormat(['vrf'], ['name', 'description', 'comments'], () => ({
  rowsOf: entry =>
    entry.vrf === 'default' ? [] : [[entryFieldText(entry, 'vrf'), ...textCells(entry)]],
}))

/** Includes allocated blocks, unless a network has the same CIDR: NetBox rejects duplicate prefixes. */
export const netboxPrefixes = netboxFormat(
  ['network', 'block'],
  ['prefix', 'status', 'vrf', 'description', 'comments', 'is_pool'],
  () => {
    const seen = new Set<string>()
    const blocks: Entry[] = []
    const rowsForPrefix = (entry: Entry, prefix: string): Cells[] => {
      const key = `${prefix} ${entry.vrf}`
      // NetBox does not accept a /0 prefix.
      if (seen.has(key) || prefix.endsWith('/0')) return []
      seen.add(key)
      const isPool = entry.all_usable ?? customField(entry, 'is_pool') === true
      return [[prefix, 'active', vrfOf(entry), ...textCells(entry), String(isPool)]]
    }
    return {
      rowsOf(entry) {
        // `entry.entry` is the entry's kind. Blocks wait until all networks have been seen.
        if (entry.entry === 'network') return rowsForPrefix(entry, String(entry.network))
        blocks.push(entry)
        return []
      },
      flush: () => blocks.flatMap(block => rowsForPrefix(block, String(block.block))),
    }
  },
)

/** Many networks share one link-local gateway, which NetBox would reject as a duplicate. */
const LINK_LOCAL = /^fe[89ab].:/

/** Includes gateways, which are ordinary IP addresses in NetBox. */
export const netboxAddresses = netboxFormat(
  ['network', 'address'],
  ['address', 'status', 'vrf', 'dns_name', 'description', 'comments'],
  () => {
    /** The current network's gateway row; dropped if an allocation has the same address. */
    let gateway: Cells | null = null
    const flush = () => {
      const rows = gateway === null ? [] : [gateway]
      gateway = null
      return rows
    }
    return {
      rowsOf(entry) {
        if (entry.entry === 'network') {
          const previousGateway = flush()
          if (entry.gateway !== undefined && !LINK_LOCAL.test(String(entry.gateway)))
            gateway = [
              withMaskLength(entry, 'gateway'),
              'active',
              vrfOf(entry),
              null,
              'Gateway',
              null,
            ]
          return previousGateway
        }
        const address = withMaskLength(entry, 'address')
        const isGateway = String(gateway?.[0]).startsWith(`${entry.address}/`)
        if (isGateway && gateway?.[2] === vrfOf(entry)) gateway = null
        const name = entryFieldText(entry, 'hostname')
        return [[address, 'active', vrfOf(entry), name, ...textCells(entry)]]
      },
      flush,
    }
  },
)

/** NetBox rejects ranges that overlap, so a run that overlaps a named range is left out. */
export const netboxRanges = netboxFormat(
  ['named-range', 'range'],
  ['start_address', 'end_address', 'status', 'vrf', 'description', 'comments'],
  () => {
    /** The current network's named ranges, which come before its runs. */
    let named = { network: '', ranges: [] as AddressRange[] }
    return {
      rowsOf(entry) {
        const network = `${entry.network} ${entry.vrf}`
        if (named.network !== network) named = { network, ranges: [] }
        const range = { first: addressValue(entry.address), last: addressValue(entry.last_address) }
        if (entry.entry === 'named-range') named.ranges.push(range)
        else if (named.ranges.some(other => rangesOverlap(other, range))) return []
        const ends = [withMaskLength(entry, 'address'), withMaskLength(entry, 'last_address')]
        return [[...ends, 'active', vrfOf(entry), ...textCells(entry)]]
      },
    }
  },
)

function addressValue(address: Entry['address']): bigint {
  return parseAddress(String(address))?.value ?? 0n
}

function customField(entry: Entry, name: string): unknown {
  return (entry.custom_fields as { readonly [name: string]: unknown } | undefined)?.[name]
}

/** Appends the address's own mask length, or else its network's or a host's. NetBox rejects /0, so that becomes /1. */
function withMaskLength(entry: Entry, field: 'gateway' | 'address' | 'last_address'): string {
  const ownLength = customField(entry, 'mask_length')
  const hostMask = String(entry[field]).includes(':') ? '/128' : '/32'
  const length =
    typeof ownLength === 'number'
      ? String(ownLength)
      : String(entry.network ?? hostMask).split('/')[1]
  return `${entry[field]}/${length === '0' ? 1 : length}`
}

function vrfOf(entry: Entry): string | null {
  return entry.vrf === 'default' ? null : entryFieldText(entry, 'vrf')
}

/** The description and comments cells. */
function textCells(entry: Entry): Cells {
  const text = entryFieldText(entry, 'description') ?? ''
  const [line = ''] = text.split('\n')
  const characters = [...line]
  const fitsDescription = line === text && characters.length <= DESCRIPTION_MAX
  const fieldLines = Object.entries(fieldLabels)
    .map(([field, label]) => [label, entryFieldText(entry, field as EntryField)])
    .filter(([, value]) => value !== null && value !== '')
    .map(([label, value]) => `${label}: ${value}`)
  const customFieldLines = Object.entries(entry.custom_fields ?? {}).map(
    ([name, value]) => `${name}: ${value}`,
  )
  const comments = [...(fitsDescription ? [] : [text]), ...fieldLines, ...customFieldLines].join(
    '\n',
  )
  return [characters.slice(0, DESCRIPTION_MAX).join('') || null, comments || null]
}
