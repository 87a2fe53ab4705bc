// Measures whether distant non-voters slow down the voters. etcd 3.4 allows only one learner, so it gets none, and
// shows how much the load on the machine has changed between the phases.
import { assert } from '../../../src/lib/index.js'
import { runClusterCommand } from '../../support/cluster-command.js'
import type { Daemon } from '../../support/processes.js'
import { print } from '../statistics.js'
import type { Cluster } from './clusters.js'
import { measureLatency, warmUp } from './measurements.js'

const NON_VOTER_IDS = [4, 5, 6]

export async function measureNonVoters(clusters: readonly Cluster[], turns: number): Promise<void> {
  const [ours] = clusters
  assert(ours?.prepareNode !== undefined, 'the first cluster is ours')
  const measure = async (phase: string): Promise<void> => {
    print(` ${phase}`)
    for (const cluster of clusters) await warmUp(cluster)
    await measureLatency(clusters, { leaderId: 1, at: [1, 2], turns })
  }
  await measure('without non-voters')
  const branch = await ours.wan.openBranch({ roundTripMs: 150 })
  const nonVoters: Daemon[] = []
  try {
    for (const nodeId of NON_VOTER_IDS) {
      const { daemon, peerAddress } = await ours.prepareNode(nodeId, branch)
      nonVoters.push(daemon)
      daemon.start()
      await runClusterCommand(ours.url(1), ['add', String(nodeId), peerAddress, '--no-vote'])
      await daemon.ready()
    }
    await measure('with three non-voters')
    for (const daemon of nonVoters) daemon.signal('SIGSTOP')
    await measure('with three frozen non-voters')
  } finally {
    await Promise.all(nonVoters.map(daemon => daemon.end('SIGKILL')))
  }
}
