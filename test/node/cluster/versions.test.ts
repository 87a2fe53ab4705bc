// Which command version may enter the log while members run different software versions.

import { COMMAND_VERSION, COMMAND_VERSION_MIN } from '../../../src/ledger/index.js'
import {
  assertKnownVersion,
  type ProgramVersion,
  peersOfSameRelease,
  versionLimit,
} from '../../../src/node/cluster/versions.js'
import { t } from '../../support/tap.js'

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
  'the limit is set by the oldest member; one of unknown version counts as the minimum',
  async t => {
    const newest = COMMAND_VERSION
    const all = { 1: newest, 2: newest, 3: newest }
    t.equal(versionLimit({ ...view, peerVersions: peerVersionsOf(all) }), newest)
    t.equal(
      versionLimit({ ...view, peerVersions: peerVersionsOf({ ...all, 3: newest + 5 }) }),
      newest,
      'a newer member does not raise the limit',
    )
    t.equal(
      versionLimit({ ...view, peerVersions: peerVersionsOf({ ...all, 3: COMMAND_VERSION_MIN }) }),
      COMMAND_VERSION_MIN,
    )
    t.equal(
      versionLimit({ ...view, peerVersions: peerVersionsOf({ 1: newest, 2: newest }) }),
      COMMAND_VERSION_MIN,
      'node 3 has never connected, so its version is unknown',
    )
    const joining = { ...view, addressBook: [...addressBook, { nodeId: 4 }] }
    t.equal(
      versionLimit({ ...joining, peerVersions: peerVersionsOf(all) }),
      COMMAND_VERSION_MIN,
      'a node that is being added',
    )
    const learner = { ...view, membership: { ...membership, learners: [4] } }
    t.equal(
      versionLimit({
        ...learner,
        peerVersions: peerVersionsOf({ ...all, 4: COMMAND_VERSION_MIN }),
      }),
      COMMAND_VERSION_MIN,
    )
    t.equal(
      versionLimit({ ...view, peerVersions: peerVersionsOf({ ...all, 9: 1 }) }),
      newest,
      'a node that is not a member is ignored',
    )
  },
)

t.test('the limit never drops below the version that the cluster has already reached', async t => {
  t.equal(
    versionLimit({ ...view, clusterVersion: COMMAND_VERSION, peerVersions: new Map() }),
    COMMAND_VERSION,
  )
})

t.test('a hold on any member keeps the version in use, except in a new cluster', async t => {
  const limitWith = (holderId: number, clusterVersion: number): number => {
    const versions = [1, 2, 3, 9].map((nodeId): [number, ProgramVersion] => [
      nodeId,
      {
        program: '9.0.0',
        commandVersion: COMMAND_VERSION,
        ...(nodeId === holderId && { holdsUpgrade: true }),
      },
    ])
    return versionLimit({ ...view, clusterVersion, peerVersions: new Map(versions) })
  }
  const older = COMMAND_VERSION_MIN
  t.equal(limitWith(1, older), older, 'on the leader')
  t.equal(limitWith(3, older), older, 'on another member')
  t.equal(limitWith(9, older), COMMAND_VERSION, 'not on a node that is no member')
  t.equal(limitWith(1, 6), COMMAND_VERSION_MIN, 'never below the minimum')
  t.equal(limitWith(1, 1), COMMAND_VERSION, 'a new cluster')
})

t.test('a program that is older than the state does not start, and says what to do', async t => {
  assertKnownVersion(COMMAND_VERSION)
  t.throws(() => assertKnownVersion(COMMAND_VERSION + 1), {
    message: /holds commands of version \d+, .* start this node with the newer program again/,
  })
})

t.test('peers of the same release have the same program and command version', async t => {
  const versions = peerVersionsOf({ 1: 19, 2: 18, 3: 19, 4: 20 })
  versions.set(5, { program: '1.0.1', commandVersion: 19 })
  t.strictSame(peersOfSameRelease(1, versions), [3])
})
