// While zones and hosts change, a zone whose transfer differs has a new serial, and each IXFR leads to the whole zone.

import { deepStrictEqual } from 'node:assert'
import * as fc from 'fast-check'
import { readDifference } from '../../src/dns/transfer/difference.js'
import type { Command, Zone, ZoneEntry } from '../../src/ledger/index.js'
import { move, vrf } from '../ledger/reshaping.js'
import { allocate, network } from '../ledger/world.js'
import { deleteZone, editZone, rename, zone } from '../ledger/zone-commands.js'
import { neverAborted } from '../store/support.js'
import { isDeep, runs } from '../support/depth.js'
import { StoreGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'

const FORWARD = ['test', 'a.test', 'b.test', 'b.a.test', 'ns.b.a.test', 'other']
const REVERSE = [
  '10.in-addr.arpa',
  '0.10.in-addr.arpa',
  '1.0.10.in-addr.arpa',
  '1.10.in-addr.arpa',
  'd.f.ip6.arpa',
]
const NETWORKS = ['10.0.0.0/24', '10.0.1.0/24', '10.1.0.0/24', 'fd00::/64']
const CIDRS = [...NETWORKS, '10.0.0.0/8', '10.0.0.0/16', '10.0.0.0/23', '10.0.1.0/31', 'fd00::/7']
const SERVERS = ['ns.a.test', 'ns.b.test', 'ns.b.a.test']
const START: readonly Command[] = [
  vrf('blue'),
  ...NETWORKS.map(cidr => network(cidr)),
  ...['ns', 'b', 'ns.b.a.test'].flatMap(hostname =>
    NETWORKS.map((_, at) => allocate(at + 1, { count: 1 }, { hostname })),
  ),
  zone('test'),
  zone('a.test', { networks: ['10.0.0.0/8'], ns: SERVERS }),
  zone('10.in-addr.arpa'),
]

const vrfs = fc.constantFrom('default', 'default', 'default', 'blue')
const common = {
  vrf: vrfs,
  ttl: fc.constantFrom(5, 60),
  nsTtl: fc.constantFrom(7, null),
  ns: fc.subarray(SERVERS, { minLength: 1 }),
}
const terms = fc.oneof(
  {
    weight: 3,
    arbitrary: fc.tuple(
      fc.constantFrom(...FORWARD),
      fc.record(
        { ...common, networks: fc.subarray(CIDRS, { maxLength: 2 }) },
        { requiredKeys: [] },
      ),
    ),
  },
  {
    weight: 1,
    arbitrary: fc.tuple(fc.constantFrom(...REVERSE), fc.record(common, { requiredKeys: [] })),
  },
)
const hostnames = fc.constantFrom('a', 'b', 'ns', 'web', 'b.a.test', ...SERVERS, null)
const commands: fc.Arbitrary<Command> = fc.oneof(
  { weight: 4, arbitrary: terms.map(([name, set]) => zone(name, set)) },
  { weight: 5, arbitrary: terms.map(([name, set]) => editZone(name, set)) },
  { weight: 2, arbitrary: terms.map(([name]) => deleteZone(name)) },
  {
    weight: 5,
    arbitrary: fc
      .tuple(fc.integer({ min: 1, max: 12 }), hostnames)
      .map(([id, name]) => rename(id, name)),
  },
  {
    weight: 1,
    arbitrary: fc.tuple(fc.integer({ min: 1, max: 4 }), vrfs).map(([id, to]) => move(id, to)),
  },
)

/** What a secondary has after a transfer. */
type Copy = { readonly zoneId: number; readonly revision: number; readonly lines: string[] }

function linesOf(zone: Zone, records: readonly ZoneEntry[]): string[] {
  return records.map(({ name, ttl, type, data }) => `${name} ${ttl ?? zone.ttl} ${type} ${data}`)
}

async function wholeZone({ store }: StoreGateway, zone: Zone): Promise<Copy> {
  const lines: string[] = []
  for await (const { records } of store.scans.zone(zone.id, neverAborted))
    lines.push(...linesOf(zone, records))
  return { zoneId: zone.id, revision: zone.changed, lines: lines.sort() }
}

/** @returns the lines of the copy after an IXFR; null if the secondary is sent the whole zone instead */
async function afterIxfr(
  { store }: StoreGateway,
  zone: Zone,
  copy: Copy,
): Promise<string[] | null> {
  if (copy.revision === zone.changed) return copy.lines
  const difference = await readDifference(zone, copy.revision, async () => store.reads)
  if (difference === null) return null
  const deleted = linesOf(zone, difference.deleted)
  deepStrictEqual(
    deleted.filter(line => !copy.lines.includes(line)),
    [],
    'the secondary has what is deleted',
  )
  return [
    ...copy.lines.filter(line => !deleted.includes(line)),
    ...linesOf(zone, difference.added),
  ].sort()
}

/** After each command, updates a copy of every earlier serial. @returns how many differences were checked */
async function checkSecondaries(steps: readonly Command[]): Promise<number> {
  const gateway = await StoreGateway.open()
  const copies = new Map<string, Copy>()
  let differenceCount = 0
  const check = async (zone: Zone): Promise<void> => {
    const whole = await wholeZone(gateway, zone)
    for (const copy of copies.values()) {
      if (copy.zoneId !== zone.id || copy.revision < zone.floor) continue
      const lines = await afterIxfr(gateway, zone, copy)
      if (lines === null) continue
      deepStrictEqual({ [zone.name]: lines }, { [zone.name]: whole.lines })
      if (copy.revision !== zone.changed) differenceCount++
    }
    copies.set(`${zone.id} ${zone.changed}`, whole)
  }
  try {
    for (const command of [...START, ...steps])
      if (gateway.apply(command).ok)
        for (const zone of gateway.store.reads.zones().all()) await check(zone)
  } finally {
    await gateway.store.close()
  }
  return differenceCount
}

t.test('secondaries follow random changes of zones and hosts', async t => {
  let differenceCount = 0
  const property = fc.property(fc.array(commands, { maxLength: 60, size: 'max' }), async steps => {
    differenceCount += await checkSecondaries(steps)
  })
  await fc.assert(property, { ...runs(), numRuns: isDeep ? 150 : 5 })
  t.ok(differenceCount > 0)
})

t.test('secondaries follow when a zone takes or frees the name that a host had', async t => {
  const added = zone('web.a.test')
  await t.resolves(checkSecondaries([rename(1, 'web'), rename(1, null), added]))
  await t.resolves(
    checkSecondaries([added, rename(1, 'web'), rename(1, 'db'), deleteZone(added.name)]),
  )
})

t.test('secondaries follow when an unrelated zone takes the host that was glue', async t => {
  await t.resolves(
    checkSecondaries([zone('other', { networks: ['10.0.0.0/24'] }), deleteZone('other')]),
  )
})
