// Which command version may enter the log while members run different software versions.

import { COMMAND_VERSION } from '../../src/ledger/index.js'
import { assertKnownVersion, versionLimit } from '../../src/node/versions.js'
import { t } from '../support/tap.js'

const peerVersionsOf = (versions: { readonly [nodeId: number]: number }) =>
  new Map(
    Object.entries(versions).map(([nodeId, commandVersion]) => [
      Number(nodeId),
      { program: '1.0.0', commandVersion },
    ]),
  )
const membership = {
  voters: [1, 2, 3],
  votersOutgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false,
}
/** The replicated member list. A node that is being added is in it before it is in the Raft `membership`. */
const addressBook = [1, 2, 3].map(nodeId => ({ nodeId }))
/** What node 1 knows about the cluster. `clusterVersion` is the command version that the cluster has reached. */
const view = { nodeId: 1, membership, addressBook, clusterVersion: 1 }

t.test(
  'the limit is set by the oldest member; one of unknown version counts as version 1',
  async t => {
    const newest = COMMAND_VERSION
    const all = { 1: newest, 2: newest, 3: newest }
    t.equal(versionLimit({ ...view, peerVersions: peerVersionsOf(all) }), newest)
    t.equal(
      versionLimit({ ...view, peerVersions: peerVersionsOf({ ...all, 3: newest + 5 }) }),
      newest,
      'a newer member does not raise the limit',
    )
    t.equal(versionLimit({ ...view, peerVersions: peerVersionsOf({ ...all, 3: 1 }) }), 1)
    t.equal(
      versionLimit({ ...view, peerVersions: peerVersionsOf({ 1: newest, 2: newest }) }),
      1,
      'node 3 has never connected, so its version is unknown',
    )
    const joining = { ...view, addressBook: [...addressBook, { nodeId: 4 }] }
    t.equal(
      versionLimit({ ...joining, peerVersions: peerVersionsOf(all) }),
      1,
      'a node that is being added',
    )
    const learner = { ...view, membership: { ...membership, learners: [4] } }
    t.equal(versionLimit({ ...learner, peerVersions: peerVersionsOf({ ...all, 4: 1 }) }), 1)
    t.equal(
      versionLimit({ ...view, peerVersions: peerVersionsOf({ ...all, 9: 1 }) }),
      newest,
      'a node that is not a member is ignored',
    )
  },
)

t.test('the limit never drops below the version that the cluster has already reached', async t => {
  t.equal(
    versionLimit({ ...view, clusterVersion: 2, peerVersions: peerVersionsOf({ 1: 2, 2: 2 }) }),
    2,
  )
})

t.test('a program that is older than the state does not start, and says what to do', async t => {
  assertKnownVersion(COMMAND_VERSION)
  t.throws(() => assertKnownVersion(COMMAND_VERSION + 1), {
    message: /holds commands of version \d+, .* start this node with the newer program again/,
  })
})
