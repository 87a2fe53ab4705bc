// The sentences of the warnings about the cluster.
import type { Warning } from '../../ledger/index.js'
import type { Sentences } from './sentences.js'

export const clusterWarnings: Sentences<Extract<Warning, { code: 'leader-not-preferred' }>> = {
  'leader-not-preferred': ({ leader, preferred }) =>
    `Node ${preferred} has a higher raft.priority than node ${leader}, so leadership will move to node ${preferred} after it has been healthy for at least a minute. To keep node ${leader} as the leader, change the priorities.`,
}
