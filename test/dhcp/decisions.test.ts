// The decisions that a node keeps, and who may see them.
import t from 'tap'
import { Decisions } from '../../src/dhcp/decisions.js'
import type { DhcpDecision } from '../../src/service/index.js'
import { startScoped } from '../http/scoped.js'

const decision = (timeMs: number, networkId: number | null): DhcpDecision => ({
  ...{ timeMs, networkId, mac: `02:00:00:00:00:0${timeMs % 2}`, relay: null, ip: null },
  ...{ message: 'discover', answer: null, reason: 'range-full', sentence: 'It is full.' },
})

t.test('the last 10,000 are kept, and selected newest first', async t => {
  const decisions = new Decisions()
  for (let n = 1; n <= 10_005; n++) decisions.add(decision(n, n % 3 || null))
  const times = (mac: string | null, networkIds: number[] | null, limit: number) =>
    decisions.select({ mac, networkIds, limit }).map(({ timeMs }) => timeMs)
  const all = times(null, null, 20_000)
  t.strictSame([all.length, all[0], all.at(-1)], [10_000, 10_005, 6])
  t.strictSame(times('02:00:00:00:00:00', [1], 2), [10_000, 9994])
})

t.test('a member sees those of her networks, however many others are newer', async t => {
  const { office, admin, anna } = await startScoped(t)
  for (const [timeMs, id] of [3, 4, null].entries())
    office.harness.dhcpDecisions.add(decision(timeMs, id))
  const all = (await admin('GET dhcp/decisions')).json
  t.has(all, { decisions: [{ cidr: null }, { network_id: 'net-4' }, { cidr: '10.1.2.0/24' }] })
  t.strictSame(all.unreachable_nodes, [2])
  for (const query of ['', '?limit=1'])
    t.strictSame((await anna(`GET dhcp/decisions${query}`)).json.decisions, [all.decisions[2]])
  t.equal((await anna('GET dhcp/decisions?network_id=net-4')).status, 404)
})
