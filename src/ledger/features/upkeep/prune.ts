// Deletes what is older than its retention or exceeds its limit, in batches: history, then idempotency keys,
// then ended allocations and reservations that history no longer mentions.

import { checkRetentionLimit, checkRowsMax } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import { answer, type Decision } from '../../core/decision.js'
import { isoTime } from '../../declarations/iso-time.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import type { PruneCommand } from './commands.js'
import { pruneEnded } from './prune-ended.js'

/** Deletes one batch (a `slice`). The result has `more` set if the batch was full; the next command continues. */
export function decidePrune(context: CommandContext, command: PruneCommand): Decision {
  const { rowsMax, changesMax, idempotencyMax } = command
  const refused =
    checkRowsMax(rowsMax, COMMAND_ROWS_MAX) ??
    checkRetentionLimit('changesMax', changesMax) ??
    checkRetentionLimit('idempotencyMax', idempotencyMax)
  if (refused !== null) return refused
  const { rows } = context
  const changes = rows.pruneChanges({
    beforeMs: command.changesBeforeMs,
    excess: excessOf(rows.changeCount(), changesMax),
    limit: rowsMax,
  })
  const keys = rows.pruneIdempotency({
    beforeMs: command.idempotencyBeforeMs,
    excess: excessOf(rows.idempotencyCount(), idempotencyMax),
    limit: rowsMax - changes,
  })
  const remaining = rowsMax - changes - keys
  // `command.past` selects the ended allocations and reservations to delete.
  const ended = command.past === undefined ? 0 : pruneEnded(context, command.past, remaining)
  if (changes > 0) {
    // The contents of the history record.
    const after = {
      changes,
      before: isoTime(command.changesBeforeMs),
      ...(changesMax === null ? {} : { kept_max: changesMax }),
    }
    context.record('history.pruned', 'cluster', context.state.cluster?.clusterId ?? 0, null, after)
  }
  const count = changes + keys + ended
  return answer({ type: 'slice', rows: count, more: count === rowsMax })
}

function excessOf(count: number, retainedMax: number | null): number {
  return retainedMax === null ? 0 : Math.max(0, count - retainedMax)
}
