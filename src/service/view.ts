// What one actor may see of this node's state: the store itself, or for a confined caller the view of `scope/`.
import type { StoreView } from '../store/index.js'

/** Take `reads` anew after each await: a snapshot may have replaced the state meanwhile. */
export type View = Pick<
  StoreView,
  'reads' | 'scans' | 'searchIndex' | 'searchIndexFailure' | 'appliedIndex'
>
