// Applies or undoes a stored import, shows its progress, and says how it ended.
import { setTimeout as wait } from 'node:timers/promises'
import type { Answer, Client } from '../../../client/index.js'
import { escapeControls } from '../../../lib/index.js'
import type { ProcessIo } from '../../context.js'
import { CommandError, exitCodes } from '../../errors.js'

const POLL_MS = 200
const PROGRESS_BAR_WIDTH = 30

export type Import = Answer<'GET', '/api/v1/imports/{id}'>
/** What an import and a run without steps both say about their file. */
type Findings = Pick<Import, 'summary' | 'note_parts' | 'unread_lines'>

export function waysOn(id: string): string {
  return `finish it with ipam import --apply ${id}, or take it back with ipam import --undo ${id}`
}

/** Starts the apply or undo and polls until it finishes, even across leader changes. */
export async function runToCompletion(
  client: Client,
  io: ProcessIo,
  id: string,
  action: 'apply' | 'undo',
): Promise<Import> {
  const path = '/api/v1/imports/{id}'
  const params = { id }
  let current = await client.call({ method: 'POST', path: `${path}/${action}` as const, params })
  const total = action === 'apply' ? current.steps : current.made
  while (RUNNING_STATES.has(current.state)) {
    showProgress(io, action === 'apply' ? current.done : total - current.made, total)
    await wait(POLL_MS)
    current = await client.call({ method: 'GET', path, params })
  }
  showStatus(io, '')
  return current
}

const RUNNING_STATES: ReadonlySet<string> = new Set(['applying', 'undoing'])

function showProgress(io: ProcessIo, done: number, steps: number): void {
  const filled = Math.floor((done / Math.max(1, steps)) * PROGRESS_BAR_WIDTH)
  showStatus(io, `[${'#'.repeat(filled).padEnd(PROGRESS_BAR_WIDTH)}] ${done} of ${steps} `)
}

/** Overwrites the status line, if stderr is a terminal. */
export function showStatus({ isTerminal, stderr }: ProcessIo, text: string): void {
  if (isTerminal) stderr(`\r\u001b[K${text}`)
}

/** @throws CommandError if the import stopped early, any row was refused, or a source's listing was not read completely */
export function throwIfIncomplete(stored: Import): void {
  const { id, kind, state, summary, done, steps } = stored
  if (state === 'stopped' && kind === 'copy') {
    const why =
      summary.refused > 0
        ? 'a target was refused'
        : 'its user no longer has permission or it met a bug in the server (see ipam cluster status)'
    throw new CommandError(
      `the copy stopped after ${done} of ${steps} changes, because ${why}; ${waysOn(id)}`,
      exitCodes.unfinished,
    )
  }
  if (state === 'stopped')
    throw new CommandError(
      `import ${id} stopped after ${done} of ${steps} changes, because its user no longer has permission or it met a bug in the server (see ipam cluster status); import the file again`,
      exitCodes.unfinished,
    )
  throwIfFaulty(stored)
}

/** @throws CommandError if any row was refused, or a source's listing was not read completely */
export function throwIfFaulty(findings: Findings): void {
  const { refused } = findings.summary
  const faults =
    refused > 0 ? [`${refused} ${refused === 1 ? 'row was' : 'rows were'} refused`] : []
  if (isPartlyRead(findings))
    faults.push(
      `the listing was not read completely, so nothing is marked as missing or removed: ${whyPartlyRead(findings)}`,
    )
  if (faults.length > 0) throw new CommandError(faults.join('; '), exitCodes.refused)
}

/** Only a source's run has this note. */
export function isPartlyRead({ note_parts: notes }: Findings): boolean {
  return notes.flat().some(({ code }) => code === 'row-listing-incomplete')
}

function whyPartlyRead({ summary, unread_lines: [first] }: Findings): string {
  const { unread = 0, refused } = summary
  if (first === undefined)
    return refused > 0
      ? 'see the reasons of the rows that are refused or left out'
      : 'a row is left out because its address cannot be read'
  const others = unread > 1 ? ` (and ${unread - 1} more)` : ''
  return escapeControls(unreadLineText(first)) + others
}

export function unreadLineText({ row, sheet, text }: Import['unread_lines'][number]): string {
  const place = [sheet, row === null ? null : `line ${row}`].filter(Boolean).join(', ')
  return place === '' ? text : `${place}: ${text}`
}
