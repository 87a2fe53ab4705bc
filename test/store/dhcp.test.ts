// DHCP in a stored state: renewals leave history alone, and `ipam check` agrees with what is left.
import { join } from 'node:path'
import t from 'tap'
import type { Command } from '../../src/ledger/index.js'
import { checkState } from '../../src/store/index.js'
import { openDatabase } from '../../src/store/open.js'
import { lease, serve } from '../ledger/dhcp-commands.js'
import { range } from '../ledger/range-commands.js'
import { GENESIS, network, release, renew } from '../ledger/world.js'
import { dataDirectoryAfter, STATE_FILE } from './damaged-state.js'

t.test('1,000 renewals write no history, and the state passes the check', async t => {
  const leases = [1, 2, 3].map(n => lease(n, `10.0.0.${n}`, { hostname: `pc-${n}` }))
  const commands: Command[] = [
    GENESIS,
    network('10.0.0.0/24'),
    range(1, '10.0.0.1', '10.0.0.9'),
    serve(1, { rangeIds: [1] }),
    ...leases,
    ...Array.from({ length: 1000 }, (_, n) => lease(1 + (n % 3), `10.0.0.${1 + (n % 3)}`)),
    release(2),
    renew(3, null),
  ]
  const directory = await dataDirectoryAfter(t, commands)
  const db = openDatabase(join(directory, STATE_FILE), { mode: 'read', cacheBytes: 1 << 20 })
  t.teardown(() => db.close())
  t.equal(db.prepare('SELECT count(*) FROM changes').pluck().get(), 10)
  t.strictSame(checkState(directory).findings, [])
})
