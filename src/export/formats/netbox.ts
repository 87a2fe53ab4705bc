// The files that NetBox's bulk import takes, one for each kind of thing. It refuses tags, tenants and VLANs that it does not
// have yet, so what would need them stands in the comments.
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

/** Of one file, from its first entry to its last. */
type Rows = {
  readonly of: (entry: Entry) => readonly Cells[]
  /** What cannot be said before everything was seen. */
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
        // NetBox reads over it, and whoever looks at the file before has the right letters.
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
  of: entry => (entry.vrf === 'default' ? [] : [[textOf(entry, 'vrf'), ...saidOf(entry)]]),
}))

/** With the blocks that were given out, where no network has their CIDR: it refuses a second prefix of one CIDR. */
export const netboxPrefixes = netbox(
  ['network', 'block'],
  ['prefix', 'status', 'vrf', 'description', 'comments'],
  () => {
    const seen = new Set<string>()
    const blocks: Entry[] = []
    const rowOf = (entry: Entry, prefix: string): Cells[] => {
      const key = `${prefix} ${entry.vrf}`
      // It has no prefix of all addresses.
      if (seen.has(key) || prefix.endsWith('/0')) return []
      seen.add(key)
      return [[prefix, 'active', vrfOf(entry), ...saidOf(entry)]]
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

/** Many networks have the same one, which NetBox would refuse. */
const LINK_LOCAL = /^fe[89ab].:/

/** With the gateways, which are addresses of their own there. */
export const netboxAddresses = netbox(
  ['network', 'address'],
  ['address', 'status', 'vrf', 'dns_name', 'description', 'comments'],
  () => {
    /** Of the last network, until an allocation has the same address. */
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
        return [[address, 'active', vrfOf(entry), name, ...saidOf(entry)]]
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
      return [[first, last, 'active', vrfOf(entry), ...saidOf(entry)]]
    },
  }),
)

/** With the mask that it was written with, else that of its network; NetBox takes no /0. */
function masked(entry: Entry, field: 'gateway' | 'address' | 'last_address'): string {
  const own = (entry.custom_fields as { readonly mask_length?: unknown } | undefined)?.mask_length
  const length = typeof own === 'number' ? String(own) : String(entry.network).split('/')[1]
  return `${entry[field]}/${length === '0' ? 1 : length}`
}

function vrfOf(entry: Entry): string | null {
  return entry.vrf === 'default' ? null : textOf(entry, 'vrf')
}

/** Description and comments. */
function saidOf(entry: Entry): Cells {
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
