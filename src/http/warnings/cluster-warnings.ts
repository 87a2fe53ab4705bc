// The sentences of the warnings about the cluster.
import type { Warning } from '../../ledger/index.js'
import { lastHoldWarning } from '../../lib/index.js'
import type { Sentences } from './sentences.js'

type Code = 'leader-not-preferred' | 'two-voters' | 'member-corrected' | 'last-upgrade-hold'

export const clusterWarnings: Sentences<Extract<Warning, { code: Code }>> = {
  'leader-not-preferred': ({ leader, preferred }) =>
    `Node ${preferred} has a higher raft.priority than node ${leader}, so leadership will move to node ${preferred} after it has been healthy for at least a minute. To keep node ${leader} as the leader, change the priorities.`,
  'last-upgrade-hold': ({ node }) => lastHoldWarning(node),
  'two-voters': () =>
    'Two voters tolerate no failure: if either one fails, the cluster stops, and the failed node cannot be removed. Add a third node.',
  'member-corrected': ({ node, previous }) =>
    `Node ${node} was already added at ${previous}, but has never connected. Its addresses have been replaced with those in this request.`,
}
