// A host that gets another address leaves a release and an allocation in history. These are their sentences.
import type { Change } from '../../ledger/index.js'

/** @returns null if the action's own sentence fits */
export function moveDetails({ action, after }: Change): string | null {
  const host = after?.hostname || 'a host'
  if (action === 'allocation.released' && after?.moved_to)
    return `Released ${after.ip}, as ${host} moved to ${after.moved_to}`
  if (action === 'allocation.created' && after?.moved_from)
    return `Moved ${host} from ${after.moved_from} to ${after.ip}`
  return null
}
