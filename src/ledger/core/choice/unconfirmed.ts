// After a restore or a recovery, what appears to be free may have been allocated by a write that was lost.

import { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'

/**
 * Refuses a command's automatic choice until an admin has confirmed the data. A read still shows what is free. The
 * command version is irrelevant, because no earlier release sets the mark, and the backup may be from such a release.
 */
export function checkDataConfirmed(chooser: Pick<CommandContext, 'state'>): Refused | null {
  const isWaiting = chooser.state.cluster?.isUnconfirmed && chooser instanceof CommandContext
  return isWaiting ? refuse({ code: 'data-unconfirmed' }) : null
}
