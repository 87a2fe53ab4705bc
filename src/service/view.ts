// What one actor may see of this node's state. Today every role may read the whole plan, so the view is the store itself.
// Grants for single networks belong here, inside each query: filtering afterwards would give wrong pages and totals.
import type { StoreView } from '../store/index.js'

/** Take `reads` anew after each await: a snapshot may have replaced the state meanwhile. */
export type View = Pick<StoreView, 'reads' | 'scans' | 'finder' | 'finderFailure' | 'appliedIndex'>
