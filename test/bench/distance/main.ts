// npm run bench -- distance [PART...]: three nodes on a simulated WAN, beside three of etcd, with default timings.
// The parts are latency, failover-lan, failover, catch-up, far, non-voters and snapshot, which runs only when named.
// Needs root, Python 3, iproute2 and /dev/net/tun. A request that fails is shown as taking Infinity.
// Environment (default): DISTANCE_REQUESTS (11), DISTANCE_FAILOVERS (3), DISTANCE_BREAK_SECONDS (95).
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { needsLab } from '../../dhcp/lab.js'
import { print } from '../statistics.js'
import { type Cluster, openEtcd, openIpam } from './clusters.js'
import {
  measureCatchUp,
  measureLatency,
  measureSilentLeader,
  measureSnapshot,
  warmUp,
} from './measurements.js'
import { measureNonVoters } from './non-voters.js'
import { type Layout, NODE_IDS } from './wan.js'

const REQUESTS = Number(process.env.DISTANCE_REQUESTS ?? 11)
const FAILOVERS = Number(process.env.DISTANCE_FAILOVERS ?? 3)
const BREAK_MS = 1000 * Number(process.env.DISTANCE_BREAK_SECONDS ?? 95)

const THREE_SITES: Layout = { near: { roundTripMs: 20 }, far: { roundTripMs: 150 } }
const THIN_BITS_PER_SECOND = 2_000_000

type Part = {
  readonly name: string
  readonly title: string
  readonly layout: Layout
  readonly skipsEtcd?: true
  readonly environment?: { readonly [name: string]: string }
  measure(clusters: readonly Cluster[]): Promise<void>
}

const PARTS: readonly Part[] = [
  {
    name: 'latency',
    title: 'nodes 1 and 2 are 20 ms apart, and node 3 is 150 ms from both',
    layout: THREE_SITES,
    async measure(clusters) {
      for (const cluster of clusters) {
        await cluster.moveLeaderTo(1)
        await warmUp(cluster)
      }
      await measureLatency(clusters, { leaderId: 1, at: NODE_IDS, turns: REQUESTS })
      await measureLatency(clusters, { leaderId: 3, at: [3, 1], turns: REQUESTS })
    },
  },
  {
    name: 'failover-lan',
    title: "the leader's packets are dropped; the links have no delay",
    layout: { near: {}, far: {} },
    measure: clusters => measureSilentLeader(clusters, FAILOVERS),
  },
  {
    name: 'failover',
    title: "the leader's packets are dropped; the nodes are 20, 150 and 150 ms apart",
    layout: THREE_SITES,
    measure: clusters => measureSilentLeader(clusters, FAILOVERS),
  },
  {
    name: 'catch-up',
    title: 'the quorum needs a follower that is 2 MB behind, on a link of 2 Mbit/s and 150 ms',
    layout: { ...THREE_SITES, far: { roundTripMs: 150, bitsPerSecond: THIN_BITS_PER_SECOND } },
    async measure(clusters) {
      for (const cluster of clusters) await measureCatchUp(cluster)
    },
  },
  {
    name: 'far',
    title: "all nodes are 600 ms apart; finally the leader's packets are dropped",
    layout: { near: { roundTripMs: 600 }, far: { roundTripMs: 600 } },
    skipsEtcd: true,
    async measure(clusters) {
      // Every turn takes seconds here, so there are fewer of them.
      await measureLatency(clusters, { leaderId: 1, at: [1, 2], turns: Math.ceil(REQUESTS / 4) })
      await measureSilentLeader(clusters, FAILOVERS)
    },
  },
  {
    name: 'non-voters',
    title: 'three voters without delay, and three non-voters 150 ms away; etcd has only its voters',
    layout: { near: {}, far: {} },
    // A request takes only milliseconds here, so the median needs more of them.
    measure: clusters => measureNonVoters(clusters, 5 * REQUESTS),
  },
  {
    name: 'snapshot',
    title: 'a snapshot is interrupted on a link of 2 Mbit/s and 600 ms',
    layout: { near: {}, far: { roundTripMs: 600, bitsPerSecond: THIN_BITS_PER_SECOND } },
    skipsEtcd: true,
    environment: { IPAM_RAFT_COMPACT_ENTRIES: '100', IPAM_RAFT_TAIL_ENTRIES: '50' },
    measure: ([ours]) => measureSnapshot(ours as Cluster, BREAK_MS),
  },
]

const named = process.argv.slice(2).map(partNamed)
const { skip } = needsLab('python3')
if (skip) refuse(`This benchmark cannot run here: ${skip}.`)
const chosen = named.length > 0 ? named : PARTS.filter(({ name }) => name !== 'snapshot')
for (const part of chosen) await run(part)

function partNamed(name: string): Part {
  const names = PARTS.map(part => part.name).join(', ')
  return (
    PARTS.find(part => part.name === name) ??
    refuse(`There is no part "${name}". There are: ${names}.`)
  )
}

function refuse(message: string): never {
  process.stderr.write(`${message}\n`)
  process.exit(2)
}

/** Every part gets new clusters. If it fails, its directory is kept for the nodes' logs. */
async function run(part: Part): Promise<void> {
  print(`${part.name}: ${part.title}`)
  const directory = mkdtempSync(join(tmpdir(), 'ipam-distance-'))
  const clusters = [await openIpam(join(directory, 'ipam'), part.layout, part.environment)]
  try {
    if (!part.skipsEtcd) {
      const etcd = await openEtcd(join(directory, 'etcd'), part.layout)
      if (etcd === null) print('  etcd is not installed: there is nothing to compare with')
      else clusters.push(etcd)
    }
    await part.measure(clusters)
  } finally {
    for (const cluster of clusters) {
      await Promise.all(NODE_IDS.map(nodeId => cluster.kill(nodeId)))
      await cluster.wan.close()
    }
  }
  rmSync(directory, { recursive: true, force: true })
}
