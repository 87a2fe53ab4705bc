// Tests that exports round-trip: importing one into an empty cluster gives the same state, and importing it again
// changes nothing.

import * as fc from 'fast-check'
import type { Test } from 'tap'
import { jobSubmitContext } from '../../src/effects/job-commands.js'
import { entryKinds } from '../../src/export/index.js'
import type { Command } from '../../src/ledger/index.js'
import { entriesOfExport } from '../support/export-entries.js'
import { startImportServer } from '../support/import-server.js'
import { t } from '../support/tap.js'
import { netboxForms, netboxImportErrors } from './netbox-form.js'

type Server = Awaited<ReturnType<typeof startImportServer>>
type Entry = { readonly entry: string; readonly [field: string]: unknown }

/** Texts that a spreadsheet or CSV parser could mangle. */
const texts = [
  ...['Büro Süd', '办公网络', '=1+1', "'=1+1", '-', 'none', 'a, "b"; c', 'first\nsecond'],
  ...['+49 30 1234', '00123', 'true', '2026-01-02', '@home', ' inner  blanks'],
].map(text => text.trim())
const text = fc.constantFrom(...texts)
const maybe = <Value>(value: fc.Arbitrary<Value>) => fc.option(value, { nil: undefined, freq: 2 })
const tags = fc.uniqueArray(fc.constantFrom('status=dhcp', 'a,b', 'x"y', 'lab', '[1]'), {
  maxLength: 3,
})
const fields = fc.dictionary(
  fc.constantFrom('rack', 'name', 'display', 'entry'),
  fc.oneof(text, fc.integer({ min: 0, max: 9 }), fc.boolean()),
  { maxKeys: 2 },
)
const allocation = fc.record({
  /** The last octet of its first address. */
  host: fc.integer({ min: 2, max: 60 }),
  count: fc.constantFrom(1, 1, 1, 3),
  hostname: maybe(fc.constantFrom('web-1', 'db.example.com', '_x')),
  mac_address: maybe(fc.constantFrom('00:00:5e:00:53:01', '00:00:5e:00:53:02')),
  description: maybe(text),
  tags,
  custom_fields: fields,
  /** Whether it has an expiry time. */
  ends: fc.boolean(),
})
const network = fc.record({
  description: maybe(text),
  location: maybe(fc.constantFrom('Köln', 'rack 4, room 2')),
  vlan_id: maybe(fc.integer({ min: 1, max: 4094 })),
  hold_hours: fc.constantFrom(0, 0, 12),
  tags,
  claims: fc.array(allocation, { maxLength: 12 }),
})
/** A random state: networks in the default VRF, networks in the VRF `guests`, and VLAN ids. */
const company = fc.record({
  networks: fc.array(network, { minLength: 1, maxLength: 5 }),
  guests: fc.array(network, { maxLength: 2 }),
  vlans: fc.uniqueArray(fc.integer({ min: 1, max: 99 }), { maxLength: 5 }),
})
type Company = typeof company extends fc.Arbitrary<infer Value> ? Value : never

/** The optional details of VRFs, numbers and number pools. */
const details = { title: 'Gäste, Büro', tags: ['tenant=acme', 'a,b'], custom_fields: { rack: 4 } }
const EXPIRY = '2031-05-04T03:02:01.123Z'

/**
 * The entries of a JSON export. The test imports these first, so that it starts from a state that an import can create.
 */
function entriesOf({ networks, guests, vlans }: Company): Entry[] {
  const entriesInVrf = (vrf: string) => (one: Company['networks'][number], at: number) => {
    const { claims, vlan_id: vlan, hold_hours: hold, description, location } = one
    const network = `10.${at}.0.0/26`
    const taken = new Set<number>()
    const isFree = ({ host, count }: (typeof claims)[number]) => {
      const hosts = Array.from({ length: count }, (_, next) => host + next)
      if (hosts.some(each => taken.has(each))) return false
      for (const each of hosts) taken.add(each)
      return true
    }
    const placement = { vrf, network }
    return [
      {
        ...{ entry: 'network', ...placement, gateway: `10.${at}.0.1`, vlan, location, description },
        ...{ tags: one.tags, hold_hours: hold === 0 ? undefined : hold },
      },
      ...claims.filter(isFree).map(({ host, count, hostname, mac_address: mac, ...facts }) => ({
        ...{
          entry: count === 1 ? 'address' : 'range',
          ...placement,
          address: `10.${at}.0.${host}`,
        },
        last_address: count === 1 ? undefined : `10.${at}.0.${host + count - 1}`,
        ...{ hostname, mac, description: facts.description, tags: facts.tags },
        ...{ custom_fields: facts.custom_fields, expires_at: facts.ends ? EXPIRY : undefined },
      })),
      { entry: 'reservation', ...placement, address: `10.${at}.0.62`, description: 'kept' },
    ]
  }
  return [
    { entry: 'vrf', vrf: 'guests', description: 'Gäste', ...details },
    ...networks.flatMap(entriesInVrf('default')),
    ...guests.flatMap(entriesInVrf('guests')),
    { entry: 'pool', pool: 'floor 1', kind: 'vlan', number: 1, last_number: 99, ...details },
    ...vlans.map(vlan => ({
      ...{ entry: 'number', pool: 'floor 1', kind: 'vlan', number: `${vlan}`, name: `v${vlan}` },
      ...details,
    })),
  ]
}

async function exportAs({ harness }: Server, format: string): Promise<Uint8Array> {
  const response = await fetch(`${harness.url}/api/v1/export?format=${format}`)
  if (response.status !== 200) throw new Error(await response.text())
  return new Uint8Array(await response.arrayBuffer())
}

async function entriesIn(server: Server): Promise<readonly Entry[]> {
  return entriesOfExport(Buffer.from(await exportAs(server, 'json')))
}

/** Uploads and applies a file. `server.ask` sends a request below /api/v1/imports. @returns the import's preview */
async function importFile(t: Test, server: Server, file: Uint8Array | string) {
  const { status, json } = await server.ask('POST', '?name=state', file as string)
  t.equal(status, 201, JSON.stringify(json).slice(0, 300))
  const refusedRows = (await server.ask('GET', `/${json.id}/rows?result=refused`)).json
  t.same(refusedRows, [], 'nothing is refused')
  await server.ask('POST', `/${json.id}/apply`)
  const applied = await server.finished(json.id)
  t.equal(
    applied.summary.refused,
    0,
    JSON.stringify((await server.ask('GET', `/${json.id}/rows?result=refused`)).json),
  )
  return json as { readonly id: string; readonly summary: { readonly [result: string]: number } }
}

t.test('random states round-trip through CSV, XLSX and JSON', async t => {
  const states = await fc.sample(company, { numRuns: 6, seed: 20261223 })
  for (const [at, state] of states.entries()) {
    const first = await startImportServer(t)
    await importFile(t, first, JSON.stringify({ revision: 1, entries: entriesOf(state) }))
    const entries = await entriesIn(first)
    const format = ['csv', 'xlsx', 'json'][at % 3] as string
    const file = await exportAs(first, format)
    const second = await startImportServer(t)
    await importFile(t, second, file)
    t.same(await entriesIn(second), entries, `${format} preserves every entry`)
    const again = await importFile(t, second, file)
    const unchanged = { add: 0, change: 0, refused: 0, same: entries.length }
    t.match(again.summary, unchanged, 'a second import changes nothing')
  }
})

const cidr = fc.constantFrom(
  ...['10.0.0.0/8', '10.1.0.0/16', '10.1.0.0/20', '10.1.2.0/24', '10.1.2.64/26', '10.9.0.0/24'],
  ...['2001:db8::/48', '2001:db8:0:1::/64'],
)
const networkId = fc.integer({ min: 1, max: 6 })
const noDetails = { hostname: null, description: null, tags: [], ttlMs: null }
const allocationCommand = fc.record({
  type: fc.constant('allocation.create' as const),
  networkId,
  place: fc.oneof(
    fc.record({ count: fc.integer({ min: 1, max: 5 }) }),
    fc.record({ prefixLength: fc.constantFrom(24, 26, 28, 64) }),
  ),
})
const inDefaultVrf = { vrf: 'default', description: null, tags: [] }
const reservedIp = fc.constantFrom('10.1.2.9', '10.1.2.70', '10.1.3.3', '2001:db8:0:1::9')
const poolName = fc.constantFrom('one', 'two', 'three')
/** Random commands that create every kind of entry. Those that conflict with the state are simply refused. */
const anyCommand: fc.Arbitrary<Command> = fc.oneof(
  {
    weight: 3,
    arbitrary: cidr.map(cidr => ({
      ...{ type: 'network.create', ...inDefaultVrf, place: { cidr }, holdHours: 0 },
    })) as fc.Arbitrary<Command>,
  },
  { weight: 5, arbitrary: allocationCommand.map(each => ({ ...each, ...noDetails })) },
  fc.record({ name: poolName, cidr }).map(pool => {
    return { type: 'pool.create', ...pool, description: 'Blocks', strategy: 'first' } as const
  }),
  fc.record({ pool: poolName, prefixLength: fc.constantFrom(24, 28, 56, 64) }).map(block => {
    return { type: 'block.allocate', ...block, description: null, owner: 'a', ttlMs: null } as const
  }),
  fc.record({ uid: fc.uuid(), ip: reservedIp, networkId }).map(one => {
    return { type: 'reservation.add', ...one, reason: 'kept', expiresMs: null } as const
  }),
  fc.record({ uid: fc.uuid(), cidr }).map(one => {
    return { type: 'reservation.place', ...one, vrf: 'default', reason: null, ttlMs: null } as const
  }),
  fc.constantFrom('10.1.2.', '10.1.3.', '192.0.2.').map(start => {
    const place = { networkId: null, vrf: 'default', outside: true }
    const ends = { first: `${start}3`, last: `${start}20` }
    return { type: 'range.create', ...place, ...ends, details: { name: 'printers' } } as const
  }),
  fc.constantFrom('10.1.2.5', '192.0.2.5', '2001:db8:1::').map(address => {
    const place = { vrf: 'default', address, outside: true }
    return { type: 'allocation.create', networkId: 0, place, ...noDetails } as const
  }),
  networkId.map(id => {
    return { type: 'subnet.update', id, ifRevision: null, set: { allUsable: true } } as const
  }),
  fc.record({ cidr, name: poolName }).map(({ cidr, name }) => {
    const region = { name, owner: null, description: null, tags: [] }
    return { type: 'region.create', place: { cidr }, region } as const
  }),
  fc.constantFrom(
    ...(['vlan', 'asn', 'rt', 'rd'] as const).map(kind => {
      const isRoute = kind === 'rt' || kind === 'rd'
      const routeFields = {
        administrator: isRoute ? '65000' : null,
        format: isRoute ? (0 as const) : null,
      }
      const range = { rangeStart: 1, rangeEnd: 90 }
      return {
        type: 'number-pool.create',
        name: kind,
        description: 'x',
        kind,
        ...routeFields,
        ...range,
      } as const
    }),
  ),
  cidr.map(
    cidr => ({ type: 'zone.create', name: 'lab.example', set: { networks: [cidr] } }) as const,
  ),
  poolName.map(name => {
    return {
      type: 'record.create',
      zone: 'lab.example',
      name,
      recordType: 'TXT',
      data: name,
    } as const
  }),
  fc.constantFrom('vlan', 'asn', 'rt', 'rd').map(pool => {
    const facts = { description: 'first', owner: 'Ann', name: `of ${pool}` }
    return { type: 'number.allocate', pool, value: null, ...facts } as const
  }),
)

const definitions: readonly Command[] = [
  { type: 'tag.create', name: 'lab', color: '#00aa00', description: null },
  {
    type: 'custom-field.create',
    entityType: 'ip',
    fieldName: 'rack',
    fieldType: 'text',
    isRequired: true,
    fieldOptions: null,
  },
]

function holdAnAddress({ gateway }: Server): void {
  const details = { vrf: 'default', description: null, tags: [] }
  gateway.apply({
    type: 'network.create',
    ...details,
    place: { cidr: '192.0.2.0/24' },
    holdHours: 1,
  })
  const place = { vrf: 'default', address: '192.0.2.1', outside: false }
  gateway.apply({
    type: 'allocation.create',
    networkId: 0,
    place,
    hostname: null,
    description: null,
    tags: [],
    ttlMs: null,
  })
  gateway.apply({
    type: 'allocation.release',
    id: gateway.allocations().at(-1)?.id ?? 0,
    ifRevision: null,
  })
}

type Row = { readonly row: number; readonly value: string }

t.test('after random commands, everything round-trips', async t => {
  // EXPORT_LIVES sets the number of random command sequences.
  const histories = await fc.sample(fc.array(anyCommand, { minLength: 60, maxLength: 60 }), {
    ...{ numRuns: Number(process.env.EXPORT_LIVES ?? 5), seed: 24 },
  })
  const seen = new Set<string>()
  for (const [at, commands] of histories.entries()) {
    const first = await startImportServer(t)
    for (const command of [...commands, ...definitions])
      await first.gateway.submit(command, jobSubmitContext)
    holdAnAddress(first)
    const entries = await entriesIn(first)
    for (const { entry, kind } of entries) seen.add(kind === 'ip' ? 'ip-pool' : entry)
    const netbox = { vrfs: new Set<string>(), taken: new Set<string>() }
    for (const format of Object.keys(netboxForms)) {
      const text = Buffer.from(await exportAs(first, format)).toString()
      t.same(netboxImportErrors(format, text, netbox), [], `history ${at}: ${format}`)
    }
    const second = await startImportServer(t)
    const { id } = await importFile(t, second, await exportAs(first, 'json'))
    const leftOut: Row[] = (await second.ask('GET', `/${id}/rows?result=left-out`)).json
    t.same(leftOut, [], `history ${at}`)
    t.same(await entriesIn(second), entries, `history ${at}: ${entries.length} entries`)
    const again = await importFile(t, second, await exportAs(first, 'json'))
    t.match(again.summary, { add: 0, change: 0, refused: 0, same: entries.length })
    await second.ask('POST', `/${id}/undo`)
    // `kept` counts the entities that the undo had to leave in place.
    t.match(await second.finished(id), { state: 'undone', kept: 0 })
    t.same(await entriesIn(second), [{ entry: 'vrf', vrf: 'default' }], 'the import can be undone')
  }
  const missing = [...entryKinds, 'ip-pool'].filter(kind => !seen.has(kind))
  t.same(missing, [], 'every kind of entry was covered')
})
