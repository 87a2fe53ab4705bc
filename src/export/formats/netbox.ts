// CSV files for NetBox's bulk import, one per object type. NetBox rejects unknown tags, tenants and VLANs, so those
// values go in the comments column.
import { type Entry, type EntryField, type EntryKind, textOf } from '../entry.js'
import type { Format } from '../format.js'
import { BYTE_ORDER_MARK, type Cells, csvText } from './table.js'

const DESCRIPTION_MAX = 200

const words: { readonly [Field in EntryField]?: string } = {
  owner: 'Owner',
  mac: 'MAC',
  device_type: 'Device type',
  location: 'Location',
  vlan: 'VLAN',
  expires_at: 'Until',
  tags: 'Tags',
}

/** Stateful row generator for one file. */
type Rows = {
  readonly of: (entry: Entry) => readonly Cells[]
  /** Rows that can only be emitted after all entries have been seen. */
  readonly rest?: () => readonly Cells[]
}

function netbox(kinds: readonly EntryKind[], header: readonly string[], begin: () => Rows): Format {
  return {
    mediaType: 'text/csv; charset=utf-8; header=present',
    extension: 'csv',
    kinds,
    open() {
      const { of, rest = () => [] } = begin()
      return {
        // NetBox ignores the BOM, and it makes the file open with the right encoding elsewhere.
        head: BYTE_ORDER_MARK + csvText([header]),
        write: entries => csvText(entries.flatMap(of)),
        get end() {
          return csvText(rest())
        },
      }
    },
  }
}

export const netboxVrfs = netbox(['vrf'], ['name', 'description', 'comments'], () => ({
  of: entry => (entry.vrf === 'default' ? [] : [[textOf(entry, 'vrf'), ...textCells(entry)]]),
}))

/** Includes allocated blocks, unless a network has the same CIDR: NetBox rejects duplicate prefixes. */
export const netboxPrefixes = netbox(
  ['network', 'block'],
  ['prefix', 'status', 'vrf', 'description', 'comments'],
  () => {
    const seen = new Set<string>()
    const blocks: Entry[] = []
    const rowOf = (entry: Entry, prefix: string): Cells[] => {
      const key = `${prefix} ${entry.vrf}`
      // NetBox does not accept a /0 prefix.
      if (seen.has(key) || prefix.endsWith('/0')) return []
      seen.add(key)
      return [[prefix, 'active', vrfOf(entry), ...textCells(entry)]]
    }
    return {
      of(entry) {
        if (entry.entry === 'network') return rowOf(entry, String(entry.network))
        blocks.push(entry)
        return []
      },
      rest: () => blocks.flatMap(block => rowOf(block, String(block.block))),
    }
  },
)

/** Many networks share one link-local gateway, which NetBox would reject as a duplicate. */
const LINK_LOCAL = /^fe[89ab].:/

/** Includes gateways, which are ordinary IP addresses in NetBox. */
export const netboxAddresses = netbox(
  ['network', 'address'],
  ['address', 'status', 'vrf', 'dns_name', 'description', 'comments'],
  () => {
    /** The current network's gateway row; dropped if an allocation has the same address. */
    let gateway: Cells | null = null
    const rest = () => {
      const rows = gateway === null ? [] : [gateway]
      gateway = null
      return rows
    }
    return {
      of(entry) {
        if (entry.entry === 'network') {
          const before = rest()
          if (entry.gateway !== undefined && !LINK_LOCAL.test(String(entry.gateway)))
            gateway = [masked(entry, 'gateway'), 'active', vrfOf(entry), null, 'Gateway', null]
          return before
        }
        const address = masked(entry, 'address')
        if (gateway?.[0] === address && gateway[2] === vrfOf(entry)) gateway = null
        const name = textOf(entry, 'hostname')
        return [[address, 'active', vrfOf(entry), name, ...textCells(entry)]]
      },
      rest,
    }
  },
)

export const netboxRanges = netbox(
  ['range'],
  ['start_address', 'end_address', 'status', 'vrf', 'description', 'comments'],
  () => ({
    of: entry => {
      const [first, last] = [masked(entry, 'address'), masked(entry, 'last_address')]
      return [[first, last, 'active', vrfOf(entry), ...textCells(entry)]]
    },
  }),
)

/** Appends the address's own mask length, or else its network's. NetBox rejects /0, so that becomes /1. */
function masked(entry: Entry, field: 'gateway' | 'address' | 'last_address'): string {
  const own = (entry.custom_fields as { readonly mask_length?: unknown } | undefined)?.mask_length
  const length = typeof own === 'number' ? String(own) : String(entry.network).split('/')[1]
  return `${entry[field]}/${length === '0' ? 1 : length}`
}

function vrfOf(entry: Entry): string | null {
  return entry.vrf === 'default' ? null : textOf(entry, 'vrf')
}

/** The description and comments cells. */
function textCells(entry: Entry): Cells {
  const text = textOf(entry, 'description') ?? ''
  const [line = ''] = text.split('\n')
  const letters = [...line]
  const isWhole = line === text && letters.length <= DESCRIPTION_MAX
  const facts = Object.entries(words)
    .map(([field, word]) => [word, textOf(entry, field as EntryField)])
    .filter(([, value]) => value !== null && value !== '')
    .map(([word, value]) => `${word}: ${value}`)
  const more = Object.entries(entry.custom_fields ?? {}).map(([name, value]) => `${name}: ${value}`)
  const comments = [...(isWhole ? [] : [text]), ...facts, ...more].join('\n')
  return [letters.slice(0, DESCRIPTION_MAX).join('') || null, comments || null]
}
