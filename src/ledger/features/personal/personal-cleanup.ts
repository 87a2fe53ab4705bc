// Deletes per-user items, delivery attempts and jobs that are too old or whose user is gone, in batches.

import { checkRowsMax } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision } from '../../core/decision.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'

/** Deletes one batch (a `slice`). `more` is set if it reached the row limit; the next command deletes the rest. */
export function tidyPersonal(context: CommandContext, command: Command<'personal.tidy'>): Decision {
  const { rowsMax } = command
  const refused = checkRowsMax(rowsMax, COMMAND_ROWS_MAX)
  if (refused !== null) return refused
  const cutoffs = {
    notificationsMs: command.notificationsBeforeMs,
    sharesMs: command.sharesBeforeMs,
    deliveriesMs: command.deliveriesBeforeMs,
    jobsMs: command.jobsBeforeMs,
  }
  const rows = context.rows.personal.tidyPersonal(cutoffs, rowsMax)
  return answer({ type: 'slice', rows, more: rows === rowsMax })
}
