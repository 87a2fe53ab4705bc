// `ipam check` on zones, records and name keys, and what a restore or recovery makes of zones.
import { join } from 'node:path'
import { type Command, serialOf } from '../../../src/ledger/index.js'
import { checkState, resetStateForNewCluster } from '../../../src/store/index.js'
import { readAll } from '../../../src/store/ledger-image.js'
import { openDatabase } from '../../../src/store/open.js'
import { storedTables } from '../../../src/store/records/stored-tables.js'
import { allocate, GENESIS, network } from '../../ledger/world.js'
import { t } from '../../support/tap.js'
import { assertDamageFound, dataDirectoryAfter, STATE_FILE } from './damaged-state.js'

const zone = 'lab.example'
const set = {
  networks: ['10.0.0.0/24'],
  secondaries: ['10.0.0.5'],
  tsigKey: 'key',
  tsigSecret: 'sealed',
}
const commands: Command[] = [
  GENESIS,
  network('10.0.0.0/24'),
  { type: 'zone.create', name: zone, set },
  { type: 'zone.create', name: '10.0.0.0/24', set: {} },
  { type: 'record.create', zone, name: '*', recordType: 'TXT', data: 'one' },
  { type: 'record.create', zone, name: '*', recordType: 'TXT', data: 'two' },
  ...['Web.Lab.Example.', 'not a name', null].map(hostname => ({ ...allocate(1), hostname })),
]

const damages = [
  [`UPDATE zones SET ns = '[1'`, 'columns', /Zone lab.example has .* not a list/],
  ['UPDATE zones SET tsig_secret = NULL', 'columns', /only a part of a TSIG key/],
  ['UPDATE zones SET tsig_name = NULL, tsig_secret = NULL', 'columns', /only a part of a TSIG key/],
  ['UPDATE zones SET vrf_id = 9', 'columns', /has no VRF/],
  [`UPDATE zones SET name = '${zone}'`, 'columns', /the name of another zone/],
  ['UPDATE zones SET changed = 99', 'columns', /serial/],
  ['UPDATE zones SET changed = floor - 1', 'columns', /serial/],
  ['UPDATE zones SET ttl = 1', 'history', /zone 1 has ttl 1/],
  ['UPDATE dns_records SET type = 99', 'columns', /unknown type/],
  ['UPDATE dns_records SET ttl = id', 'columns', /Record 2 has another TTL/],
  ['UPDATE dns_records SET type = 2', 'columns', /Record 2 .* CNAME/],
  [`UPDATE dns_records SET data = 'one'`, 'columns', /Record 2 repeats/],
  [`UPDATE dns_records SET name_key = 'x'`, 'columns', /not found by its name/],
  ['UPDATE dns_records SET zone_id = 2', 'placement', /\*.lab.example\) is not in the zone/],
  ['DELETE FROM dns_records', 'history', /record 1 is missing/],
  ['UPDATE state SET last_record_id = 1', 'counters', /highest record/],
  ['UPDATE claims SET name_key = NULL', 'columns', /Allocation 1 has the host name Web/],
  [`UPDATE claims SET name_key = 'x' WHERE id = 3`, 'columns', /Allocation 3 .* name key x/],
] as const

t.test('damaged zones, records and name keys are found', async t => {
  const directory = await dataDirectoryAfter(t, commands)
  t.same(checkState(directory).findings, [])
  for (const [sql, area, message] of damages)
    assertDamageFound(t, directory, { sql, area, message })
})

for (const action of ['cluster.restored', 'cluster.recovered'] as const)
  t.test(`after ${action}, zones are whole and their serials higher`, async t => {
    const directory = await dataDirectoryAfter(t, commands)
    const path = join(directory, STATE_FILE)
    const read = () => {
      const db = openDatabase(path, { mode: 'read', cacheBytes: 1 << 20 })
      const rows = {
        zones: readAll(db, storedTables.zones),
        records: readAll(db, storedTables.dnsRecords),
      }
      db.close()
      return rows
    }
    const { zones, records } = read()
    const member = { nodeId: 1, raftAddress: '', apiAddress: '', dataUuid: 'd-2' }
    const cluster = { clusterUuid: 'c-2', member, removed: [], effectsOff: false, termAbove: 1 }
    const { index } = resetStateForNewCluster(path, { action, ...cluster })
    t.match(zones, [{ tsig: { secret: 'sealed' } }, { tsig: null }])
    const after = read()
    const serialOffset = after.zones[0]?.serialOffset ?? 0
    const restarted = { changed: index, floor: index, serialOffset }
    t.ok(
      zones.every(zone => ((serialOf(restarted) - serialOf(zone)) | 0) > 0),
      'RFC 1982',
    )
    t.same(after, { zones: zones.map(one => ({ ...one, ...restarted })), records })
    t.same(checkState(directory).findings, [])
  })
