// Which serials change with a zone. test/dns/zone-changes.long.test.ts checks that these are enough.

import {
  type Command,
  MANY_ZONES_VERSION,
  newZone,
  ZoneTable,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { allocate, World } from '../../world.js'
import { deleteZone, editZone, zone } from '../../zone-commands.js'

const CORP = 'corp.example'
const EAST = 'east.corp.example'
const WEST = 'west.corp.example'
const LAB = 'lab.corp.example'
const reverse = (octet: number): string => `${octet}.10.in-addr.arpa`

function company(version: number): World {
  const world = new World(true, version)
  world.network('10.3.0.0/24')
  world.result(allocate(1, { count: 1 }, { hostname: 'lab' }))
  world.result(zone(CORP, { networks: ['10.0.0.0/8'] }))
  world.result(zone(EAST, { networks: ['10.1.0.0/16'] }))
  for (const octet of [1, 2, 3]) world.result(zone(reverse(octet)))
  return world
}

function changedBy(world: World, command: Command): string[] {
  world.result(command)
  const zones = world.ledger.zones().all()
  return zones.filter(({ changed }) => changed === world.revision).map(({ name }) => name)
}

t.test('only the zones whose content can change get a new serial', async t => {
  const world = company(MANY_ZONES_VERSION)
  const steps: [Command, string[]][] = [
    [zone('shop.test'), ['shop.test']],
    [zone(WEST, { networks: ['10.2.0.0/16'] }), [CORP, reverse(2), WEST]],
    [editZone(WEST, { contact: 'dns.example' }), [WEST]],
    [editZone(WEST, { ns: [`ns.${EAST}`] }), [CORP, WEST]],
    [editZone(EAST, { ttl: 5 }), [CORP, EAST]],
    [zone(LAB), [CORP, reverse(3), LAB]],
    [zone(`7.${reverse(1)}`), [reverse(1), `7.${reverse(1)}`]],
    [deleteZone(WEST), [CORP, reverse(2)]],
    [editZone(CORP, { networks: [] }), [CORP, reverse(2), reverse(3)]],
    [deleteZone('shop.test'), []],
  ]
  for (const [command, names] of steps)
    t.strictSame(changedBy(world, command), names, JSON.stringify(command))
})

t.test('under an earlier command version, all zones get a new serial', async t => {
  t.equal(changedBy(company(MANY_ZONES_VERSION - 1), zone('shop.test')).length, 6)
})

t.test('under an earlier command version, the limit is 500 zones', async t => {
  const world = new World(true, MANY_ZONES_VERSION - 1)
  for (let id = 1; id <= 500; id++) world.rows.zones.save({ ...newZone(`z${id}`, 0, 0), id })
  world.ledger = world.reopened()
  t.strictSame(world.refusal(zone(CORP)), { code: 'too-many-zones', max: 500 })
})

t.test('a refused transaction leaves nothing in the indexes', async t => {
  const world = company(MANY_ZONES_VERSION)
  const added = zone(`a.${WEST}`, { networks: ['10.2.0.0/16'], ns: ['ns.example'] })
  const refusal = world.refusal({ type: 'transaction', steps: [added, zone(CORP)] })
  t.match(JSON.stringify(refusal), 'zone-exists')
  const zones = world.ledger.zones()
  t.strictSame(
    zones.namesAround({ vrfId: zones.byName(CORP)?.vrfId ?? 0, family: 4, first: 0x0a020001n }),
    [CORP],
  )
  t.notOk(zones.hasZoneBelow(WEST))
  t.notOk(zones.isNameServer('ns.example'))
  t.equal(zones.byId(6), null)
})

t.test('a reader of recent changes misses no zone, however far it is behind', async t => {
  const table = ZoneTable.of([{ ...newZone(CORP, 0, 0), id: 1 }])
  const east = { ...newZone(EAST, 0, 0), id: 2 }
  for (let count = 0; count < 5000; count++) table.put(east)
  t.strictSame(table.changedAfter(table.changeCount - 1), [east])
  t.strictSame(table.changedAfter(0), table.all())
})
