// Applies the ledger's rule for host names to what one caller reads.
import { HostNameRule } from '../../../ledger/index.js'
import type { Access } from '../../access.js'

/** @param isOpenToAll whether anybody may write without signing in */
export function hostNameRuleFor(access: Access, isOpenToAll: boolean): HostNameRule {
  const isScoped = (): boolean => access.visibility !== null
  return new HostNameRule(() => access.service.internal.store.reads, { isOpenToAll, isScoped })
}
