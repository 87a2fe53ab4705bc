// `ipam check` on ranges, on what lies outside every network, and on the other states of command version 10.

import type { Command } from '../../../src/ledger/index.js'
import { checkState } from '../../../src/store/index.js'
import { allocate, GENESIS, network, number, numberPool, pool } from '../../ledger/world.js'
import { t } from '../../support/tap.js'
import { assertDamageFound, type Damage, dataDirectoryAfter } from './damaged-state.js'

const anywhere = { vrf: 'default', outside: true }
const target = (id: number) => ({ id, ifRevision: null })

function range(first: string, last: string): Command {
  return { type: 'range.create', networkId: null, ...anywhere, first, last, details: {} }
}

/**
 * Networks: 1 is 10.0.0.0/24, 2 is 10.0.0.128/25, 3 is the pool, 4 is hidden.
 * Ranges: 1 and 2 are in network 1, 4 is outside, 7 is an opened run. Allocation 3 is outside.
 */
const commands: readonly Command[] = [
  GENESIS,
  network('10.0.0.0/24'),
  network('10.0.0.128/25'),
  pool('links', '10.0.1.0/24'),
  range('10.0.0.10', '10.0.0.19'),
  range('10.0.0.20', '10.0.0.29'),
  allocate(0, { ...anywhere, address: '10.0.2.0' }),
  range('10.0.2.0', '10.0.2.9'),
  { type: 'subnet.update', ...target(1), set: { allUsable: true, gateway: '10.0.0.1' } },
  allocate(1, { ip: '10.0.0.0' }),
  allocate(1, { ip: '10.0.0.1' }),
  allocate(1, { first: '10.0.0.40', last: '10.0.0.49' }),
  { type: 'range.open', ...target(7) },
  allocate(0, { rangeId: 7 }),
  {
    type: 'reservation.place',
    uid: 'r-1',
    vrf: 'default',
    cidr: '10.0.2.4/30',
    reason: null,
    ttlMs: null,
    details: { hostname: 'printer', tags: ['red'], customFields: { floor: 2 } },
  },
  numberPool('vlans', { kind: 'vlan', format: null, administrator: null, rangeStart: 1 }),
  number('vlans'),
  { type: 'subnet.update', ...target(2), set: { vlanClaimId: 1 } },
  { type: 'number.update', pool: 'vlans', value: '1', ifRevision: null, set: { value: '5' } },
]

/** Of 10.0.x.y, as SQL. */
const blob = (x: number, y: number) =>
  `x'${Buffer.from([10, 0, x, y]).toString('hex').padStart(32, '0')}'`
const setRange = (id: number, set: string) => `UPDATE ranges SET ${set} WHERE id = ${id}`
const moveClaim = (to: string) => `UPDATE claims SET first = ${to}, last = ${to} WHERE id = 3`

const damages: readonly (readonly [sql: string, area: Damage['area'], message: RegExp])[] = [
  [setRange(1, `last = ${blob(0, 20)}`), 'overlap', /Range 2 overlaps another range/],
  [setRange(7, `last = ${blob(0, 128)}`), 'placement', /Range 7 .* network 10.0.0.128\/25/],
  [setRange(7, `first = ${blob(0, 130)}, last = ${blob(0, 131)}`), 'placement', /128\/25/],
  [setRange(7, `last = ${blob(1, 0)}`), 'placement', /outside its network 10.0.0.0\/24/],
  [setRange(7, `last = ${blob(0, 39)}`), 'placement', /ends before it begins/],
  [setRange(7, 'vrf_id = 2'), 'placement', /outside its network/],
  [setRange(7, 'network_id = 9'), 'placement', /Range 7 .* lies in no network/],
  [setRange(7, `network_id = 3, first = ${blob(1, 1)}, last = ${blob(1, 2)}`), 'placement', /pool/],
  [setRange(4, `first = ${blob(1, 255)}`), 'placement', /Range 4 .* network 10.0.1.0\/24/],
  [setRange(4, 'id = 3'), 'counters', /Range 3 has the id of an allocation/],
  [setRange(4, 'id = 99'), 'counters', /The highest allocation has id 99/],
  [setRange(1, "name = 'other'"), 'history', /range 1 has name "other"/],
  [setRange(1, "tags = '['"), 'columns', /Range 1 has addresses or details/],
  [moveClaim(blob(0, 99)), 'placement', /Allocation 3 .* network 10.0.0.0\/24/],
  [moveClaim(blob(2, 5)), 'overlap', /Reservation 1 .* is taken by allocation 3/],
  ['DELETE FROM outside_networks', 'placement', /Allocation 3 .* lies in no network/],
  ['UPDATE outside_networks SET vrf_id = 2', 'columns', /Hidden network 4/],
  ['UPDATE outside_networks SET id = 9', 'counters', /The highest network has id 9/],
  ['INSERT INTO outside_networks VALUES (5, 1, 4, 0, 1)', 'columns', /Hidden network 5/],
  ['UPDATE networks SET all_usable = 0', 'placement', /Allocation 5 .* is not usable/],
  ["UPDATE reservations SET details = '[]'", 'columns', /Reservation 1 has details/],
  ["UPDATE reservations SET details = '['", 'columns', /Reservation 1 has details/],
  ["UPDATE reservations SET details = json_set(details, '$[4]', 1)", 'columns', /details/],
]

t.test('a sound state passes, and each kind of damage is found', async t => {
  const directory = await dataDirectoryAfter(t, commands)
  const report = checkState(directory)
  t.strictSame(report.findings, [])
  t.match(report.verified, { networks: 3, liveClaims: 4, allocations: 5, reservations: 1 })
  for (const [sql, area, message] of damages)
    assertDamageFound(t, directory, { sql, area, message })
})
