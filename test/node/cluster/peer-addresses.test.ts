// Where a node looks for its peers while members exchange addresses.
import { unknownAddressOf } from '../../../src/ledger/index.js'
import { peersToDial } from '../../../src/node/cluster/peer-addresses.js'
import { t } from '../../support/tap.js'

/** The addresses that node 1 tries for each peer, in order. Both lists begin with node 1. */
function tried(recorded: string[], configured: [string, ...string[]]): Record<number, string[]> {
  const asNodes = (addresses: string[]) =>
    addresses.map((raftAddress, position) => ({ nodeId: position + 1, raftAddress }))
  const members = asNodes(recorded).map(node => ({ ...node, apiAddress: '', dataUuid: 'd' }))
  const peers = peersToDial({
    self: { nodeId: 1, raftAddress: configured[0] },
    bootstrap: { peers: () => [] },
    cluster: { clusterId: 1, clusterUuid: 'c-1', members },
    configured: asNodes(configured),
    formerAddresses: [],
  })
  return Object.fromEntries(
    peers.map(peer => [peer.nodeId, [peer.raftAddress, ...(peer.otherAddresses ?? [])]]),
  )
}

t.test(
  "a node at another member's address tries configured, then all recorded addresses",
  async t => {
    t.strictSame(tried(['a', 'b', 'c'], ['b', 'x']), { 2: ['x', 'a', 'c'], 3: ['c', 'a'] })
    const expected = { 2: ['a', 'c'], 3: ['c', 'a'] }
    t.strictSame(tried(['a', 'b', 'c'], ['b']), expected, 'with only its own line')
    t.strictSame(tried(['a', unknownAddressOf(2), 'c'], ['b']), expected, 'midway')
  },
)

t.test('other nodes try only the addresses of the peer itself', async t => {
  t.strictSame(tried(['a', 'b', 'c'], ['x']), { 2: ['b'], 3: ['c'] }, 'moved to a free address')
  t.strictSame(tried(['a', 'a', 'c'], ['a', 'a']), { 3: ['c'] }, 'replaces node 2 in place')
  t.strictSame(tried(['a', unknownAddressOf(2), 'c'], ['a']), { 3: ['c'] }, 'no address is known')
})
