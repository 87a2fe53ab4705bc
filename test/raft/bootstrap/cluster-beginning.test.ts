// Tests cluster bootstrap ("beginning") with handshakes, restarts and wiped disks, in fixed and random order. A node
// becomes a member by recording the founding member list on its disk.
// `dial` runs a handshake and returns whether both nodes accepted it. `announce` sends a node's current identity over
// an existing link. A node's `start()` restarts it, and its `beginning` is its ClusterBootstrap.
import * as fc from 'fast-check'
import { ClusterBootstrap } from '../../../src/raft/bootstrap/cluster-bootstrap.js'
import { isDeep, runs } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import {
  bootstrappedPeer,
  dataUuidOf,
  emptyPeer,
  listedNodesOf,
  membersOf,
} from './beginning-support.js'
import { announce, BootstrappingNode, dial, settle } from './bootstrapping-node.js'

const LOG = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} }

function ownDataOf(nodeId: number) {
  const [listEntry] = listedNodesOf(nodeId)
  if (listEntry === undefined) throw new Error('every node has a line')
  return { ...listEntry, dataUuid: dataUuidOf(nodeId), logEmpty: true, beginning: null }
}

function nodes(
  ...listed: number[]
): readonly [BootstrappingNode, BootstrappingNode, BootstrappingNode] {
  return [
    new BootstrappingNode(1, listed),
    new BootstrappingNode(2, listed),
    new BootstrappingNode(3, listed),
  ]
}

/** Completes the nodes' pending writes of the member list. */
async function finish(...group: readonly BootstrappingNode[]): Promise<void> {
  for (const node of group) node.finishRecord?.()
  await settle()
}

t.test('three empty nodes that meet become members with the same list', async t => {
  const [one, two, three] = nodes(1, 2, 3)
  t.ok(dial(one, two) && dial(three, one))
  await finish(one)
  t.equal(one.clusterBootstrap.state().type, 'member')
  announce(one, two)
  announce(one, three)
  await finish(two, three)
  const data = { 1: 'data-1-0', 2: 'data-2-0', 3: 'data-3-0' }
  for (const node of [one, two, three]) {
    t.same(node.recorded, membersOf([1, 2, 3], data))
    t.same(await node.clusterBootstrap.whenBootstrapped, node.recorded)
  }
})

t.test('a node is a member only once its record is on disk', async t => {
  const [one, two, three] = nodes(1, 2, 3)
  dial(one, two)
  dial(one, three)
  t.equal(one.clusterBootstrap.state().type, 'gathering')
  t.not(one.finishRecord, null, 'the record is under way')
  t.same(
    one.clusterBootstrap.localIdentity().beginning?.length,
    3,
    'and peers no longer count it as empty',
  )
  await finish(one)
  t.equal(one.clusterBootstrap.state().type, 'member')
})

t.test('a founder that dies before its record is on disk starts over', async t => {
  const [one, two, three] = nodes(1, 2, 3)
  dial(one, two)
  dial(one, three)
  one.start()
  t.equal(one.clusterBootstrap.state().type, 'gathering')
  dial(two, one)
  dial(three, one)
  await finish(one)
  t.equal(one.clusterBootstrap.state().type, 'member')
})

t.test('a node that was away while the others bootstrapped comes back as a member', async t => {
  const [one, two, three] = nodes(1, 2, 3)
  dial(one, two)
  dial(one, three)
  await finish(one)
  three.start()
  dial(two, one)
  await finish(two)
  t.ok(dial(three, two), 'node 2 recognizes node 3 by its data UUID')
  await finish(three)
  t.same(three.recorded, one.recorded)
})

t.test('a node that comes back with a new disk is refused and never a member', async t => {
  const [one, two, three] = nodes(1, 2, 3)
  dial(one, two)
  dial(one, three)
  await finish(one)
  three.wipe()
  t.notOk(dial(three, one), 'refused as it dials')
  t.notOk(dial(one, three), 'refused as it is dialed')
  t.ok(dial(two, three), 'a node that has not bootstrapped cannot detect the new disk')
  dial(one, two)
  await finish(one, two, three)
  t.equal(two.clusterBootstrap.state().type, 'member', 'node 2 does not need node 3')
  t.notOk(dial(two, three), 'now node 2 detects the new disk')
  t.equal(three.clusterBootstrap.state().type, 'waiting')
  t.equal(three.clusterBootstrap.refusal()?.code, 'other-data')
  t.equal(three.recorded, null)
})

t.test('a joining node records the founding members once a member has accepted it', async t => {
  const beginning = new ClusterBootstrap({ listed: [], join: true }, ownDataOf(4), {
    saveInitialMembers: async () => {},
    log: LOG,
  })
  beginning.start()
  t.equal(beginning.state().type, 'waiting')
  t.same(beginning.peers(), [])
  beginning.onPeer(bootstrappedPeer(2))
  t.same(await beginning.whenBootstrapped, membersOf([1, 2, 3]))
  t.equal(beginning.state().type, 'member')
})

t.test('a node that connects to a joining node becomes its peer', async t => {
  const beginning = new ClusterBootstrap({ listed: [], join: true }, ownDataOf(4), {
    saveInitialMembers: () => new Promise(() => {}),
    log: LOG,
  })
  const seen: unknown[] = []
  beginning.onChange(() => seen.push(beginning.peers()))
  beginning.start()
  beginning.onPeer(emptyPeer(9, { listed: [] }))
  t.same(seen.at(-1), [{ nodeId: 9, raftAddress: 'node9:5000' }])
})

t.test('after bootstrap, the address a peer announces overrides the recorded one', async t => {
  const [one, two] = membersOf([1, 2], { 1: 'data-1', 2: 'data-2' }) as [object, object]
  const recorded = [one, { ...two, raftAddress: '' }] as never
  const own = { ...ownDataOf(1), logEmpty: false, beginning: recorded }
  const config = { listed: listedNodesOf(1), join: false }
  const beginning = new ClusterBootstrap(config, own, {
    saveInitialMembers: async () => {},
    log: LOG,
  })
  beginning.start()
  t.same(beginning.peers(), [], 'a node that was standalone has no address on record')
  beginning.onPeer(bootstrappedPeer(2, { listed: [], raftAddress: 'node2:6000' }))
  t.same(beginning.peers(), [{ nodeId: 2, raftAddress: 'node2:6000' }])
  // `named`: whether the peer's address is in its own configured list of nodes.
  t.match(beginning.connectedPeers(), [{ nodeId: 2, named: false }])
  const listEntry = { nodeId: 2, raftAddress: 'node2:7000', apiAddress: 'node2:8080' }
  beginning.onPeer(bootstrappedPeer(2, { listed: [listEntry], raftAddress: 'node2:7000' }))
  t.same(beginning.peers(), [{ nodeId: 2, raftAddress: 'node2:7000' }])
  t.match(beginning.connectedPeers(), [{ nodeId: 2, named: true }])
  beginning.onPeerLost(2)
  t.same(beginning.connectedPeers(), [], 'a disconnected peer is not listed')
})

t.test('a known peer stays known after a wrong-node refusal', async t => {
  const beginning = new ClusterBootstrap({ listed: [], join: true }, ownDataOf(4), {
    saveInitialMembers: async () => {},
    log: LOG,
  })
  const refusal = {
    code: 'wrong-node',
    message: 'node 2 answers where node 3 was expected',
  } as const
  beginning.onPeerRefused(bootstrappedPeer(2), refusal, 'them')
  t.same(beginning.connectedPeers(), [])
  beginning.onPeer(bootstrappedPeer(2))
  beginning.onPeerRefused(bootstrappedPeer(2), refusal, 'them')
  t.match(beginning.connectedPeers(), [{ nodeId: 2 }])
})

t.test('a stale announcement does not make a bootstrapped peer count as empty', async t => {
  const disk = { ...ownDataOf(1), dataUuid: 'new-disk' }
  const config = { listed: listedNodesOf(1, 2, 3), join: false }
  const beginning = new ClusterBootstrap(config, disk, {
    saveInitialMembers: async () => {},
    log: LOG,
  })
  beginning.start()
  beginning.onPeer(bootstrappedPeer(2))
  beginning.onPeer(emptyPeer(3))
  beginning.onPeer(emptyPeer(2))
  beginning.onPeerLost(2)
  beginning.onPeer(emptyPeer(2))
  t.equal(beginning.state().type, 'waiting')
})

t.test('a failure to write the record ends the bootstrap', async t => {
  const config = { listed: listedNodesOf(1), join: false }
  const record = () => Promise.reject(new Error('the disk is full'))
  const beginning = new ClusterBootstrap(config, ownDataOf(1), {
    saveInitialMembers: record,
    log: LOG,
  })
  beginning.start()
  await t.rejects(beginning.whenBootstrapped, new Error('the disk is full'))
  t.not(beginning.state().type, 'member')
})

type Step =
  | { readonly type: 'dial' | 'announce' | 'lose'; readonly from: number; readonly to: number }
  | { readonly type: 'finish' | 'restart'; readonly node: number }

const nodeIndex = fc.integer({ min: 0, max: 2 })
const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.record({
      type: fc.constantFrom('dial' as const, 'announce' as const, 'lose' as const),
      from: nodeIndex,
      to: nodeIndex,
    }),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      type: fc.constantFrom('finish' as const, 'restart' as const),
      node: nodeIndex,
    }),
  },
)

/** Opening steps: the lowest node meets the others and records the list, so that many runs reach a majority. */
const FOUNDING: readonly Step[] = [
  { type: 'dial', from: 1, to: 0 },
  { type: 'dial', from: 0, to: 2 },
  { type: 'finish', node: 0 },
]

async function run(
  group: readonly BootstrappingNode[],
  steps: readonly Step[],
  links: Set<string>,
) {
  for (const action of steps) {
    if ('node' in action) {
      const node = group[action.node]
      if (action.type === 'finish') node?.finishRecord?.()
      else {
        node?.start()
        for (const link of [...links]) if (link.includes(String(action.node))) links.delete(link)
      }
    } else {
      const [from, to] = [group[action.from], group[action.to]]
      if (from === undefined || to === undefined || from === to) continue
      const link = `${action.from}-${action.to}`
      if (action.type === 'dial' && dial(from, to)) links.add(link)
      if (action.type === 'announce' && links.has(link)) announce(from, to)
      if (action.type === 'lose' && links.delete(link)) {
        from.policy.onLinkLost(to.nodeId)
        to.policy.onLinkLost(from.nodeId)
      }
    }
    await settle()
  }
}

function recordedLists(group: readonly BootstrappingNode[]): string[] {
  return group.flatMap(node => (node.recorded === null ? [] : [JSON.stringify(node.recorded)]))
}

t.test('in any order, one list is recorded and all become members when all can meet', async t => {
  const property = fc.property(fc.array(step, { maxLength: 40 }), async steps => {
    const group = nodes(1, 2, 3)
    await run(group, steps, new Set())
    for (let round = 0; round < 3; round++)
      for (const from of group)
        for (const to of group)
          if (from !== to) {
            dial(from, to)
            await finish(...group)
          }
    const lists = recordedLists(group)
    return lists.length === 3 && new Set(lists).size === 1
  })
  await fc.assert(property, runs(150))
  t.pass('150 histories')
})

t.test(
  'once a majority has recorded the member list, wiping one disk never leads to a different list',
  async t => {
    let majorities = 0
    const steps = fc.array(step, { maxLength: 25 })
    const property = fc.property(steps, nodeIndex, steps, async (before, wiped, after) => {
      const group = nodes(1, 2, 3)
      const links = new Set<string>()
      await run(group, [...FOUNDING, ...before], links)
      const lists = recordedLists(group)
      const majority = lists.length >= 2 ? lists[0] : undefined
      group[wiped]?.wipe()
      for (const link of [...links]) if (link.includes(String(wiped))) links.delete(link)
      await run(group, after, links)
      if (majority === undefined) return true
      majorities += 1
      const staysOutside = group[wiped]?.recorded === null
      return staysOutside && recordedLists(group).every(list => list === majority)
    })
    await fc.assert(property, runs(300))
    if (isDeep) t.ok(majorities > 10, `${majorities} of the histories had a majority`)
  },
)
