// ipam watch: prints changes live, starting at any revision, with no gaps or duplicates across reconnects.

import { Command } from 'commander'
import type { Api } from '../../../client/index.js'
import { escapeControls } from '../../../lib/index.js'
import { ChangeStream, type StreamOptions } from '../../change-stream.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { readCursor, writeCursor } from '../../cursor-file.js'
import { UsageError } from '../../errors.js'
import { formatCell, isHumanReadable, type Output, show } from '../../output/output.js'
import { truncateLine } from '../../output/table.js'
import { wholeNumber } from '../../parse.js'

type Options = { readonly from?: number; readonly security?: boolean; readonly cursorFile?: string }

export function watchCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('watch'))
    .option('--from <revision>', 'start at this revision (default: only new changes)', wholeNumber)
    .option(
      '--security',
      'also print sign-ins and changes to users, tokens, teams and grants (admins only)',
    )
    .option(
      '--cursor-file <file>',
      'save the position in this file, and resume from it; --from then applies only to the first run',
    )
  return command.action(async ({ from, security, cursorFile }: Options) => {
    const { client, output } = contextOf(command, io)
    const cursor = cursorFile === undefined ? {} : await cursorOptions(cursorFile, io)
    const options = { from, security, ...cursor }
    const stream = new ChangeStream(client, options, event => print(event, output))
    await stream.follow(() => io.stderr('connection lost; trying again\n'))
  })
}

async function cursorOptions(path: string, io: ProcessIo): Promise<StreamOptions> {
  if (path === '') throw new UsageError('--cursor-file needs the name of a file')
  const after = (await readCursor(path)) ?? undefined
  return {
    after,
    onProgress: async id => {
      // Output that is still in this process's buffer would be lost in a crash.
      await io.flushStdout?.()
      writeCursor(path, id)
    },
  }
}

async function print(event: Api.WatchEvent, output: Output): Promise<void> {
  if (output.format === 'json') output.write(`${JSON.stringify(event)}\n`)
  else if (output.format === 'yaml') {
    output.write('---\n')
    await show(output, event, String)
  } else if (isHumanReadable(output)) output.write(`${await describe(event, output)}\n`)
  else output.write((await import('../../output/csv.js')).csvLine(cellsOf(event)))
}

function cellsOf({ time, revision, action, resource, user, details }: Api.WatchEvent): string[] {
  return [time, revision, action, resource, user, details].map(cell => escapeControls(String(cell)))
}

async function describe(event: Api.WatchEvent, { columns, paint }: Output): Promise<string> {
  const { time, revision, action, resource, user, details } = event
  const colour = /(released|expired|deleted|removed|failed)$/.test(action) ? 'bad' : 'good'
  const summary = `${escapeControls(details)}${changesOf(event)}`
  const line = `${time}  ${String(revision).padStart(8)}  ${action.padEnd(22)}  ${resource}  ${escapeControls(user)}  ${summary}`
  // In a narrow terminal, show only the time and the description.
  const isTooWide = columns !== null && line.trimEnd().length > columns && summary !== ''
  const shown = isTooWide ? `${time}  ${summary}` : line
  return (await truncateLine(shown.trimEnd(), columns)).replace(action, paint[colour])
}

const HIDDEN_FIELDS: ReadonlySet<string> = new Set(['revision', 'updated_at'])

/** The fields an update changed, e.g. ` (hostname: web-1 → web-2)`. */
export function changesOf({ action, before, after }: Api.WatchEvent): string {
  if (!action.endsWith('_updated') || before === null || after === null) return ''
  const fields = [...new Set([...Object.keys(before), ...Object.keys(after)])]
  const changes = fields
    .map(field => ({ field, old: cellOf(field, before[field]), now: cellOf(field, after[field]) }))
    .filter(({ field, old, now }) => old !== now && !HIDDEN_FIELDS.has(field))
    .map(({ field, old, now }) => `${field}: ${old} → ${now}`)
  return changes.length === 0 ? '' : ` (${changes.join(', ')})`
}

/** A host's empty DHCP setting sends none, while an absent one is its scope's. */
function cellOf(field: string, value: unknown): string {
  return value === '' && field.startsWith('dhcp_') ? 'none' : formatCell(value)
}
