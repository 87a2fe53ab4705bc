// DHCP in a stored state: renewals leave history alone, and `ipam check` agrees with what is left.
import { join } from 'node:path'
import { type Command, parseIpv4 } from '../../src/ledger/index.js'
import { checkState } from '../../src/store/index.js'
import { openDatabase } from '../../src/store/open.js'
import { SqliteDhcpRows } from '../../src/store/tables/dhcp-rows.js'
import { lease, serve } from '../ledger/dhcp-commands.js'
import { range } from '../ledger/range-commands.js'
import { allocate, GENESIS, network, release, renew } from '../ledger/world.js'
import { t } from '../support/tap.js'
import { dataDirectoryAfter, STATE_FILE } from './check/damaged-state.js'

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

t.test('leases are found and counted in ranges of any size, whatever their order', async t => {
  const ips = ['10.2.0.1', '10.1.200.0', '10.1.0.7', '10.1.0.5', '10.1.255.255', '10.3.0.0']
  const directory = await dataDirectoryAfter(t, [
    GENESIS,
    network('10.0.0.0/8'),
    range(1, '10.0.0.1', '10.9.0.0'),
    serve(1, { rangeIds: [1] }),
    ...ips.map((ip, n) => lease(n + 1, ip)),
    allocate(1, { ip: '10.1.0.2' }),
    release(5),
  ])
  const db = openDatabase(join(directory, STATE_FILE), { mode: 'read', cacheBytes: 1 << 20 })
  t.teardown(() => db.close())
  const rows = new SqliteDhcpRows(db)
  const value = (ip: string) => BigInt(parseIpv4(ip))
  t.same(
    [rows.firstLease(1)?.first, rows.firstLease(2)],
    [value('10.1.0.5'), null],
    'a hold counts',
  )
  for (const [first, last, count] of [
    ['10.1.0.0', '10.1.0.255', 1],
    ['10.1.0.8', '10.2.255.255', 3],
    ['10.0.0.0', '10.3.0.0', 5],
  ] as const)
    t.equal(rows.leaseCountIn(1, { first: value(first), last: value(last) }), count, first)
})
