// Table tests for the bootstrap decision: when a node founds or joins a cluster ("begins"), and when it must wait. A
// decision of 'gathering' waits for the listed nodes; 'record' writes the founding member list to disk.
// Unless a row says otherwise, the deciding node is node 1, it is empty, and its configuration lists nodes 1, 2 and 3.
// A node's `beginning` is the founding list it has recorded, which names each member with its data directory's UUID.

import {
  type BootstrapConfig,
  type BootstrapDecision,
  decideBootstrap,
  type KnownPeer,
  type LocalNodeData,
} from '../../../src/raft/bootstrap/bootstrap-decision.js'
import type { NodeId } from '../../../src/raft/core/index.js'
import type { NodeIdentity } from '../../../src/raft/ws-transport/identity.js'
import type { PeerRefusalCode } from '../../../src/raft/ws-transport/peer-policy.js'
import { t } from '../../support/tap.js'
import {
  bootstrappedPeer,
  dataUuidOf,
  emptyPeer,
  listedNodesOf,
  membersOf,
} from './beginning-support.js'

type Check = (decision: BootstrapDecision, message: string) => void

type Row = {
  readonly title: string
  readonly nodeId?: NodeId
  readonly config?: Partial<BootstrapConfig>
  readonly own?: Partial<LocalNodeData>
  /** The peers that the node has been in contact with. */
  readonly met?: readonly KnownPeer[]
  readonly type: BootstrapDecision['type']
  /** Further checks on the decision. */
  readonly check?: Check
}

function accepted(peer: NodeIdentity): KnownPeer {
  return { peer, present: true, refusal: null }
}

/** A peer that was connected and no longer is. */
function lost(peer: NodeIdentity): KnownPeer {
  return { peer, present: false, refusal: null }
}

function refused(peer: NodeIdentity, by: 'us' | 'them', code: PeerRefusalCode): KnownPeer {
  return { peer, present: true, refusal: { code, message: `told so: ${code}`, by } }
}

function records(...expected: Parameters<typeof membersOf>): Check {
  return (decision, message) =>
    t.same(decision, { type: 'record', members: membersOf(...expected) }, message)
}

function waitsFor(...missing: readonly NodeId[]): Check {
  return (decision, message) =>
    t.same(decision, { type: 'gathering', missing, problems: [] }, message)
}

function says(pattern: RegExp): Check {
  return (decision, message) => {
    const explanation =
      decision.type === 'waiting'
        ? decision.reason
        : decision.type === 'gathering'
          ? decision.problems.join('; ')
          : ''
    t.match(explanation, pattern, message)
  }
}

const ROWS: readonly Row[] = [
  {
    title: 'a node that has met no peer waits for all listed nodes',
    type: 'gathering',
    check: waitsFor(2, 3),
  },
  {
    title: 'a majority of the listed nodes is not enough',
    met: [accepted(emptyPeer(2))],
    type: 'gathering',
    check: waitsFor(3),
  },
  {
    title: 'all empty with the same list: the lowest id records each node with its data UUID',
    met: [accepted(emptyPeer(2)), accepted(emptyPeer(3, { dataUuid: 'other-3' }))],
    type: 'record',
    check: records([1, 2, 3], { 3: 'other-3' }),
  },
  {
    title: 'all empty with the same list: the others leave the decision to the lowest id',
    nodeId: 2,
    met: [accepted(emptyPeer(1)), accepted(emptyPeer(3))],
    type: 'gathering',
    check: waitsFor(),
  },
  {
    title: 'a listed node that has disconnected is missing',
    met: [accepted(emptyPeer(2)), lost(emptyPeer(3))],
    type: 'gathering',
    check: waitsFor(3),
  },
  {
    title: 'a listed node that refuses us is missing',
    met: [accepted(emptyPeer(2)), refused(emptyPeer(3), 'them', 'unknown-node')],
    type: 'gathering',
    check: waitsFor(3),
  },
  {
    title: 'a node that lists only itself begins at once',
    config: { listed: listedNodesOf(1) },
    type: 'record',
    check: records([1]),
  },
  {
    title: 'a node adopts a member’s founding list that names it with its data UUID',
    nodeId: 3,
    met: [accepted(bootstrappedPeer(1))],
    type: 'record',
    check: records([1, 2, 3]),
  },
  {
    title: 'two of three have begun and the third comes late: one of them is enough',
    nodeId: 3,
    met: [accepted(bootstrappedPeer(2)), lost(bootstrappedPeer(1))],
    type: 'record',
    check: records([1, 2, 3]),
  },
  {
    title: 'even the lowest id adopts the list if it crashed before writing it',
    met: [accepted(bootstrappedPeer(2)), accepted(emptyPeer(3))],
    type: 'record',
    check: records([1, 2, 3]),
  },
  {
    title: 'a founding list is adopted even if the configuration no longer matches it',
    nodeId: 3,
    config: { listed: listedNodesOf(1, 3) },
    met: [accepted(bootstrappedPeer(1))],
    type: 'record',
    check: records([1, 2, 3]),
  },
  {
    title: 'a node with a wiped disk waits, and reports why the member refused it',
    nodeId: 3,
    own: { dataUuid: 'new-disk' },
    met: [refused(bootstrappedPeer(1), 'them', 'other-data')],
    type: 'waiting',
    check: says(/told so: other-data/),
  },
  {
    title: 'a node with a wiped disk waits even if a member accepts it by mistake',
    nodeId: 3,
    own: { dataUuid: 'new-disk' },
    met: [accepted(bootstrappedPeer(1)), accepted(emptyPeer(2))],
    type: 'waiting',
    check: says(/another data directory.*under a new id/),
  },
  {
    title: 'the lowest id with a wiped disk founds no new cluster if a peer already has one',
    own: { dataUuid: 'new-disk' },
    met: [accepted(emptyPeer(2)), accepted(bootstrappedPeer(3))],
    type: 'waiting',
    check: says(/another data directory/),
  },
  {
    title: 'a bootstrapped peer still counts after it disconnects',
    own: { dataUuid: 'new-disk' },
    met: [accepted(emptyPeer(2)), lost(bootstrappedPeer(3))],
    type: 'waiting',
  },
  {
    title: 'a peer with data but no founding list means that a cluster exists',
    met: [accepted(emptyPeer(2)), accepted(emptyPeer(3, { logEmpty: false }))],
    type: 'waiting',
    check: says(/node 3 has data.*ipam cluster add/),
  },
  {
    title: 'a begun cluster that does not know our id has to add us',
    nodeId: 4,
    config: { listed: listedNodesOf(1, 2, 3, 4) },
    met: [refused(bootstrappedPeer(1), 'them', 'unknown-node')],
    type: 'waiting',
    check: says(/node 1 has data.*ipam cluster add/),
  },
  {
    title: 'a removed node waits even if another member accepts it',
    nodeId: 3,
    met: [accepted(bootstrappedPeer(1)), refused(bootstrappedPeer(2), 'them', 'removed')],
    type: 'waiting',
    check: says(/told so: removed/),
  },
  {
    title: 'a node waits if two peers have different founding lists',
    nodeId: 3,
    met: [
      accepted(bootstrappedPeer(1)),
      accepted(bootstrappedPeer(2, { beginning: membersOf([1, 2, 3], { 1: 'first-disk' }) })),
    ],
    type: 'waiting',
    check: says(/different clusters/),
  },
  {
    title: 'a node that joins waits',
    nodeId: 4,
    config: { listed: [], join: true },
    type: 'waiting',
    check: says(/--join/),
  },
  {
    title: 'a joining node also waits if its peers are empty',
    nodeId: 4,
    config: { listed: [], join: true },
    met: [1, 2, 3].map(nodeId => accepted(emptyPeer(nodeId))),
    type: 'waiting',
  },
  {
    title: 'a joining node accepted by a member records the founding list',
    nodeId: 4,
    config: { listed: [], join: true },
    met: [accepted(bootstrappedPeer(1))],
    type: 'record',
    check: records([1, 2, 3]),
  },
  {
    title: 'a node that joins and is refused by a member waits',
    nodeId: 4,
    config: { listed: [], join: true },
    met: [refused(bootstrappedPeer(1), 'them', 'unknown-node')],
    type: 'waiting',
  },
  {
    title: 'a node with a recorded founding list is a member, whatever peers say',
    own: { beginning: membersOf([1, 2, 3]), logEmpty: false },
    met: [
      accepted(emptyPeer(2, { logEmpty: false })),
      refused(bootstrappedPeer(3), 'them', 'removed'),
    ],
    type: 'member',
  },
  {
    title: 'a node with a recorded founding list is a member even with an empty log',
    own: { beginning: membersOf([1, 2, 3]) },
    type: 'member',
  },
  {
    title: 'a node with a log but no founding list waits',
    own: { logEmpty: false },
    met: [accepted(emptyPeer(2)), accepted(emptyPeer(3))],
    type: 'waiting',
    check: says(/no record of how its cluster began/),
  },
  {
    title: 'a node that is not on its own list waits',
    nodeId: 4,
    type: 'waiting',
    check: says(/node 4 is not on the nodes list/),
  },
  {
    title: 'lists with different nodes are reported',
    met: [accepted(emptyPeer(2, { listed: listedNodesOf(1, 2, 4) })), accepted(emptyPeer(3))],
    type: 'gathering',
    check: says(/^node 1 lists node 3, node 2 does not; node 2 lists node 4, node 1 does not$/),
  },
  {
    title: 'lists with different addresses are reported',
    met: [
      accepted(emptyPeer(2)),
      accepted(
        emptyPeer(3, {
          listed: listedNodesOf(1, 2, 3).map(node =>
            node.nodeId === 2 ? { ...node, raftAddress: 'node2:6000' } : node,
          ),
        }),
      ),
    ],
    type: 'gathering',
    check: says(/^raft_addr of node 2 is node2:5000 for node 1 and node2:6000 for node 3$/),
  },
  {
    title: 'a listed node that was started to join is reported',
    met: [accepted(emptyPeer(2)), accepted(emptyPeer(3, { listed: [] }))],
    type: 'gathering',
    check: says(/node 3 has no nodes list/),
  },
  {
    title: 'a copied data directory is reported and prevents bootstrap',
    met: [accepted(emptyPeer(2)), accepted(emptyPeer(3, { dataUuid: dataUuidOf(2) }))],
    type: 'gathering',
    check: says(/nodes 2 and 3 have the same data directory/),
  },
  {
    title: 'an empty, unlisted node with a different list prevents bootstrap',
    met: [
      accepted(emptyPeer(2)),
      accepted(emptyPeer(3)),
      accepted(emptyPeer(4, { listed: listedNodesOf(1, 4) })),
    ],
    type: 'gathering',
    check: says(/node 4 lists node 4, node 1 does not/),
  },
]

for (const row of ROWS)
  t.test(row.title, async t => {
    const nodeId = row.nodeId ?? 1
    const own: LocalNodeData = {
      nodeId,
      dataUuid: dataUuidOf(nodeId),
      raftAddress: `node${nodeId}:5000`,
      apiAddress: `node${nodeId}:8080`,
      logEmpty: true,
      beginning: null,
      ...row.own,
    }
    const met = new Map((row.met ?? []).map(one => [one.peer.nodeId, one]))
    const decision = decideBootstrap(
      { listed: listedNodesOf(1, 2, 3), join: false, ...row.config },
      own,
      met,
    )
    t.equal(decision.type, row.type)
    row.check?.(decision, row.title)
  })
