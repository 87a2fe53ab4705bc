// CSV files for NetBox's bulk import, one per object type. NetBox rejects unknown tags and tenants, so those
// values go in the comments column.
import { type AddressRange, parseAddress, rangesOverlap } from '../../ledger/index.js'
import {
  addressesText,
  type Entry,
  type EntryField,
  type EntryKind,
  entryFieldText,
  publishedNameOf,
} from '../entry.js'
import type { Format } from '../format.js'
import type { Warnings } from '../warnings.js'
import { BYTE_ORDER_MARK, type Cells, csvText, escapeFormula } from './table.js'

const DESCRIPTION_MAX = 200
const WARNINGS_PER_ROW_MAX = 100
/** NetBox finds a VLAN by its group and number, so the VLANs that are only a network's number need a group too. */
const NO_POOL_GROUP = 'Without a pool'
/** What NetBox takes as a DNS name, except with a hyphen first, which would be escaped as a formula. */
const DNS_NAME = /^(\w[\w-]*|\*)(\.[\w-]+)*\.?$/

const fieldLabels: { readonly [Field in EntryField]?: string } = {
  name: 'Name',
  owner: 'Owner',
  mac: 'MAC',
  device_type: 'Device type',
  location: 'Location',
  expires_at: 'Until',
  tags: 'Tags',
  nat_inside: 'nat_inside',
}

/** Stateful row generator for one file. */
type RowBuilder = {
  readonly rowsOf: (entry: Entry) => readonly Cells[]
  /** Rows that can only be emitted after all entries have been seen. */
  readonly flush?: () => readonly Cells[]
}

type Warn = (...warning: Parameters<Warnings['add']>) => void

/** CSV has no comments, so a warning goes into the `comments` cell of the next row, or else of the last. */
export function netboxFormat(
  kinds: readonly EntryKind[],
  header: readonly string[],
  createBuilder: (warn: Warn) => RowBuilder,
): Format {
  return {
    mediaType: 'text/csv; charset=utf-8; header=present',
    extension: 'csv',
    kinds,
    open({ warnings }) {
      const pending: string[] = []
      const { rowsOf, flush = () => [] } = createBuilder((...warning) => {
        const line = warnings.add(...warning)
        if (pending.length < WARNINGS_PER_ROW_MAX) pending.push(line)
      })
      const withWarnings = (row: Cells): Cells => {
        if (pending.length === 0) return row
        const at = header.indexOf('comments')
        const comments = [row[at] ?? [], pending.splice(0)].flat().join('\n')
        return row.map((cell, column) => (column === at ? comments : cell))
      }
      const textOf = (rows: readonly Cells[]) => csvText(rows.map(row => row.map(escapeFormula)))
      /** The last row so far, which waits for warnings that no row follows. */
      let held: Cells[] = []
      return {
        // NetBox ignores the BOM, and it makes the file open with the right encoding elsewhere.
        head: BYTE_ORDER_MARK + csvText([header]),
        write(entries) {
          const rows = [...held, ...entries.flatMap(entry => rowsOf(entry).map(withWarnings))]
          held = rows.splice(-1)
          return textOf(rows)
        },
        get end() {
          const rows = [...held, ...flush()]
          return textOf([...rows.slice(0, -1), ...rows.slice(-1).map(withWarnings)])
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
  ['prefix', 'status', 'vrf', 'description', 'comments', 'is_pool', 'vlan_group', 'vlan'],
  warn => {
    const seen = new Set<string>()
    const blocks: Entry[] = []
    const rowsForPrefix = (entry: Entry, prefix: string): Cells[] => {
      const key = `${prefix} ${entry.vrf}`
      const isZero = prefix.endsWith('/0')
      if (isZero || seen.has(key)) {
        warn(isZero ? 'zero-prefix' : 'same-cidr', prefix)
        return []
      }
      seen.add(key)
      const isPool = entry.all_usable ?? customField(entry, 'is_pool') === true
      const vlan = [vlanGroupOf(entry), entryFieldText(entry, 'vlan')]
      return [[prefix, 'active', vrfOf(entry), ...textCells(entry), String(isPool), ...vlan]]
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
  warn => {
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
          if (LINK_LOCAL.test(String(entry.gateway)))
            warn('link-local', String(entry.network), String(entry.gateway))
          else if (entry.gateway !== undefined)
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
        const name = publishedNameOf(entry)
        const isGood = name === null || DNS_NAME.test(name)
        if (!isGood) warn('bad-name', String(entry.address), name)
        return [
          [
            address,
            entry.dhcp ? 'dhcp' : 'active',
            vrfOf(entry),
            isGood ? name : null,
            ...textCells(entry),
          ],
        ]
      },
      flush,
    }
  },
)

/** NetBox rejects ranges that overlap, so a run that overlaps a named range is left out. */
export const netboxRanges = netboxFormat(
  ['named-range', 'range'],
  ['start_address', 'end_address', 'status', 'vrf', 'description', 'comments'],
  warn => {
    /** The current network's named ranges, which come before its runs. */
    let named = { network: '', ranges: [] as (AddressRange & { readonly text: string })[] }
    return {
      rowsOf(entry) {
        const network = `${entry.network} ${entry.vrf}`
        if (named.network !== network) named = { network, ranges: [] }
        const range = { first: addressValue(entry.address), last: addressValue(entry.last_address) }
        const overlapped = named.ranges.find(other => rangesOverlap(other, range))
        if (entry.entry === 'named-range')
          named.ranges.push({ ...range, text: addressesText(entry) })
        else if (overlapped !== undefined) {
          warn('overlap', addressesText(entry), overlapped.text)
          return []
        }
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

/** The group of a network's VLAN, of a VLAN or of a VLAN pool; null for any other entry. */
export function vlanGroupOf(entry: Entry): string | null {
  if (entry.vlan !== undefined) return entryFieldText(entry, 'vlan_pool') ?? NO_POOL_GROUP
  return entry.kind === 'vlan' ? entryFieldText(entry, 'pool') : null
}

function vrfOf(entry: Entry): string | null {
  return entry.vrf === 'default' ? null : entryFieldText(entry, 'vrf')
}

/** The description and comments cells. */
export function textCells(entry: Entry): Cells {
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
