// Tests how a node collects machine facts (name, disk usage) from its peers. Peers that do not answer are left out.
import { setImmediate } from 'node:timers/promises'
import { packr } from '../../src/gateway/frame-fields.js'
import type { MachineFacts } from '../../src/gateway/index.js'
import { MemberFactsExchange } from '../../src/gateway/member-facts.js'
import { SimClock } from '../support/sim-clock.js'
import { t } from '../support/tap.js'

/** Three connected nodes, of which node 3 receives nothing. */
function nodes(machine: (nodeId: number) => Promise<MachineFacts>) {
  const clock = new SimClock()
  const all = new Map<number, MemberFactsExchange>()
  for (const nodeId of [1, 2, 3]) {
    const sendApplication = (to: number, frame: Uint8Array) => {
      if (to !== 3) all.get(to)?.onFrame(nodeId, frame)
    }
    const dependencies = {
      raft: { sendApplication },
      clock: clock.node(),
      machine: () => machine(nodeId),
    }
    // `sessionStart` numbers the runs of a node's process. A response must carry the same number as its request.
    all.set(nodeId, new MemberFactsExchange({ nodeId, sessionStart: 4 }, dependencies))
  }
  return { clock, first: all.get(1) as MemberFactsExchange }
}

const disk = { diskUsedBytes: 5, diskTotalBytes: 9 }

t.test('the result has the nodes that answer in time', async t => {
  const { clock, first } = nodes(async nodeId => ({ name: `rack-${nodeId}`, ...disk }))
  const facts = first.ask([1, 2, 3], 500)
  await setImmediate()
  await clock.run(600)
  t.strictSame(
    [...(await facts)].sort(([a], [b]) => a - b),
    [1, 2].map(nodeId => [nodeId, { name: `rack-${nodeId}`, ...disk, clockAheadMs: 0 }]),
  )
  t.equal(
    (await first.ask([2], 500)).size,
    1,
    'resolves without the timeout once all have answered',
  )
})

t.test('unavailable facts are null, and unrelated frames are ignored', async t => {
  const { first } = nodes(() => Promise.reject(new Error('no such disk')))
  const facts = await first.ask([1, 2], 500)
  t.match(facts.get(2), { name: null, diskUsedBytes: null, diskTotalBytes: null })
  // A frame is [type, sessionStart, request id, body]. A response (type 6) to an unknown request is consumed and
  // ignored.
  t.equal(first.onFrame(2, packr.pack([6, 4, 99, [1, 'late', 1, 1]])), true)
  t.equal(first.onFrame(2, packr.pack([4, 4, 1, []])), false, 'a frame of another type')
  t.equal(first.onFrame(2, new Uint8Array([1, 2])), false, 'not a frame')
})

t.test('the ends of certificates, and DNS addresses that wait, reach the asker', async t => {
  const more = {
    certificateEnds: [{ kind: 'ca', file: 'ca.pem', endMs: 1_800_000_000_000, isForPeers: true }],
    dnsWaiting: [['10.0.0.9:53', 'EADDRNOTAVAIL']],
  } as const
  const { first } = nodes(async () => ({ name: 'rack', ...disk, ...more }))
  t.has((await first.ask([2], 500)).get(2), more)
})

t.test('disk speed, priority, readiness and links reach the asker', async t => {
  const more = {
    diskSlow: false,
    fsyncMs: 0.4,
    priority: -1,
    canServe: false,
    comparisonFailures: 3,
    isHistoryDamaged: true as const,
    links: [{ nodeId: 3, outgoing: 'down', incoming: 'up', roundTripMs: null }],
  } as const
  const { first } = nodes(async () => ({ name: 'rack', ...disk, ...more }))
  t.hasStrict((await first.ask([2], 500)).get(2), more)
})

t.test('the facts that release 1.4.0 does not send are absent', async t => {
  const { first } = nodes(async () => ({ name: 'rack', ...disk }))
  const facts = first.ask([3], 500)
  first.onFrame(3, packr.pack([6, 4, 1, [1, 'old', 5, 9, ...Array(12).fill(null)]]))
  const names = Object.keys((await facts).get(3) ?? {})
  t.strictSame(names, ['name', 'diskUsedBytes', 'diskTotalBytes', 'clockAheadMs'])
})
