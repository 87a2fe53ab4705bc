// The decisions that a node keeps, and who may see them.
import type { Test } from 'tap'
import type { Api } from '../../../src/client/index.js'
import { Decisions } from '../../../src/dhcp/diagnostics/decision-log.js'
import type { DhcpDecision } from '../../../src/service/index.js'
import { startScoped } from '../../http/access/scoped.js'
import { startPlan } from '../../http/networks/plan.js'
import { t } from '../../support/tap.js'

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

const MAC = '02:00:00:00:00:07'
type Heard = readonly [nodeId: number, timeMs: number, facts: Partial<DhcpDecision>]
const offer = { answer: 'offer', reason: 'free' } as const
const ack = { message: 'request', answer: 'ack', reason: 'free' } as const
const forOther = { message: 'request', reason: 'other-server' } as const

/** Node 3 is of 1.2: it keeps no new field, and knows no new filter. @returns what a query gives, as lines */
async function startThree(t: Test, heard: readonly Heard[]) {
  const { harness, json } = await startPlan(t)
  const nodes = [harness.dhcpDecisions, new Decisions(), new Decisions()] as const
  harness.dhcpPeers.set(2, nodes[1]).set(3, {
    select: ({ mac, networkIds, limit }) => nodes[2].select({ mac, networkIds, limit }),
  })
  for (const [nodeId, timeMs, facts] of heard) {
    const whole = { ...decision(timeMs, 1), mac: MAC, ...facts }
    const { hostname: _name, packetId: _id, ...old } = whole
    nodes[nodeId - 1]?.add(nodeId === 3 ? old : whole)
  }
  return async (query: string, fields: (keyof Api.DhcpDecision)[] = ['reason', 'node_ids']) => {
    const { decisions } = (await json(`GET /dhcp/decisions?${query}`)) as Api.DhcpDecisions
    return decisions.map(row => fields.map(field => String(row[field])).join(' '))
  }
}

const everywhere = (timeMs: number, facts: Partial<DhcpDecision>): Heard[] =>
  [1, 2, 3].map(nodeId => [nodeId, timeMs + nodeId, facts])
const leased = (timeMs: number, facts: Partial<DhcpDecision>): Heard[] => [
  ...everywhere(timeMs, { ...offer, ...facts }),
  [1, timeMs + 10, { ...forOther, ...facts }],
  [2, timeMs + 11, { ...forOther, ...facts }],
  [3, timeMs + 20, { ...ack, ...facts }],
]

t.test('a lease is two packets, and its name finds the rows of an older node too', async t => {
  const rows = await startThree(t, [
    ...leased(0, { hostname: 'laptop-1' }),
    ...leased(100, { hostname: 'laptop-10', mac: '02:00:00:00:00:08' }),
    [1, 200, { message: 'release', reason: 'released' }],
  ])
  t.equal((await rows('')).length, 13, 'by default, a row for each node')
  const fields = ['message', 'answer', 'node_id', 'node_ids', 'hostname'] as const
  t.strictSame(await rows('per=packet&hostname=Laptop-1.lab.example', [...fields]), [
    'release null 1 1 null',
    'request ack 3 1,2,3 laptop-1',
    'discover offer 1 1,2,3 laptop-1',
  ])
  t.equal((await rows('per=packet&limit=4')).length, 4)
  t.strictSame(await rows('hostname=laptop'), [])
  t.strictSame(await rows('failures=true'), [])
})

t.test('a packet that is sent again has a row of its own', async t => {
  const rows = await startThree(t, [
    ...everywhere(0, { packetId: 1 }),
    ...everywhere(3000, { packetId: 1 }),
    [1, 4000, { packetId: 2 }],
    [2, 4001, { packetId: 3 }],
  ])
  t.strictSame(await rows('per=packet', ['node_ids']), ['2', '1', '1,2,3', '1,2,3'])
})

t.test('a failure is a NAK, or a wanted answer that no node gave', async t => {
  const on = (wire: string, networkId: number | null) => ({
    networkId,
    wire,
  })
  const wrongWire = { ...ack, ...on('e1', 2), answer: 'nak', reason: 'wrong-network' } as const
  const twoWires = [{ ...on('e0', 1) }, { ...offer, ...on('e1', 2) }]
  const table: [string, Partial<DhcpDecision>[], string | null][] = [
    ['full', [{ reason: 'no-majority' }, {}], 'range-full'],
    ['another node offered', [{ reason: 'unknown-relay' }, offer], null],
    ['refused', [ack, { ...ack, answer: 'nak', reason: 'in-use' }], 'in-use'],
    ['the chosen node was silent', [forOther, { ...forOther, reason: 'busy' }], 'busy'],
    ['another server was chosen', [forOther, forOther], null],
    ['released', [{ message: 'release', reason: 'released' }], null],
    ['right on one wire', [{ ...ack, ...on('e0', 1) }, wrongWire], null],
    ['an offer that may have gone to the wrong wire', twoWires, 'range-full'],
    ['an offer that arrived', [...twoWires, ack], null],
  ]
  const macOf = (n: number) => `02:00:00:00:01:0${n}`
  const rows = await startThree(
    t,
    table.flatMap(([, facts], n) =>
      facts.map((one, m): Heard => [m + 1, 10 * n + m, { ...one, mac: macOf(n) }]),
    ),
  )
  const failures = await rows('per=packet&failures=true', ['mac', 'reason'])
  for (const [n, [what, , reason]] of table.entries())
    t.strictSame(
      failures.filter(row => row.startsWith(macOf(n))),
      reason === null ? [] : [`${macOf(n)} ${reason}`],
      what,
    )
})

t.test('a REQUEST that is repeated while its ACK is being recorded is no failure', async t => {
  const busy = { message: 'request', reason: 'busy', ip: '10.0.0.5' } as const
  const granted = { ...ack, ip: busy.ip }
  const table: [string, Heard, string[]][] = [
    ['the ACK follows', [1, 1200, granted], []],
    ['the ACK came before', [1, 900, granted], ['busy']],
    ['the ACK is of a later attempt', [1, 60_000, granted], ['busy']],
    ['another address', [1, 1200, { ...granted, ip: '10.0.0.6' }], ['busy']],
    ['another client', [1, 1200, { ...granted, mac: '02:00:00:00:00:08' }], ['busy']],
  ]
  for (const [what, other, failures] of table) {
    const rows = await startThree(t, [[1, 1000, busy], other])
    t.strictSame(await rows('per=packet&failures=true', ['reason']), failures, what)
    t.equal((await rows('per=packet')).length, 2, 'both packets are listed')
  }
})

t.test('an old failure is found behind many packets that only one node refused', async t => {
  const answered = Array.from({ length: 600 }, (_, n): Heard[] => [
    [1, 1000 * (n + 20), { reason: 'unknown-relay' }],
    [3, 1000 * (n + 20), offer],
  ])
  const rows = await startThree(t, [[3, 0, { mac: '02:00:00:00:00:08' }], ...answered.flat()])
  t.strictSame(await rows('per=packet&failures=true&limit=1'), ['range-full 3'])
})

t.test('a member learns nothing of a client elsewhere, by any filter', async t => {
  const { office, admin, anna } = await startScoped(t)
  const queries = [`mac=${MAC}`, 'hostname=secret', 'failures=true', 'per=packet']
  const answers = () =>
    Promise.all(queries.map(async query => (await anna(`GET dhcp/decisions?${query}`)).json))
  office.harness.dhcpDecisions.add({ ...decision(1, 3), mac: MAC })
  const before = await answers()
  for (const networkId of [4, null])
    office.harness.dhcpDecisions.add({
      ...{ ...decision(2, networkId), ...offer },
      ...{ mac: MAC, hostname: 'secret', relay: '10.9.0.1' },
    })
  t.strictSame(await answers(), before)
  t.has(before[1], { only_own_networks: true })
  t.has((await admin('GET dhcp/decisions')).json, { only_own_networks: false })
})
