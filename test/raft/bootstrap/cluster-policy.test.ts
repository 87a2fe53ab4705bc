// Tests which peers a node accepts, given the founding members and the current member list (the "address book").
// The founders are nodes 1, 2 and 3. An `emptyPeer` has an empty log; a `bootstrappedPeer` has already bootstrapped.
// `dataUuid` identifies a node's data directory, and `dataUuidOf` gives the one it is expected to have.

import { checkPeerMembership } from '../../../src/raft/bootstrap/cluster-policy.js'
import type { NodeId } from '../../../src/raft/core/index.js'
import type { NodeIdentity } from '../../../src/raft/ws-transport/identity.js'
import { t } from '../../support/tap.js'
import { bootstrappedPeer, dataUuidOf, emptyPeer, membersOf } from './beginning-support.js'

type Row = {
  readonly title: string
  /** Whether our node has bootstrapped. Default: true. */
  readonly begun?: boolean
  readonly book?: readonly { nodeId: NodeId; dataUuid: string | null }[]
  readonly removed?: NodeId
  /** The command version that the cluster's state has reached. */
  readonly version?: number
  readonly peer: NodeIdentity
  /** The expected refusal; null if the peer is accepted. */
  readonly code: string | null
}

const BOOK = [1, 2, 4].map(nodeId => ({ nodeId, dataUuid: dataUuidOf(nodeId) }))

const ROWS: readonly Row[] = [
  { title: 'before bootstrap any peer is accepted', begun: false, peer: emptyPeer(9), code: null },
  { title: 'a founder with its data is accepted', peer: emptyPeer(2), code: null },
  {
    title: 'a founder with a new disk is refused',
    peer: emptyPeer(2, { dataUuid: 'new-disk' }),
    code: 'other-data',
  },
  { title: 'a node that was never added is refused', peer: emptyPeer(5), code: 'unknown-node' },
  {
    title: 'a node of another cluster is refused',
    peer: bootstrappedPeer(5, { beginning: membersOf([4, 5]) }),
    code: 'unknown-node',
  },
  {
    title: 'the member list overrides the founding members: a node added later is accepted',
    book: BOOK,
    peer: bootstrappedPeer(4),
    code: null,
  },
  {
    title: 'a node that was added later is refused if it has a new disk',
    book: BOOK,
    peer: bootstrappedPeer(4, { dataUuid: 'new-disk' }),
    code: 'other-data',
  },
  {
    title: 'a node that was added but has never connected may have any data directory',
    book: [...BOOK, { nodeId: 5, dataUuid: null }],
    peer: emptyPeer(5, { dataUuid: 'whatever' }),
    code: null,
  },
  {
    title: 'a removed node is told so',
    book: BOOK,
    removed: 3,
    peer: bootstrappedPeer(3),
    code: 'removed',
  },
  {
    title: 'a member missing from our state is accepted, or we could never catch up',
    book: BOOK,
    peer: bootstrappedPeer(6),
    code: null,
  },
  {
    title: "a peer with an older command version than the state's is refused, even a member",
    book: BOOK,
    peer: { ...bootstrappedPeer(2), commandVersion: 1 },
    version: 2,
    code: 'program-too-old',
  },
  {
    title: 'a peer below the minimum command version is refused before the cluster has formed',
    begun: false,
    peer: { ...emptyPeer(2), commandVersion: 19 },
    version: 20,
    code: 'program-too-old',
  },
  {
    title: "a peer with the state's command version is accepted",
    book: BOOK,
    peer: { ...bootstrappedPeer(2), commandVersion: 2 },
    version: 2,
    code: null,
  },
  {
    title: 'an empty node that our state has not heard of is refused',
    book: BOOK,
    peer: emptyPeer(6),
    code: 'unknown-node',
  },
]

for (const row of ROWS)
  t.test(row.title, async t => {
    const founders = row.begun === false ? null : membersOf([1, 2, 3])
    const addressBook = {
      members: () => row.book ?? null,
      isRemoved: (nodeId: NodeId) => nodeId === row.removed,
      commandVersion: () => row.version ?? 1,
    }
    t.equal(checkPeerMembership(founders, addressBook, row.peer)?.code ?? null, row.code)
  })
