// Creates and forgets sources, records their runs, and decides who may use them and when.

import { isFailure } from '../../../lib/index.js'
import { checkLine } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { deepEqual } from '../../core/no-change.js'
import { isAdmin } from '../../core/ownership.js'
import { FOLLOW_VERSION } from '../../declarations/command-versions.js'
import { imageOf } from '../../declarations/record.js'
import { SOURCES_MAX, Source, type SourceRun } from './entities.js'
import { EntrySet } from './entry-set.js'
import { failingSinceMs, lastSuccessMs } from './failures.js'

const SOURCE_NAME = /^[a-z0-9][a-z0-9._-]{0,63}$/
const ACCOUNTS_MAX = 1000
const TEXT_CHARACTERS_MAX = 100

export function checkSourceName(name: string): Refused | null {
  if (SOURCE_NAME.test(name)) return null
  const reason =
    'must have 1 to 64 lowercase letters, digits, dots, underscores or hyphens, and begin with a letter or digit'
  return invalid('source', name, reason)
}

export function recordUnchangedRun(
  context: CommandContext,
  { run }: Command<'source.record-run'>,
): Decision {
  const refused = checkRun(context, run) ?? checkMayBegin(context, run)
  if (refused !== null) return refused
  recordRun(context, run, { uid: null, userId: context.origin.userId ?? null })
  return done()
}

export function forgetSource(
  context: CommandContext,
  { name }: Command<'source.forget'>,
): Decision {
  const source = context.rows.sources.byName(name)
  if (source === null) return refuse({ code: 'source-not-found', name })
  const refused = checkMayUse(context, source) ?? checkNotRunning(context, name)
  if (refused !== null) return refused
  context.rows.sources.delete(source.id)
  context.record('source.deleted', 'source', source.id, imageOf(Source, source), null)
  return done()
}

/** Checks the run's values, and that the caller may use the source's name. */
export function checkRun(context: CommandContext, run: SourceRun): Refused | null {
  const { name, format, accounts, expectedIntervalMs } = run
  if (accounts.length > ACCOUNTS_MAX)
    return invalid('accounts', accounts.length, `must be at most ${ACCOUNTS_MAX}`)
  if (expectedIntervalMs === 0) return invalid('expected_interval', 0, 'must be more than 0')
  if (run.alsoListed !== undefined && !EntrySet.isText(run.alsoListed))
    return invalid('also_listed', run.alsoListed.length, 'must be a set of entries')
  const source = context.rows.sources.byName(name)
  return (
    checkSourceName(name) ??
    checkLine('format', format, TEXT_CHARACTERS_MAX) ??
    accounts.map(account => checkLine('account', account, TEXT_CHARACTERS_MAX)).find(isFailure) ??
    (source && checkMayUse(context, source))
  )
}

/** An outdated run must not begin, because it could remove what a newer listing has. */
export function checkMayBegin(context: CommandContext, run: SourceRun): Refused | null {
  const { sources } = context.rows
  const { name } = run
  const source = sources.byName(name)
  const refused = (source && checkMayUse(context, source)) ?? checkNotRunning(context, name)
  if (refused !== null) return refused
  const isCurrent =
    source === null
      ? run.id === null
      : source.id === run.id && source.lastRunRevision === run.lastRunRevision
  if (!isCurrent) return refuse({ code: 'source-changed', name })
  const isFull = source === null && sources.count() >= SOURCES_MAX
  return isFull ? refuse({ code: 'too-many-sources', max: SOURCES_MAX }) : null
}

/** A stopped import may continue only while it is the last run of its source. */
export function checkMayResume(
  context: CommandContext,
  { name }: SourceRun,
  uid: string,
): Refused | null {
  const source = context.rows.sources.byName(name)
  if (source?.lastImportUid !== uid) return refuse({ code: 'source-changed', name })
  return checkMayUse(context, source) ?? checkNotRunning(context, name)
}

export function checkNotRunning({ rows }: CommandContext, name: string): Refused | null {
  const running = rows.imports.imports
    .ofSource(name)
    .find(({ state }) => state === 'applying' || state === 'undoing')
  return running === undefined ? null : refuse({ code: 'source-running', name, uid: running.uid })
}

function checkMayUse(context: CommandContext, { name, userId }: Source): Refused | null {
  const isOwner = userId === (context.origin.userId ?? null)
  return isOwner || isAdmin(context) ? null : refuse({ code: 'source-not-yours', name })
}

/**
 * Creates the source if this is its first run.
 * @param by the run's import, if it has one, and the user who owns a new source
 */
export function recordRun(
  context: CommandContext,
  run: SourceRun,
  by: { readonly uid: string | null; readonly userId: number | null },
): Source {
  const { rows, timeMs, revision } = context
  const { name, format, accounts, expectedIntervalMs, refusedCount } = run
  const old = rows.sources.byName(name)
  const hasPriorRuns = old !== null && context.version >= FOLLOW_VERSION
  const settings = { format, accounts, expectedIntervalMs }
  const isChanged = old === null || !deepEqual(old, { ...old, ...settings })
  const source: Source = {
    ...(old ?? { id: rows.nextId('source'), name, userId: by.userId, createdMs: timeMs }),
    ...settings,
    revision: isChanged ? revision : old.revision,
    lastRunMs: timeMs,
    lastRunRevision: revision,
    lastImportUid: by.uid,
    refusedCount,
    alsoListed: run.alsoListed ?? null,
    isIncomplete: run.isIncomplete ?? false,
    priorSuccessMs: hasPriorRuns ? lastSuccessMs(old) : null,
    priorFailureMs: hasPriorRuns ? failingSinceMs(old) : null,
  }
  rows.sources.save(source)
  if (isChanged) {
    const action = old === null ? 'source.created' : 'source.updated'
    const before = old && imageOf(Source, old)
    context.record(action, 'source', source.id, before, imageOf(Source, source))
  }
  return source
}

/** Adds the steps that the ledger refused to the count of the source's last run. */
export function countRefusedSteps({ rows }: CommandContext, sourceId: number, count: number): void {
  const source = count === 0 ? null : rows.sources.byKey(sourceId)
  if (source !== null) rows.sources.save({ ...source, refusedCount: source.refusedCount + count })
}
