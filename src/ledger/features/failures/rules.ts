// Takes out of a leader's job the work that meets a bug in a rule, and says so in history.

import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, done, invalid, refuse } from '../../core/decision.js'
import { failRestOfJob } from '../jobs/jobs.js'
import { SET_ASIDE_MAX } from './entities.js'
import { PendingRows } from './pending-rows.js'

export function setRowAside(context: CommandContext, command: Command<'row.set-aside'>): Decision {
  const { rows, state, expiryCutoffMs } = context
  const { kind, id, revision } = command
  const pending = new PendingRows(rows, state.cluster)
  // If another row has become the first, the leader cannot know which of them failed.
  const isFirst = [pending.first('expire', expiryCutoffMs), pending.first('sweep', 0)].some(
    row => row?.kind === kind && row.id === id && row.revision === revision,
  )
  if (state.cluster === null || !isFirst) return invalid('id', id, 'is not the next row of any job')
  const setAside = [...pending.setAside(), { kind, id, revision }]
  if (setAside.length > SET_ASIDE_MAX)
    return refuse({ code: 'too-many-rows', rows: setAside.length, rowsMax: SET_ASIDE_MAX })
  state.cluster = { ...state.cluster, setAside }
  rows.saveCluster(state.cluster)
  return recordSetAside(context, kind, id)
}

export function stopImport(context: CommandContext, { uid }: Command<'import.stop'>): Decision {
  const { imports } = context.rows.imports
  const found = imports.byKey(uid)
  if (found === null) return refuse({ code: 'import-not-found', uid })
  if (found.state !== 'applying' && found.state !== 'undoing')
    return refuse({ code: 'import-state', uid, state: found.state })
  imports.save({ ...found, state: 'stopped', revision: context.revision })
  return recordSetAside(context, 'import', uid)
}

export function stopJob(context: CommandContext, { id }: Command<'job.stop'>): Decision {
  const job = context.rows.jobs.byKey(id)
  if (job === null || job.completedMs !== null) return invalid('id', id, 'is not an open job')
  failRestOfJob(context, job, 'Stopped by an internal error')
  return recordSetAside(context, 'job', id)
}

function recordSetAside(context: CommandContext, kind: string, id: number | string): Decision {
  const clusterId = context.state.cluster?.clusterId ?? 0
  context.record('work.set-aside', 'cluster', clusterId, null, { kind, id })
  return done()
}
