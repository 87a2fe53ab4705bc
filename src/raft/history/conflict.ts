// Why a node must stop participating: its disk has lost or contradicts something it told the cluster.
import type { Index, NodeId, Term } from '../core/index.js'
import type { Forgotten } from './judge.js'

export type HistoryConflict =
  | {
      readonly type: 'forgot'
      readonly forgot: Forgotten
      /** Its current last log index. */
      readonly lastIndex: Index
      readonly term: Term
    }
  | {
      readonly type: 'another-history'
      /** Last entry that this node has committed. */
      readonly applied: Index
      /** The leader, which has a majority. */
      readonly leaderId: NodeId
    }
