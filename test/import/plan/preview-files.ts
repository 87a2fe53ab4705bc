// Draws files that collide with a state: their addresses lie at and beside what it has.
import { csvText } from '../../../src/export/formats/table.js'
import { addressBits, formatAddress, formatCidr, type Span } from '../../../src/ledger/index.js'
import { fileOf } from '../../export/properties/edited-file.js'
import type { Fields } from '../../export/properties/test-node.js'
import type { Chance } from './preview-chance.js'
import { spanOfEntry } from './preview-places.js'
import type { File } from './preview-samples.js'

/** `entries` are those of exports. */
export type Material = {
  readonly entries: readonly Fields[]
  readonly chance: Chance
  readonly nowMs: number
}
type Place = {
  readonly vrf: string
  readonly ip: string
  readonly last: string
  readonly cidr: string
  readonly wider: string
  readonly neighbour: string
}

const walkWorlds = ['10.1.0.0/26', '10.1.0.0/26', '2001:db8::/122']
const DAY_MS = 86_400_000

export const fileMakers = [
  hostSheet,
  networkSheet,
  rangeSheet,
  crossedExport,
  movedExport,
  zoneFile,
  leaseFile,
]

function drawPlace({ entries, chance }: Material, family?: 4): Place {
  const placed = entries.filter(
    entry => spanOfEntry(entry)?.family === (family ?? spanOfEntry(entry)?.family ?? 0),
  )
  const near =
    placed.length > 0 && chance.is(0.6)
      ? chance.among(placed)
      : { network: chance.among(walkWorlds.slice(0, family ? 1 : undefined)) }
  const span = spanOfEntry(near) as Span
  const bits = addressBits(span.family)
  const within = (value: bigint) => BigInt.asUintN(bits, value)
  const size = span.last - span.first
  const value = within(
    span.first + BigInt(chance.integer(chance.oneOf(0, 0, -2), size < 63n ? Number(size) + 1 : 63)),
  )
  const cidrOf = (hostBits: number) =>
    formatCidr({
      family: span.family,
      first: (value >> BigInt(hostBits)) << BigInt(hostBits),
      prefixLength: bits - hostBits,
    })
  const hostBits = chance.integer(1, 5)
  const beside = (offset: number) => formatAddress(span.family, within(value + BigInt(offset)))
  return {
    vrf: chance.is(0.9) ? (near.vrf ?? 'default') : chance.oneOf('default', 'red', 'new'),
    ip: beside(0),
    last: beside(chance.integer(1, 6)),
    neighbour: beside(chance.oneOf(-2, -1, 0, 1, 2)),
    cidr: cidrOf(hostBits),
    wider: cidrOf(chance.oneOf(hostBits + 1, 6, 8)),
  }
}

/** Some of the columns, and some of their cells. */
function sheet(
  name: string,
  material: Material,
  keyCount: number,
  row: (place: Place) => Fields,
): File {
  const { chance } = material
  const places: Place[] = []
  const rows = chance.list(2, 14, at => {
    places.push(at > 0 && chance.is(0.1) ? chance.among(places) : drawPlace(material))
    const place = places[at] as Place
    return { ...row(place), VRF: place.vrf, ...details(material) } as Fields
  })
  const titles = Object.keys(rows[0] ?? {}).filter((_, at) => at < keyCount || chance.is(0.45))
  const lines = rows.map(cells =>
    titles.map((title, at) => (at < keyCount || chance.is(0.7) ? String(cells[title]) : '')),
  )
  return { name, bytes: Buffer.from(csvText([titles, ...lines])) }
}

function details({ chance }: Material): Fields {
  return {
    Description: chance.oneOf('one', 'two', 'three'),
    Tags: chance.oneOf('red', 'lab', 'site=b'),
    Site: chance.oneOf('a', 'cgn', 'Bonn'),
    VLAN: chance.oneOf(2, 3, 30),
  }
}

function macOf(chance: Chance): string {
  return `02:00:00:00:0${chance.oneOf(0, 9)}:0${chance.integer(1, 6)}`
}

function hostSheet(material: Material): File {
  const { chance, nowMs } = material
  return sheet('a sheet of hosts', material, 1, ({ ip, cidr, wider, neighbour }) => ({
    'IP address': chance.is(0.15) ? `${ip}/${cidr.split('/')[1]}` : ip,
    Hostname: chance.oneOf('one', 'two', 'web', 'web-1', 'info.office.test'),
    MAC: macOf(chance),
    Status: chance.oneOf('used', 'used', 'reserved', 'DHCP', 'free'),
    Subnet: chance.oneOf(cidr, wider),
    Gateway: neighbour,
    Expires: new Date(nowMs + chance.oneOf(-2, 2, 900) * DAY_MS).toISOString().slice(0, 10),
  }))
}

function networkSheet(material: Material): File {
  const { chance } = material
  return sheet('a sheet of networks', material, 1, ({ ip, cidr, wider }) => ({
    Subnet: chance.oneOf(cidr, wider),
    Gateway: ip,
    Location: chance.oneOf('one', 'Köln'),
  }))
}

function rangeSheet(material: Material): File {
  return sheet('a sheet of ranges', material, 2, ({ ip, last, wider }) => ({
    'First IP': ip,
    'Last IP': last,
    Subnet: wider,
    Status: material.chance.oneOf('used', 'reserved', 'DHCP'),
  }))
}

/** Entries of our own, each with some fields of others of its kind. */
function crossedExport({ entries, chance }: Material): File {
  const crossed = chance.list(5, 25, () => {
    const entry = chance.among(entries)
    const other = chance.among(entries.filter(one => one.entry === entry.entry))
    const taken = Object.keys({ ...entry, ...other }).filter(() => chance.is(0.3))
    return { ...entry, ...Object.fromEntries(taken.map(field => [field, other[field] ?? null])) }
  })
  return { name: 'a crossed export', bytes: fileOf(chance.oneOf('json', 'csv'), crossed) }
}

/** Entries of our own at other places, with pools and regions, whose rows have no step of their own. */
function movedExport(material: Material): File {
  const { entries, chance } = material
  const placed = entries.filter(entry => spanOfEntry(entry) !== null)
  const moved = chance.list(3, 14, (): Fields[] => {
    const { vrf, ip, last, cidr, wider } = drawPlace(material)
    const entry = chance.among(placed)
    const name = chance.oneOf('ada', 'bob', 'links', 'North', 'cy')
    if (chance.is(0.15)) return [{ entry: 'pool', kind: 'ip', pool: name, vrf, network: cidr }]
    if (chance.is(0.1)) {
      const network = `10.${chance.oneOf(1, 1, 20, 250)}.${chance.integer(0, 4)}.0/24`
      const region = { entry: 'region', network, name, status: chance.oneOf('Active', 'Reserved') }
      return [region, { entry: 'address', network, address: network.replace('0/24', '9') }]
    }
    if (entry.block) return [{ ...entry, vrf, network: wider, block: cidr }]
    if (!entry.address)
      return [{ ...entry, vrf, network: cidr, ...(entry.gateway && { gateway: ip }) }]
    const network = chance.oneOf(wider, null, null)
    return [
      { ...entry, vrf, network, address: ip, ...(entry.last_address && { last_address: last }) },
    ]
  })
  return { name: 'a moved export', bytes: fileOf('json', moved.flat()) }
}

function zoneFile(material: Material): File {
  const { entries, chance } = material
  const zone = chance.among([
    'new.test',
    'a.office.test',
    ...entries.flatMap(entry => entry.zone ?? []),
  ])
  const records = chance.list(2, 10, () => {
    const { ip } = drawPlace(material)
    const address = `${ip.includes(':') ? 'AAAA' : 'A'} ${ip}`
    const data = chance.oneOf(address, address, address, 'CNAME web', 'TXT "one"', 'MX 10 two')
    return `${chance.oneOf('@', '*', 'web', 'web-1', 'two', 'info', 'a')} IN ${data}`
  })
  const head = [
    `$ORIGIN ${zone}.`,
    '$TTL 300',
    '@ IN SOA ns hostmaster 1 3600 600 86400 60',
    '@ IN NS ns',
  ]
  return { name: 'a zone file', bytes: Buffer.from([...head, ...records, ''].join('\n')) }
}

function leaseFile(material: Material): File {
  const { chance, nowMs } = material
  const leases = chance.list(2, 8, () => {
    const endSeconds = Math.floor((nowMs + chance.oneOf(1, 30) * DAY_MS) / 1000)
    return `${endSeconds} ${macOf(chance)} ${drawPlace(material, 4).ip} ${chance.oneOf('laptop', 'two', '*')} *\n`
  })
  return { name: 'a file of leases', bytes: Buffer.from(leases.join('')) }
}
