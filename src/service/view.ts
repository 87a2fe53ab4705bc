// The part of this node's state that one caller may see. It is the store itself, or for a confined caller the filtered
// view from `visibility/view.ts`.
import type { StoreView } from '../store/index.js'

/** Get `reads` again after each await, because a snapshot may have replaced the state in the meantime. */
export type View = Pick<
  StoreView,
  'reads' | 'scans' | 'searchIndex' | 'searchIndexFailure' | 'appliedIndex'
>
