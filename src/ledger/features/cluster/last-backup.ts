// Remembers the newest backup and the newest that passed a trial restore, so that every node can name them.

import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, done, invalid } from '../../core/decision.js'
import type { BackupMark } from '../../core/ports.js'

/** It is no part of history: nothing was changed. */
export function noteBackup(
  { rows, state, revision, timeMs: nowMs }: CommandContext,
  { index, timeMs, nodeId, isChecked }: Command<'backup.note'>,
): Decision {
  const { cluster } = state
  if (cluster === null || index >= revision)
    return invalid('index', index, 'is beyond the last entry of this cluster')
  const mark = { index, timeMs: Math.max(0, Math.min(timeMs, nowMs)), nodeId }
  // By index, as the clock may have been set back since.
  const newerThan = (old: BackupMark | null = null) => (old && old.index > index ? old : mark)
  const { made, checked = null } = cluster.lastBackup ?? {}
  const lastBackup = { made: newerThan(made), checked: isChecked ? newerThan(checked) : checked }
  state.cluster = { ...cluster, lastBackup }
  rows.saveCluster(state.cluster)
  return done()
}
