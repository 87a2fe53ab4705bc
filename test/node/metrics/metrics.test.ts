// Node metrics: per-peer series appear and disappear with the peer, and every metric in the manual exists.

import { readFileSync } from 'node:fs'
import type { Registry } from '@prometheus-io/client'
import { DhcpServer } from '../../../src/dhcp/index.js'
import { Probes } from '../../../src/dhcp/probing/probes.js'
import { DnsServer } from '../../../src/dns/index.js'
import { PUSH_GAUGES, ZONE_GAUGE } from '../../../src/dns-push/metrics-file.js'
import { registerMemoryMetrics } from '../../../src/http/memory/memory-metrics.js'
import { HttpMetrics } from '../../../src/http/metrics.js'
import { comparisonMetrics } from '../../../src/node/health/divergence-monitor.js'
import {
  addNodeGauges,
  addServingGauge,
  addWebhookGauge,
  mailMetrics,
  raftMetrics,
  ruleFailureCounter,
  webhookMetrics,
} from '../../../src/node/metrics/node-metrics.js'
import {
  addLinkHealthMetrics,
  addNonVoterGauges,
  addOtherClusterGauge,
  addPeerMetrics,
  addToleranceGauge,
  type PeerMetricsParts,
} from '../../../src/node/metrics/peer-metrics.js'
import { addScopeGauges } from '../../../src/node/metrics/scope-metrics.js'
import { addCertificateGauge } from '../../../src/node/tls/certificate-warnings.js'
import { createRegistry } from '../../../src/observe/index.js'
import { type PeerLinkTraffic, type RaftStatus, systemClock } from '../../../src/raft/index.js'
import { MemoryBudget } from '../../../src/service/memory-budget.js'
import { silentLog } from '../../store/support.js'
import { allocate, GatewayCluster } from '../../support/gateway-cluster.js'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'

type PeerProgress = RaftStatus['progress'][number]

const progressOf = (nodeId: number, overrides: Partial<PeerProgress> = {}): PeerProgress => ({
  nodeId,
  state: 'replicate',
  match: 90,
  waitMs: 0,
  writeMs: 0,
  isDiskStuck: false,
  cannotServe: false,
  isStalled: false,
  next: 101,
  learner: false,
  active: true,
  inflightMessages: 0,
  inflightBytes: 0,
  ...overrides,
})
const trafficOf = (nodeId: number, heardMs: number | null): PeerLinkTraffic => ({
  nodeId,
  framesSent: 7,
  bytesSent: 700,
  framesReceived: 5,
  bytesReceived: 500,
  heardMs,
  connected: heardMs !== null,
})

/** `name{labels}` → value, of one scrape. */
async function scrape(registry: ReturnType<typeof createRegistry>): Promise<Map<string, number>> {
  const lines = (await registry.metrics()).split('\n').filter(line => /^[a-z]/.test(line))
  return new Map(lines.map(line => [line.replace(/ \S+$/, ''), Number(line.split(' ').at(-1))]))
}

t.test('a leader has series for each peer; those of a removed peer disappear', async t => {
  let progress: readonly PeerProgress[] = [
    progressOf(1, { match: 100 }),
    progressOf(2, { inflightMessages: 3, inflightBytes: 4_096, waitMs: 2_500, isStalled: true }),
    progressOf(3, { state: 'snapshot', active: false, match: 0, isStalled: true }),
  ]
  let traffic = [trafficOf(2, 8_000), trafficOf(3, null)]
  let sending = [{ nodeId: 3, bytes: 10, bytesTotal: 40 }]
  const raft = {
    status: () => ({ nodeId: 1, lastIndex: 100, progress }) as RaftStatus,
    snapshotsUnderWay: () => ({ sending, receiving: null }),
  }
  const registry = createRegistry()
  addPeerMetrics(registry, { raft, traffic: () => traffic, clock: { monotonicMs: () => 10_000 } })
  const asLeader = Object.fromEntries(await scrape(registry))
  t.match(asLeader, {
    'raft_peer_match_index{peer="2"}': 90,
    'raft_peer_lag_entries{peer="2"}': 10,
    'raft_peer_lag_entries{peer="3"}': 100,
    'raft_peer_state{peer="2",state="replicate"}': 1,
    'raft_peer_state{peer="3",state="replicate"}': 0,
    'raft_peer_state{peer="3",state="snapshot"}': 1,
    'raft_peer_active{peer="3"}': 0,
    'raft_peer_log_wait_seconds{peer="2"}': 2.5,
    'raft_peer_can_store{peer="2"}': 1,
    'raft_peer_can_store{peer="3"}': 0,
    'raft_peer_stalled{peer="2"}': 1,
    'raft_peer_stalled{peer="3"}': 0,
    'raft_peer_inflight_messages{peer="2"}': 3,
    'raft_peer_inflight_bytes{peer="2"}': 4_096,
    'peer_frames_sent_total{peer="2"}': 7,
    'peer_bytes_received_total{peer="3"}': 500,
    'peer_last_contact_seconds{peer="2"}': 2,
    'peer_connected{peer="3"}': 0,
    'raft_snapshot_sending_bytes{peer="3"}': 10,
    'raft_snapshot_sending_size_bytes{peer="3"}': 40,
    raft_snapshot_receiving_bytes: 0,
  })
  t.notOk('raft_peer_match_index{peer="1"}' in asLeader, 'a node is not its own peer')
  t.notOk('peer_last_contact_seconds{peer="3"}' in asLeader, 'no contact with that peer yet')

  progress = progress.slice(0, 2)
  traffic = traffic.slice(0, 1)
  sending = []
  const afterRemoval = [...(await scrape(registry)).keys()]
  t.same(
    afterRemoval.filter(name => name.includes('peer="3"')),
    [],
  )
  t.ok(afterRemoval.includes('peer_frames_sent_total{peer="2"}'))
  progress = []
  const asFollower = [...(await scrape(registry)).keys()]
  t.same(
    asFollower.filter(name => name.startsWith('raft_peer_')),
    [],
    'only a leader has these series',
  )
})

t.test('links and the failure tolerance have series only while they are known', async t => {
  const registry = createRegistry()
  let tolerated: number | null = 0
  addToleranceGauge(registry, () => tolerated)
  addLinkHealthMetrics(registry, () => [
    { nodeId: 2, outgoing: 'up', incoming: 'down', roundTripMs: 150 },
    { nodeId: 3, outgoing: 'unknown', incoming: 'unknown', roundTripMs: null },
  ])
  const series = async (prefix: string) =>
    [...(await scrape(registry))].filter(([name]) => name.startsWith(prefix))
  t.same(await series('peer_'), [
    ['peer_link_up{peer="2",direction="outgoing"}', 1],
    ['peer_link_up{peer="2",direction="incoming"}', 0],
    ['peer_round_trip_seconds{peer="2"}', 0.15],
  ])
  t.same(await series('ipam_failures'), [['ipam_failures_tolerated{role="leader"}', 0]])
  tolerated = null
  t.same(await series('ipam_failures'), [])
})

t.test('the Raft driver reports snapshot progress on both sender and receiver', async t => {
  const options = { snapshots: true, driver: { compactEntries: 20, tailEntries: 10 } }
  const cluster = new GatewayCluster({ ...options, network: { delayMaxMs: 20 } })
  const { networkId } = await cluster.begin('10.0.0.0/16')
  const leader = await cluster.leader()
  const [lagging] = cluster.followersOf(leader)
  if (lagging === undefined) throw new Error('three nodes have a follower')
  await lagging.crash()
  while (leader.driver.status().firstIndex < 30)
    await cluster.runUntilSettled(leader.submit(allocate(networkId, 'host')))
  await lagging.start()
  await cluster.clock.runUntil(() => leader.driver.snapshotsUnderWay().sending.length > 0)
  t.match(leader.driver.snapshotsUnderWay().sending, [{ nodeId: lagging.nodeId }])
  await cluster.clock.runUntil(() => lagging.driver.snapshotsUnderWay().receiving !== null)
  const { bytesTotal } = lagging.driver.snapshotsUnderWay().receiving ?? { bytesTotal: 0 }
  t.ok(bytesTotal > 10_000, `the size is known: ${bytesTotal}`)
  await cluster.clock.runUntil(() => leader.driver.snapshotsUnderWay().sending.length === 0)
  await cluster.clock.runUntil(() => lagging.driver.snapshotsUnderWay().receiving === null)
  await cluster.waitUntilCaughtUp()
})

t.test('every metric in the manual exists, and every metric has a help text', async t => {
  const registry = createRegistry()
  const { store } = await openGateway(t)
  raftMetrics(registry)
  const raft = {} as Parameters<typeof addNodeGauges>[1]['raft'] & PeerMetricsParts['raft']
  addServingGauge(registry, () => true)
  addNodeGauges(registry, { raft, store, pendingCount: () => 0 })
  addScopeGauges(registry, store, {} as Parameters<typeof addScopeGauges>[2])
  addPeerMetrics(registry, { raft, traffic: () => [], clock: { monotonicMs: () => 0 } })
  addLinkHealthMetrics(registry, () => [])
  addToleranceGauge(registry, () => null)
  addNonVoterGauges(registry, 1, () => ({ memberIds: [], nonVoterIds: [] }))
  new HttpMetrics(registry)
  registerMemoryMetrics(registry, new MemoryBudget(1 << 20, 0, systemClock))
  comparisonMetrics(registry, () => 0)
  addOtherClusterGauge(registry, () => [])
  addCertificateGauge(registry, () => [])
  ruleFailureCounter(registry)
  mailMetrics(registry)
  webhookMetrics(registry)
  addWebhookGauge(registry, () => 0)
  new DhcpServer({ interfaces: [], relays: [] }, { log: silentLog, registry })
  new Probes({ registry: registry as Registry } as ConstructorParameters<typeof Probes>[0])
  new DnsServer(
    { listen: [], allow: [], staleForMs: 0, updatesPerMinute: 1, isOpen: true },
    { log: silentLog, registry },
  )
  const metrics = [...registry.getMetricsAsArray(), ...registry.slicedGauges]
  const names = [
    ...metrics.map(({ name }) => name),
    ...PUSH_GAUGES.map(([, name]) => name),
    ZONE_GAUGE,
  ]
  for (const { name, help } of metrics) t.match(help, /\w+ \w+/, name)
  const pages = ['docs/operate/monitoring.md', 'docs/reference/metrics.md']
  const lines = pages.flatMap(page => readFileSync(page, 'utf8').split('\n'))
  const rows = lines.filter(line => line.startsWith('| `'))
  const documented = rows.flatMap(row => [...(row.split(' | ')[0] ?? '').matchAll(/`(\w+)`/g)])
  t.ok(documented.length > 10)
  for (const [, name = ''] of documented) t.ok(names.includes(name), name)
})
