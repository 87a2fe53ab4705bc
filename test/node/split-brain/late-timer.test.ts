// The guard lets a check time out only after it has seen the answers that arrived while its thread was stalled.
import { deferred } from '../../../src/lib/index.js'
import { SplitBrainGuard } from '../../../src/node/split-brain/split-brain-guard.js'
import type { DirectoryIdentity } from '../../../src/raft/index.js'
import type { Peer } from '../../../src/split-brain/index.js'
import { SimClock, settle } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'

t.test('a node does not start while answers may still be in the channel', async t => {
  const clock = new SimClock()
  const self = { nodeId: 1, raftAddress: 'a:5001', dataUuid: 'a' }
  const other = { nodeId: 2, raftAddress: 'b:5001', dataUuid: 'b' }
  const identity: DirectoryIdentity = {
    nodeId: 1,
    dataUuid: 'a',
    clusterUuid: 'old',
    startCount: 2,
    term: 1,
    vote: 0,
    bootstrap: null,
    installing: null,
  }
  const guard = new SplitBrainGuard(
    { self, hasPeerPort: true, identity, copyRefusal: null },
    {
      clock: clock.node(),
      directory: { identity, recordChange: async () => {} },
      view: () => ({
        cluster: { clusterUuid: 'old', members: [self, other] },
        peerAddresses: [other],
      }),
    },
  )
  const caughtUp = deferred<void>()
  const verdicts: string[] = []
  guard.start({
    ask: () => deferred<Peer | null>().promise,
    locate: async () => null,
    announce: () => {},
    catchUp: () => caughtUp.promise,
    serve: () => void verdicts.push('serve'),
    refuse: () => void verdicts.push('refuse'),
    exit: () => void verdicts.push('exit'),
    fail: t.error,
  })
  await clock.run(10_000)
  t.same(verdicts, [])
  caughtUp.resolve()
  await settle()
  t.same(verdicts, ['serve'], 'the member is dead if it has not answered by then')
})
