// Tests a whole cluster in which a rule throws: on every node (a bug), or on one (damage).
import type { Test } from 'tap'
import type { Command } from '../../src/ledger/index.js'
import {
  allocate,
  allocationOf,
  GatewayCluster,
  type GatewayNode,
  watch,
} from '../support/gateway-cluster.js'
import { plantBug, plantBugFor } from '../support/planted-bug.js'
import { t } from '../support/tap.js'

const internalError = { ok: false, refusal: { code: 'internal-error' } }

/** The host name `boom` throws on this node alone, also after a restart. */
function damage(t: Test, cluster: GatewayCluster, damaged: GatewayNode): void {
  let applying: GatewayNode | null = null
  for (const node of cluster.nodes) {
    const apply = node.store.apply.bind(node.store)
    node.store.apply = entries => {
      applying = node
      return apply(entries)
    }
  }
  const throws = (hostname: unknown) => applying === damaged && hostname === 'boom'
  plantBug(t, (_, after) => (throws(after?.hostname) ? new Error('damaged') : null))
}

t.test('a bug on every node is refused everywhere, with no election', async t => {
  plantBugFor(t, 'boom')
  const cluster = new GatewayCluster()
  const { networkId } = await cluster.begin('10.0.0.0/16')
  const leader = await cluster.leader()
  // Enough addresses that loading takes several turns.
  const steps = Array.from({ length: 400 }, () => allocate(networkId, 'filler'))
  for (let count = 0; count < 8; count++)
    await cluster.runUntilSettled(leader.submit({ type: 'bulk', steps } as Command))
  const { term } = leader.driver.status()
  const submitted = cluster.nodes.flatMap(node =>
    ['before', 'boom', 'after'].map(name => node.submit(allocate(networkId, name))),
  )
  const outcomes = await cluster.runUntilSettled(Promise.all(submitted))
  t.match(
    outcomes,
    Array(3)
      .fill([{ ok: true }, internalError, { ok: true }])
      .flat(),
  )
  await cluster.clock.run(3_000)
  for (const node of cluster.nodes) {
    t.match([node.driver.status().term, node.driver.isInDoubt], [term, false])
    t.same(node.record.conflicts, [])
    t.equal(await node.stateHash(), await leader.stateHash())
  }
})

t.test('a caller who met a bug must wait a minute with that type of command', async t => {
  plantBugFor(t, 'boom')
  const cluster = new GatewayCluster({ nodeIds: [1] })
  const { networkId } = await cluster.begin()
  const node = cluster.node(1)
  const run = (command: Command, clientAddress: string) => {
    const origin = { actor: 'anonymous', clientAddress, userAgent: null }
    return cluster.runUntilSettled(node.submit(command, { origin }))
  }
  t.match(await run(allocate(networkId, 'boom'), '192.0.2.1'), internalError)
  const { lastIndex } = node.driver.status()
  await t.rejects(run(allocate(networkId, 'a'), '192.0.2.1'), {
    code: 'recently-failed',
    outcome: 'known',
  })
  t.equal(node.driver.status().lastIndex, lastIndex, 'refused before the log')
  const { id } = allocationOf(await run(allocate(networkId, 'b'), '192.0.2.2'))
  const release = { type: 'allocation.release', id, ifRevision: null } as const
  t.match(await run(release, '192.0.2.1'), { ok: true }, 'other types pass')
  await cluster.clock.run(60_000)
  t.match(await run(allocate(networkId, 'a'), '192.0.2.1'), { ok: true })
})

for (const role of ['leader', 'follower'])
  t.test(`a damaged ${role} stops, answers nothing wrong, and the others go on`, async t => {
    const cluster = new GatewayCluster()
    const { networkId } = await cluster.begin()
    const leader = await cluster.leader()
    const damaged = cluster.nodes.find(node => (node === leader) === (role === 'leader'))
    if (damaged === undefined) throw new Error('no such node')
    const healthy = cluster.nodes.filter(node => node !== damaged)
    damage(t, cluster, damaged)
    // There `boom` is refused, so that `next` gets the address that the others gave to `boom`.
    const answers = ['boom', 'next'].map(name => watch(damaged.submit(allocate(networkId, name))))
    await cluster.clock.runUntil(() => damaged.driver.isInDoubt)
    const read = watch(damaged.read())
    await cluster.clock.run(15_000)
    t.match(damaged.record.conflicts, [{ type: 'another-history' }])
    for (const { ending } of answers) t.match(ending, { error: { outcome: 'unknown' } })
    t.match(read.ending, { error: Error })
    for (const node of healthy) {
      t.same(node.record.conflicts, [])
      t.equal(node.allocationsNamed('boom').length, 1)
      allocationOf(await cluster.runUntilSettled(node.submit(allocate(networkId, 'later'))))
    }
  })

t.test(
  'a restarted node doubts again until it hears the others, but can be read alone',
  async t => {
    plantBugFor(t, 'boom')
    const cluster = new GatewayCluster()
    const { networkId } = await cluster.begin()
    await cluster.runUntilSettled(cluster.node(1).submit(allocate(networkId, 'boom')))
    await cluster.waitUntilCaughtUp()
    for (const node of cluster.nodes) await node.crash()
    const node = cluster.node(1)
    await node.start()
    await cluster.clock.run(3_000)
    t.equal(node.driver.isInDoubt, true)
    await t.resolves(cluster.runUntilSettled(node.read({ level: 'none' })))
    await cluster.node(2).start()
    allocationOf(await cluster.runUntilSettled(node.submit(allocate(networkId, 'a'))))
    t.equal(node.driver.isInDoubt, false)
  },
)
