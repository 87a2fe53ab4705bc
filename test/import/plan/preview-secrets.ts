// What an admin adds and rewrites where a member does not look. Each text has a mark that no file of hers has.
import { keyOf } from '../../export/properties/field-rules.js'
import type { Fields } from '../../export/properties/test-node.js'
import type { Row } from './preview-desk.js'

const SECRET = /hush(?:[-/]\d+)?|02:5e:c7[:\da-f]*/gi

const textFields: Fields = {
  vrf: ['description'],
  network: ['description', 'location'],
  region: ['name', 'owner'],
  address: ['hostname', 'owner', 'description'],
  range: ['hostname', 'description'],
  block: ['hostname', 'description'],
  'named-range': ['name'],
  reservation: ['hostname', 'description'],
  pool: ['description'],
  number: ['name', 'owner'],
}

/** The files ask for some of these names, and so would find them taken. */
export const secretNamesakes: readonly (readonly Fields[])[] = [
  [
    { entry: 'vrf', vrf: 'hush', custom_fields: { rd: '64999:1' } },
    { entry: 'network', vrf: 'hush', network: '10.1.0.0/25', tags: ['site=bonn', 'hush'] },
    { entry: 'vrf', vrf: 'new', description: 'hush' },
    { entry: 'network', vrf: 'new', network: '10.1.0.0/25', description: 'hush' },
    {
      entry: 'pool',
      pool: 'hush',
      kind: 'vlan',
      number: 1,
      last_number: 99,
      administrator: 'hush',
    },
    { entry: 'number', pool: 'hush', kind: 'vlan', number: '2', name: 'hush' },
    { entry: 'pool', pool: 'hush-asns', kind: 'asn', number: 64911, last_number: 65100 },
    { entry: 'zone', vrf: 'hush', zone: 'new.test', contact: 'hush.example.org' },
    { entry: 'record', zone: 'new.test', name: 'web.new.test', type: 'CNAME', data: 'hush.test.' },
    { entry: 'network', network: '198.18.0.0/23' },
    { entry: 'pool', kind: 'ip', pool: 'cy', network: '198.18.0.0/23', description: 'hush' },
  ],
  // Around her scopes.
  ...['10.0.0.0/13', '172.24.0.0/13', '2001:db8::/47'].map((network, at) => [
    { entry: 'network', network, description: 'hush' },
    { entry: 'pool', kind: 'ip', pool: `hush-${at}`, network },
  ]),
]

export function secretsIn(text: string): string[] {
  return text.match(SECRET) ?? []
}

export function rewritten(entries: readonly Fields[], shown: readonly Fields[]): Fields[] {
  const shownKeys = new Set(shown.map(keyOf))
  return entries
    .filter(entry => entry.entry in textFields && !shownKeys.has(keyOf(entry)))
    .map((entry, at) => ({
      ...entry,
      ...Object.fromEntries(textFields[entry.entry].map((field: string) => [field, `hush-${at}`])),
    }))
}

/** Something at the very place that each row asks for. */
export function occupantsOf(rows: readonly Row[]): Fields[] {
  return rows.flatMap(({ type, value }, at): Fields[] => {
    const name = `hush-${at}`
    if (value.includes('/'))
      return type === 'network' ? [{ entry: 'network', network: value, description: name }] : []
    const [address] = value.split('-')
    if (at % 4 === 0) return [{ entry: 'reservation', address, description: name }]
    const mac = `02:5e:c7:00:00:${(at % 256).toString(16).padStart(2, '0')}`
    return [{ entry: 'address', address, hostname: name, mac, holders: [`hush/${at}`] }]
  })
}
