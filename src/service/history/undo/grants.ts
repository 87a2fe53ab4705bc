// Takes back the grants that were carried along with a reshaped network. The ledger itself brings back those that ended
// or shrank with one. No other change of a grant is undone.
import { grantFromImage, type TransactionStep } from '../../../ledger/index.js'
import type { NetChange } from './steps.js'

export function undoGrant({ id, before }: NetChange): TransactionStep {
  if (before === null) return { type: 'grant.delete', id }
  const { id: _, createdMs: __, revision: ___, ...terms } = grantFromImage(id, before)
  return { type: 'grant.create', ...terms }
}
