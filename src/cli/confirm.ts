// Commands that delete or reshape show what they would do, and ask on a terminal. Scripts are never asked.
import type { Command } from 'commander'
import { escapeControls } from '../lib/index.js'
import { isUnknownParameter } from './api.js'
import type { ProcessIo } from './context.js'
import { CommandError, exitCodes } from './errors.js'
import { type Output, show } from './output/output.js'

export type ConfirmOptions = { readonly yes?: boolean; readonly dryRun?: boolean }

export type Preview = {
  /** What `--dry-run` prints as JSON, YAML or CSV. */
  readonly answer: object
  readonly lines: readonly string[]
  /** Nothing that exists would change, so there is nothing to ask. */
  readonly isHarmless?: boolean
}

export function withConfirmOptions(command: Command): Command {
  return command
    .option('-y, --yes', 'do not prompt for confirmation')
    .option('--dry-run', 'show what would happen, and change nothing')
}

/** @returns false after a dry run @throws CommandError if the user says no */
export async function mayGoOn(
  { io, output }: { readonly io: ProcessIo; readonly output: Output },
  { yes, dryRun }: ConfirmOptions,
  preview: () => Promise<Preview>,
): Promise<boolean> {
  if (!dryRun && (yes || !canAsk(io))) return true
  const { answer, lines, isHarmless } = await preview().catch((error): Preview => {
    if (dryRun || !isUnknownParameter(error, 'dry_run')) throw error
    return { answer: {}, lines: ['This server is too old to show what would happen.'] }
  })
  const text = lines.map(line => escapeControls(line)).join('\n')
  if (dryRun) {
    await show(output, { dry_run: true, ...answer }, () => `${text}\nNothing was changed.`)
    return false
  }
  if (isHarmless) return true
  io.stderr(`${text}\n`)
  await askToGoOn(io)
  return true
}

/** @throws CommandError if the user says no */
export async function askToGoOn(io: ProcessIo): Promise<void> {
  if (!canAsk(io) || (await saysYes(io, 'Go on?'))) return
  throw new CommandError('nothing was changed', exitCodes.refused)
}

export async function saysYes(io: ProcessIo, question: string): Promise<boolean> {
  const { promptLine } = await import('./connection/password.js')
  return /^y(es)?$/i.test(await promptLine(io, `${question} yes or no`, 'no'))
}

export function canAsk({ isTerminal }: ProcessIo): boolean {
  return isTerminal && process.stdin.isTTY
}

/** `1 range`, `2 ranges`. */
export function counted(count: number | bigint, noun: string): string {
  return `${count} ${noun}${Number(count) === 1 ? '' : 's'}`
}
