// Runs alone: its clients saturate three nodes, and a request that times out fails the test.
// Runs one workload after another on a three-node cluster. Each kills nodes while its requests are in flight, restarts
// them, and checks the result. IPAM_TEST_SEED chooses the victims and the timing of the kills.

import type { Test } from 'tap'
import { pynetboxSkipReason } from '../netbox/python.js'
import { isDeep, testSeed } from '../support/depth.js'
import { foundSeedsOf } from '../support/found-seeds.js'
import { t } from '../support/tap.js'
import { type ClusterOfThree, startCluster } from './cluster-of-three.js'
import { allocateUnderKills } from './kill-workloads/allocations.js'
import { convertUnderKills, withAdmin } from './kill-workloads/conversions.js'
import { importUnderKills } from './kill-workloads/import.js'
import { runPynetboxUnderKill } from './kill-workloads/netbox.js'
import { fillNetworksUnderKill } from './kill-workloads/network-choice.js'
import { transactUnderKills } from './kill-workloads/transactions.js'

/** A workload uses networks that no other one uses, and leaves all three nodes running. */
type Workload = {
  readonly name: string
  readonly skip?: string | false
  readonly needsFullDepth?: boolean
  run(t: Test, cluster: ClusterOfThree, seed: number): Promise<void>
}

const workloads: readonly Workload[] = [
  // This comes first, because it checks that its undo leaves the cluster empty.
  { name: 'an import applies each row once', run: importUnderKills },
  { name: 'a retried conversion allocates once', run: convertUnderKills },
  { name: 'transactions stay atomic', run: transactUnderKills },
  {
    name: 'pynetbox threads get distinct addresses',
    run: runPynetboxUnderKill,
    skip: pynetboxSkipReason,
    needsFullDepth: true,
  },
  {
    name: 'a network filter is refused only when all its networks are full',
    run: fillNetworksUnderKill,
    needsFullDepth: true,
  },
  // This comes last, so that its comparison of the nodes' states covers every workload.
  { name: 'allocations are durable and linearizable', run: allocateUnderKills },
]

// The duration depends on the number of kills, and the runner stops a file that hangs.
t.setTimeout(0)

for (const seed of [testSeed, ...foundSeedsOf('kill')])
  t.test(`nodes are killed under load (seed ${seed})`, async t => {
    const cluster = await startCluster(t, withAdmin)
    for (const { name, run, skip = false, needsFullDepth = false } of workloads) {
      if (needsFullDepth && !isDeep) continue
      await t.test(name, { skip }, t => run(t, cluster, seed))
      // A failed workload may have left a node down, which would fail the others too.
      if (!t.passing()) return
    }
  })
