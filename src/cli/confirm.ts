// Commands that delete or reshape show what they would do, and ask on a terminal. Scripts are never asked.
import type { Command } from 'commander'
import { type ApiRequest, type Client, RefusedError } from '../client/index.js'
import { escapeControls } from '../lib/index.js'
import type { ProcessIo } from './context.js'
import { CommandError, exitCodes } from './errors.js'
import { type Output, show } from './output/output.js'

export type DryRunOptions = { readonly dryRun?: boolean }
export type ConfirmOptions = DryRunOptions & { readonly yes?: boolean }

export type Preview = {
  /** What `--dry-run` prints as JSON, YAML or CSV. */
  readonly answer: object
  readonly lines: readonly string[]
  /** Nothing that exists would change, so there is nothing to ask. */
  readonly isHarmless?: boolean
}

export function withConfirmOptions(command: Command): Command {
  return withDryRunOption(command.option('-y, --yes', 'do not prompt for confirmation'))
}

export function withDryRunOption(command: Command): Command {
  return command.option('--dry-run', 'show what would happen, and change nothing')
}

/** The dry run of a command that never prompts. @param preview must have the server check the write */
export async function showDryRun(
  target: { readonly io: ProcessIo; readonly output: Output },
  preview: () => Promise<Preview>,
): Promise<void> {
  await mayGoOn(target, { dryRun: true }, preview, null)
}

/** Has the server try the command's writes without keeping them. @throws what the writes would */
export type Check = () => Promise<void>

/**
 * Shows the preview with the command's warnings, and asks.
 * @param check null if `preview` is itself a dry run of the server
 * @returns false after a dry run @throws CommandError if the user says no, or what the command would throw
 */
export async function mayGoOn(
  { io, output }: { readonly io: ProcessIo; readonly output: Output },
  { yes, dryRun }: ConfirmOptions,
  preview: () => Promise<Preview>,
  check: Check | null,
): Promise<boolean> {
  if (!dryRun && (yes || !canAsk(io))) return true
  const [{ answer, lines, isHarmless }, warnings] = await output.warnings.collect(async () => {
    try {
      await check?.()
      return await preview()
    } catch (error) {
      const whyNot = dryRun ? null : whyNoPreview(error)
      if (whyNot === null) throw error
      return { answer: {}, lines: [whyNot] } as Preview
    }
  })
  const text = lines.map(line => escapeControls(line)).join('\n')
  const printWarnings = (): void => {
    for (const { message } of warnings) output.warnings.print(message)
  }
  if (dryRun) {
    const result = { dry_run: true, ...answer, ...(warnings.length > 0 && { warnings }) }
    await show(output, result, () => `${text}\nNothing was changed.`)
    printWarnings()
    return false
  }
  if (isHarmless) return true
  io.stderr(`${text}\n`)
  printWarnings()
  await askToGoOn(io)
  return true
}

/** A missing preview must not keep a person from making the change. @returns null for any other error */
function whyNoPreview(error: unknown): string | null {
  const hasNoRoom = error instanceof RefusedError && error.reason === 'no-room-for-dry-run'
  return hasNoRoom ? 'This node has too little disk space to show what would happen.' : null
}

/** Checks each request against the current state, as if it were the only one. */
export function checkOf(client: Client, ...requests: readonly ApiRequest[]): Check {
  return async () => {
    for (const request of requests) await client.check(request)
  }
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
