// The `ipam` program: it runs one command line, and maps errors to exit codes.

import { Command, CommanderError, Help, type Option } from 'commander'
import { type Client, RefusedError, UnreachableError } from '../client/index.js'
import { escapeControls, softwareVersion } from '../lib/index.js'
import { ALIASES, spellingsOf, withAliases } from './aliases.js'
import {
  accountCommands,
  type CommandEntry,
  networkCommands,
  operatorCommands,
} from './command-entries.js'
import { confinementNote, seemsMissing } from './confinement.js'
import { findLocalNode } from './connection/local-node.js'
import { type SavedLogin, signInAdvice } from './connection/sign-in-advice.js'
import { type ProcessIo, SHARED_GROUP, VALUE_FLAGS, withClientOptions } from './context.js'
import { describeProgram } from './describe-program.js'
import { refuseEmptyArguments, refuseEmptyOptions } from './empty-values.js'
import {
  CommandError,
  exitCodes,
  InterruptedError,
  nameSystemErrors,
  UsageError,
} from './errors.js'
import { headingOf, inHelpOrder } from './help-groups.js'
import { warnOfIgnoredOptions } from './ignored-options.js'
import { refuseOtherWords } from './other-words.js'
import { paintFor } from './output/terminal.js'
import { overviewOf } from './overview.js'
import { isUnknownRequest } from './refusal-kinds.js'

const MANUAL_HELP =
  '\nEach node serves the manual at /manual/, on the same port as the web console.'

export type Program = {
  readonly io: ProcessIo
  readonly entries: readonly CommandEntry[]
}

/**
 * @param local commands that open a node on this machine (serve, check); injected, as only cli/local imports the node
 * @param localClusterCommands local subcommands of `cluster`
 */
export function createProgram(
  io: ProcessIo,
  local: readonly CommandEntry[],
  localClusterCommands: readonly CommandEntry['load'][] = [],
): Program {
  const entries = [
    ...local,
    ...networkCommands,
    ...accountCommands,
    ...operatorCommands(localClusterCommands),
  ]
  const completion: CommandEntry = {
    name: 'completion',
    description: 'print a completion script for bash, zsh or fish',
    load: async () => {
      const { completionCommand } = await import('./commands/completion.js')
      return completionCommand(io, () => commandTree({ io, entries }, entries))
    },
  }
  const names: CommandEntry = {
    name: '__names',
    description: 'list names for the completion scripts',
    load: async io => (await import('./commands/known-names.js')).namesCommand(io),
    hidden: true,
  }
  return { io, entries: [...entries, completion, names] }
}

/** Runs one command line. @returns the exit code; never throws. */
export async function runProgram(
  program: Program,
  args: readonly string[],
  io: ProcessIo,
): Promise<number> {
  let client: Client | undefined
  let isSignedIn = false
  let login: SavedLogin | null = null
  const onClient = (made: Client, hasToken: boolean, saved: SavedLogin | null): void => {
    login = saved
    client = made
    isSignedIn = hasToken
  }
  try {
    const path = invokedPath(args)
    refuseOtherWords(path)
    const invoked = entriesNamed(program, path[0])
    const localNode = await findLocalNode(io.environment)
    const root = await commandTree(
      { ...program, io: { ...program.io, localNode, onClient } },
      invoked,
    )
    configure(root, io)
    refuseEmptyOptions(root)
    root.hook('preAction', (_, command) => refuseEmptyArguments(command))
    root.hook('preAction', (_, command) => warnOfIgnoredOptions(command, io))
    await root.parseAsync(args, { from: 'user' })
    return exitCodes.done
  } catch (error) {
    const exitCode = reportError(error, io, login)
    if (client !== undefined && isSignedIn && seemsMissing(error))
      io.stderr(await confinementNote(client))
    if (client !== undefined && isUnknownRequest(error)) io.stderr(await olderServerNote(client))
    return exitCode
  }
}

/**
 * A wrong URL or an empty name also leads to an unknown path, so the server is asked for its version.
 * @returns a line for standard error, or '' unless the server is older than this program
 */
async function olderServerNote(client: Client): Promise<string> {
  const answer = await client.call({ method: 'GET', path: '/version' }).catch(() => null)
  const version = String(answer?.version ?? softwareVersion)
  // A letter sorts after a hyphen, so the added one puts 2.1.0 after 2.1.0-dev.
  if (`${version}z`.localeCompare(`${softwareVersion}z`, 'en', { numeric: true }) >= 0) return ''
  return `The server (${escapeControls(version)}) is older than this program (${softwareVersion}), and may not support this command or one of its options. Upgrade the server, or use the program of its release.\n`
}

/** Builds the command tree. Only `loaded` entries get their options and subcommands; the rest are stubs. */
export async function commandTree(
  { io, entries }: Program,
  loaded: readonly CommandEntry[],
): Promise<Command> {
  const root = new Command('ipam')
    .description('Highly available IP address management (IPAM), with DNS and DHCP.')
    .version(describeProgram(), '-V, --version', 'show the version and commit of this program')
    .showSuggestionAfterError()
    .showHelpAfterError('(see ipam help)')
    .enablePositionalOptions()
    .helpCommand(false)
    .addHelpText('after', MANUAL_HELP)
  // The shared options are also accepted before the command name.
  withClientOptions(root)
  for (const entry of inHelpOrder(entries)) {
    const command = loaded.includes(entry) ? await entry.load(io) : new Command(entry.name)
    const { hidden = false } = entry
    command.description(entry.description).helpGroup(headingOf(entry.name))
    root.addCommand(withAliases(command), { hidden })
  }
  const help = helpCommand(root)
  return root.addCommand(help).configureHelp({
    formatHelp: (command, helper) =>
      help.opts().all
        ? Help.prototype.formatHelp.call(helper, command, helper)
        : overviewOf(command, helper),
  })
}

function helpCommand(root: Command): Command {
  return new Command('help')
    .description('show help for a command, such as: ipam help network add')
    .helpGroup(headingOf('help'))
    .argument('[command...]')
    .option('-a, --all', 'describe every command, and the global options')
    .action((path: readonly string[]) => {
      let command = root
      for (const name of path) {
        const next = command.commands.find(child => spellingsOf(child).includes(name))
        if (next === undefined) throw new UsageError(`there is no command ${path.join(' ')}`)
        command = next
      }
      command.outputHelp()
    })
}

/** Help text is word-wrapped down to this width; in a narrower terminal, lines break in the middle of words. */
const HELP_TEXT_CHARS_MIN = 16

/** The words of the command being invoked, or of the one `help` was asked about. Its arguments may follow. */
function invokedPath(args: readonly string[]): string[] {
  const operands: string[] = []
  for (let index = 0; index < args.length; index++) {
    const word = args[index] ?? ''
    if (VALUE_FLAGS.includes(word)) index++
    else if (!word.startsWith('-')) operands.push(word)
  }
  return operands[0] === 'help' ? operands.slice(1) : operands
}

function entriesNamed({ entries }: Program, name: string | undefined): CommandEntry[] {
  return entries.filter(
    entry => entry.name === name || ALIASES.get(entry.name)?.some(alias => alias === name),
  )
}

function reportError(error: unknown, io: ProcessIo, login: SavedLogin | null): number {
  const { stderr, isTerminal, environment } = io
  if (error instanceof CommanderError)
    return error.exitCode === 0 ? exitCodes.done : exitCodes.usage
  if (error instanceof InterruptedError) return exitCodes.interrupted
  const { bad: inErrorColor } = paintFor(isTerminal, environment)
  stderr(`${inErrorColor('error:')} ${nameSystemErrors((error as Error).message)}\n`)
  if (error instanceof CommandError) return error.exitCode
  if (error instanceof RefusedError && error.status === 401 && error.path !== '/api/auth/login')
    stderr(signInAdvice(error, login, io))
  return error instanceof UnreachableError ? exitCodes.unreachable : exitCodes.refused
}

/** Commander would show only the first alias. */
function subcommandTerm(command: Command): string {
  return new Help().subcommandTerm(command).replace(/^\S+/, spellingsOf(command).join('|'))
}

/** The usual cause is a space in an option's value, as in `--networks A B`. */
function excessArgumentsHint(command: Command): string {
  const hasOptionValue = command.options.some(
    option =>
      (option.required || option.optional) &&
      option.helpGroupHeading !== SHARED_GROUP &&
      command.getOptionValueSource(option.attributeName()) === 'cli',
  )
  return hasOptionValue
    ? 'If an option takes a list, separate the values with commas (A,B). Quote a value that contains spaces.\n'
    : ''
}

function configure(command: Command, output: Pick<ProcessIo, 'stdout' | 'stderr'>): void {
  command.exitOverride(error => {
    if (error.code === 'commander.excessArguments') output.stderr(excessArgumentsHint(command))
    throw error
  })
  command.configureHelp({
    ...command.configureHelp(),
    minWidthToWrap: HELP_TEXT_CHARS_MIN,
    subcommandTerm,
  })
  command.configureOutput({ writeOut: output.stdout, writeErr: output.stderr })
  // List the shared options last: help shows groups in the order of their first options.
  const isShared = ({ helpGroupHeading }: Option) => Number(helpGroupHeading === SHARED_GROUP)
  ;(command.options as Option[]).sort((left, right) => isShared(left) - isShared(right))
  for (const child of command.commands) configure(child, output)
}
