// Tests cluster bootstrap ("beginning") over real sockets, with intact and wiped disks.
import type { Test } from 'tap'
import { ClusterBootstrap } from '../../../src/raft/bootstrap/cluster-bootstrap.js'
import type { AddressBook } from '../../../src/raft/bootstrap/cluster-policy.js'
import type { BootstrapMember } from '../../../src/raft/data-directory/identity.js'
import { systemClock } from '../../../src/raft/system-clock.js'
import type { ListedNode } from '../../../src/raft/ws-transport/identity.js'
import { WsTransport } from '../../../src/raft/ws-transport/ws-transport.js'
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'
import {
  freePort,
  HOST,
  type LogLine,
  recordingLogger,
  SECRET,
  until,
} from '../ws-transport/link-support.js'
import { policyOf } from './bootstrap-policy.js'

/** `dataUuid` identifies the data directory. `recorded` is the list of founding members; null before bootstrap. */
type Disk = { dataUuid: string; recorded: readonly BootstrapMember[] | null }
type RunningNode = {
  readonly beginning: ClusterBootstrap
  readonly transport: WsTransport
  readonly lines: LogLine[]
}

/** @param listed the nodes in this node's configuration; empty for a node that joins an existing cluster */
async function start(
  t: Test,
  self: ListedNode,
  listed: readonly ListedNode[],
  disk: Disk,
  members: AddressBook['members'] = () => null,
): Promise<RunningNode> {
  const { log, lines } = recordingLogger()
  const own = { ...self, dataUuid: disk.dataUuid, logEmpty: true, beginning: disk.recorded }
  const record = async (members: readonly BootstrapMember[]) => {
    disk.recorded = members
  }
  const beginning = new ClusterBootstrap({ listed, join: listed.length === 0 }, own, {
    saveInitialMembers: record,
    log,
  })
  const policy = policyOf(beginning, members)
  const port = Number(self.raftAddress.split(':')[1])
  const options = { nodeId: self.nodeId, listen: [{ host: HOST, port }], secret: SECRET }
  const transport = new WsTransport(options, {
    policy,
    clock: systemClock,
    random: seededRandom(self.nodeId),
    log,
  })
  transport.handlers = { onMessages: () => {}, onApplication: () => {}, onPeer: () => {} }
  beginning.onChange(() => {
    transport.setPeers(beginning.peers())
    transport.announce()
  })
  t.teardown(() => transport.close())
  await transport.start()
  beginning.start()
  return { beginning, transport, lines }
}

async function newNodeList(): Promise<ListedNode[]> {
  const ports = [await freePort(), await freePort(), await freePort()]
  return ports.map((port, position) => ({
    nodeId: position + 1,
    raftAddress: `${HOST}:${port}`,
    apiAddress: `${HOST}:${8081 + position}`,
  }))
}

function newDisk(dataUuid: string): Disk {
  return { dataUuid, recorded: null }
}

function isMember(node: RunningNode): boolean {
  return node.beginning.state().type === 'member'
}

t.test(
  'two of three wait for the third, and then all record the same founding members',
  async t => {
    const list = await newNodeList()
    const [first, second, third] = list as [ListedNode, ListedNode, ListedNode]
    const disks = ['a', 'b', 'c'].map(newDisk) as [Disk, Disk, Disk]
    const one = await start(t, first, list, disks[0])
    const two = await start(t, second, list, disks[1])
    const waitsForThird = (node: RunningNode) => {
      const state = node.beginning.state()
      return state.type === 'gathering' && state.missing.join() === '3'
    }
    await until(() => waitsForThird(one) && waitsForThird(two))
    const three = await start(t, third, list, disks[2])
    await until(() => [one, two, three].every(isMember))
    t.same(
      disks[0].recorded?.map(member => member.dataUuid),
      ['a', 'b', 'c'],
    )
    t.same(disks[1].recorded, disks[0].recorded)
    t.same(disks[2].recorded, disks[0].recorded)
  },
)

t.test(
  'differing node lists are logged on every node, and bootstrap succeeds once corrected',
  async t => {
    const list = await newNodeList()
    const [first, second, third] = list as [ListedNode, ListedNode, ListedNode]
    const disks = ['a', 'b', 'c'].map(newDisk) as [Disk, Disk, Disk]
    const wrong = list.map(node =>
      node.nodeId === 3 ? { ...node, apiAddress: 'elsewhere:1' } : node,
    )
    const one = await start(t, first, list, disks[0])
    const two = await start(t, second, wrong, disks[1])
    const three = await start(t, third, list, disks[2])
    const warned = (node: RunningNode) =>
      node.lines.some(
        line => line.level === 'warn' && /elsewhere:1/.test(JSON.stringify(line.fields)),
      )
    await until(() => [one, two, three].every(warned))
    t.same([one, two, three].filter(isMember), [])
    await two.transport.close()
    const corrected = await start(t, second, list, disks[1])
    await until(() => [one, corrected, three].every(isMember))
    t.same(disks[1].recorded, disks[0].recorded)
  },
)

t.test(
  'a wiped node is refused by the cluster, is told the remedy, and the others go on',
  async t => {
    const list = await newNodeList()
    const [first, second, third] = list as [ListedNode, ListedNode, ListedNode]
    const disks = ['a', 'b', 'c'].map(newDisk) as [Disk, Disk, Disk]
    const one = await start(t, first, list, disks[0])
    const two = await start(t, second, list, disks[1])
    const three = await start(t, third, list, disks[2])
    await until(() => [one, two, three].every(isMember))
    await three.transport.close()
    const wiped = newDisk('a new disk'.replaceAll(' ', '-'))
    const again = await start(t, third, list, wiped)
    await until(() => again.beginning.refusal() !== null)
    const state = again.beginning.state()
    t.equal(state.type, 'waiting')
    if (state.type === 'waiting') t.match(state.reason, /another data directory.*under a new id/)
    t.equal(wiped.recorded, null)
    t.ok(one.lines.some(line => /other-data/.test(JSON.stringify(line.fields))))
    await again.transport.close()
    const back = await start(t, third, list, disks[2])
    await until(() => back.transport.links.every(link => link.outgoing && link.incoming))
    t.ok(isMember(back), 'the node is accepted with its old disk')
  },
)

t.test(
  'a joining node is refused until it is added, and then records the founding members',
  async t => {
    const list = await newNodeList()
    const [first, second] = list as [ListedNode, ListedNode, ListedNode]
    const memberList = [{ nodeId: 1, dataUuid: 'a' as string | null }]
    const disk = newDisk('b')
    const one = await start(t, first, [first], newDisk('a'), () => memberList)
    const joiner = await start(t, second, [], disk)
    await until(() => isMember(one))
    t.equal(joiner.beginning.state().type, 'waiting')
    one.transport.setPeers([second])
    await until(() => one.lines.some(line => /unknown-node/.test(JSON.stringify(line.fields))))
    t.equal(joiner.beginning.state().type, 'waiting')
    memberList.push({ nodeId: 2, dataUuid: null })
    await until(() => isMember(joiner))
    t.match(disk.recorded, [{ nodeId: 1, dataUuid: 'a' }])
    await until(() => joiner.transport.links.some(link => link.nodeId === 1 && link.outgoing))
    t.pass('and it connects back to the member that found it')
  },
)
