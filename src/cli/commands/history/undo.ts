// ipam undo: takes back an action, or one revision of it.
import { Command, Option } from 'commander'
import { type Api, type Client, RefusedError } from '../../../client/index.js'
import {
  type ConfirmOptions,
  canAsk,
  checkOf,
  counted,
  mayGoOn,
  type Preview,
  withConfirmOptions,
} from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { CommandError, exitCodes } from '../../errors.js'
import { isHumanReadable, type Output, show } from '../../output/output.js'
import { wholeNumber } from '../../parse.js'
import { runToCompletion } from '../imports/import-run.js'
import { UPLOAD_TIMEOUT_MS } from '../imports/import-upload.js'
import { lineOf } from './action-rows.js'
import {
  nullIfNoActions,
  REVISION_CHANGES_MAX,
  readChangesOfAction,
  readRevision,
} from './history.js'
import {
  CHANGE_LINES_MAX,
  changeLines,
  conflictLines,
  effectsText,
  headingOf,
} from './undo-text.js'

type Options = ConfirmOptions & { readonly skipConflicts?: true; readonly onlyRevision?: true }

type Run = {
  readonly client: Client
  readonly io: ProcessIo
  readonly output: Output
  readonly options: Options
  readonly revision: number
}

/** An action, with its latest changes in the order in which they were made. */
type Listed = { readonly action: Api.Action; readonly changes: readonly Api.AuditEntry[] }

/** The fields of the refusal `undo-conflicts`. */
type Conflicts = {
  readonly conflicts: readonly Api.UndoConflict[]
  readonly conflict_count: number
  readonly undoable_count: number
}

export function undoCommand(io: ProcessIo): Command {
  const onlyRevision = new Option(
    '--only-revision',
    'undo only this revision, and leave the rest of its action',
  )
  const command = withConfirmOptions(withClientOptions(new Command('undo')))
    .argument('<revision>', 'from the first column of ipam history', wholeNumber)
    .option('--skip-conflicts', 'leave the objects that cannot be undone, and undo the others')
    .addOption(onlyRevision.conflicts('skipConflicts'))
  return command.action(async (revision: number, options: Options) => {
    const { client, output } = contextOf(command, io)
    const run = { client, io, output, options, revision }
    const listed = options.onlyRevision ? null : await readAction(client, revision)
    const isOneRevision =
      listed !== null && listed.changes.at(-1)?.revision === listed.action.revision
    // For a single revision, a program gets the objects that were undone, and not only their number.
    const wantsObjects = isOneRevision && !isHumanReadable(output)
    if (!options.skipConflicts && (listed === null || wantsObjects)) return undoRevision(run)
    if (!isOneRevision && !options.yes && !options.dryRun && !canAsk(io))
      throw new CommandError(
        `revision ${revision} may be only a part of its action, so nothing was undone; add --yes to undo the whole action, or --only-revision to undo only this part`,
        exitCodes.refused,
      )
    await undoAction(run, listed).catch(error => {
      throw withConflictsListed(error)
    })
  })
}

/** @returns null if the node does not list the action. `ipam history` then shows single revisions too. */
async function readAction(client: Client, revision: number): Promise<Listed | null> {
  const action = await client
    .call({ method: 'GET', path: '/api/v1/actions/{revision}', params: { revision } })
    .catch(error => (isNotFound(error) ? null : nullIfNoActions(error)))
  if (action === null) return null
  const { rows } = await readChangesOfAction(client, revision, { limit: CHANGE_LINES_MAX })
  return { action, changes: [...rows].reverse() }
}

function isNotFound(error: unknown): boolean {
  return error instanceof RefusedError && error.reason === 'change-not-found'
}

async function undoAction(run: Run, listed: Listed | null): Promise<void> {
  const { client, output, options, revision } = run
  const request = {
    method: 'POST',
    path: '/api/v1/actions/{revision}/undo',
    params: { revision },
    body: options.skipConflicts ? { skip_conflicts: true } : {},
    // The undo of an import is rehearsed first, which takes about as long as its upload.
    timeoutMs: UPLOAD_TIMEOUT_MS,
  } as const
  const preview = async (): Promise<Preview> => {
    const asked = { ...request, path: `/dry-run${request.path}` }
    const { answer } = await client.callWithHeaders<Api.ActionUndone>(asked)
    return { answer, lines: previewLines(listed, answer) }
  }
  if (!(await mayGoOn(run, options, preview, null))) return
  const started = await client.call(request)
  const result = started.state === 'running' ? await awaitImport(run, started) : started
  const heading = result.state === 'undone' ? 'undone' : 'was undone only in part'
  const lines = [`Action ${revision} ${heading}: ${effectsText(result, 'done')}.`]
  await show(output, result, () => [...lines, ...skippedLines(result, 'Skipped')].join('\n'))
  if (result.state === 'interrupted')
    throw new CommandError(
      `the undo was interrupted (${result.error?.message}), and ${counted(result.remaining_count, 'object')} remained; run the same command again to continue`,
      exitCodes.unfinished,
    )
}

/** @throws CommandError if the import's undo did not end as its rehearsal did */
async function awaitImport(
  { client, io }: Run,
  started: Api.ActionUndone,
): Promise<Api.ActionUndone> {
  const id = String(started.import_id)
  const { state, kept } = await runToCompletion(client, io, id, 'undo')
  if (state !== 'undone')
    throw new CommandError(
      `the undo of import ${id} stopped; continue it with ipam import --undo ${id}`,
      exitCodes.unfinished,
    )
  if (kept > started.skipped_count)
    throw new CommandError(
      `import ${id} was undone, but ${counted(kept, 'object')} could not be reverted; ipam import --undo ${id} lists them`,
      exitCodes.refused,
    )
  return { ...started, state }
}

function previewLines(listed: Listed | null, answer: Api.ActionUndone): string[] {
  const described =
    listed === null
      ? []
      : [
          `This would undo ${headingOf(listed.action)} ${lineOf(listed.action)}`,
          ...(listed.action.change_count > 1
            ? changeLines(listed.changes, listed.action.change_count)
            : []),
        ]
  return [
    ...described,
    `The undo would ${effectsText(answer, 'planned')}.`,
    ...skippedLines(answer, 'It would skip'),
  ]
}

function skippedLines({ skipped, skipped_count: count }: Api.ActionUndone, verb: string): string[] {
  if (count === 0) return []
  return [`${verb} ${counted(count, 'object')}:`, ...conflictLines(skipped, count)]
}

function withConflictsListed(error: unknown): unknown {
  if (!(error instanceof RefusedError) || error.reason !== 'undo-conflicts') return error
  const { conflicts, conflict_count: count, undoable_count: rest } = error.body as Conflicts
  const lines = [
    `nothing was undone, because of ${counted(count, 'conflict')}:`,
    ...conflictLines(conflicts, count),
    ...(rest > 0 ? [`To undo the other ${counted(rest, 'object')}, add --skip-conflicts.`] : []),
  ]
  return new CommandError(lines.join('\n'), exitCodes.refused)
}

async function undoRevision(run: Run): Promise<void> {
  const { client, output, options, revision } = run
  const preview = async (): Promise<Preview> => {
    const newestFirst = await readRevision(client, revision, { limit: REVISION_CHANGES_MAX })
    const changes = newestFirst.toReversed()
    const [first] = changes
    const lines =
      first === undefined
        ? [`Revision ${revision} is too old to be shown without the search index.`]
        : [`This would undo ${headingOf(first)}`, ...changeLines(changes, changes.length)]
    return { answer: { changes }, lines }
  }
  const path = '/api/v1/changes/{revision}/undo'
  const request = { method: 'POST', path, params: { revision } } as const
  if (!(await mayGoOn(run, options, preview, checkOf(client, request)))) return
  await show(output, await client.call(request), () => `Revision ${revision} undone.`)
}
