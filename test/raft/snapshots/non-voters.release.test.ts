// Tests how much log and how many snapshot transfers a leader spends on non-voters. Time is simulated.
import { allocate, GatewayCluster, type GatewayNode } from '../../support/gateway-cluster.js'
import { t } from '../../support/tap.js'

const NON_VOTER_IDS = [4, 5]
const TEXT_BYTES = 400

/** Both non-voters are down, and will need a snapshot. */
async function begin(logBytesMax = 1 << 26) {
  const cluster = new GatewayCluster({
    snapshots: true,
    spareIds: NON_VOTER_IDS,
    nonVoterIds: NON_VOTER_IDS,
    driver: { compactEntries: 10, tailEntries: 10, logBytesMax },
  })
  const { networkId } = await cluster.begin('10.0.0.0/16')
  const leader = await cluster.leader()
  for (const nodeId of NON_VOTER_IDS) {
    await cluster.node(nodeId).crash()
    const changes = [{ type: 'learner', nodeId }] as const
    const change = { transition: 'auto', changes, context: new Uint8Array() } as const
    await cluster.runUntilSettled(leader.driver.changeMembership(change, Infinity))
  }
  const write = async (count: number, pauseMs = 10): Promise<void> => {
    for (let host = 0; host < count; host++) {
      await cluster.runUntilSettled(
        leader.submit(allocate(networkId, 'host', 'x'.repeat(TEXT_BYTES))),
      )
      await cluster.clock.run(pauseMs)
    }
  }
  /** Starts the node, and lets its snapshot install hang. @returns a function that lets it go on */
  const startAndHang = async (node: GatewayNode): Promise<() => void> => {
    let resume: (() => void) | undefined
    node.onInstallStep = async step => {
      if (step === 'state' && resume === undefined) await new Promise<void>(done => (resume = done))
    }
    await node.start()
    await cluster.clock.runUntil(() => resume !== undefined)
    return () => resume?.()
  }
  const logLength = (): number =>
    leader.driver.status().lastIndex - leader.driver.status().firstIndex
  const sendingTo = (): number[] =>
    leader.driver.snapshotsUnderWay().sending.map(({ nodeId }) => nodeId)
  const voter = cluster.followersOf(leader)[0] as GatewayNode
  await voter.crash()
  await write(40)
  const close = () =>
    Promise.all(cluster.nodes.filter(node => node.alive).map(node => node.crash()))
  return { cluster, leader, voter, write, startAndHang, logLength, sendingTo, close }
}

function installCount({ record }: GatewayNode): number {
  return record.lines.filter(({ message }) => message === 'snapshot installed').length
}

t.test('a voter gets its snapshot while two transfers to non-voters hang', async t => {
  const { cluster, voter, startAndHang, sendingTo, close } = await begin()
  t.teardown(close)
  for (const nodeId of NON_VOTER_IDS) await startAndHang(cluster.node(nodeId))
  await voter.start()
  await cluster.clock.run(500)
  t.equal(installCount(voter), 1)
  t.same(sendingTo(), NON_VOTER_IDS)
})

t.test(
  'a non-voter holds half of the log’s limit, and only its own transfer is aborted',
  async t => {
    const { cluster, leader, voter, write, startAndHang, logLength, sendingTo, close } =
      await begin(300 * TEXT_BYTES)
    t.teardown(close)
    await startAndHang(cluster.node(4))
    await write(50)
    t.ok(logLength() >= 50, 'the log is kept at first')
    // As after a backup, the voter gets a newer snapshot than the non-voter.
    const newer = await leader.store.take(leader.store.appliedIndex())
    newer.release()
    await startAndHang(voter)
    await write(70)
    const aborted = leader.record.lines.filter(({ fields }) =>
      JSON.stringify(fields).includes('grown too large'),
    )
    t.match(aborted, [{ fields: { peer: 4 } }])
    t.equal(aborted.length, 1)
    t.ok(sendingTo().includes(voter.nodeId))
    t.ok(logLength() < 95, 'only what the voter needs is left')
  },
)

t.test('one snapshot is enough on a thin link with outages, under steady writes', async t => {
  const { cluster, leader, write, startAndHang, logLength, close } = await begin()
  t.teardown(close)
  const branch = cluster.node(4)
  cluster.network.slowDown(leader.nodeId, 4, { roundTripMs: 600, bytesPerMs: 32, lossRate: 0.02 })
  const resume = await startAndHang(branch)
  await write(200)
  resume()
  await write(3, 100)
  cluster.network.isolate(4)
  await write(30, 100)
  cluster.network.heal()
  await write(60, 300)
  t.ok(leader.store.appliedIndex() - branch.store.appliedIndex() < 10)
  t.equal(installCount(branch), 1)
  t.ok(logLength() < 25, 'then the log is compacted again')
})

for (const phase of ['during', 'after'])
  t.test(`the log is kept for 30 seconds if a non-voter dies ${phase} its transfer`, async t => {
    const { cluster, leader, write, startAndHang, logLength, sendingTo, close } = await begin()
    t.teardown(close)
    t.ok(logLength() < 25, 'absent non-voters hold nothing')
    cluster.network.slowDown(leader.nodeId, 4, { roundTripMs: 150, bytesPerMs: 32, lossRate: 0 })
    const resume = await startAndHang(cluster.node(4))
    await write(50)
    if (phase === 'after') {
      resume()
      await cluster.clock.runUntil(() => sendingTo().length === 0)
    }
    await cluster.node(4).crash()
    await cluster.clock.run(25_000)
    t.ok(logLength() >= 50)
    await cluster.clock.run(7_000)
    t.ok(logLength() < 25)
  })
