// A directory that has voted, and has no state yet, is given up only if no other node can depend on it.
import t from 'tap'
import { readDirectoryContents } from '../../src/node/directory-contents.js'
import { DataDirectory } from '../../src/raft/index.js'

for (const [name, firstIds, clusterUuid, kind] of [
  ['a founder that was killed before its first entry', [1], null, 'untouched'],
  ['a founder that has lost its state', [1], 'a cluster', 'member'],
  ['one of three', [1, 2, 3], null, 'member'],
  ['a newcomer', [2], null, 'member'],
] as const)
  t.test(name, async t => {
    const path = t.testdir()
    const directory = await DataDirectory.open(path, { nodeId: 1 })
    await directory.recordBootstrap(
      firstIds.map(nodeId => ({ nodeId, raftAddress: '', apiAddress: '', dataUuid: `${nodeId}` })),
    )
    await directory.recordVote({ term: 1, vote: 1 })
    if (clusterUuid !== null) await directory.recordCluster(clusterUuid)
    await directory.close()
    t.equal((await readDirectoryContents(path)).kind, kind)
  })
