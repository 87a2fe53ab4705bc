// Builds the context of a client command from the shared options.
import { type Command, Option } from 'commander'
import type { Api, Client } from '../client/index.js'
import { confinementNote } from './confinement.js'
import { CommandClient } from './connection/command-client.js'
import {
  type Connection,
  type ConnectionFlags,
  connectionOf,
  DEFAULT_SERVER,
  splitServers,
  trustedCa,
} from './connection/connection.js'
import { renewMembers } from './connection/known-members.js'
import type { LocalNode } from './connection/local-node.js'
import { type Profile, pickProfile, readProfiles } from './connection/profiles.js'
import type { SavedLogin } from './connection/sign-in-advice.js'
import { UsageError } from './errors.js'
import {
  type ColumnChoice,
  FORMATS,
  type Format,
  isHumanReadable,
  type Output,
} from './output/output.js'
import { paintFor } from './output/terminal.js'
import { WarningPrinter } from './output/warnings.js'

export type Environment = { readonly [name: string]: string | undefined }

/** The process's environment and I/O; tests pass their own. */
export type ProcessIo = {
  readonly environment: Environment
  readonly stdout: (text: string) => void
  readonly stderr: (text: string) => void
  /** Writes to stdout; resolves when it can accept more data. */
  readonly writeBytes: (bytes: Uint8Array) => Promise<void>
  /** Resolves once stdout has handed everything to the operating system. Absent if stdout has no buffer. */
  readonly flushStdout?: () => Promise<void>
  /** Whether stderr is a terminal. */
  readonly isTerminal: boolean
  /** Terminal width of stdout; null or absent if it is not a terminal. */
  readonly columns?: number | null
  /** The member on this machine; `runProgram` looks for it. */
  readonly localNode?: LocalNode | null
  /** Told of the command's client, so that `runProgram` can explain a refusal. */
  readonly onClient?: (client: Client, hasToken: boolean, login: SavedLogin | null) => void
}

type ClientFlags = ConnectionFlags & {
  readonly json?: boolean
  readonly output?: Format
  readonly sort?: string
  readonly columns?: string
}

export type Context = Omit<Connection, 'token' | 'tokenFile'> & {
  readonly client: Client
  readonly output: Output
  /** Prints a warning once, even if the server sends it too. */
  readonly warn: (message: string) => void
}

/** The commands that only read, and whose tables are better old than missing. */
const READING_COMMANDS = ['who', 'list', 'show', 'stats', 'free', 'search', 'history', 'leases']

/** The commands that can run for days. The writes of any other command are one action in the history. */
const REPEATING_COMMANDS = ['scan']

/** Options that take a value. The word after one of them is that value, not a command name. */
export const VALUE_FLAGS: readonly string[] = [
  '--server',
  '--token',
  '--token-file',
  '--profile',
  '--ca',
  '-o',
  '--output',
]

/** Help heading for the shared options, listed after the command's own. */
export const SHARED_GROUP = 'Global options:'

/** Adds the options shared by all client commands. */
export function withClientOptions(command: Command): Command {
  return command
    .optionsGroup(SHARED_GROUP)
    .option(
      '--server <url>',
      `URL of a node; several URLs, repeated or comma-separated, are tried in order (IPAM_SERVER; default: this machine's node, or ${DEFAULT_SERVER})`,
      (value: string, previous: string[] = []) => [...previous, ...splitServers(value)],
    )
    .option('--token <token>', 'API token (IPAM_API_TOKEN)')
    .option(
      '--token-file <file>',
      'read the API token from this file for each request (IPAM_API_TOKEN_FILE)',
    )
    .option('--profile <name>', 'profile saved by ipam login (IPAM_PROFILE)')
    .option('--ca <file>', 'CA certificates to verify the server with (IPAM_CA)')
    .addOption(new Option('-o, --output <format>', 'output format').choices(FORMATS))
    .option('--json', 'the same as -o json')
    .optionsGroup('Options:')
}

/** Adds the shared options, --sort and --columns. */
export function withListOptions(command: Command): Command {
  return withColumnsOption(command).option(
    '--sort <fields>',
    'fields to sort by, such as hostname or -allocated_at,ip; a leading - sorts in descending order',
  )
}

/** Adds the shared options and --columns. */
export function withColumnsOption(command: Command): Command {
  return withClientOptions(command).option(
    '--columns <names>',
    'print only these columns of the table or CSV, in this order; named as in the header',
  )
}

/**
 * @param profile overrides the profile selected by the options or environment; null = none
 * @throws UsageError, CommandError
 */
export function contextOf(command: Command, io: ProcessIo, profile?: Profile | null): Context {
  const { environment, stdout, isTerminal, localNode = null } = io
  const flags = command.optsWithGlobals<ClientFlags>()
  const chosen = profile === undefined ? profileFor(flags, io) : profile
  const connection = connectionOf(flags, { environment, profile: chosen, localNode })
  const { token, tokenFile, ...where } = connection
  const columns = io.columns ?? null
  const format = flags.json === true ? 'json' : (flags.output ?? 'table')
  const { candidates: servers, isOfProfile, isNamed } = connection
  const ca = trustedCa(connection, localNode)
  // Whoever passes the profile looks after it.
  const renews = profile === undefined && chosen !== null && isOfProfile && !isNamed
  // A program would not see that the data is old.
  const takesOldData = format === 'table' && READING_COMMANDS.includes(command.name())
  const failover = !isNamed && servers.length > 1
  const warnings = new WarningPrinter(io.stderr)
  const warn = (message: string): void => warnings.print(message)
  const onWarning = (warning: Api.Warning): void => warnings.receive(warning)
  const actionId = REPEATING_COMMANDS.includes(command.name()) ? null : crypto.randomUUID()
  const client = new CommandClient(
    { servers, token, tokenFile, ca, caOptionName: '--ca', failover, actionId, onWarning },
    {
      rewordsErrors: isHumanReadable({ format }),
      advice: renews && chosen.members !== undefined ? otherMemberAdvice(connection) : null,
      onAnswered: renews ? server => renewMembers(server, chosen, { environment, ca }) : null,
      onOldData: takesOldData ? server => io.stderr(oldDataWarning(server)) : null,
    },
  )
  const hasToken = Boolean(token ?? tokenFile)
  const output: Output = {
    format,
    write: stdout,
    flush: async () => io.flushStdout?.(),
    warnings,
    sort: flags.sort ?? null,
    choice: flags.columns === undefined ? null : columnChoiceOf(command, flags.columns, format),
    columns,
    paint: paintFor(isTerminal && columns !== null, environment),
    onEmptyTable: async () => {
      const note = hasToken ? await confinementNote(client) : ''
      if (note !== '') io.stderr(note)
    },
  }
  const usesLogin =
    profile === undefined &&
    chosen?.token_id != null &&
    token === chosen.token &&
    tokenFile === null
  const login = usesLogin ? { profile: flags.profile ?? null, user: chosen.user } : null
  io.onClient?.(client, hasToken, login)
  return { client, output, warn, ...where }
}

/** @throws UsageError */
function columnChoiceOf(command: Command, text: string, format: Format): ColumnChoice {
  if (format === 'json' || format === 'yaml')
    throw new UsageError(`--columns is for tables and CSV, not for ${format}`)
  const names = text.split(',').map(name => name.trim().toLowerCase())
  if (names.includes('')) throw new UsageError('--columns needs names, such as ip,hostname')
  const group = command.parent?.parent ? `${command.parent.name()} ` : ''
  return { names, command: group + command.name() }
}

function otherMemberAdvice({ ca }: Connection): string {
  return `If the cluster has a member that this profile has not learned: ipam login --server ITS-URL${ca === null ? '' : ` --ca ${ca}`}`
}

function oldDataWarning(server: string): string {
  return `warning: the cluster has no leader. This is what ${server} last knew, and may be out of date; see ipam cluster status\n`
}

function profileFor(flags: ClientFlags, { environment, stderr }: ProcessIo): Profile | null {
  const profileName = flags.profile ?? environment.IPAM_PROFILE ?? null
  // Flags name both server and token, so the profile is not needed.
  const hasToken = (flags.token ?? flags.tokenFile) !== undefined
  if (profileName === null && flags.server !== undefined && hasToken) return null
  return pickProfile(readProfiles(environment, stderr), profileName)
}
