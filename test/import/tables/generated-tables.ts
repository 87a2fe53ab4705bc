// Tables as people make them: any columns in any order, and rows of every kind. Each text occurs only once.
import * as fc from 'fast-check'

export type GeneratedRow = {
  readonly subnet: string
  /** The last octet of its first address. */
  readonly octet: number
  readonly cells: { readonly [title: string]: string }
}
export type GeneratedTable = {
  readonly kind: keyof typeof keyColumns
  readonly titles: readonly string[]
  readonly rows: readonly GeneratedRow[]
  /** A network that is there before the import. */
  readonly existing: string | null
}

const keyColumns = {
  hosts: ['IP'],
  networks: ['Subnet'],
  ranges: ['First IP', 'Last IP'],
  vlans: ['VLAN'],
} as const
const texts = [
  'Hostname',
  'Description',
  'Comment',
  'Owner',
  'Location',
  'Site',
  'Tenant',
  'Tags',
  'Role',
  'Model',
  'Port',
  'Device',
  'VLAN Name',
  'Serial',
]
const details = [...texts, 'MAC', 'Status', 'Expires', 'VLAN']
const placing = ['Subnet', 'Mask', 'Gateway']

const choices = fc.record({
  network: fc.nat(1),
  form: fc.constantFrom('one', 'one', 'one', 'masked', 'range', 'none'),
  status: fc.constantFrom('used', 'reserved', 'DHCP', 'DHCP', 'free', 'offline', 'on loan'),
  gateway: fc.constantFrom(1, 1, 1, 30),
  empty: fc.subarray([...details, ...placing]),
})
type Choice = typeof choices extends fc.Arbitrary<infer Value> ? Value : never

export const tables: fc.Arbitrary<GeneratedTable> = fc
  .record({
    kind: fc.constantFrom('hosts', 'hosts', 'hosts', 'networks', 'ranges', 'vlans'),
    order: fc.shuffledSubarray([...details, ...placing], { minLength: 2 }),
    picks: fc.array(choices, { minLength: 1, maxLength: 8 }),
    existing: fc.constantFrom(null, '10.0.0.0/8', '10.7.0.0/27'),
  })
  .map(({ kind, order, picks, existing }) => {
    const others = order.filter(title => kind !== 'vlans' || !placing.includes(title))
    const titles = [...new Set([...others, ...keyColumns[kind], 'Comment'])]
    let octet = 1
    const rows = picks.map((pick, at) => {
      const row = rowOf(
        kind,
        at === 0 && pick.form === 'none' ? { ...pick, form: 'one' } : pick,
        at,
        octet,
      )
      octet += kind === 'ranges' || pick.form === 'range' ? 3 : 1
      return {
        ...row,
        cells: Object.fromEntries(titles.map(title => [title, row.cells[title] ?? ''])),
      }
    })
    return { kind, titles, rows, existing }
  })

function rowOf(
  kind: GeneratedTable['kind'],
  pick: Choice,
  at: number,
  octet: number,
): GeneratedRow {
  const network = kind === 'networks' || kind === 'vlans' ? at : pick.network
  const ip = (last: number): string => `10.7.${network}.${last}`
  const forms = {
    one: ip(octet),
    masked: `${ip(octet)}/27`,
    range: `${ip(octet)}-${ip(octet + 2)}`,
    none: '',
  }
  const subnet = `${ip(0)}/27`
  const cells: { [title: string]: string } = {
    ...Object.fromEntries(texts.map((title, column) => [title, `r${at}c${column}x`])),
    ...{ IP: forms[pick.form], 'First IP': ip(octet), 'Last IP': ip(octet + 2) },
    ...{
      Subnet: subnet,
      Mask: '255.255.255.224',
      Gateway: ip(pick.gateway),
      VLAN: String(3000 + network),
    },
    ...{ MAC: `02:00:00:00:00:0${at}`, Status: pick.status, Expires: `2091-01-1${at}T12:00:00Z` },
  }
  const keys: readonly string[] = keyColumns[kind]
  for (const title of pick.empty) if (!keys.includes(title)) cells[title] = ''
  for (const title of pick.form === 'none' ? keys : []) cells[title] = ''
  return { subnet, octet, cells }
}

export function csvOf({ titles, rows }: GeneratedTable): string {
  return [titles, ...rows.map(({ cells }) => titles.map(title => cells[title]))].join('\n')
}
