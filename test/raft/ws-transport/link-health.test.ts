// Tests what a transport reports about its links: their state in each direction, and the round trip.
import { systemClock } from '../../../src/raft/index.js'
import { LinkMonitor } from '../../../src/raft/ws-transport/link-monitor.js'
import { t } from '../../support/tap.js'
import { isConnected, startNode, until } from './link-support.js'

const open = { outgoing: true, incoming: true }
const closed = { outgoing: false, incoming: false }

t.test('a silent link becomes unknown, then down; a restarted peer gets time again', async t => {
  const monitor = new LinkMonitor()
  t.has(monitor.health(2, closed), { outgoing: 'unknown', incoming: 'unknown' })
  for (const outgoing of ['up', 'unknown', 'down']) {
    monitor.onHeard('incoming')
    monitor.onPingInterval()
    t.has(monitor.health(2, open), { outgoing, incoming: 'up' })
  }
  monitor.onPeerStarted()
  t.has(monitor.health(2, closed), { outgoing: 'unknown' })
})

t.test('the round trip ignores one late pong, but follows a lasting change', async t => {
  const monitor = new LinkMonitor()
  const reported = [20, 600, 600, 600].map(sampleMs => {
    monitor.onRoundTrip(sampleMs)
    return monitor.health(2, open).roundTripMs
  })
  t.same(reported, [20, 20, 20, 600])
})

t.test('a peer that accepts connections but opens none is a one-way link', async t => {
  const limits = { pingMs: 30 }
  const one = await startNode(t, { nodeId: 1, limits })
  const two = await startNode(t, { nodeId: 2, limits })
  const link = () => one.transport.linkHealth[0]
  one.dialPeers(two)
  await until(() => link()?.incoming === 'down' && link()?.roundTripMs !== null)
  t.match(link(), { nodeId: 2, outgoing: 'up', roundTripMs: Number })
  two.dialPeers(one)
  await until(() => link()?.incoming === 'up')
})

t.test('a dial that makes progress may take longer than one handshake timeout', async t => {
  const timers = new Map<() => void, number>()
  let nowMs = 0
  const advance = (elapsedMs: number): null => {
    nowMs += elapsedMs
    for (const [fire, dueMs] of [...timers]) if (dueMs <= nowMs && timers.delete(fire)) fire()
    return null
  }
  const after = (delayMs: number, fire: () => void) => {
    timers.set(fire, nowMs + delayMs)
    return () => void timers.delete(fire)
  }
  const one = await startNode(t, { nodeId: 1, clock: { ...systemClock, after } })
  // At 600 ms: three round trips until the challenge, then one more and the check for a copy.
  const two = await startNode(t, { nodeId: 2, judge: () => advance(3_600) })
  one.dialPeers(two)
  advance(1_800)
  await until(() => isConnected(one, 2))
  t.ok(nowMs >= 5_400)
  t.equal(two.transport.counters.connectionsAccepted, 1, 'at the first attempt')
})
