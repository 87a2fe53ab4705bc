// Captures the traffic between nodes that are configured like deploy/docker/compose.yaml, without certificates, while
// the cluster is created, upgraded, rolled back and given a new secret.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { COMMAND_VERSION } from '../../src/ledger/index.js'
import { PREVIOUS_RELEASE } from '../../src/lib/index.js'
import { HAS_UNRELEASED_VERSION } from '../support/releases.js'
import { t } from '../support/tap.js'
import { until } from '../system/until.js'
import { ComposeNodes, FIRST_SECRET, type NodeSetup, type Variables } from './compose-nodes.js'
import { cannotRunProcedures } from './container-procedures.js'

const skip = cannotRunProcedures('tcpdump')
const timeout = 900_000
t.setTimeout(timeout)

const NODE_IDS = [1, 2, 3]
const OLD: NodeSetup = { image: 'old' }
const NEW: NodeSetup = { image: 'new' }
const HELD: NodeSetup = { image: 'new', variables: { IPAM_UPGRADE_HOLD: 'true' } }
const JOIN: Variables = { IPAM_JOIN: 'true' }

const STATUS_PATH = '/api/v1/cluster/status'
const HOST_NAME = 'payroll-db'
/** Besides the hosts: password hashes, the nodes' own names, and the start of an unencrypted connection. */
const ANYTHING_READABLE = /payroll-db|argon2|node\d:5001|websocket/i

let hostCount = 0

/** Allocates through each node, so that followers forward writes too, and reads each write on the next node. */
async function allocateEverywhere(nodes: ComposeNodes, nodeIds = NODE_IDS): Promise<void> {
  for (const [index, nodeId] of nodeIds.entries()) {
    const body = { network_id: 'net-1', hostname: `${HOST_NAME}-${++hostCount}` }
    const { id } = JSON.parse(await nodes.request(nodeId, '/api/v1/allocations', body))
    await nodes.request(nodeIds[(index + 1) % nodeIds.length] ?? 0, `/api/v1/allocations/${id}`)
  }
}

async function createCluster(nodes: ComposeNodes, setup: NodeSetup): Promise<void> {
  await nodes.createCluster(setup)
  await nodes.request(1, '/api/v1/networks', { cidr: '10.0.0.0/22' })
}

/** Restarts one node at a time, and checks after each that all of them take writes. */
async function restartEach(
  nodes: ComposeNodes,
  setup: NodeSetup,
  whileStopped: (nodeId: number) => Promise<unknown> = async () => {},
): Promise<void> {
  for (const nodeId of NODE_IDS) {
    await nodes.stop(nodeId)
    await whileStopped(nodeId)
    await nodes.startUntilReady(nodeId, setup)
    await allocateEverywhere(nodes)
  }
}

/** @returns the output of `ipam cluster status`, once it matches */
function waitForStatus(nodes: ComposeNodes, expected: RegExp): Promise<string> {
  return until(`the status matches ${expected}`, async () => {
    const status = String(await nodes.run(1, NEW, 'cluster status'))
    if (!expected.test(status)) throw new Error(status)
    return status
  })
}

async function assertUnreadable(t: Test, nodes: ComposeNodes, when: string): Promise<void> {
  const packets = await nodes.lab.capture(() => allocateEverywhere(nodes))
  t.ok(packets.length > 1_000, `packets were captured ${when}`)
  t.equal(ANYTHING_READABLE.exec(packets)?.[0], undefined, `nothing is readable ${when}`)
}

t.test('a new cluster, a snapshot and a rotation reveal nothing', { skip, timeout }, async t => {
  const nodes = await ComposeNodes.open(t)
  const compacting = { IPAM_RAFT_COMPACT_ENTRIES: '100', IPAM_RAFT_TAIL_ENTRIES: '0' }
  const next = 'the second secret, for tests only'
  const packets = await nodes.lab.capture(async () => {
    await createCluster(nodes, { image: 'new', variables: compacting })
    for (let round = 0; round < 40; round++) await allocateEverywhere(nodes)
    await until('the logs are compacted', async () => {
      const statuses = await Promise.all(NODE_IDS.map(id => nodes.request(id, STATUS_PATH)))
      return statuses.every(status => JSON.parse(status).first_index > 1)
    })
    await nodes.start(4, { image: 'new', variables: JOIN })
    await nodes.run(1, NEW, 'cluster add 4 node4:5001 --no-vote')
    await nodes.lab.waitUntilReady(3)
    t.match(await nodes.request(4, '/metrics'), /raft_snapshots_installed_total\S* 1/)
    await nodes.run(1, NEW, 'cluster remove 4 --yes')
    await nodes.stop(4)

    const rotate = (variables: Variables) => restartEach(nodes, { image: 'new', variables })
    await rotate({ CLUSTER_SECRET_ALSO: next })
    await waitForStatus(nodes, /Next, step 2/)
    await rotate({ CLUSTER_SECRET: next, CLUSTER_SECRET_ALSO: FIRST_SECRET })
    await waitForStatus(nodes, /Next, step 3/)
    await rotate({ CLUSTER_SECRET: next })
  })
  t.equal(/payroll-db|argon2|raftAddress/.exec(packets)?.[0], undefined)

  await assertUnreadable(t, nodes, 'after the rotation')
  await nodes.start(3, NEW)
  await waitForStatus(nodes, /node3:5001: the node there has a different cluster secret/)
})

t.test('a rolling upgrade, its rollback, and the final upgrade', { skip, timeout }, async t => {
  const nodes = await ComposeNodes.open(t)
  await createCluster(nodes, OLD)
  await restartEach(nodes, HELD)
  await assertUnreadable(t, nodes, 'under the upgrade hold')

  const downgrade = `downgrade --to ${PREVIOUS_RELEASE.version} --yes`
  const rolledBack = { ...HELD, image: 'old' } as const
  await restartEach(nodes, rolledBack, nodeId => nodes.run(nodeId, HELD, downgrade))
  await assertUnreadable(t, nodes, 'after the rollback')

  await restartEach(nodes, NEW)
  await until('the upgrade is final', async () => {
    const status = JSON.parse(await nodes.request(1, STATUS_PATH))
    return status.command_version === COMMAND_VERSION
  })
  await assertUnreadable(t, nodes, 'after the upgrade')
})

t.test('an upgraded node finds and joins the previous release', { skip, timeout }, async t => {
  const nodes = await ComposeNodes.open(t)
  await createCluster(nodes, OLD)
  const backup = join(nodes.lab.directory('safe'), 'ipam.backup')
  writeFileSync(backup, await nodes.run(1, OLD, 'backup -'))

  await nodes.stop(1)
  const restored: NodeSetup = { image: 'new', volume: 'restored' }
  await nodes.run(1, restored, 'restore /dev/stdin', backup)
  const second = await nodes.start(1, restored)
  await until('it finds the cluster', () => /found a working cluster/.test(second.log()))
  await t.rejects(nodes.request(1, '/readyz'), /found a working cluster/)

  await nodes.startUntilReady(1, HELD)
  await nodes.start(4, { ...HELD, variables: { ...HELD.variables, ...JOIN } })
  await nodes.run(1, NEW, 'cluster add 4 node4:5001')
  await nodes.lab.waitUntilReady(3)
  await allocateEverywhere(nodes, [...NODE_IDS, 4])
  const status = await waitForStatus(nodes, /4 of 4 voters answer/)
  t.equal(status.includes('held by nodes 1, 4'), HAS_UNRELEASED_VERSION)
})
