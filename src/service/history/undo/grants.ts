// Takes back the creation or deletion of a grant, also where it was carried along with a reshaped network. The ledger
// itself brings back the grants that ended or shrank with a network.
import { grantFromImage, type TransactionStep } from '../../../ledger/index.js'
import type { NetChange } from './steps.js'

export function undoGrant({ id, before }: NetChange): TransactionStep {
  if (before === null) return { type: 'grant.delete', id }
  const { id: _, createdMs: __, revision: ___, ...terms } = grantFromImage(id, before)
  return { type: 'grant.create', ...terms }
}
