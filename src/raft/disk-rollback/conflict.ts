// Why a node must stop participating: its disk has lost or contradicts something it told the cluster.
import type { Index, NodeId, Term } from '../core/index.js'
import type { Forgotten } from './check-report.js'

export type HistoryConflict =
  | {
      readonly type: 'forgot'
      /** What this node once told the others and no longer has, such as a term or a log entry. */
      readonly forgot: Forgotten
      /** This node's last log index. */
      readonly lastIndex: Index
      readonly term: Term
    }
  | {
      readonly type: 'another-history'
      /** Last entry that this node has committed. */
      readonly applied: Index
      /** The leader whose history differs. It is backed by a majority. */
      readonly leaderId: NodeId
      /** Set if a command threw here and no majority had confirmed the result: then this node's state is damaged. */
      readonly failedIndex?: Index
    }
