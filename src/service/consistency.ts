// How fresh a read must be.
import type { ReadContext } from '../gateway/index.js'

export type Consistency = Omit<ReadContext, 'timeoutMs'>

export const LINEARIZABLE: Consistency = {
  level: 'linearizable',
  freshnessMs: null,
  minRevision: 0,
}

/** Reads this node's state without contacting the leader, so the result may be stale. */
export const LOCAL_READ: Consistency = { level: 'none', freshnessMs: null, minRevision: 0 }
